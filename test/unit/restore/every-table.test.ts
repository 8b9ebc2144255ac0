/**
 * A restored or recovered cluster is a whole cluster: it has the old rows of every table, and
 * nothing that it creates or changes replaces one of them.
 */
import { expect, test } from "vitest";

import { recover } from "../../../src/restore/recover.ts";
import { restore } from "../../../src/restore/restore.ts";
import { present } from "../../../src/common/assert.ts";
import { ClusterBackups } from "../../../src/service/logs/cluster-backups.ts";
import { BackupReader } from "../../../src/storage/backup-file.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../src/storage/checkpoint/checkpoint-text.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Rows } from "../../../src/storage/checkpoint/rows.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { BucketCluster } from "../../support/bucket-cluster.ts";
import { startSource, startWith } from "./bucket/source.ts";
import type { Source } from "./bucket/source.ts";

const dayMs = 86_400_000;

/** What becomes of the old rows. A new table needs a line here, and a row from `fillTables`. */
const fates: Record<keyof Rows | "logs", "kept" | "dropped"> = {
  logs: "kept",
  producers: "kept",
  keyPages: "kept",
  cursors: "kept",
  queues: "kept",
  jobPages: "kept",
  outcomes: "kept",
  schedules: "kept",
  compactions: "kept",
  erasures: "kept",
  // Workers and members join again, and retired objects belong to the former cluster.
  workers: "dropped",
  groups: "dropped",
  groupMembers: "dropped",
  retired: "dropped",
};
const tables = Object.keys(fates) as (keyof typeof fates)[];

function rowsOf(state: Checkpoint, table: keyof typeof fates): readonly unknown[] {
  if (table === "logs") return state.named?.logs.map(({ row }) => row) ?? [];
  if (table === "outcomes") return state.outcomes.flatMap(({ jobs }) => jobs);
  if (table === "keyPages")
    return state.keyPages.flatMap(({ digests }) => digests.match(/.{16}/g) ?? []);
  return state[table];
}

function replicaOf({ cluster }: BucketCluster) {
  return present(cluster.leader()?.life, "there is a leader").core.replica;
}

async function stateOf(made: BucketCluster): Promise<Checkpoint> {
  await made.cluster.client().endOffset();
  return present(await made.time.wait(replicaOf(made).checkpoint(true)), "it can be saved");
}

/** Creates one thing of each kind with this name, and changes it. */
async function fillTables(made: BucketCluster, name: string): Promise<void> {
  const { cluster, time } = made;
  const client = cluster.client();
  await client.createLog(name);
  const log = client.log(name);
  const queue = log.queue(name, { leaseMs: 600_000 });
  await queue.status();
  for (const step of [1, 2]) {
    await log.produce("job", { idempotencyKey: `${name} ${step}` });
    await log.setCursor(name, step);
    await log.schedule(name, { everyMs: step * 100 * dayMs }, "tick");
    await queue.set({ attempts: step });
  }
  await queue.cancel({ offsets: [1], state: "any" });

  await client.createLog(`${name}-keys`, { compact: true, keys: true });
  const keys = client.log(`${name}-keys`);
  for (const key of "ababababab") await keys.produce(key.repeat(1200), { key });
  await cluster.advance(2000);
  await keys.compact();
  await keys.erase("a");
  const replica = replicaOf(made);
  const { cleaning } = replica.state;
  await cluster.until(() => cleaning.capture().erasures.every(({ removed }) => removed));

  // Only a log that is offloaded has objects, which its deletion retires.
  await client.createLog("offloaded", { localBytes: 5000 });
  for (const text of "abcdefgh") await client.log("offloaded").produce(text.repeat(1200));
  await cluster.advance(2000);
  await client.deleteLog("offloaded");

  const id = present(replica.state.logTable.find(name), "the log exists");
  await time.wait(replica.changeLogs({ change: [{ log: id, partitions: 2 }] }));
  const row = present(replica.state.queues.find(id, name), "the queue exists");
  await time.wait(replica.change("queues", { type: "join", queue: row.queue, worker: name, name }));
  for (const step of [1, 2]) {
    await time.wait(
      replica.change("groups", groupOf(name, replica.state.groups.generationFloor + step)),
    );
  }
}

