/** Reading the access file again, and reading the keys of its issuers. */
import dns from "node:dns/promises";
import { once } from "node:events";
import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { syncBuiltinESMExports } from "node:module";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { AccessWatch } from "../../../src/agent/access-watch.ts";
import { readKeySet } from "../../../src/agent/key-sets.ts";
import { plainCaller as caller } from "../../../src/common/caller.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { Access } from "../../../src/security/access.ts";
import { explainAccess } from "../../../src/service/explain/access-findings.ts";
import { newKey, startProvider } from "../../support/security/provider.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { ManualClock } from "../client/manual-clock.ts";

const { tokens } = accessContent;
const added = { name: "added", right: "read", token: "an-added-token-for-tests" };

function world() {
  const directory = mkdtempSync(join(tmpdir(), "proglog-watch-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "access.yaml");
  const [access, told] = [new Access(accessContent), vi.fn()];
  const logger = { ...silentLogger, info: told, warn: told };
  const watch = new AccessWatch({ access, path, clock: new ManualClock(), logger });
  let version = 0;
  /** Swaps a link, as Kubernetes does. */
  const save = async (content: object | string | undefined, reads = 2): Promise<void> => {
    const target = `${path}.${++version}`;
    const isRaw = typeof content === "string" || Buffer.isBuffer(content);
    if (content !== undefined) writeFileSync(target, isRaw ? content : JSON.stringify(content));
    symlinkSync(target, `${path}.new`);
    renameSync(`${path}.new`, path);
    for (let count = 0; count < reads; count += 1) await watch.read();
  };
  const scopeOf = async (token: string) =>
    (await access.permissionsOf({ token, caller })).find("read");
  const findings = () => explainAccess({ id: "1", name: "a" }, watch.facts);
  return { directory, save, scopeOf, told, findings };
}

test("new content counts once two reads agree, so half a file never does", async () => {
  const { save, scopeOf, told } = world();
  await save(accessContent);
  await save({ tokens: [...tokens, added] }, 1);
  expect(await scopeOf(added.token)).toBeUndefined();
  await save({ tokens: [...tokens, { ...added, logs: ["a"] }] }, 4);
  expect((await scopeOf(added.token))?.patterns).toEqual(["a"]);
  expect(told.mock.calls).toMatchObject([[{}, "access-replaced"]]);
});

test("a new file may be UTF-16 with a byte-order mark", async () => {
  const { save, scopeOf } = world();
  await save(Buffer.from(`\ufeff${JSON.stringify({ tokens: [...tokens, added] })}`, "utf16le"));
  expect(await scopeOf(added.token)).toBeDefined();
});

test.each([
  ['needs a list under "tokens"', ""],
  ["doesn't exist", undefined],
  ["neither valid JSON nor YAML", `tokens: [{ token: ${added.token}`],
  ["unknown tag", `tokens: [{ name: a, right: admin, token: !ENV ${added.token} }]`],
  ["Save the file as UTF-8", Buffer.from("tokens: [] # é", "latin1")],
  ["See line 2", "tokens:\n- name: a"],
  ["sets enforce: false", { tokens, enforce: false }],
  ["lacks the token that this server uses", { tokens: [{ ...added, right: "node" }] }],
])("a bad file changes no right, and is reported once: %s", async (why, content) => {
  const { save, scopeOf, told, findings } = world();
  await save(content, 5);
  expect(await scopeOf(tokenOf("read"))).toBeDefined();
  expect(await scopeOf(added.token)).toBeUndefined();
  expect(told.mock.calls).toEqual([
    [{ reason: expect.stringContaining(why) }, "access-not-replaced"],
  ]);
  expect(findings()).toMatchObject([
    { code: "access-not-replaced", detail: expect.not.stringContaining(added.token) },
  ]);
  await save(accessContent);
  expect(findings()).toEqual([]);
});

test("keys come from an address or a file beside the access file, never from a token", async () => {
  const { directory, save, scopeOf, findings } = world();
  const [remote, local] = [await newKey("remote"), await newKey("local")];
  const provider = await startProvider([remote.jwk]);
  onTestFinished(provider.close);
  const entry = { name: "staff", right: "read", issuer: "company", claims: {} };
  const use = async (jwks: string) =>
    save({ issuers: [{ ...provider.issuer, jwks }], tokens: [...tokens, entry] });
  await use(provider.issuer.jwks);
  expect(await scopeOf(await remote.sign())).toBeDefined();
  expect(
    await scopeOf(await local.sign({}, { jku: `${provider.issuer.jwks}/own` })),
  ).toBeUndefined();
  expect(new Set(provider.paths)).toEqual(new Set(["/keys"]));
  // With a byte order mark, as some editors on Windows save it.
  writeFileSync(join(directory, "keys.json"), `\ufeff${JSON.stringify({ keys: [local.jwk] })}`);
  await use("keys.json");
  expect(await scopeOf(await local.sign())).toBeDefined();
  await use("missing.json");
  await expect.poll(findings).toMatchObject([{ code: "issuer-failing", severity: "error" }]);
});

test("a provider can't redirect, flood or hold up a server", async () => {
  const provider = await startProvider([{ filler: "x".repeat(2 ** 20) }]);
  onTestFinished(provider.close);
  const clock = new ManualClock();
  const read = async () => readKeySet(provider.issuer.jwks, { clock, directory: "" }).catch(String);
  expect(await read()).toContain("larger than 1 MiB");
  provider.status = 302;
  expect(await read()).toContain("status 302");
  provider.status = 0;
  const reading = read();
  await clock.advance(5000);
  expect(await reading).toContain("in time");
});

test("a key set is fetched through HTTPS_PROXY, whose password stays out of errors", async () => {
  // The name server is silent. `vi.mock` would outlast this file in a process that others share.
  const lookup = vi.spyOn(dns, "lookup").mockReturnValue(new Promise(() => undefined));
  syncBuiltinESMExports();
  onTestFinished(() => {
    lookup.mockRestore();
    syncBuiltinESMExports();
  });
  const asked: unknown[] = [];
  const proxy = createServer().on("connect", ({ url }, socket) => {
    asked.push(url);
    socket.end("HTTP/1.1 407 No\r\n\r\n");
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  vi.stubEnv("https_proxy", `http://a:private@127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  vi.stubEnv("no_proxy", "localhost");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    proxy.close();
  });
  const parts = { clock: new ManualClock(), directory: "" };
  const reading = readKeySet("https://login.invalid/keys", parts).catch(String);
  await parts.clock.advance(2000);
  const failure = await reading;
  expect(failure).toContain("The proxy answered 407");
  expect(failure).not.toContain("private");
  expect(asked).toEqual(["login.invalid:443"]);
  expect(lookup).toHaveBeenCalledOnce();
});
