/**
 * The programs that docs/operate/security.md uses to reach a node that requires TLS. The
 * certificates, the access file and the commands are those of the page.
 *
 * The page's host, a.example, leads to 127.0.0.1, and its ports to those of the node.
 */
import { execFile } from "node:child_process";
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { afterAll, beforeAll, expect, test } from "vitest";

import { read, root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { ownProto, StubClient } from "../../support/cluster/rpc-client.ts";
import { useTls } from "../../support/cluster/secrets.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { chromium, openBrowser, whyNoBrowser } from "../../support/browser.ts";

const host = "a.example";
const page = read("docs/operate/security.md");

/** The fenced blocks of the page in a language, without their indentation. */
function blocksOf(language: string): string[] {
  const fenced = new RegExp(`^( *)\`\`\`${language}\\n([^]*?)^\\1\`\`\`$`, "gm");
  return [...page.matchAll(fenced)].map(([, indent = "", text = ""]) =>
    text.replace(new RegExp(`^${indent}`, "gm"), ""),
  );
}

/** The only command of the page that starts with these words. */
function commandOf(start: string): string {
  const lines = blocksOf("sh").flatMap((text) => text.split("\n"));
  const [command = "", ...others] = lines.filter((line) => line.startsWith(start));
  expect([start, command !== "", others]).toEqual([start, true, []]);
  return command;
}

let cluster: TestCluster;
let node: NodeProcess;
/** The reader's directory, with the files of the page. */
let directory: string;
showLogsOnFailure(() => cluster);

const pathOf = (file: string): string => join(directory, file);
const textOf = (file: string): string => readFileSync(pathOf(file), "utf8");

/** Runs commands in the reader's directory. Returns what they print. */
async function shell(commands: string, env: Readonly<Record<string, string>> = {}) {
  const options = { cwd: directory, env: { ...process.env, ...env }, timeout: 30_000 };
  return (await promisify(execFile)("bash", ["-ec", commands], options)).stdout;
}

/** The page's curl command, which reaches the node at the page's address. */
function curl(): string {
  const place = `--connect-to ${host}:5000:${node.httpAddr}`;
  return commandOf("curl").replace("curl", `curl --silent --fail ${place}`);
}

beforeAll(async () => {
  cluster = new TestCluster();
  directory = join(cluster.directory, "reader");
  mkdirSync(directory);
  const [certs = ""] = blocksOf("sh");
  const program = `"${process.execPath}" "${join(root, "bin", "proglog-node.js")}"`;
  await shell(certs.replace(/^proglog-node/gm, program));
  for (const file of readdirSync(pathOf("certs"))) {
    copyFileSync(join(pathOf("certs"), file), pathOf(file));
  }
  writeFileSync(pathOf("access.yaml"), blocksOf("yaml")[0] ?? "");
  node = await cluster.prepare([
    ...["--tls-ca", pathOf("ca.pem"), "--access-file", pathOf("access.yaml")],
    ...["--tls-cert", pathOf(`${host}.pem`), "--tls-key", pathOf(`${host}-key.pem`)],
  ]);
  node.start();
  // Probes need no TLS.
  const probe = `http://${node.httpAddr}/readyz`;
  await until("the node to be ready", async () => (await fetch(probe)).ok || undefined);
  const append = `-H 'content-type: application/json' -d '{"message": "hello"}'`;
  await shell(`${curl().replace("/cluster", "/Data")} ${append}`);
});

afterAll(async () => {
  useTls();
  await cluster?.close();
});

// grpcurl isn't in Debian or in the npm registry. So grpc-js makes the same call, with the files
// and the request of the command. Like grpcurl, it verifies the node's host name.
test("grpcurl", async () => {
  const words = [...commandOf("grpcurl").matchAll(/'([^']*)'|(\S+)/g)].map(
    ([, quoted, plain = ""]) => quoted ?? plain,
  );
  const option = (name: string): string => words[words.indexOf(name) + 1] ?? "";
  const [address, method = ""] = words.slice(-2);
  const [service = "", name = ""] = method.split("/");
  expect(address).toBe(`${host}:8400`);
  useTls({
    ca: textOf(option("-cacert")),
    cert: textOf(option("-cert")),
    key: textOf(option("-key")),
  });
  const expected = { "grpc.ssl_target_name_override": host };
  const client = new StubClient(ownProto, service, node.rpcAddr, expected);
  try {
    const { record } = await client.call(name, JSON.parse(option("-d")));
    expect(record).toMatchObject({ offset: "0", value: Buffer.from("hello") });
  } finally {
    client.close();
  }
});