function groupOf(group: string, generation: number) {
  const client = { id: "m", instanceId: null, clientId: "c", clientHost: "h", isUnlimited: true };
  const times = { sessionTimeoutMs: dayMs, rebalanceTimeoutMs: dayMs };
  const members = [{ group, ...client, ...times, protocols: [], assignment: "" }];
  const protocol = { protocolType: "consumer", protocol: "range" };
  return {
    group,
    generation,
    isStable: true,
    ...protocol,
    leaderId: "m",
    memberIds: ["m"],
    members,
  };
}

/** The checkpoint of a backup that was converted to format 7: its first line has the keys. */
function converted(text: Buffer): Buffer {
  const { keyPages, ...state } = present(decodeCheckpoint(text), "the text is a checkpoint");
  const older = encodeCheckpoint({ ...state, keyPages: [], format: 7 }).toString();
  return Buffer.from(`{"keyPages":${JSON.stringify(keyPages)},${older.slice(1)}`);
}

async function fromFile(source: Source, edit = (text: Buffer) => text): Promise<BucketCluster> {
  const { replica, snapshots: sending } = source.core();
  const { clock } = source.time;
  const backups = new ClusterBackups({ replica, sending, clock, random: new SeededRandom(1) });
  const pieces: Buffer[] = [];
  await source.time.wait(backups.send(async (bytes) => void pieces.push(bytes)));
  async function* chunks(): AsyncGenerator<Buffer> {
    yield await Promise.resolve(Buffer.concat(pieces));
  }
  const backup = await BackupReader.open("backup", chunks());
  const { contents } = backup;
  if (contents.kind === "cluster")
    Object.assign(contents, { checkpoint: edit(contents.checkpoint) });
  return startWith(source.store, async (disk) =>
    restore({ ...source.partsFor(disk), backup, segmentBytes: 4096 }),
  );
}

async function inPlace(source: Source): Promise<BucketCluster> {
  const node = source.cluster.node("n1");
  await node.stop();
  const { disk } = present(source.nodes.get("n1"), "the cluster has a node");
  await source.time.wait(recover({ ...source.partsFor(disk), acceptsDamage: false }));
  await node.restart();
  return source;
}

test.each([
  ["a restore from a file", fromFile],
  ["a restore of an older command's backup", async (source: Source) => fromFile(source, converted)],
  ["a restore from a bucket", async (source: Source) => source.revive()],
  ["a recovery", inPlace],
])("after %s, new rows leave the old ones of every table alone", async (_, found) => {
  const source = await startSource();
  await fillTables(source, "old");
  await source.mark();
  const old = await stateOf(source);
  expect(tables.filter((table) => rowsOf(old, table).length === 0)).toEqual([]);

  const heir = await found(source);
  await fillTables(heir, "new");
  await heir.cluster.node("n1").stop();
  await heir.cluster.node("n1").restart();

  const repeat = heir.cluster.client().log("old~0").produce("job", { idempotencyKey: "old 2" });
  expect(await repeat).toMatchObject({ offset: 1, duplicate: true });

  const state = await stateOf(heir);
  expect(state.clusterId).not.toBe(old.clusterId);
  for (const table of tables) {
    const rows = rowsOf(state, table);
    const kept = fates[table] === "kept" ? rowsOf(old, table) : [];
    const dropped = fates[table] === "kept" ? [] : rowsOf(old, table);
    for (const row of kept) expect.soft(rows, table).toContainEqual(row);
    for (const row of dropped) expect.soft(rows, table).not.toContainEqual(row);
    expect.soft(rows.length, table).toBeGreaterThan(kept.length);
  }
});
