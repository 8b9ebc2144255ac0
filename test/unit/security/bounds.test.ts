/** The limits of an access file and of waiting tokens, and checks that end too late to count. */
import { expect, test, vi } from "vitest";

import { plainCaller as caller } from "../../../src/common/caller.ts";
import { readContent } from "../../../src/security/access-content.ts";
import { Access } from "../../../src/security/access.ts";
import { AuthContext } from "../../../src/security/auth-context.ts";
import { SignedTokens } from "../../../src/security/signed-tokens.ts";
import { refusedWith } from "../../support/refused.ts";
import { shop } from "../../support/security/provider.ts";
import { ManualClock } from "../client/manual-clock.ts";

const entryOf = (name: string) => ({ name, right: "read", token: `a-token-for-tests-${name}` });

test.each([
  ["tokens", 1024, entryOf],
  ["issuers", 32, (name: string) => ({ ...shop, name })],
] as const)("the list of %s may have %i items", (field, countMax, itemOf) => {
  const read = (length: number) =>
    readContent({ tokens: [], [field]: Array.from({ length }, (_, at) => itemOf(`n${at}`)) });
  expect(() => read(countMax)).not.toThrow();
  expect(() => read(countMax + 1)).toThrow(refusedWith("invalid-request", String(countMax)));
});

test.each([
  ["a list", shop],
  ["a field other than", [{ ...shop, audienceclaim: "azp" }]],
  ["for jwks", [{ ...shop, secret: undefined, jwks: "https://" }]],
])("wrong issuers are refused with the words: %s", (words, issuers) => {
  expect(() => readContent({ tokens: [], issuers })).toThrow(refusedWith("invalid-request", words));
});

test("10 000 different tokens may wait for their check", async () => {
  const tokens = new SignedTokens({
    clock: new ManualClock(),
    readKeys: vi.fn(),
    logger: { warn: vi.fn() },
  });
  const endOf = async (nth: number) =>
    Promise.resolve(tokens.verify(String(nth))).catch((error: unknown) => error);
  const ends = await Promise.all([...Array(10_001).keys(), 0].map(endOf));
  expect(ends.slice(-3)).toMatchObject([
    { code: "unauthenticated" },
    { code: "overloaded" },
    { code: "unauthenticated" },
  ]);
  expect(await endOf(10_000)).toMatchObject({ code: "unauthenticated" });
});

const node = { ...entryOf("node"), right: "node" };
const app = entryOf("app");

test.each([false, true])(
  "an auth context is told of its revocation unless it's over: %s",
  async (isOver) => {
    const access = new Access({ tokens: [node, app] });
    const auth = new AuthContext({ access }, "http", () => "");
    await auth.identify({ token: app.token, caller });
    auth.onRevoked = vi.fn();
    auth.watch({ rights: ["read"] });
    if (isOver) auth.end();
    access.replace(access.nextRules({ tokens: [node] }));
    auth.review();
    expect(auth.revoked?.code).toBe("unauthenticated");
    expect(auth.onRevoked).toHaveBeenCalledTimes(isOver ? 0 : 1);
  },
);
