/** What an entry with `keys` allows, alone and beside other entries, claims and certificates. */
import type { X509Certificate } from "node:crypto";

import { expect, test, vi } from "vitest";

import { plainCaller } from "../../../../src/common/caller.ts";
import { Session } from "../../../../src/kafka/session.ts";
import { Access } from "../../../../src/security/access.ts";
import { AuthContext } from "../../../../src/security/auth-context.ts";
import { hasRange, rangesFor } from "../../../../src/security/keys/scope.ts";
import { SignedTokens } from "../../../../src/security/signed-tokens.ts";
import { shop, shopToken } from "../../../support/security/provider.ts";
import { accessContent } from "../../../support/security/tokens.ts";
import { ManualClock } from "../../client/manual-clock.ts";

const reader = { right: "read", issuer: "shop", claims: {} };
const users = { ...reader, name: "users", logs: ["chats"], keys: ["{sub}/*"] };
const ann = { text: "ann/", isPrefix: true };

function world(...entries: object[]) {
  const access = new Access(accessContent);
  const tokens = new SignedTokens({ clock: new ManualClock(), readKeys: vi.fn(), logger: console });
  const load = (...next: object[]): void => {
    const rules = access.nextRules({ issuers: [shop], tokens: [...accessContent.tokens, ...next] });
    tokens.trust(rules.issuers);
    access.replace(rules, tokens);
  };
  load(...entries);
  const authOf = async (keyedLog?: string, claims = {}, credentials = {}): Promise<AuthContext> => {
    const auth = new AuthContext({ access }, "http", () => "");
    const token = await shopToken({ sub: "ann", ...claims });
    await auth.identify({ token, caller: plainCaller, keyedLog, ...credentials });
    auth.watch({ rights: ["read"] });
    return auth;
  };
  return { access, load, authOf };
}

test.each([
  ["{sub}/*", "ann", "ann/7", true],
  ["{sub}/*", "ann", "anna/7", false],
  ["{sub}/*", "ann/7", "ann/7/1", false],
  ["{sub}/*", "", "/7", false],
  ["{sub}/*", undefined, "undefined/7", false],
  ["{sub}/*", 7, "7/1", false],
  ["{sub}/*", ["ann"], "ann/7", false],
  ["{sub}", "a*", "ann", false],
  ["{sub}", "a*", "a*", true],
  ["{org}:{sub}", "{org}$&", "shop:{org}$&", true],
])("%s with the subject %j has %s: %s", (pattern, sub, text, has) => {
  expect(hasRange(rangesFor([pattern], { sub, org: "shop" }), { text, isPrefix: false })).toBe(has);
});

test("the right to one key doesn't cover the keys that start with it", () => {
  expect(hasRange([{ ...ann, isPrefix: false }], ann)).toBe(false);
});

test("Kafka's port refuses a token whose entries all have keys", async () => {
  const session = new Session(world(users), plainCaller);
  const message = Buffer.from(`\0\0${await shopToken({ sub: "ann" })}`);
  expect(await session.authenticate(message)).toBe("refused");
});

test("each entry has its own logs and keys", async () => {
  const { authOf } = world(
    users,
    { ...reader, name: "bills", logs: ["bills", "news"], keys: ["all"] },
    { ...reader, name: "news", logs: ["news"] },
  );
  expect((await authOf("chats")).permissions.keys).toEqual([ann]);
  expect((await authOf("bills")).permissions.keys).toEqual([{ text: "all", isPrefix: false }]);
  expect((await authOf("news")).permissions.keys).toBeUndefined();
  expect((await authOf()).permissions.scopeOf("read").patterns).toEqual(["news"]);
});

test.each([
  [{}, [ann]],
  [{ keys: ["*"] }, [ann]],
  [{ keys: ["ann/7", "bob/*"] }, [{ text: "ann/7", isPrefix: false }]],
])("the claim %j can only narrow an entry's keys", async (proglog, keys) => {
  expect((await world(users).authOf("chats", { proglog })).permissions.keys).toEqual(keys);
});

test("a certificate adds nothing to a token whose entries all have keys", async () => {
  const certificate = {
    subject: "CN=proxy",
    checkHost: (name: string) => (name === "proxy" ? name : undefined),
  } as X509Certificate;
  const caller = { ...plainCaller, certificate };
  const fixed = { name: "fixed", right: "read", token: "a-token-for-one-key", keys: ["a"] };
  const { authOf } = world(
    users,
    fixed,
    { ...reader, name: "staff", scope: "staff" },
    { name: "proxy", right: "admin", certificate: "proxy" },
  );
  const isAdmin = async (claims: object, credentials = {}) =>
    (await authOf("chats", claims, { caller, ...credentials })).permissions.find("admin") !==
    undefined;
  expect(await isAdmin({ scope: "staff" })).toBe(true);
  for (const claims of [{}, { sub: undefined }, { scope: "staff", proglog: {} }])
    expect(await isAdmin(claims)).toBe(false);
  expect(await isAdmin({}, { token: fixed.token })).toBe(false);
});

test("a user's streams by key get a tenth, even beside an entry without keys", async () => {
  const { authOf } = world(users, { ...reader, name: "news", logs: ["news"] });
  const take = async (sub: string) =>
    (await authOf("chats", { sub })).takeShare("streams", 10)?.code;
  expect([await take("ann"), await take("bob"), await take("ann")]).toEqual([
    undefined,
    undefined,
    "overloaded",
  ]);
});

test.each([
  [undefined, ["*"], "unavailable"],
  [["{sub}/*"], ["{sub}/7"], "unavailable"],
  [["{sub}/7"], ["{sub}/*"], undefined],
  [["{sub}/*"], undefined, undefined],
])("a change of keys from %j to %j ends a stream with %s", async (before, after, code) => {
  const { authOf, load } = world({ ...users, keys: before });
  const auth = await authOf("chats");
  load({ ...users, keys: after });
  expect(auth.revoked?.code).toBe(code);
});
