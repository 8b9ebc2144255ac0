/**
 * A permanently lost majority, on real processes. The survivor is recovered, serves every
 * acknowledged record, and accepts writes and members. Nodes of the old cluster are refused.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, expect, test } from "vitest";

import { NodeProcess, TestCluster } from "../../support/cluster/harness.ts";
import { ask, problemOf, produce, readAll } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const nodeBin = join(import.meta.dirname, "../../../bin/proglog-node.js");

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

function recover(...args: readonly string[]): { status: number | null; out: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [nodeBin, "recover", ...args], {
    encoding: "utf8",
  });
  return { status, out: `${stdout}${stderr}` };
}

test("the survivor of three goes on alone, a wiped member joins it, and an old one is refused", async () => {
  const acknowledged: string[] = [];
  for (let at = 0; at < 50; at += 1) {
    const result = await produce(cluster.node(at % 3).httpUrl, `given ${at}`);
    expect(result.kind).toBe("acknowledged");
    acknowledged.push(`given ${at}`);
  }
  await cluster.untilLevel();
  const [survivor, wiped, old] = [cluster.node(2), cluster.node(1), cluster.node(0)];
  const { clusterId } = await survivor.status();
  await Promise.all([wiped.kill9(), old.kill9()]);

  const yes = ["--yes-i-lose-data", clusterId ?? ""];
  const inUse = recover("--data-dir", survivor.dataDir, ...yes);
  expect(inUse.status).toBe(1);
  expect(inUse.out).toMatch(/in use by another process/);
  await survivor.kill9();

  const shown = recover("--dry-run", "--data-dir", survivor.dataDir, "--data-dir", old.dataDir);
  expect(shown.status).toBe(0);
  expect(shown.out).toContain("It has every acknowledged record");
  const done = recover("--data-dir", survivor.dataDir, ...yes);
  expect(done).toMatchObject({ status: 0, out: expect.stringContaining("a new cluster") });

  survivor.restart();
  const alone = await until("the survivor to lead", async () => {
    const status = await survivor.status();
    return status.leader?.name === survivor.name ? status : undefined;
  });
  expect(alone.clusterId).not.toBe(clusterId);
  expect(alone.members.map(({ name }) => name)).toEqual([survivor.name]);
  const records = await readAll(survivor.httpUrl);
  expect(records.map(({ message }) => message)).toEqual(acknowledged);
  expect(records.map(({ offset }) => offset)).toEqual(acknowledged.map((_, at) => at));
  expect(await produce(survivor.httpUrl, "after")).toMatchObject({ kind: "acknowledged" });

  // The old node returns with its directory, but the new cluster doesn't accept it.
  old.restart();
  await old.untilAnswering();
  const refused = await ask(`${survivor.httpUrl}/cluster/members`, {
    method: "POST",
    body: JSON.stringify({ rpcAddr: old.rpcAddr }),
  });
  expect(problemOf(refused).code).toBe("wrong-cluster");

  // The second member starts again with an empty directory.
  rmSync(wiped.dataDir, { recursive: true });
  const renewed = new NodeProcess({
    name: "n2-new",
    directory: cluster.directory,
    dataDir: wiped.dataDir,
    flags: [],
    httpPort: await freePort(),
    rpcPort: await freePort(),
    join: [survivor.rpcAddr],
  });
  cluster.nodes.push(renewed);
  renewed.start();
  await renewed.untilAnswering();
  await until("the new node to have the log", async () => {
    const { endOffset } = await renewed.status();
    return endOffset === acknowledged.length + 1 ? true : undefined;
  });
  const { members } = await survivor.status();
  expect(members.map(({ name }) => name).sort()).toEqual(["n2-new", survivor.name]);
  const left = await old.status();
  expect(left).toMatchObject({ clusterId, leader: null });
});
