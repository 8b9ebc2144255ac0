/** Whole replicas with many named logs: how they share a sync, and how a snapshot copies them. */
import { crc32 } from "node:zlib";

import { afterEach, expect, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { ReplicaNet, until } from "./replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

/** Creates logs with the numbers from 1 on. */
async function createLogs(leader: Replica, count: number): Promise<number[]> {
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  const retention = { retentionBytes: 0, retentionMs: 0 };
  await leader.changeLogs({ create: numbers.map((log) => ({ name: String(log), ...retention })) });
  return numbers;
}

/** Appends one record to each of the logs, all in the same turn. @returns Their offsets. */
async function addToAll(leader: Replica, logs: readonly number[], text: string): Promise<number[]> {
  const records = encodeRecords([{ value: Buffer.from(text) }]);
  const appends = logs.map(
    async (log) =>
      new Promise<number>((resolve, reject) => {
        leader.propose({ log, records, count: 1 }, 5000, (result) => {
          if (result instanceof Error) reject(result);
          else resolve(result.offset);
        });
      }),
  );
  return Promise.all(appends);
}

test("appends to 1000 logs in one turn share an entry and a sync of the Raft log", async () => {
  net = new ReplicaNet(1, 3);
  const leader = await net.startVoters();
  const logs = await createLogs(leader, 1000);
  const before = leader.appliedIndex;
  let syncCount = 0;
  net.disk("n1").onCall = ({ operation, path }) => {
    if (operation === "sync" && path.startsWith("raft/")) syncCount += 1;
    return "ok";
  };
  // The entries of three turns fit into the first file of the Raft log. Each new file would need
  // another sync.
  for (let turn = 0; turn < 3; turn += 1) {
    expect(new Set(await addToAll(leader, logs, "x"))).toEqual(new Set([turn]));
  }
  expect(leader.appliedIndex - before).toBe(3);
  expect(syncCount).toBe(3);
});

test("a snapshot of many logs is completed under constant trims, and all nodes have equal segments", async () => {
  net = new ReplicaNet(3, 4, { checkpointBytes: 20_000, keepBytes: 1000 });
  net.segmentBytes = 10_000;
  const leader = await net.startVoters();
  const late = net.replica("n3");
  const named = await createLogs(leader, 10);
  const all = [0, ...named];
  const long = "x".repeat(1500);
  await addToAll(leader, all, long);
  net.cut("n3");
  // Appends until the leader no longer has the entries that the node needs next.
  const missing = leader.appliedIndex + 10;
  while (leader.appliedIndex <= missing || leader.termAt(missing) !== undefined) {
    await addToAll(leader, all, long);
    await leader.logs.sync();
  }

  // During each part of the snapshot, all named logs lose records that the snapshot contains.
  net.beforePart = async () => {
    if (late.appliedIndex > missing) return;
    for (let at = 0; at < 7; at += 1) await addToAll(leader, named, long);
    const startOf = (log: number): number => leader.logs.stateOf(log).endOffset - 20;
    await leader.changeLogs({ trim: named.map((log) => [log, startOf(log)]) });
  };
  net.heal();
  await until(() => (late.appliedIndex > missing ? true : undefined));
  expect(net.snapshotParts).toBeGreaterThan(all.length);

  await until(() => (isLevel(leader) ? true : undefined));
  for (const log of all) {
    const nodes = net.members.map(async ({ id }) => sealedOf(id, log));
    const [first, ...others] = await Promise.all(nodes);
    expect(first?.length, `log ${String(log)}`).toBeGreaterThan(1);
    for (const other of others) expect(other, `log ${String(log)}`).toEqual(first);
  }
});

test.each([
  ["deleted", { delete: [1] }],
  ["trimmed", { trim: [[1, 1]] }],
] as const)(
  "the space of a %s log is free soon, also after a broken snapshot",
  async (_, change) => {
    net = new ReplicaNet(1, 5);
    const leader = await net.startVoters();
    await addToAll(leader, await createLogs(leader, 1), "x");
    const parts = leader.snapshot({ indexMin: leader.appliedIndex, held: [] });
    expect((await parts.next()).done).toBe(false);
    await parts.return();
    const files = async (): Promise<string[]> => net.disk("n1").list("logs/0000000001");
    expect(await files()).toHaveLength(1);
    await leader.changeLogs(change);
    await expect.poll(files).toEqual([]);
  },
);

/** True if all nodes have applied what the leader has. */
function isLevel({ appliedIndex }: Replica): boolean {
  return net.members.every(({ id }) => net.replica(id).appliedIndex === appliedIndex);
}

/** The sealed segments of a log on a node, by what the node knows and what its disk has. */
async function sealedOf(id: string, log: number): Promise<unknown[]> {
  const { logs } = net.replica(id);
  await logs.sync();
  return logs
    .stateOf(log)
    .segments.slice(0, -1)
    .map((ref) => {
      const bytes = net.disk(id).snapshotBytes(segmentPath(ref));
      expect(crc32(bytes ?? Buffer.alloc(0)), `${id}: ${segmentPath(ref)}`).toBe(ref.checksum);
      return ref;
    });
}
