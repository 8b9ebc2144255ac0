/** When the indexes by key are built, closed, opened again and deleted. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { Background } from "../../../../src/replica/background.ts";
import { KeyIndexes, keysDirectory } from "../../../../src/replica/keys/indexes.ts";
import type { KeyIndexesParts } from "../../../../src/replica/keys/indexes.ts";
import { narrowKeys, wideKeys } from "../../../../src/storage/keys/key-width.ts";
import { countingOpenFiles, manualClock, quickDisk, settled } from "../../storage/simulated.ts";

const records = encodeRecords([{ key: "a", value: Buffer.from("x") }]);

function batchesOf(count: number): RecordBatch[] {
  return Array.from({ length: count }, (_, offset) => {
    return { offset, count: 1, timestampMs: 0, records };
  });
}

const unrewritten = {
  generationOf: () => 0,
  onRewritten: () => undefined,
  replacedCount: 0,
  localOffsetOf: () => 0,
};

function start(disk = quickDisk(), recentKeysMax = 10) {
  const clock = manualClock();
  const batches = batchesOf(50);
  const warnings: object[] = [];
  const reads = { count: 0 };
  let added: Parameters<KeyIndexesParts["logs"]["onRecords"]>[0] | undefined;
  const log = {
    startOffset: 0,
    get endOffset() {
      return batches.length;
    },
    read: async (offset: number) => {
      reads.count += 1;
      return batches.slice(offset, offset + 10);
    },
  };
  const onRecords: KeyIndexesParts["logs"]["onRecords"] = (listener) => {
    added = listener;
  };
  const logs = { has: () => true, at: () => log, boundsOf: () => log, onRecords, ...unrewritten };
  const settings = { width: narrowKeys };
  const kept = new Set([1]);
  const warn = (fields: object): void => void warnings.push(fields);
  const { disk: counting, openCount } = countingOpenFiles(disk);
  const indexes = new KeyIndexes({
    background: new Background({ clock, logger: silentLogger }),
    budget: new WorkBudget(clock),
    ...{
      disk: counting,
      clock,
      logger: { warn },
      options: { recentKeysMax, newestRecordBytes: 0 },
    },
    logs: logs as unknown as KeyIndexesParts["logs"],
    kept: () => [...kept],
    keeps: (id) => kept.has(id),
    widthOf: () => settings.width,
  });
  indexes.start();
  const pass = async (ms: number): Promise<void> => {
    clock.advance(ms);
    await settled(20);
  };
  /** Appends records, which all logs share. Their indexes hear of the last one only. */
  const append = (count: number): void => {
    batches.push(...batchesOf(batches.length + count).slice(batches.length));
    const last = batches.at(-1);
    if (last !== undefined) for (const id of kept) added?.(id, last);
  };
  return {
    disk,
    clock,
    indexes,
    kept,
    pass,
    append,
    batches,
    warnings,
    openCount,
    reads,
    settings,
  };
}

test("an index is built before anybody uses it, closes its files when it isn't used, and opens them again", async () => {
  const { indexes, pass, batches, openCount } = start();
  await pass(1000);
  expect(indexes.find(1)?.to).toBe(batches.length);
  await pass(61_000);
  expect(openCount()).toBe(0);
  const again = await indexes.open(1);
  expect(indexes.find(1)).toBe(again);
  await again.catchUp();
  expect((await again.find({ key: "a" }, 0)).offsets).toHaveLength(batches.length);
  await indexes.close();
});

test("an index that can't be opened is opened once the disk works again", async () => {
  const { disk, indexes, batches } = start();
  disk.onCall = () => "io";
  await expect(indexes.open(1)).rejects.toMatchObject({ fault: "io" });
  disk.onCall = undefined;
  const index = await indexes.open(1);
  await index.catchUp();
  expect(index.to).toBe(batches.length);
  await indexes.close();
});

test.each([
  ["open", 0],
  ["resting", 61_000],
])(
  "the files of an index that is %s are deleted when its log doesn't keep it any more",
  async (_state, restMs) => {
    const { disk, indexes, kept, pass, batches } = start();
    await pass(1000);
    if (restMs > 0) await pass(restMs);
    const directory = `${keysDirectory}/0000000001`;
    expect(await disk.list(directory)).not.toEqual([]);
    kept.clear();
    await pass(1000);
    expect(await disk.list(directory)).toEqual([]);
    // It is built again if the log keeps it again.
    kept.add(1);
    await pass(1000);
    expect(indexes.find(1)?.to).toBe(batches.length);
    await indexes.close();
  },
);

test("files of an index that was turned off before a restart are deleted", async () => {
  const disk = quickDisk();
  const first = start(disk);
  await first.pass(1000);
  await first.indexes.close();
  const again = start(disk);
  again.kept.clear();
  await again.pass(1000);
  expect(await disk.list(keysDirectory)).toEqual([]);
  await again.indexes.close();
});

test.each([
  ["open, if it has missed an earlier one", 0, 2],
  ["resting", 61_000, 1],
])("new records get into an index that is %s, before anybody uses it", async (_, restMs, count) => {
  const { indexes, pass, append, batches } = start();
  await pass(1000);
  if (restMs > 0) await pass(restMs);
  append(count);
  await pass(1000);
  expect(indexes.find(1)?.to).toBe(batches.length);
  await indexes.close();
});

