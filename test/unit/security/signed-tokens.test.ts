/** Which JWTs are accepted, what they may do, and when their auth contexts end. */
import * as fc from "fast-check";
import { SignJWT, UnsecuredJWT } from "jose";
import { expect, onTestFinished, test, vi } from "vitest";
import { parse } from "yaml";

import { plainCaller as caller } from "../../../src/common/caller.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { Session } from "../../../src/kafka/session.ts";
import { Access, rights } from "../../../src/security/access.ts";
import { Audit } from "../../../src/security/audit.ts";
import { AuthContext } from "../../../src/security/auth-context.ts";
import { matchesLog } from "../../../src/security/log-scope.ts";
import { SignedTokens } from "../../../src/security/signed-tokens.ts";
import { newKey, shop, shopToken } from "../../support/security/provider.ts";
import { accessContent } from "../../support/security/tokens.ts";
import { ManualClock } from "../client/manual-clock.ts";

const company = {
  name: "company",
  issuer: "company",
  audience: "proglog",
  jwks: "https://a.example/keys",
};
const pages = { name: "pages", right: "write", issuer: "shop", claims: {} };
const staff = { name: "staff", right: "read", issuer: "company", claims: {} };
const [first, second] = [await newKey("first"), await newKey("second")];
const now = new ManualClock().wallNow() / 1000;

function contentOf(entries: readonly object[], issuers: readonly object[] = [shop, company]) {
  return { issuers, tokens: [...accessContent.tokens, ...entries] };
}

function world(entries: readonly object[] = [pages, staff], keys: readonly object[] = [first.jwk]) {
  const clock = new ManualClock();
  const readKeys = vi.fn(async () => JSON.stringify({ keys }));
  const warn = vi.fn();
  const tokens = new SignedTokens({ clock, readKeys, logger: { warn } });
  const access = new Access(accessContent);
  const load = (...content: Parameters<typeof contentOf>): void => {
    const rules = access.nextRules(contentOf(...content));
    tokens.trust(rules.issuers);
    access.replace(rules, tokens);
  };
  load(entries);
  const permissionsOf = async (token: string | Promise<string>) =>
    access.permissionsOf({ token: await token, caller });
  const authOf = async (token: Promise<string>, takesRequests = false): Promise<AuthContext> => {
    const auth = new AuthContext({ access }, "http", () => "");
    await auth.identify({ token: await token, caller });
    auth.watch({ rights: ["write"], takesRequests });
    return auth;
  };
  const pass = async (ms: number): Promise<void> => {
    await clock.advance(ms);
    tokens.refreshIfDue();
    await clock.advance(0);
    access.review();
  };
  const codeOf = async (token: Promise<string>) =>
    (await permissionsOf(token)).refusal?.code ?? "ok";
  return { access, readKeys, warn, load, permissionsOf, codeOf, authOf, pass };
}

test.each<[string, string | Promise<string>]>([
  ["signed with HS256", new UnsecuredJWT({ iss: "shop", aud: "proglog", exp: now }).encode()],
  ["signed with HS256", first.sign({ iss: "shop" })],
  ["signed with RS256", shopToken({ iss: "company" }, JSON.stringify(first.jwk))],
  ["a key of its issuer", shopToken({}, "another-secret-of-more-than-32-bytes")],
  ["a key of its issuer", second.sign({}, { kid: "first", jwk: second.jwk })],
  ["a key of its issuer", second.sign({ exp: now - 60 })],
  ['no "iss" claim', shopToken({ iss: "other" })],
  ['no "iss" claim', shopToken({ iss: undefined })],
  ["wrong claim aud", shopToken({ aud: "other" })],
  ["lacks the claim aud", shopToken({ aud: undefined })],
  ["lacks the claim exp", shopToken({ exp: undefined })],
  ["wrong claim exp", shopToken({ exp: "never" })],
  ["isn't a time", shopToken({ exp: 1e300 })],
  ["22:12:51.000Z, and this server's clock says 2023-11-14T22:13:21", shopToken({ exp: now - 30 })],
  ["in seconds", shopToken({ exp: (now + 300) * 1000 })],
  ["is valid from", shopToken({ nbf: now + 31 })],
  ["over 16384", shopToken({ filler: "x".repeat(12_300) })],
  ["isn't a JWT", "one.two.three"],
  ...[
    null,
    "read",
    [],
    { log: ["a"] },
    { right: "node" },
    { logs: "a" },
    { logs: null },
    { keys: [""] },
    { keys: "a" },
  ].map((proglog): [string, Promise<string>] => ['"proglog" claim', shopToken({ proglog })]),
])("refuses bad token %#: %s", async (why, token) => {
  const found = await world().permissionsOf(token);
  expect(found.find("read")).toBeUndefined();
  expect(found.refusal).toMatchObject({
    code: "unauthenticated",
    message: expect.stringContaining(why),
  });
});

