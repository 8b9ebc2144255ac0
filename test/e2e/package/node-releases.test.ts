/**
 * One cluster whose nodes run on different versions of Node.js: the oldest that the package
 * supports, and the newest. Each version leads, crashes and recovers.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterAll, expect, test } from "vitest";
import type { TestContext } from "vitest";

import { read, root } from "../../repo/tidy/tree.js";
import { TestCluster } from "../../support/cluster/harness.js";
import type { NodeProcess } from "../../support/cluster/harness.js";
import { post, readAll } from "../../support/cluster/http-client.js";
import { calmFlags } from "../../support/cluster/members.js";
import { until } from "../../support/cluster/poll.js";
import { showLogsOnFailure } from "../../support/cluster/show-logs.js";
import { skipWithout } from "../../support/needs.js";
import { nodeRelease, nodeVersions as versions } from "../../support/node-releases.js";
import { survivesResets } from "../../unit/rpc/resets.js";

const cluster = new TestCluster();
showLogsOnFailure(() => cluster);

afterAll(async () => {
  await cluster.close();
});

/** Runs a command on a version of Node.js. Fails if that prints a warning. */
async function run(program: string, name: string, ...words: readonly string[]): Promise<string> {
  const command = [join(root, "bin", name), ...words];
  const { stdout, stderr } = await promisify(execFile)(program, command);
  expect(stderr).toBe("");
  return stdout.trim();
}

async function proglog(program: string, ...words: readonly string[]): Promise<string> {
  return run(program, "proglog.js", ...words);
}

/** The programs of all versions. Skips the test without them. */
async function programsFor(context: TestContext): Promise<string[]> {
  const programs: string[] = [];
  for (const version of versions) {
    const program = await nodeRelease(version);
    skipWithout(context, "registry", program === undefined ? "it can't be reached" : undefined);
    programs.push(program ?? "");
  }
  return programs;
}

test("the package needs the oldest tested version of Node.js, and the image has the newest", () => {
  const { engines } = JSON.parse(read("package.json")) as { engines: { node: string } };
  expect(`${engines.node}.0`).toBe(`>=${versions[0]}`);
  const newest = Math.max(...versions.map((version) => Number.parseInt(version)));
  expect(read("deploy/Dockerfile")).toContain(`\nARG NODE_IMAGE=node:${newest}-`);
});

test("each version of Node.js makes and renews certificates", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-certs-"));
  try {
    for (const [at, program] of (await programsFor(context)).entries()) {
      const words = ["certs", "node", "a", "--dir", join(directory, String(at))];
      expect(await run(program, "proglog-node.js", ...words)).toContain("its key");
      expect(await run(program, "proglog-node.js", ...words)).not.toContain("its key");
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

test(`a cluster works on Node.js ${versions.join(", ")} at the same time`, async (context) => {
  const programs = await programsFor(context);
  // This process's own version makes the number of voters odd.
  programs.push(process.execPath);
  const nodes: { readonly program: string; readonly node: NodeProcess }[] = [];
  for (const program of programs) {
    const node = await cluster.prepare(calmFlags, { launch: { program } });
    node.start();
    nodes.push({ program, node });
  }
  await cluster.untilVoters(nodes.length);

  for (const [at, version] of versions.entries()) {
    expect(await survivesResets(cluster.node(at).rpcAddr, 2000), version).toBe(true);
  }

  const expected: string[] = [];
  const append = async ({ name, httpUrl }: NodeProcess): Promise<void> => {
    const message = `${expected.length} through ${name}`;
    expected.push(message);
    const headers = { "idempotency-key": message };
    await until(`an append through ${name}`, async () => {
      const { status } = await post(httpUrl, { message }, { headers });
      return status < 300 ? status : undefined;
    });
  };
  for (const { program, node } of nodes) {
    const server = ["--server", node.rpcAddr];
    if ((await cluster.leader()) !== node) {
      await proglog(program, "transfer-leader", node.name, ...server);
    }
    await append(node);
    await node.kill9();
    for (const other of cluster.awake.slice(0, 1)) await append(other);
    node.restart();
    await cluster.untilVoters(nodes.length);
  }

  await cluster.untilLevel();
  for (const { program, node } of nodes) {
    const held = await readAll(node.httpUrl);
    expect(held.map(({ message }) => message)).toEqual(expected);
    const consumed = await proglog(program, "consume", "--server", node.rpcAddr);
    expect(consumed.split("\n")).toEqual(expected);
  }
  for (const { node } of nodes) {
    expect((await node.terminate()).code).toBe(0);
    // Node.js starts each of its own warnings with its process id.
    expect(readFileSync(node.logPath, "utf8")).not.toMatch(/^\(node:\d+\)/m);
  }
});