test("after a fault, an index is tried again some seconds later, not at every check", async () => {
  const { disk, indexes, pass, batches, warnings } = start();
  disk.onCall = ({ operation }) => (operation === "create" ? "full" : "ok");
  for (let second = 0; second < 8; second += 1) await pass(1000);
  expect(warnings.length).toBeGreaterThan(0);
  expect(warnings.length).toBeLessThan(4);
  disk.onCall = undefined;
  for (let second = 0; second < 8; second += 1) await pass(1000);
  expect(indexes.find(1)?.to).toBe(batches.length);
  await indexes.close();
});

test("very many indexes keep few files open", async () => {
  const { indexes, kept, pass, openCount, batches } = start();
  for (let log = 1; log <= 400; log += 1) kept.add(log);
  for (let second = 0; second < 20; second += 1) await pass(1000);
  expect([...kept].filter((log) => indexes.find(log)?.to === batches.length)).toHaveLength(400);
  expect(openCount()).toBeLessThanOrEqual(256);
  expect((await indexes.find(1)?.find({ key: "a" }, 0))?.offsets).toHaveLength(batches.length);
  await indexes.close();
});

test("appends to 1000 logs with an index read nothing again, even after a rest", async () => {
  const { indexes, kept, pass, append, reads, batches } = start(quickDisk(), 32_768);
  for (let log = 1; log <= 1000; log += 1) kept.add(log);
  for (let second = 0; second < 3; second += 1) await pass(1000);
  reads.count = 0;
  for (const ms of [1000, 1000, 61_000, 1000]) {
    append(1);
    await pass(ms);
  }
  expect([reads.count, indexes.find(1)?.to, indexes.find(1000)?.to]).toEqual([
    0,
    batches.length,
    batches.length,
  ]);
  await indexes.close();
});

test("an index reports its progress while it's many records behind", async () => {
  const { disk, indexes, pass, append } = start();
  append(200);
  disk.onCall = ({ operation }) => (operation === "create" ? "full" : "ok");
  await pass(1000);
  expect([indexes.indexedOffset(1), indexes.indexedOffset(2)]).toEqual([20, undefined]);
  expect(indexes.building()).toEqual([{ log: 1, lag: 230 }]);
  disk.onCall = undefined;
  await pass(11_000);
  expect([indexes.indexedOffset(1), indexes.building()]).toEqual([undefined, []]);
  await indexes.close();
});

test("callers that open an index at the same time get the same one", async () => {
  const { indexes } = start();
  const [one, other] = await Promise.all([indexes.open(1), indexes.open(1)]);
  expect(one).toBe(other);
  await indexes.close();
});

test.each(["find", "open", "append"] as const)(
  "an index stays open as long as it's used: %s",
  async (use) => {
    const { indexes, pass, append } = start();
    await pass(1000);
    const index = indexes.find(1);
    await pass(40_000);
    if (use === "append") append(1);
    else await indexes[use](1);
    await pass(40_000);
    expect(indexes.find(1)).toBe(index);
    await indexes.close();
  },
);

test("periodic checks don't reopen an index that is up to date", async () => {
  const { indexes, pass, openCount } = start();
  await pass(1000);
  await indexes.find(1)?.find({ key: "a" }, 0);
  expect(openCount()).toBeGreaterThan(0);
  await pass(61_000);
  await pass(1000);
  expect(openCount()).toBe(0);
  await indexes.close();
});

test("a fault of one index, or of the directory, doesn't keep other indexes from being built", async () => {
  const { disk, indexes, kept, pass, batches } = start();
  kept.add(2);
  disk.onCall = () => "io";
  await pass(1000);
  disk.onCall = ({ path }) => (path.startsWith(`${keysDirectory}/0000000001`) ? "io" : "ok");
  await pass(1000);
  expect(indexes.find(2)?.to).toBe(batches.length);
  await indexes.close();
});

test("the more indexes there are, the fewer keys each of them keeps in memory", async () => {
  const { indexes, kept, pass, append, batches } = start(quickDisk(), 100);
  await pass(1000);
  expect(indexes.find(1)?.memoryCount).toBe(50);
  for (let log = 2; log <= 100; log += 1) kept.add(log);
  const total = (): number =>
    [...kept].reduce((sum, log) => sum + (indexes.find(log)?.memoryCount ?? 0), 0);
  for (let round = 0; round < 30; round += 1) {
    await pass(round < 2 ? 1000 : 0);
    expect(total()).toBeLessThanOrEqual(800);
    append(1);
  }
  await pass(1000);
  expect([...kept].filter((log) => indexes.find(log)?.to === batches.length)).toHaveLength(100);
  await indexes.close();
});

test("a stop closes an index that is being opened, leaves no timer, and opens no more", async () => {
  const disk = quickDisk();
  const first = start(disk);
  await first.pass(1000);
  await first.indexes.close();
  const { indexes, clock, openCount } = start(disk);
  const opening = indexes.open(1);
  clock.advance(1000);
  await indexes.close();
  await opening;
  await settled();
  expect([openCount(), clock.pendingCount]).toEqual([0, 0]);
  await expect(indexes.open(2)).rejects.toMatchObject({ code: "unavailable" });
});

test("an open index is built again if its log gets another width", async () => {
  const { indexes, pass, batches, settings } = start();
  await pass(1000);
  settings.width = wideKeys;
  await pass(1000);
  expect(indexes.find(1)).toMatchObject({ width: wideKeys, to: batches.length });
  await indexes.close();
});