test.each(["RS256", "RS512", "PS256", "PS384", "ES256", "ES384", "ES512", "EdDSA", "Ed25519"])(
  "accepts %s from a key set",
  async (alg) => {
    const key = await newKey("key", alg);
    expect(await world([staff], [key.jwk]).codeOf(key.sign({ aud: ["a", "proglog"] }))).toBe("ok");
  },
);

test.each([
  ["Ed25519", { alg: "EdDSA" }],
  ["EdDSA", { alg: "Ed25519" }],
  ["RS256", { key_ops: ["sign", "verify"] }],
  ["ES256", { key_ops: ["verify", "deriveKey"] }],
])("accepts %s with a key that has %j", async (alg, fields) => {
  const key = await newKey("key", alg);
  expect(await world([staff], [{ ...key.jwk, ...fields }]).codeOf(key.sign())).toBe("ok");
});

test.each([
  [{ key_ops: ["sign"] }, "doesn't allow its signature"],
  [{ use: "enc" }, "doesn't allow its signature"],
  [{ alg: "Ed25519" }, "doesn't allow its signature"],
  [{ x: "AAAA" }, "a key that can't be used"],
])("blames a key with %j, and not the signature", async (fields, why) => {
  const keys = [{ ...first.jwk, ...fields }];
  const { refusal } = await world([staff], keys).permissionsOf(first.sign());
  expect(refusal?.message).toContain(why);
});

test("entries match by all their claims and add up, and a fixed token may have dots", async () => {
  const { permissionsOf, codeOf } = world([
    { ...pages, name: "a", claims: { groups: "a", paid: true }, logs: ["a"] },
    { ...pages, name: "b", claims: { groups: "b" }, logs: ["b"] },
    { name: "dots", right: "read", token: "fixed.token.with-dots" },
  ]);
  const both = await permissionsOf(shopToken({ sub: "ann", groups: ["a", "b"], paid: true }));
  expect([both.name, both.scopeOf("write").patterns]).toEqual(["a,b:ann", ["a", "b"]]);
  for (const token of [
    shopToken({ groups: "a", paid: "true" }),
    shopToken({ groups: "ab" }),
    first.sign({ groups: "b" }),
  ]) {
    expect(await codeOf(token)).toBe("unauthenticated");
  }
  expect((await permissionsOf("fixed.token.with-dots")).name).toBe("dots");
});

test.each([
  ["HS384", 47, "unauthenticated"],
  ["HS384", 48, "ok"],
  ["HS512", 63, "unauthenticated"],
  ["HS512", 64, "ok"],
])("%s with a secret of %i bytes is %s", async (alg, length, code) => {
  const [{ load, codeOf }, secret] = [world(), "s".repeat(length)];
  load([pages], [{ ...shop, secret }]);
  const jwt = new SignJWT({ iss: "shop", aud: "proglog", exp: now }).setProtectedHeader({ alg });
  expect(await codeOf(jwt.sign(Buffer.from(secret)))).toBe(code);
});

test.each([
  [{ claims: { a: { b: "x" } } }, { a: { b: ["y", "x"] } }, true],
  [{ claims: { a: { b: "x" } } }, { "a.b": "x", a: null, b: "x" }, false],
  [{ claims: { "a.b": "x" } }, { a: { b: "x" } }, false],
  [{ claims: { a: { length: 1 } } }, { a: ["x"] }, false],
  [{ claims: { a: { b: 1, c: 2 } } }, { a: [{ b: 1 }, { c: 2 }] }, false],
  [{ claims: { scope: "x" } }, { scope: "x y" }, false],
  [{ scope: "x" }, { scope: "y x" }, true],
  [{ scope: "x" }, { scope: "y", scp: ["y", "x"] }, true],
  [{ scope: "x" }, { scope: "xy" }, false],
  [{ scope: "x" }, {}, false],
  [{ scope: "x", claims: { a: 1 } }, { scp: "x" }, false],
  [{ scope: "x", claims: { a: 1 } }, { scp: "x", a: 1 }, true],
])("the entry %j matches %j: %s", async (entry, claims, matches) => {
  const { codeOf } = world([{ ...pages, claims: undefined, ...entry }]);
  expect(await codeOf(shopToken(claims))).toBe(matches ? "ok" : "unauthenticated");
});

