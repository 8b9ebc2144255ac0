/** Damage in a named log is found like damage in the default log, and can be repaired. */
import { crc32 } from "node:zlib";

import { describe, expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { answerSegment } from "../../../../src/replica/repair/segment-exchange.ts";
import { SegmentRepair } from "../../../../src/replica/repair/segment-repair.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { countingOpenFiles, manualClock, quickDisk, settled } from "../simulated.ts";

const oldest = segmentPath({ log: 1, baseOffset: 0 });
const newest = segmentPath({ log: 1, baseOffset: 2 });
const texts = ["a", "b", "c"].map((letter) => letter.repeat(400));

async function open(disk = quickDisk(), checkpoint = emptyCheckpoint, isRepairable = true) {
  const counting = countingOpenFiles(disk);
  const options = { ...commitLogDefaults, tailCacheBytes: 0, isRepairable };
  const logs = await CommitLogs.open(counting.disk, manualClock(), checkpoint, options, (error) => {
    throw error;
  });
  onTestFinished(async () => logs.close());
  return { disk, logs, openCount: counting.openCount };
}

function add(logs: CommitLogs, log: number, text: string): void {
  if (!logs.has(log)) logs.create(log);
  const records = encodeRecords([{ value: Buffer.from(text) }]);
  const append = { count: 1, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) };
  logs.at(log).append({ ...append, position: 0 }, 1000);
  logs.appended(log);
}

async function stop(logs: CommitLogs): Promise<Checkpoint> {
  await logs.sync();
  const named = logs
    .all()
    .slice(1)
    .map((log) => ({
      row: { log, name: String(log), retentionBytes: 0, retentionMs: 0 },
      state: logs.stateOf(log),
    }));
  await logs.close();
  const common = { nextLog: 999, position: 0, defaultRetention: {}, nextCursor: 1, cursors: [] };
  return { ...emptyCheckpoint, named: { ...common, logs: named } };
}

/** A stopped node whose log 1 has a sealed segment and an active one. */
async function stopped(): Promise<{ disk: SimulatedDisk; checkpoint: Checkpoint }> {
  const { disk, logs } = await open();
  for (const text of texts) add(logs, 1, text);
  return { disk, checkpoint: await stop(logs) };
}

/** Repairs a node from one peer. @returns The events that were logged as errors. */
async function repair(logs: CommitLogs, peer: CommitLogs): Promise<string[]> {
  const errors: string[] = [];
  const clock = manualClock();
  const ignore = (): void => undefined;
  const repairs = new SegmentRepair({
    ...{ logs, clock, bytesPerSecond: Infinity, onDamaged: ignore, onRepaired: ignore },
    source: async (_, request) => answerSegment(peer, request),
    members: () => [{ id: "n2", name: "n2", rpcAddr: "", httpAddr: "" }],
    logger: { debug: ignore, info: ignore, warn: ignore, error: (_, event) => errors.push(event) },
    signal: new AbortController().signal,
  });
  logs.onDamage((segment, damage) => repairs.request(segment, damage));
  for (let round = 0; round < 30; round += 1) {
    clock.advance(1);
    await settled();
  }
  return errors;
}

describe.each<readonly [string, (disk: SimulatedDisk) => unknown]>([
  ["the directory of all logs is missing", async (disk) => disk.removeTree("logs")],
  ["its directory is missing", async (disk) => disk.removeTree("logs/0000000001")],
  ["its oldest segment is missing", async (disk) => disk.remove(oldest)],
  ["its newest segment is missing", async (disk) => disk.remove(newest)],
  ["its oldest segment is cut short", (disk) => disk.truncateFile(oldest, 100)],
  ["its newest segment is cut short", (disk) => disk.truncateFile(newest, 100)],
  ["a bit of its newest segment has flipped", (disk) => disk.corrupt(newest, 200, 1)],
])("if %s", (_, damage) => {
  test("a node that can't repair a named log refuses to start", async () => {
    const { disk, checkpoint } = await stopped();
    await damage(disk);
    await expect(open(disk, checkpoint, false)).rejects.toBeInstanceOf(DamageError);
  });

  test("a node repairs a named log without a read, from a peer's memory", async () => {
    const { disk, checkpoint } = await stopped();
    const whole = [oldest, newest].map((path) => disk.snapshotBytes(path));
    await damage(disk);
    const { logs: peer } = await open();
    for (const text of texts) add(peer, 1, text);
    const errors = await repair((await open(disk, checkpoint)).logs, peer);
    expect(new Set(errors)).toEqual(new Set(["segment-damaged"]));
    const afterPowerCut = disk.fork("lose-unsynced");
    expect([oldest, newest].map((path) => afterPowerCut.snapshotBytes(path))).toEqual(whole);
  });
});

test("a peer that lags is no reason for an alarm", async () => {
  const { disk, checkpoint } = await stopped();
  await disk.remove(newest);
  const { logs: peer } = await open();
  add(peer, 1, texts[0] ?? "");
  expect(await repair((await open(disk, checkpoint)).logs, peer)).toEqual(["segment-damaged"]);
});

test.each([
  ["rests", false],
  ["has records that aren't written yet", true],
])("the newest segment of a log that %s can be checked", async (_, isBusy) => {
  const { disk, checkpoint } = await stopped();
  const { logs, openCount } = await open(disk, checkpoint);
  const found: string[] = [];
  logs.onDamage((segment) => found.push(segmentPath(segment)));
  if (isBusy) add(logs, 1, "d");
  await logs.checkNewest(1, async () => Promise.resolve());
  expect(found).toEqual([]);
  disk.corrupt(newest, 200, 1);
  await logs.checkNewest(1, async () => Promise.resolve());
  expect([found, openCount()]).toEqual([[newest], 0]);
});

test("reading many small logs, as a snapshot does, keeps few files open", async () => {
  const first = await open();
  for (let log = 1; log <= 200; log += 1) add(first.logs, log, "a");
  const { logs, openCount } = await open(first.disk, await stop(first.logs));
  for (const log of logs.all().slice(1)) await logs.readRaw({ log, baseOffset: 0 }, 0, 8);
  await settled();
  expect(openCount()).toBeLessThanOrEqual(commitLogDefaults.openFilesMax);
  add(logs, 1, "b");
  await logs.sync();
  expect(await logs.at(1).read(0, 1000)).toHaveLength(2);
});
