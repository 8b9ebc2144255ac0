/** How permissions add up and shrink, and which auth contexts end when they change. */
import { expect, test, vi } from "vitest";

import { plainCaller as caller } from "../../../src/common/caller.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { Access } from "../../../src/security/access.ts";
import { Audit } from "../../../src/security/audit.ts";
import { AuthContext } from "../../../src/security/auth-context.ts";
import {
  commonKeys,
  hasRange,
  keepsKeys,
  rangeOf,
  rangesFor,
} from "../../../src/security/keys/scope.ts";
import type { KeyScope } from "../../../src/security/keys/scope.ts";
import { commonLogs, LogScope } from "../../../src/security/log-scope.ts";
import { Permissions } from "../../../src/security/permissions.ts";
import type { SignedToken } from "../../../src/security/permissions.ts";
import { shop } from "../../support/security/provider.ts";
import { ManualClock, turns } from "../client/manual-clock.ts";

const token = "a-token-of-sixteen-letters";
const node = { name: "node", right: "node", token: "the-token-of-the-nodes" };
const contentOf = (entry: object = {}) => ({
  tokens: [node, { name: "app", right: "read", token, ...entry }],
});

async function authOf(access: Access, credentials = {}): Promise<AuthContext> {
  const auth = new AuthContext({ access }, "http", () => "");
  expect(auth.permissions.find("read")).toBeUndefined();
  await auth.identify({ token, caller, ...credentials });
  auth.onRevoked = vi.fn();
  auth.watch({ rights: ["read"] });
  return auth;
}

const names = ["a", "ab", "abc", "ac", "b", "ba"];
/** Patterns, and the names that they allow. */
const scopes: [string[] | undefined, string[]][] = [
  [undefined, names],
  [[], []],
  [["a"], ["a"]],
  [["ab"], ["ab"]],
  [["a*"], ["a", "ab", "abc", "ac"]],
  [["ab*"], ["ab", "abc"]],
  [
    ["a", "b*"],
    ["a", "b", "ba"],
  ],
];

test.each(scopes)("the logs and keys %j combine as sets do", (some, allowed) => {
  const logsOf = (...lists: (readonly string[] | undefined)[]) =>
    new LogScope(lists.map((logs) => ({ shown: "", logs })));
  const logsIn = (scope: LogScope) => names.filter((name) => scope.has(name));
  const keysIn = (scope: KeyScope) =>
    names.filter((name) => !scope || hasRange(scope, rangeOf(name)));
  for (const [others, theirs] of scopes) {
    const [former, next] = [some, others].map((list) => list?.map(rangeOf));
    const both = allowed.filter((name) => theirs.includes(name));
    const either = names.filter((name) => [...allowed, ...theirs].includes(name));
    const isKept = both.length === allowed.length;
    expect([logsIn(logsOf(commonLogs(some, others))), keysIn(commonKeys(former, next))]).toEqual([
      both,
      both,
    ]);
    expect([logsOf(others).covers(logsOf(some)), keepsKeys({ former, next })]).toEqual([
      isKept,
      isKept,
    ]);
    expect(logsIn(logsOf(some, others))).toEqual(either);
    const reader = { name: "", shown: "", right: "read" } as const;
    const keysWith = (logs: string[]) =>
      keysIn(
        new Permissions(
          [
            { ...reader, keys: former },
            { ...reader, logs, keys: next },
          ],
          { keyedLog: "x" },
        ).keys,
      );
    expect([keysWith(["x"]), keysWith(["y"])]).toEqual([either, allowed]);
    const pass = new Permissions([
      { ...reader, right: "write", logs: some },
      { ...reader, logs: others },
    ]);
    expect([pass.scopeOf("write"), pass.scopeOf("read")].map(logsIn)).toEqual([allowed, either]);
  }
});

test.each([{ org: "a" }, { sub: "a" }, { org: "a", sub: "b/c" }, { org: "a:b", sub: "c" }])(
  "a pattern needs all of its claims, which %j doesn't give",
  (claims) => {
    expect(rangesFor(["{org}:{sub}/*"], claims)).toEqual([]);
  },
);

const again = "unavailable";