test("audienceClaim takes the place of aud", async () => {
  const { load, codeOf } = world();
  load([pages], [{ ...shop, audienceClaim: "client_id" }]);
  expect(await codeOf(shopToken({ aud: undefined, client_id: "proglog" }))).toBe("ok");
  for (const client_id of [undefined, "other"])
    expect(await codeOf(shopToken({ client_id }))).toBe("unauthenticated");
});

test("audiences add up and share their keys, but one audience counts once", async () => {
  const { load, permissionsOf, readKeys } = world();
  const token = first.sign({ aud: ["proglog", "b"] });
  expect((await permissionsOf(token)).name).toBe("staff");
  const more = [
    { ...company, name: "twin" },
    { ...company, name: "b", audience: "b" },
    { ...company, name: "c", audience: "c" },
    { ...shop, name: "forged", issuer: "company", audience: "d" },
  ];
  load([staff, ...more.map(({ name }) => ({ ...staff, name, issuer: name }))], [company, ...more]);
  expect((await permissionsOf(token)).name).toBe("staff,b");
  expect((await permissionsOf(first.sign({ aud: ["c", "d"] }))).name).toBe("c");
  expect(readKeys).toHaveBeenCalledOnce();
});

test("a token with two audiences is put off while the keys for one are missing", async () => {
  const { load, codeOf, permissionsOf, readKeys, pass } = world();
  readKeys.mockRejectedValueOnce(new Error("ECONNREFUSED")).mockResolvedValueOnce("<html>");
  const other = { ...company, name: "b", audience: "b", jwks: "https://b.example/keys" };
  load([staff, { ...pages, issuer: "b" }], [company, other]);
  const token = first.sign({ aud: ["proglog", "b"] });
  expect([await codeOf(token), await codeOf(first.sign())]).toEqual(["unavailable", "ok"]);
  await pass(2000);
  expect((await permissionsOf(token)).name).toBe("pages,staff");
});

test("missing keys don't matter if another issuer has the same audience", async () => {
  const { load, codeOf } = world([staff], []);
  load([staff, pages], [company, { ...shop, issuer: "company" }]);
  expect(await codeOf(shopToken({ iss: "company" }))).toBe("ok");
});

test.each([
  ["the token has no kid", ["first", "second"], undefined],
  ["the keys have no kid", [undefined, undefined], "second"],
  ["the keys have the same kid", ["same", "same"], "same"],
])("both keys of a rotation work if %s", async (_, ids, kid) => {
  const { codeOf, permissionsOf, pass } = world(
    [staff],
    [first, second].map(({ jwk }, at) => ({ ...jwk, kid: ids[at] })),
  );
  await pass(0);
  for (const key of [first, second]) expect(await codeOf(key.sign({}, { kid }))).toBe("ok");
  expect(await codeOf((await newKey("third")).sign({}, { kid }))).toBe("unauthenticated");
  const endless = await permissionsOf(second.sign({ exp: undefined }, { kid }));
  expect(endless.refusal?.message).toContain("lacks the claim exp");
});

test.each([
  [8, "ok"],
  [9, "unauthenticated"],
])("a token without kid for key number %i is %s", async (count, code) => {
  const { codeOf } = world([staff], [...new Array<object>(count - 1).fill(first.jwk), second.jwk]);
  expect(await codeOf(second.sign({}, { kid: undefined }))).toBe(code);
});

test("a caller doesn't wait for a provider that has failed and now hangs", async () => {
  const { codeOf, readKeys, pass } = world([staff], []);
  await pass(0);
  readKeys.mockReturnValue(new Promise(() => undefined));
  expect(await codeOf(first.sign())).toBe("unavailable");
});

test("an unknown key is refused only by keys that were read after its token came", async () => {
  const { codeOf, pass, readKeys } = world();
  await pass(0);
  expect(await codeOf(second.sign({ exp: now - 30 }))).toBe("unauthenticated");
  expect(readKeys).toHaveBeenCalledOnce();
  await codeOf(second.sign());
  const tokens = [second.sign({ sub: "a" }), second.sign({}, { kid: undefined })];
  for (const code of ["unavailable", "unauthenticated"]) {
    for (const token of tokens) expect(await codeOf(token)).toBe(code);
    await pass(5000);
  }
});

