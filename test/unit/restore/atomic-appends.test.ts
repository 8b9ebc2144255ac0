/** Backups, restores and recoveries have all parts of an atomic append, or none. */
import { expect, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { noteDropped } from "../../../src/restore/dropped-entries.ts";
import { LogExtents } from "../../../src/restore/log-extents.ts";
import { recover } from "../../../src/restore/recover.ts";
import { restore } from "../../../src/restore/restore.ts";
import { ClusterBackups } from "../../../src/service/logs/cluster-backups.ts";
import { encodeAtomic } from "../../../src/state-machine/command.ts";
import { BackupReader } from "../../../src/storage/backup-file.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { TestCluster } from "../../../src/testing/test-cluster.ts";
import { startSource, startWith } from "./bucket/source.ts";

async function start() {
  const source = await startSource();
  const { client } = source;
  const parts = [client, client.log("orders")].map((log) => ({ log, records: ["v"] }));
  return { source, add: async () => client.produceAtomic(parts) };
}

async function endsIn({ cluster }: { readonly cluster: TestCluster }): Promise<number[]> {
  const client = cluster.client();
  return [await client.endOffset(), await client.log("orders").endOffset()];
}

test("a restore from the journal ends before an atomic append, or after it", async () => {
  const { source, add } = await start();
  await add();
  await source.mark();
  const { timestampMs } = await add();
  await source.mark();
  expect(await endsIn(await source.revive({ untilMs: timestampMs - 1 }))).toEqual([1, 1]);
  expect(await endsIn(await source.revive({ untilMs: timestampMs }))).toEqual([2, 2]);
});

test("a backup has whole atomic appends, although more arrive between its logs", async () => {
  const { source, add } = await start();
  await add();
  const { replica, snapshots: sending } = source.core();
  const { clock } = source.time;
  const backups = new ClusterBackups({ replica, sending, clock, random: new SeededRandom(1) });
  const pieces: Buffer[] = [];
  await source.time.wait(
    backups.send(async (bytes) => {
      pieces.push(bytes);
      await add();
    }),
  );
  async function* chunks(): AsyncGenerator<Buffer> {
    yield await Promise.resolve(Buffer.concat(pieces));
  }
  const backup = await BackupReader.open("backup", chunks());
  const restored = await startWith(undefined, async (disk) =>
    restore({ ...source.partsFor(disk), backup, segmentBytes: 4096 }),
  );
  expect(await endsIn(restored)).toEqual([1, 1]);
});

test("a recovery keeps or drops all parts of an entry", async () => {
  const { source, add } = await start();
  for (let left = 3; left > 0; left -= 1) await add();
  const beforeEntry = source.core().replica.appliedIndex;
  const node = source.cluster.node("n1");
  node.crash();
  const { disk } = present(source.nodes.get("n1"), "the cluster has a node");
  const parts = { ...source.partsFor(disk), acceptsDamage: false, beforeEntry };
  await source.time.wait(recover(parts));
  await node.restart();
  expect(await endsIn(source)).toEqual([2, 2]);
});

test("a dry run counts the records of each part", () => {
  const records = encodeRecords([{ value: Buffer.from("v") }]);
  const data = encodeAtomic({ parts: [1, 0].map((log) => ({ log, records, count: 1 })) }, 1000);
  const entry = { index: 3, term: 1, kind: "command", data } as const;
  const held = new LogExtents(emptyCheckpoint);
  held.note(entry);
  expect(held.default.endOffsetMax).toBe(1);
  const dropped = { firstIndex: 3, kinds: {}, records: {}, erasureCount: 0, unreadableCount: 0 };
  noteDropped(dropped, entry);
  expect(dropped).toMatchObject({ kinds: { atomicRecords: 1 }, records: { 0: 1, 1: 1 } });
});