test("curl", async () => {
  expect(JSON.parse(await shell(curl()))).toMatchObject({ node: { name: "n1" }, quorum: true });
});

test("fetch in Node.js", async () => {
  const [script = ""] = blocksOf("js");
  const port = node.httpAddr.split(":")[1] ?? "";
  writeFileSync(pathOf("read.mjs"), script.replace(`${host}:5000`, `${host}:${port}`));
  const resolver = pathToFileURL(join(root, "test/deploy/k8s/resolver.mjs")).href;
  const printed = await shell(commandOf("NODE_EXTRA_CA_CERTS"), {
    HOSTS: JSON.stringify({ [host]: ["127.0.0.1"] }),
    NODE_OPTIONS: `--import ${resolver}`,
  });
  expect(printed).toMatch(/^{\s+offset: 0,\s+message: 'hello'/);
});

/** Chromium reads its policies here. */
const settings = "/etc/chromium";

/** Why the browser can't get a certificate, or undefined if it can. */
async function whyNoCertificates(): Promise<string | undefined> {
  if (whyNoBrowser !== undefined) return whyNoBrowser;
  if (!existsSync(settings)) return `there is no ${settings}`;
  return shell("command -v certutil pk12util unshare").then(
    () => undefined,
    () => "certutil, pk12util or unshare isn't installed",
  );
}

test("a browser with a client's certificate", async (context) => {
  skipWithout(context, "browser", await whyNoCertificates());
  const database = "sql:home/.pki/nssdb";
  await shell(`
    ${commandOf("openssl")} -passout pass:
    mkdir -p home/.pki/nssdb
    certutil -N -d ${database} --empty-password
    certutil -A -d ${database} -n authority -t C,, -i ca.pem
    pk12util -d ${database} -i orders.p12 -W ""
  `);
  // A person chooses the certificate in a dialog. Here, a policy of the browser does. Only the
  // browser sees it, in a mount namespace of its own.
  cpSync(settings, pathOf("settings"), { recursive: true });
  mkdirSync(pathOf("settings/policies/managed"), { recursive: true });
  const choice = JSON.stringify({ pattern: `https://${host}`, filter: {} });
  const policy = JSON.stringify({ AutoSelectCertificateForUrls: [choice] });
  writeFileSync(pathOf("settings/policies/managed/certificate.json"), policy);
  const mounting = `mount --bind "$0" ${settings} && exec "$@"`;
  const words = `"${pathOf("settings")}" "${chromium ?? ""}" "$@"`;
  const starter = `#!/bin/sh\nexec unshare --map-root-user --mount sh -c '${mounting}' ${words}\n`;
  writeFileSync(pathOf("browser"), starter, { mode: 0o755 });
  const browser = await openBrowser({
    executablePath: pathOf("browser"),
    args: [`--host-resolver-rules=MAP ${host} 127.0.0.1`],
    env: { ...process.env, HOME: pathOf("home") },
  });
  try {
    const { page } = browser;
    await page.goto(`https://${host}:${node.httpAddr.split(":")[1] ?? ""}/#/cluster`);
    await page.getByText("n1 leads and is the only member").first().waitFor();
    expect(await page.locator("#members tbody tr").count()).toBe(1);
    expect(browser.said).toEqual([]);
  } finally {
    await browser.close();
  }
});