test("an empty set withdraws the last key, and callers try again until it's back", async () => {
  const { codeOf, authOf, pass, readKeys } = world([{ ...staff, right: "write" }]);
  const token = first.sign();
  const auth = await authOf(token);
  readKeys.mockResolvedValue('{"keys":[]}');
  await pass(600_000);
  await expect.poll(() => auth.revoked?.code).toBe("unavailable");
  expect(await codeOf(token)).toBe("unavailable");
  readKeys.mockResolvedValue(JSON.stringify({ keys: [first.jwk] }));
  await pass(2000);
  expect(await codeOf(token)).toBe("ok");
});

test("Kafka's port ends a connection without a refusal or a right while it lacks keys", async () => {
  const session = new Session({ access: world([staff], []).access }, caller);
  expect(await session.authenticate(Buffer.from(`\0\0${await first.sign()}`))).toBe("accepted");
  expect([session.expects, session.isKnown, session.may("read")]).toEqual(["end", false, false]);
});

test("a narrowed token may do exactly what both its entry and its claim allow", async () => {
  const logs = fc.option(fc.subarray(["*", "a", "a*", "ab", "ab*", "b"]), { nil: undefined });
  const grant = fc.record({ right: fc.constantFrom(...rights.slice(0, 3)), logs });
  await fc.assert(
    fc.property(grant, grant, async (entry, proglog) => {
      const found = await world([{ ...pages, ...entry }]).permissionsOf(shopToken({ proglog }));
      for (const [rank, needed] of rights.entries()) {
        for (const log of ["a", "a~1", "ab", "abc", "b", "c"]) {
          const allows = (one: typeof entry): boolean =>
            rights.indexOf(one.right) >= rank &&
            one.logs?.some((name) => matchesLog(log, name)) !== false;
          expect(found.find(needed)?.has(log) ?? false).toBe(allows(entry) && allows(proglog));
        }
      }
    }),
  );
});

test("a thousand requests with one token cause one check of its signature", async () => {
  const verify = vi.spyOn(crypto.subtle, "verify");
  onTestFinished(() => verify.mockRestore());
  const [{ codeOf }, token] = [world(), first.sign()];
  for (const length of [500, 500]) {
    const codes = await Promise.all(Array.from({ length }, async () => codeOf(token)));
    expect(new Set(codes)).toEqual(new Set(["ok"]));
  }
  expect(verify).toHaveBeenCalledOnce();
});

test("known keys work while the provider is down for an hour, even across a reload", async () => {
  const { codeOf, readKeys, warn, load, pass } = world();
  readKeys.mockRejectedValue(new Error("ECONNREFUSED"));
  await pass(0);
  for (let minute = 0; minute < 70; minute += 10) await pass(600_000);
  load([staff]);
  expect(await codeOf(first.sign())).toBe("ok");
  expect([readKeys.mock.calls.length, warn.mock.calls.length]).toEqual([8, 1]);
});

test("an issuer keeps its keys if its name and audience change while it's down", async () => {
  const { codeOf, readKeys, load } = world();
  const former = first.sign();
  expect(await codeOf(former)).toBe("ok");
  readKeys.mockRejectedValue(new Error("ECONNREFUSED"));
  load([{ ...staff, issuer: "firm" }], [{ ...company, name: "firm", audience: "logs" }]);
  expect(await codeOf(first.sign({ aud: "logs" }))).toBe("ok");
  expect(await codeOf(former)).toBe("unauthenticated");
  load([staff], [{ ...company, jwks: "https://b.example/keys" }]);
  expect(await codeOf(former)).toBe("unavailable");
});

test("a caller with a new key is told to try again while the provider is down", async () => {
  const { codeOf, readKeys, pass } = world();
  await pass(0);
  readKeys.mockRejectedValue(new Error("ECONNREFUSED"));
  expect(await codeOf(second.sign())).toBe("unavailable");
  expect(await codeOf(second.sign({}, { kid: "first" }))).toBe("unauthenticated");
  readKeys.mockResolvedValue(JSON.stringify({ keys: [second.jwk] }));
  await pass(30_000);
  expect(await codeOf(second.sign())).toBe("ok");
});

test("a set's only key needs no kid, even if its tokens have one", async () => {
  const { codeOf } = world([staff], [{ ...first.jwk, kid: undefined }]);
  expect(await codeOf(first.sign())).toBe("ok");
  expect(await codeOf(second.sign())).toBe("unauthenticated");
});

