/** Named logs that nobody has used for a while, or since the last start. */
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { TailCache, TailLimit } from "../../../../src/storage/commit-log/tail-cache.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { countingOpenFiles, manualClock, outcomeOf, quickDisk, settled } from "../simulated.ts";
import type { ManualClock } from "../simulated.ts";

const options = { ...commitLogDefaults, tailCacheBytes: 0 };

interface Node {
  readonly disk: SimulatedDisk;
  readonly clock: ManualClock;
  readonly logs: CommitLogs;
  readonly openCount: () => number;
}

async function open(disk = quickDisk(), checkpoint = emptyCheckpoint): Promise<Node> {
  const clock = manualClock();
  const counting = countingOpenFiles(disk);
  const logs = await CommitLogs.open(counting.disk, clock, checkpoint, options, (error) => {
    throw error;
  });
  onTestFinished(async () => logs.close());
  return { disk, clock, logs, openCount: counting.openCount };
}

function add(logs: CommitLogs, log: number, text: string): void {
  const records = encodeRecords([{ value: Buffer.from(text) }]);
  const append = { count: 1, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) };
  logs.at(log).append({ ...append, position: 0 }, 1000);
  logs.appended(log);
}

function checkpointOf(logs: CommitLogs): Checkpoint {
  const named = logs
    .all()
    .slice(1)
    .map((log) => ({
      row: { log, name: String(log), retentionBytes: 0, retentionMs: 0 },
      state: logs.stateOf(log),
    }));
  const common = { nextLog: 99, position: 0, defaultRetention: {}, nextCursor: 1, cursors: [] };
  return { ...emptyCheckpoint, ...logs.default.state(), named: { ...common, logs: named } };
}

async function withLog(): Promise<Node> {
  const node = await open();
  node.logs.create(1);
  add(node.logs, 1, "old");
  await node.logs.sync();
  return node;
}

/** Lets two minutes pass without any use of the logs, so that they rest. */
async function rest({ clock }: Node): Promise<void> {
  for (let round = 0; round < 2; round += 1) {
    clock.advance(60_000);
    await settled();
  }
}

const ways: readonly (readonly [string, () => Promise<Node>])[] = [
  ["in use", withLog],
  [
    "unused for two minutes",
    async () => {
      const node = await withLog();
      await rest(node);
      return node;
    },
  ],
  [
    "unused since the last start",
    async () => {
      const { disk, logs } = await withLog();
      return open(disk.crash("lose-unsynced"), checkpointOf(logs));
    },
  ],
];

test.each(ways)("a log that is %s is deleted with its files", async (_, start) => {
  const { disk, logs } = await start();
  logs.delete(1);
  expect(await outcomeOf(logs.sync())).toBe("resolved");
  expect(await outcomeOf(logs.removeTrimmed(checkpointOf(logs)))).toBe("resolved");
  expect(await disk.list("logs")).toEqual([]);
  expect(logs.hasTrimmed).toBe(false);
});

test.each(ways)("a log that is %s can be read, appended to and synced", async (_, start) => {
  const { logs } = await start();
  expect(await logs.at(1).read(0, 1000)).toHaveLength(1);
  expect(await outcomeOf(logs.at(1).sync())).toBe("resolved");
  add(logs, 1, "new");
  expect(await outcomeOf(logs.sync())).toBe("resolved");
  expect(logs.stateOf(1)).toMatchObject({ startOffset: 0, endOffset: 2 });
});

test("logs that aren't used keep no files open, and none of them rests too early", async () => {
  const node = await withLog();
  const { clock, logs, openCount } = node;
  logs.create(2);
  add(logs, 2, "busy");
  await logs.sync();
  const before = openCount();
  for (let round = 0; round < 4; round += 1) {
    clock.advance(60_000);
    add(logs, 2, "busy");
    await settled();
  }
  expect(openCount()).toBe(before - 1);
  await rest(node);
  await rest(node);
  expect(openCount()).toBe(before - 2);
  expect(clock.pendingCount).toBe(0);
  expect(logs.stateOf(2).endOffset).toBe(5);
});

test("a log rests after a search by time", async () => {
  const node = await withLog();
  const before = node.openCount();
  expect(await node.logs.at(1).offsetAt(0)).toBe(0);
  await rest(node);
  expect(node.openCount()).toBe(before - 1);
  expect(node.clock.pendingCount).toBe(0);
});

test("a log whose disk is full rests later, when there is space again", async () => {
  const node = await withLog();
  const { clock, disk, logs, openCount } = node;
  const before = openCount();
  add(logs, 1, "new");
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  await rest(node);
  expect(openCount()).toBe(before);
  disk.onCall = undefined;
  for (let round = 0; round < 3; round += 1) await rest(node);
  expect(openCount()).toBe(before - 1);
  expect(clock.pendingCount).toBe(0);
});

const minuteMs = 60_000;

test.each([
  ["a minute later", 1, true],
  ["eleven minutes later", 11, false],
])(
  "a snapshot keeps the files of a deleted log, but only for a limited time: %s",
  async (_, minutes, stay) => {
    const { clock, disk, logs } = await withLog();
    // An earlier snapshot has ended, and doesn't count any more.
    logs.removal.hold("snapshot")();
    clock.advance(20 * minuteMs);
    const release = logs.removal.hold("snapshot");
    logs.delete(1);
    clock.advance(minutes * minuteMs);
    await logs.removeTrimmed(checkpointOf(logs));
    expect(await disk.list("logs")).toHaveLength(stay ? 1 : 0);
    release();
    await logs.removeTrimmed(checkpointOf(logs));
    expect(await disk.list("logs")).toEqual([]);
  },
);

test("snapshots that follow each other without a break don't keep the files of deleted logs", async () => {
  const { clock, disk, logs } = await withLog();
  let release = logs.removal.hold("snapshot");
  logs.delete(1);
  for (let minute = 0; minute < 11; minute += 1) {
    clock.advance(minuteMs);
    const next = logs.removal.hold("snapshot");
    release();
    release = next;
  }
  await logs.removeTrimmed(checkpointOf(logs));
  expect(await disk.list("logs")).toEqual([]);
});

test("a cache that was cleared leaves its share of the memory to others", () => {
  const limit = new TailLimit(1000);
  const fill = (cache: TailCache): void => {
    const batch = { offset: 0, count: 1, timestampMs: 0, records: Buffer.alloc(900) };
    cache.written(cache.add(batch));
  };
  for (let time = 0; time < 3; time += 1) {
    const cache = new TailCache(limit);
    fill(cache);
    expect(cache.bytes).toBe(900);
    cache.clear();
  }
});
