/** The commands take PEM text in place of a path, and never print a key or a token. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";

import { afterAll, expect, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";
import { runCommandLine } from "../../../src/cli/command-line.ts";
import type { ProcessContext } from "../../../src/cli/process-context.ts";
import { ChildNode } from "../../../src/cli/proglog-node/child-node.ts";
import { silent } from "../../../src/client/core/support/errors.ts";
import { asError } from "../../../src/client/fetch/errors.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { formatValue } from "../../../src/common/format-value.ts";
import { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { ManualClock } from "../../unit/client/manual-clock.ts";

const directory = mkdtempSync(join(tmpdir(), "proglog-secrets-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const { ca, cert, key } = await (await TestAuthority.make()).node();
const token = "0b5a6e2c41d94f7d8f0c8a6d2e7b9135";
const accessFile = `{"tokens": [{"name": "n", "right": "node", "token": "${token}"}]}`;
const body = key.split("\n").slice(1, -2);
const encoded = Buffer.from(key).toString("base64");
const secrets = [token, ...body, encoded.slice(80, 120)];
const others = { PROGLOG_TLS_CA: ca, PROGLOG_TLS_CERT: cert };

type Case = [what: string, args: readonly string[], env: Readonly<Record<string, string>>];

/** Runs a command that starts nothing, and checks that it doesn't print a secret. */
async function exitCodeOf(...[, args, env, ...more]: [...Case, ...string[]]): Promise<number> {
  let output = "";
  const print = (line: string): void => void (output += line);
  const readFile = (): string => JSON.stringify({ tlsKey: key });
  const context = { env, hostname: "h", version: "0", print, complain: print, readFile };
  const code = await runCommandLine(args, context as unknown as ProcessContext);
  expect(output).not.toBe("");
  expect([...secrets, ...more].filter((secret) => output.includes(secret))).toEqual([]);
  return code;
}

test.each<Case>([
  ["a key in a variable", [], { ...others, PROGLOG_TLS_KEY: key }],
  ["a key in quotes", [], { ...others, PROGLOG_TLS_KEY: JSON.stringify(key) }],
  ["a key in Base64", [], { ...others, PROGLOG_TLS_KEY: encoded }],
  ["a key without its BEGIN line", [], { ...others, PROGLOG_TLS_KEY: body.join("") }],
  ["a long chain with its key", [], { ...others, PROGLOG_TLS_KEY: key + cert.repeat(20) }],
  ["a key in the options file", ["--config", "node.json"], others],
  ["a key after its flag", ["--tls-key", key], others],
  ["a URL with secrets", [], { PROGLOG_OTLP_ENDPOINT: `https://u:${token}@c/?key=${token}` }],
])("config accepts %s, and doesn't print it", async (what, args, env) => {
  expect(await exitCodeOf(what, ["config", ...args], env)).toBe(0);
  expect(await exitCodeOf(what, ["config", "--json", ...args], env)).toBe(0);
});

test.each<Case>([
  ["a key that the shell has split", ["config", "--tls-key", ...key.split(/\s/)], others],
  ["a split key after =", ["config", ...`--tls-key=${key}`.split(/\s/)], others],
  ["a key after a misspelled flag", ["config", "--tlskey", key], others],
  ["a key for another option", ["config"], { PROGLOG_NODE_NAME: key }],
  ["a key for a path", ["config"], { PROGLOG_CONFIG: key.trim() }],
  ["tokens for a path", ["config"], { PROGLOG_ACCESS_FILE: accessFile }],
  ["tokens for the path of a cluster", ["cluster"], { PROGLOG_ACCESS_FILE: accessFile }],
  ["a wrong URL with a password", ["config"], { PROGLOG_OTLP_ENDPOINT: `grpc://u:${token}@c` }],
])("the error about %s doesn't print it", async (...given) => {
  expect(await exitCodeOf(...given)).toBe(2);
});

test.each([
  ["Base64 after other text", Buffer.from(` ${key}`).toString("base64")],
  ["the escapes of URLs", encodeURIComponent(key)],
  ["one word", key.replace(/\s/g, "")],
  ["hexadecimal", Buffer.from(key).toString("hex")],
])("a key as %s isn't printed by config or by an error", async (what, text) => {
  const env = { ...others, PROGLOG_TLS_KEY: text };
  expect(await exitCodeOf(what, ["config"], env, text.slice(70, 110))).toBe(0);
  const open = (): unknown => new TlsFiles({ ca, cert: text, key }, new ManualClock());
  expect(open).toThrow(/^The certificate for TLS [^+]{1,100}$/);
});

test("tokens in Base64 are refused as a path", async () => {
  const text = Buffer.from(accessFile).toString("base64");
  expect(await exitCodeOf("", ["config"], { PROGLOG_ACCESS_FILE: text }, text)).toBe(2);
});

test.each([
  `u:${token}@c:1`,
  ...["", "/", "#", "?", "@", ",", " "].map((sign) => `http://u:${token}${sign}${token}@c:1`),
])("the password of %s isn't printed", async (url) => {
  await exitCodeOf("", ["config"], { PROGLOG_OTLP_ENDPOINT: url });
  await exitCodeOf("", ["config"], { OTEL_EXPORTER_OTLP_ENDPOINT: url });
  expect(await exitCodeOf("", ["config", "--join", url], {})).toBe(2);
  const errors = [silent(url), asError(new TypeError(`Can't fetch http://${url}/Data`), null)];
  expect(inspect(errors)).not.toContain(token);
  expect(formatValue([url])).not.toContain(token);
  expect(() => new HttpClient({ servers: [url] })).toThrow(
    expect.objectContaining({
      code: "invalid-request",
      message: expect.not.stringContaining(token) as string,
    }),
  );
});

test("the error about a key that a program gives as bytes doesn't show the bytes", () => {
  const options = { tlsCa: ca, tlsCert: cert, tlsKey: Buffer.from(key) as unknown as string };
  expect(() => nodeOptions(options, "h")).toThrow(/^tlsKey \D+1 MiB\.$/);
});

test("the command that starts a node of a local cluster again leaves out secrets", async () => {
  const script = join(directory, "nothing.js");
  writeFileSync(script, "");
  const env = { PROGLOG_VOTERS: "3", PROGLOG_OTLP_ENDPOINT: `https://u:${token}@c` };
  const place = { name: "n", directory, httpAddr: "", rpcAddr: "", flags: [], flagsAgain: [] };
  const child = new ChildNode({ ...place, env, program: [process.execPath, script] });
  await child.ended;
  expect(child.commandAgain).toContain("PROGLOG_VOTERS=3");
  expect(inspect(child)).not.toContain(token);
});