test.each([
  "-----BEGIN PUBLIC KEY-----\nMFkwEwYHKoZIzj0CAQYIKoZI",
  JSON.stringify(first.jwk),
  "https://login.example.com/realms/shop/keys",
  "/run/secrets/proglog/SHOP_SIGNING_SECRET",
  "./secrets/proglog/shop-signing-secret.txt",
  "${PROGLOG_SHOP_JWT_SIGNING_SECRET_KEY}",
  "$PROGLOG_SHOP_JWT_SIGNING_SECRET_KEY",
  "{{ .Values.proglog.shop.signingSecret }}",
  "<put the output of openssl rand here>",
])("refuses secret %#, which others can know", (secret) => {
  expect(() => new Access(contentOf([], [{ ...shop, secret }]))).toThrow("the secret itself");
});

test.each(["/", "$", "{", "<"])("takes a random secret that starts with %s", (start) => {
  const secret = `${start}k3/Zq8Lw0xT5vB1nYc7Hd2RfJ9mUa4EsG6pXo`;
  expect(new Access(contentOf([], [{ ...shop, secret }])).rules.issuers).toHaveLength(1);
});

test("without any keys, callers are told to try again", async () => {
  const { codeOf, readKeys, pass } = world([staff], []);
  expect(await codeOf(first.sign())).toBe("unavailable");
  readKeys.mockResolvedValue(JSON.stringify({ keys: [first.jwk] }));
  await pass(2000);
  expect(await codeOf(first.sign())).toBe("ok");
});

test("an unknown key causes one fetch in 5 s, and only a withdrawn key ends visits", async () => {
  const { codeOf, authOf, readKeys, pass, access } = world([{ ...staff, right: "write" }]);
  const token = first.sign();
  const old = await authOf(token);
  expect(await codeOf(second.sign())).toBe("unauthenticated");
  await pass(4999);
  for (const sub of ["b", "c"]) expect(await codeOf(second.sign({ sub }))).toBe("unavailable");
  expect(readKeys).toHaveBeenCalledTimes(2);
  readKeys.mockResolvedValue(JSON.stringify({ keys: [first.jwk, second.jwk] }));
  await pass(1);
  const fresh = await authOf(second.sign());
  readKeys.mockResolvedValue(JSON.stringify({ keys: [second.jwk] }));
  await pass(600_000);
  await expect.poll(() => access.contexts.size).toBe(2);
  expect([old.revoked?.code, fresh.revoked, await codeOf(token)]).toEqual([
    "unauthenticated",
    undefined,
    "unauthenticated",
  ]);
});

test("two secrets of one issuer work side by side, until one is removed", async () => {
  const { codeOf, load } = world();
  const next = { ...shop, name: "next", secret: "the-next-secret-of-more-than-32-bytes" };
  const entry = { ...pages, name: "next", issuer: "next" };
  const both = [shopToken(), shopToken({}, next.secret)];
  load([pages, entry], [shop, next]);
  expect(await Promise.all(both.map(codeOf))).toEqual(["ok", "ok"]);
  load([entry], [next]);
  expect(await Promise.all(both.map(codeOf))).toEqual(["unauthenticated", "ok"]);
});

test.each([
  [{ right: "admin" }, undefined, undefined],
  [{ logs: ["a*", "b"] }, undefined, "unavailable"],
  [{ logs: ["ab*"] }, "unavailable", "unavailable"],
  [{ right: "read" }, "permission-denied", "permission-denied"],
  [{ claims: { paid: true } }, "unauthenticated", "unauthenticated"],
])(
  "the change %j ends a call with %s, and a stream of requests with %s",
  async (change, ...codes) => {
    const entry = { ...pages, logs: ["a*"] };
    const { authOf, load } = world([entry]);
    const contexts = [await authOf(shopToken()), await authOf(shopToken(), true)];
    load([{ ...entry, ...change }]);
    expect(contexts.map(({ revoked }) => revoked?.code)).toEqual(codes);
  },
);

test("an auth context is revoked once, 30 s after its token's end, and leaves nothing behind", async () => {
  const { authOf, pass, access } = world();
  const auth = await authOf(shopToken({ exp: now + 60, proglog: {} }));
  auth.onRevoked = vi.fn();
  auth.takeShare("streams", 10);
  await pass(89_999);
  expect([auth.revoked, access.shares.size]).toEqual([undefined, 1]);
  await pass(1);
  await pass(1000);
  expect(auth.onRevoked).toHaveBeenCalledOnce();
  auth.end();
  expect([access.contexts.size, access.shares.size]).toEqual([0, 0]);
});

