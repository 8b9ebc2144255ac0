/**
 * Random damage to the files of real nodes, which come back without help. One node at a time is
 * hit, while it runs or while it's down, and the next one only when all three are voters again.
 *
 * PROGLOG_DAMAGES sets how many times a node is damaged (default 6).
 */
import { existsSync, readdirSync, statSync } from "node:fs";
import { open, truncate, unlink } from "node:fs/promises";
import { join } from "node:path";

import { afterEach, expect, test } from "vitest";

import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { untilMembers } from "../../support/cluster/members.ts";
import { report } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { Workload } from "../../support/cluster/workload.ts";

const damageCount = Number(process.env["PROGLOG_DAMAGES"] ?? 6);
const seed = Number(process.env["PROGLOG_SEED"] ?? 1);
const flags = [
  ...["--segment-bytes", "1MiB", "--raft-log-file-bytes", "2MiB", "--checkpoint-bytes", "1MiB"],
  ...["--raft-log-keep-bytes", "4MiB", "--tail-cache-bytes", "0"],
];

let cluster: TestCluster | undefined;
afterEach(async () => {
  await cluster?.close();
  cluster = undefined;
});
showLogsOnFailure(() => cluster);

/** Files that hold something, except those that were set aside. */
function filesOf({ dataDir }: NodeProcess): string[] {
  const names = readdirSync(dataDir, { recursive: true, encoding: "utf8" }).sort();
  return names.filter((name) => {
    const isData = !/^damaged|LOCK$|LOG(\.old)?$|\.tmp$|^node\.log$/.test(name);
    const stats = isData ? statSync(join(dataDir, name), { throwIfNoEntry: false }) : undefined;
    return stats?.isFile() === true && stats.size > 0;
  });
}

/**
 * Damages one file.
 *
 * The newest files of the Raft log are only cut or removed: a flipped bit in what was
 * written just before a crash can't be told from a torn write (docs/internals/formats.md).
 */
async function damage(node: NodeProcess, random: SeededRandom): Promise<string> {
  const name = random.pick(filesOf(node));
  const path = join(node.dataDir, name);
  const { size } = statSync(path);
  const isNewest = filesOf(node)
    .filter((other) => other.endsWith(".raft"))
    .slice(-2)
    .includes(name);
  const kind = random.pick(isNewest ? ["cut"] : ["flip", "flip", "flip", "cut", "remove"]);
  const position = random.integer(0, size - 1);
  if (kind === "cut") await truncate(path, position);
  else if (kind === "remove") await unlink(path);
  else {
    const file = await open(path, "r+");
    const byte = Buffer.alloc(1);
    await file.read(byte, 0, 1, position);
    byte[0] = (byte[0] ?? 0) ^ (1 << random.integer(0, 7));
    await file.write(byte, 0, 1, position);
    await file.close();
  }
  return `${kind} ${name} at ${String(position)}`;
}

test(
  `a node whose files are damaged comes back by itself, ${String(damageCount)} times`,
  async () => {
    const random = new SeededRandom(seed, "damages");
    cluster = await TestCluster.start({ flags });
    const workload = new Workload(cluster, 4_000, 20);
    workload.start({ writers: 2, readers: 1 });
    await workload.untilMore(800);
    for (let round = 0; round < damageCount; round += 1) {
      const node = random.pick(cluster.nodes);
      const isRunning = random.chance(0.5);
      if (!isRunning) await node.kill9();
      const what = await damage(node, random);
      report(`${node.name}${isRunning ? "" : " (down)"}: ${what}`);
      await workload.untilMore(50);
      if (node.isRunning) await node.kill9();
      node.start();
      await node.untilAnswering();
      await untilMembers(cluster, { voters: 3, learners: 0 });
      await cluster.untilLevel();
    }
    await workload.end();
    await workload.check();
    const aside = cluster.nodes.filter(({ dataDir }) => existsSync(join(dataDir, "damaged")));
    report(`${String(aside.length)} of 3 nodes were replaced at least once`);
    expect(cluster.awake).toHaveLength(3);
  },
  120_000 + damageCount * 60_000,
);
