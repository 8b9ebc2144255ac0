/** When records of named logs are trimmed: by bytes and by age, each log by its own settings. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { crc32 } from "node:zlib";
import { LogTrims } from "../../../../src/replica/retention/log-trims.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { LogRow } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { manualClock, quickDisk } from "../../storage/simulated.ts";

const segmentBytes = 1000;

async function bench() {
  const clock = manualClock();
  const options = { ...commitLogDefaults, tailCacheBytes: 1000 };
  const logs = await CommitLogs.open(quickDisk(), clock, emptyCheckpoint, options, (error) => {
    throw error;
  });
  const trims = new LogTrims(logs, clock);
  logs.create(1);
  logs.create(2);
  const add = (log: number, timestampMs = clock.wallNow()): void => {
    const records = encodeRecords([{ value: Buffer.alloc(200) }]);
    const append = { count: 1, term: 1, timestampMs, records, recordsCrc: crc32(records) };
    logs.at(log).append({ ...append, position: 0 }, segmentBytes);
  };
  /** Applies the trims that are due, as all nodes do. */
  const look = async (...rows: LogRow[]): Promise<readonly (readonly number[])[]> => {
    const wanted = await trims.wanted(rows);
    for (const [log, startOffset] of wanted) logs.trim(log, startOffset);
    return wanted.map(([log, startOffset]) => [log, startOffset]);
  };
  return { clock, logs, add, look };
}

const rowOf = (log: number, retention: Partial<LogRow>): LogRow => ({
  ...{ log, name: String(log), retentionBytes: 0, retentionMs: 0 },
  ...retention,
});

test("only expired records are trimmed, one by one and soon after they expire", async () => {
  const { clock, logs, add, look } = await bench();
  const row = rowOf(1, { retentionMs: 100_000 });
  for (let second = 0; second < 400; second += 1) {
    add(1);
    add(2);
    await look(row, rowOf(2, {}));
    const { startOffset } = logs.stateOf(1);
    // Offset n was appended in second n.
    expect(second - startOffset).toBeLessThanOrEqual(102);
    expect(second - startOffset).toBeGreaterThanOrEqual(Math.min(second, 100));
    clock.advance(1000);
  }
  expect(logs.stateOf(2).startOffset).toBe(0);
  clock.advance(200_000);
  await look(row);
  expect(logs.stateOf(1)).toMatchObject({ startOffset: 400, endOffset: 400, segments: [] });
  // A shorter time takes effect at once.
  add(1);
  clock.advance(2000);
  expect(await look(row)).toEqual([]);
  expect(await look(rowOf(1, { retentionMs: 1000 }))).toEqual([[1, 401]]);
  await logs.close();
});

test("records expire even if a leader's clock has stamped them an hour ahead", async () => {
  const { clock, logs, add, look } = await bench();
  const row = rowOf(1, { retentionMs: 100_000 });
  const aheadMs = clock.wallNow() + 3_600_000;
  for (let second = 0; second < 600; second += 1) {
    add(1, aheadMs);
    await look(row);
    const keptSeconds = second - logs.stateOf(1).startOffset;
    expect(keptSeconds).toBeLessThanOrEqual(205);
    expect(keptSeconds).toBeGreaterThanOrEqual(Math.min(second, 100));
    clock.advance(1000);
  }
  await logs.close();
});

test("the oldest segments are trimmed as long as the others hold the minimum of bytes", async () => {
  const { logs, add, look } = await bench();
  for (let at = 0; at < 40; at += 1) add(1);
  const bytes = (): number => logs.stateOf(1).segments.reduce((sum, ref) => sum + ref.bytes, 0);
  expect(await look(rowOf(1, { retentionBytes: 100_000 }))).toEqual([]);
  expect(await look(rowOf(1, { retentionBytes: 3000 }))).toHaveLength(1);
  expect(bytes()).toBeGreaterThanOrEqual(3000);
  expect(bytes()).toBeLessThan(3000 + segmentBytes);
  expect(await look(rowOf(1, { retentionBytes: 3000 }))).toEqual([]);
  await logs.close();
});

test("a damaged log doesn't prevent the trims of other logs", async () => {
  const { clock, logs, add, look } = await bench();
  for (let at = 0; at < 20; at += 1) for (const log of [1, 2]) add(log);
  const damage = new DamageError("logs/0000000001", 0, "a frame is damaged");
  logs.at(1).offsetAt = async () => Promise.reject(damage);
  clock.advance(10_000);
  add(1);
  add(2);
  const rows = [1, 2].map((log) => rowOf(log, { retentionMs: 1000 }));
  expect(await look(...rows)).toEqual([[2, 20]]);
  await logs.close();
});

test("a trim that had no effect is requested again", async () => {
  const { clock, logs, add, look } = await bench();
  add(1);
  clock.advance(10_000);
  add(1);
  const row = rowOf(1, { retentionMs: 1000 });
  const trim = logs.trim.bind(logs);
  logs.trim = () => undefined;
  expect(await look(row)).toEqual([[1, 1]]);
  logs.trim = trim;
  expect(await look(row)).toEqual([[1, 1]]);
  expect(await look(row)).toEqual([]);
  await logs.close();
});

test("a segment is trimmed if exactly the minimum of bytes remains, and not with one byte less", async () => {
  const { logs, add, look } = await bench();
  for (let at = 0; at < 20; at += 1) add(1);
  const [first, ...others] = logs.stateOf(1).segments;
  const left = others.reduce((sum, { bytes }) => sum + bytes, 0);
  expect(await look(rowOf(1, { retentionBytes: left + 1 }))).toEqual([]);
  expect(await look(rowOf(1, { retentionBytes: left }))).toEqual([[1, first?.endOffset]]);
  await logs.close();
});

test("logs that are deleted during a check don't prevent the trims of other logs", async () => {
  const { clock, logs, add, look } = await bench();
  logs.create(3);
  for (const log of [1, 2, 3]) add(log);
  clock.advance(10_000);
  const rows = [1, 2, 3].map((log) => rowOf(log, { retentionMs: 1000, retentionBytes: 1 }));
  const looking = look(rowOf(1, { retentionBytes: 1 }), ...rows.slice(1));
  for (const log of [1, 2]) logs.delete(log);
  expect(await looking).toEqual([[3, 1]]);
  await logs.close();
});