test.each<[object, object, string?, string?]>([
  [{}, { name: "renamed" }],
  [{}, { token: `${token}-2` }, "unauthenticated", "unauthenticated"],
  [{}, { keys: ["a"] }, "permission-denied", "permission-denied"],
  [{}, { logs: ["a"] }, again, again],
  [{ logs: ["a", "b"] }, { logs: ["a"] }, again, again],
  [{ right: "write" }, {}, again, again],
  [{}, { right: "write" }, again, again],
  [{ logs: ["a"] }, { logs: ["a*"] }, "stays", again],
])("a change from %j to %j ends the visits that depend on it", async (from, to, ...ends) => {
  for (const takesRequests of [false, true]) {
    const access = new Access(contentOf(from));
    const [auth, over] = [await authOf(access), await authOf(access)];
    over.end();
    const branch = auth.branch();
    for (const one of [auth, branch, over])
      one?.watch({ rights: ["read", "write"], takesRequests });
    const { digest } = access.rules;
    access.replace(access.nextRules(contentOf(to)));
    expect(access.rules.digest).not.toBe(digest);
    access.replace(access.nextRules(contentOf(to)));
    const end = ends[Number(takesRequests)] ?? "stays";
    expect([auth, branch].map((one) => one?.revoked?.code ?? "stays")).toEqual([end, end]);
    expect(auth.onRevoked).toHaveBeenCalledTimes(Number(end !== "stays"));
    expect([auth.branch() !== undefined, access.contexts.has(over)]).toEqual([
      end === "stays",
      false,
    ]);
  }
});

test("a right that an auth context has gained can be lost again", async () => {
  const access = new Access(contentOf({ logs: ["a"] }));
  const auth = await authOf(access);
  for (const logs of [["a", "b"], ["a"]]) access.replace(access.nextRules(contentOf({ logs })));
  expect(auth.revoked?.code).toBe(again);
});

test.each([
  undefined,
  { ...contentOf(), enforce: false },
  { tokens: [{ ...node, token }] },
  {
    tokens: [
      { ...node, token },
      { ...node, name: "old", right: "admin" },
    ],
  },
])("new rules %# neither open the server nor lock it out", (content) => {
  expect(() => new Access(contentOf()).nextRules(content)).toThrow("The access file");
});

test("new rules still require TLS", async () => {
  const access = new Access(contentOf(), { requiresTls: true });
  access.replace(access.nextRules(contentOf()));
  expect((await authOf(access)).permissions.refusal?.message).toContain("requires TLS");
});

test("an auth context takes one share of its owner, and gives it back once", async () => {
  const access = new Access(contentOf({ keys: ["a"] }));
  const [first, second, third] = await Promise.all([
    authOf(access),
    authOf(access),
    authOf(access),
  ]);
  const take = (auth: AuthContext) => auth.takeShare("streams", 20)?.code ?? "ok";
  expect([first, first, second, third].map(take)).toEqual(["ok", "ok", "ok", "overloaded"]);
  for (const auth of [first, first, third]) auth.end();
  take(third);
  expect([...access.shares.values()]).toEqual([1]);
  second.end();
  expect(access.shares.size).toBe(0);
});

const refusal = new ProglogError("unauthenticated", "No.");

function signedBy(issuer: string): SignedToken {
  return {
    issuers: [issuer],
    claims: {},
    subject: "ann",
    owner: "ann",
    expiresMs: 0,
    narrowing: undefined,
    isCurrent: () => true,
    untimely: () => undefined,
  };
}

/** An auth context with a JWT, whose verifier answers as the test says. */
async function withJwt(issuer = "shop") {
  const pages = { name: "pages", right: "write", issuer: "shop", claims: {} };
  const content = { issuers: [shop], tokens: [...contentOf().tokens, pages] };
  const access = new Access(content);
  const signed = signedBy(issuer);
  const verify = vi.fn(async () => signed);
  access.replace(access.rules, { verify });
  const credentials = { token: "a.b.c", caller };
  return { access, signed, verify, credentials, auth: await authOf(access, credentials) };
}

test("an entry gives nothing to the tokens of another issuer", async () => {
  expect((await withJwt("other")).auth.permissions.find("read")).toBeUndefined();
});

test("a stream carries no new call once its token has expired", async () => {
  const { auth, signed } = await withJwt();
  signed.untimely = () => refusal;
  expect([auth.branch(), auth.revoked]).toEqual([undefined, refusal]);
});