test("the trail has ten refusals a second and a count of the rest, but every change", async () => {
  const [clock, info] = [new ManualClock(), vi.fn()];
  const auth = new AuthContext({ audit: new Audit({ info }, clock) }, "http", () => "");
  const refuse = (): void => auth.noteFailure(new ProglogError("unauthenticated", "No."));
  for (let count = 0; count < 25; count += 1) refuse();
  const lost = async () => Promise.reject(new ProglogError("outcome-unknown", "Lost."));
  await expect(auth.run("deleteLog", { log: "a" }, lost)).rejects.toThrow("Lost.");
  await clock.advance(1000);
  refuse();
  expect(info.mock.calls.slice(10)).toMatchObject([
    [{ caller: null, log: "a", result: "unknown" }, "audit"],
    [{ count: 15 }, "audit-skipped"],
    [{ result: "unauthenticated" }, "audit"],
  ]);
});

test("a deed that loses its right has one line, even in a flood of refusals", async () => {
  const [{ access, load }, info] = [world(), vi.fn()];
  const auth = new AuthContext(
    { access, audit: new Audit({ info }, new ManualClock()) },
    "http",
    () => "",
  );
  await auth.identify({ token: await shopToken(), caller });
  auth.watch({ rights: ["write"] });
  for (let count = 0; count < 10; count += 1) auth.note({ operation: "" }, "unauthenticated");
  const auditEvent = auth.audited(
    async () => new Promise((_, reject) => (auth.onRevoked = reject)),
  );
  load([]);
  await auditEvent.catch((error: unknown) => auth.noteFailure(error));
  expect(info.mock.calls.slice(10)).toMatchObject([
    [{ caller: "pages", result: "revoked" }, "audit"],
  ]);
});

test("a line of a series comes once a minute", async () => {
  const [clock, info] = [new ManualClock(), vi.fn()];
  const auth = new AuthContext({ audit: new Audit({ info }, clock) }, "http", () => "");
  for (let half = 0; half < 4; half += 1) {
    auth.note({ operation: "read" }, "ok", "series");
    await clock.advance(30_000);
  }
  expect(info).toHaveBeenCalledTimes(2);
});

test.each([
  ["needs claims", { claims: undefined }, {}],
  ["needs claims", { claims: { groups: ["a"] } }, {}],
  ["needs claims", { scope: "a", claims: null }, {}],
  ["empty nested claim", { claims: { a: { b: {} } } }, {}],
  ["levels of claims", { claims: parse("&a { a: *a }") as object }, {}],
  ['one word for "scope"', { scope: "a b" }, {}],
  ['one word for "scope"', { scope: null }, {}],
  ['only the "read" permission', { keys: ["a"] }, {}],
  ['quoted strings for "keys"', { right: "read", keys: null }, {}],
  ['quoted strings for "keys"', { right: "read", keys: [{ org: null }] }, {}],
  ["needs a separator", { right: "read", keys: ["{sub}*"] }, {}],
  ["needs a separator", { right: "read", keys: ["{org}{sub}/*"] }, {}],
  ["a brace", { right: "read", keys: ["{sub/*"] }, {}],
  [
    "only the tokens of an issuer",
    { right: "read", keys: ["{sub}"], issuer: undefined, claims: undefined, token: shop.secret },
    {},
  ],
  ["audienceClaim", {}, { audienceClaim: null }],
  ["audienceClaim", {}, { audienceClaim: "iss" }],
  ['"node" permission to an issuer', { right: "node" }, {}],
  ["one of its issuers", { issuer: shop.secret }, {}],
  ["with a token or a certificate", { token: shop.secret }, {}],
  ["at least 32 bytes", {}, { secret: "short" }],
  ["line break", {}, { secret: `${shop.secret}\n` }],
  ["Put it in quotes", { claims: { sub: 1e20 } }, {}],
  ["issuer and audience", {}, { audience: undefined }],
  ["either jwks or secret", {}, { jwks: "keys.json" }],
  ["https://", {}, { secret: undefined, jwks: "http://127.0.0.1.example/keys" }],
])("refuses a file without showing its secret: %s", (why, entry, issuer) => {
  const read = () => new Access(contentOf([{ ...pages, ...entry }], [{ ...shop, ...issuer }]));
  expect(read).toThrow(why);
  expect(read).not.toThrow(shop.secret);
});

test("a token is valid from 30 s before its start, and its subject may be a number", async () => {
  const pass = await world().permissionsOf(shopToken({ nbf: now + 30, sub: 7 }));
  expect([pass.refusal, pass.name]).toEqual([undefined, "pages:7"]);
});
