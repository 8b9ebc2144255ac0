/** The bundled commands run without a warning from Node.js, such as that of a deprecated API. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterAll, beforeAll, expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { post } from "../../support/cluster/http-client.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { survivesResets } from "../../unit/rpc/resets.ts";

const cluster = new TestCluster();
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  for (let count = 0; count < 3; count += 1) (await cluster.prepare(calmFlags)).start();
  await cluster.untilVoters(3);
});

afterAll(async () => {
  await cluster.close();
});

/** Fails if the command prints a warning. */
async function run(name: string, ...words: readonly string[]): Promise<string> {
  const command = [join(root, "bin", `${name}.js`), ...words];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, command);
  expect(stderr).toBe("");
  return stdout.trim();
}

test("proglog-node makes and renews certificates", async () => {
  const words = ["certs", "node", "a", "--dir", join(cluster.directory, "certs")];
  expect(await run("proglog-node", ...words)).toContain("its key");
  expect(await run("proglog-node", ...words)).not.toContain("its key");
});

test("a node lets a client cancel thousands of calls", async () => {
  expect(await survivesResets(cluster.node(0).rpcAddr, 2000)).toBe(true);
});

test("nodes and proglog serve a record and change the leader without a warning", async () => {
  const leader = await cluster.leader();
  expect((await post(leader.httpUrl, { message: "a" })).status).toBe(201);
  const next = cluster.nodes.find((node) => node !== leader) ?? expect.unreachable();
  await run("proglog", "transfer-leader", next.name, "--server", leader.rpcAddr);
  expect(await run("proglog", "consume", "--server", next.rpcAddr)).toBe("a");
  for (const node of cluster.nodes) {
    expect((await node.terminate()).code).toBe(0);
    // Node.js starts each of its own warnings with its process id.
    expect(readFileSync(node.logPath, "utf8")).not.toMatch(/^\(node:\d+\)/m);
  }
});