test("a stream carries no call while its token is checked again, and is watched after it", async () => {
  const { access, auth, signed, verify } = await withJwt();
  signed.isCurrent = () => false;
  verify.mockResolvedValue(signedBy("shop"));
  expect(auth.branch()).toBeUndefined();
  await turns();
  expect(auth.branch()?.permissions.name).toBe("pages:ann");
  access.replace(access.nextRules(contentOf()));
  expect(auth.revoked?.code).toBe("unauthenticated");
});

test("the late result for an earlier token doesn't replace the caller", async () => {
  const { auth, credentials } = await withJwt();
  await Promise.all([auth.identify(credentials), auth.identify({ token, caller })]);
  expect(auth.permissions.name).toBe("app");
});

test.each(["rules", "keys"])("%s that change during a token's check count", async (what) => {
  const { access, signed, verify, credentials } = await withJwt();
  const finding = access.permissionsOf(credentials);
  verify.mockRejectedValue(refusal);
  if (what === "rules") access.replace(access.nextRules(contentOf()));
  else signed.isCurrent = () => false;
  expect((await finding).find("read")).toBeUndefined();
});

test.each<[object, object?]>([
  [{ log: ["a"] }],
  [{ right: "node", logs: ["a"] }],
  [{ right: "admin", keys: ["a"] }],
  [{ keys: ["a", ""] }],
  [{ keys: ["a", "{sub}"] }],
  [{ logs: ["a", "*b"] }],
  [{ scope: "a" }],
  [{ claims: {} }],
  [{ token: "x".repeat(15) }],
  [{ token: node.token }],
  [{ token: undefined, certificate: "a", right: "node" }],
  [{ token: undefined, certificate: "a", issuer: "shop", claims: {} }],
  [{}, { name: "shop" }],
  [{}, { audiences: "a" }],
  [{}, { issuer: "" }],
  [{}, { secret: "x".repeat(31) }],
  ...[
    "https://a@a.example",
    "https://:b@a.example",
    "ftp://localhost",
    "http://notlocalhost",
    "https://",
  ].map((jwks): [object, object] => [{}, { secret: undefined, jwks }]),
])("refuses the entry %j beside the issuer %j", (entry, issuer) => {
  const other = { ...shop, name: "other" };
  const access = new Access({ ...contentOf(), issuers: [shop, other] });
  const content = { ...contentOf(entry), issuers: [shop, { ...other, ...issuer }] };
  expect(() => access.nextRules(content)).toThrow("The access file");
});

test("a caller that is left with keys alone calls again, to take its share", async () => {
  const { access, credentials } = await withJwt();
  const entry = { right: "read", issuer: "shop", claims: {} };
  const load = (...more: object[]) => {
    const tokens = [node, { ...entry, name: "own", keys: ["k"] }, ...more];
    access.replace(access.nextRules({ issuers: [shop], tokens }), {
      verify: () => signedBy("shop"),
    });
  };
  load({ ...entry, name: "wide", logs: ["b"] });
  const auth = await authOf(access, { ...credentials, keyedLog: "a" });
  load();
  expect(auth.revoked?.code).toBe(again);
});

test("a narrowed token can't be used for what shows all logs", async () => {
  const { auth, signed } = await withJwt();
  const check = () => auth.check((pass) => pass.refuseNarrowed());
  check();
  Object.assign(signed, { narrowing: { right: "admin" } });
  expect(check).toThrow("is narrowed");
});

test("without enforce, a bad JWT passes, and the trail has the first refusal", async () => {
  const access = new Access({ ...contentOf({ logs: ["a"] }), enforce: false });
  access.replace(access.rules, { verify: async () => Promise.reject(refusal) });
  const info = vi.fn();
  const audit = new Audit({ info }, new ManualClock());
  for (const shown of [token, "a.b.c"]) {
    const auth = new AuthContext({ access, audit }, "http", () => "");
    await auth.identify({ token: shown, caller });
    for (const log of "abc") auth.scopeOf("read").check(log);
  }
  expect(info.mock.calls.map(([line]) => line)).toMatchObject([
    { caller: "app", log: "b", result: "would-be-permission-denied" },
    { caller: null, log: "a", result: "would-be-unauthenticated" },
  ]);
});

test("a scope that is observed keeps its limits", () => {
  const scope = new LogScope([{ shown: "", logs: ["a"] }]).observed(vi.fn());
  expect(() => scope.check("b")).toThrow("may not use");
});
