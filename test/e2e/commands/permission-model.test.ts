/** What Node's permission model denies is blamed on that model, not on the disk or the cluster. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempDisposableSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { afterAll, beforeAll, expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";

const cluster = new TestCluster();
const folder = mkdtempDisposableSync(join(tmpdir(), "proglog-permissions-"));
const proglog = join(root, "bin/proglog.js");
const node = join(root, "bin/proglog-node.js");
const permissions = ["fs-read=*", "fs-write=*", "net", "addons", "worker"];
const addresses = ["--http-addr", "127.0.0.1:0", "--rpc-addr", "127.0.0.1:0"];
let server: string[];

function run(words: readonly string[]) {
  const options = { cwd: folder.path, encoding: "utf8", timeout: 20_000 } as const;
  return spawnSync(process.execPath, ["--no-warnings", ...words], options);
}

/** Runs a program under the permission model, and returns its complaint. */
function complaintOf(words: readonly string[], denied = ""): string {
  const allowed = permissions.filter((name) => name !== denied).map((name) => `--allow-${name}`);
  const { status, stderr } = run(["--permission", ...allowed, ...words]);
  expect(status).toBeGreaterThan(0);
  expect(stderr).toMatch(/permission model/i);
  expect(stderr).not.toMatch(/disk|Check that a node/);
  return stderr;
}

beforeAll(async () => {
  const started = await cluster.prepare([]);
  started.start();
  await cluster.untilVoters(1);
  server = ["--server", started.rpcAddr];
  expect(run([proglog, "backup", "whole", ...server]).status).toBe(0);
});

afterAll(async () => {
  await cluster.close();
  folder.remove();
});

test.each<[string, () => string[]]>([
  ["a node", () => [node, "--data-dir", "new", ...addresses]],
  [
    "a node with slots",
    () => [node, "--slots-dir", "new", "--join", cluster.node(0).rpcAddr, ...addresses],
  ],
  ["a backup", () => [proglog, "backup", "new", ...server]],
  ["a restore", () => [proglog, "restore", "whole", "--data-dir", "new"]],
])("%s is refused before it writes anything", (_what, words) => {
  complaintOf(words());
  expect(existsSync(join(folder.path, "new"))).toBe(false);
});

test("an embedded node is refused with a StartError", () => {
  const library = JSON.stringify(pathToFileURL(join(root, "dist/index.js")));
  const options = '{ dataDir: "embedded", httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" }';
  const program = `import(${library}).then(({ startNode }) => startNode(${options}))`;
  expect(complaintOf(["--eval", program])).toContain("StartError: Node's permission model");
});

test("a certificate that can't be synced isn't blamed on the disk", () => {
  complaintOf([node, "certs", "node", "a", "--dir", "certificates"]);
});

test("a directory that may not be read names the flag that allows it", () => {
  const allowed = [`--allow-fs-read=${root}`, "--allow-fs-read=/etc", "--allow-addons"];
  const { stderr } = run(["--permission", ...allowed, node, "inspect", folder.path]);
  expect(stderr).toMatch(/^proglog-node: .*--allow-fs-read/);
});

test("a command without the network names the flag that allows it", () => {
  expect(complaintOf([proglog, "status", ...server, "--timeout", "200ms"], "net")).toContain(
    "Run Node.js with --allow-net.",
  );
});

test("a server that doesn't answer isn't blamed on a model that allows the network", async () => {
  await using silent = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const allowed = permissions.map((name) => `--allow-${name}`);
  const words = [proglog, "status", "--server", address, "--timeout", "200ms"];
  const { status, stderr } = run(["--permission", ...allowed, ...words]);
  expect(status).toBeGreaterThan(0);
  expect(stderr).toContain(address);
  expect(stderr).not.toMatch(/permission model/i);
});
