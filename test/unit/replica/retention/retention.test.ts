/** Retention: which of the oldest segments the leader trims, and which it keeps. */
import { expect, test } from "vitest";

import { silentLogger } from "../../../../src/observability/logger.ts";
import { Background } from "../../../../src/replica/background.ts";
import { LogTrims } from "../../../../src/replica/retention/log-trims.ts";
import { Retention } from "../../../../src/replica/retention/retention.ts";
import type { LogTrim } from "../../../../src/state-machine/log-table.ts";
import type { DefaultRetention } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { add, openCommitLog, segmentBytes } from "../../storage/commit-log/commit-log-fixture.ts";
import { settledSegments } from "../../storage/settled-segments.ts";
import { manualClock, quickDisk, settled } from "../../storage/simulated.ts";
import type { ManualClock } from "../../storage/simulated.ts";

const lookMs = 100;

interface Bench {
  readonly log: CommitLog;
  readonly clock: ManualClock;
  /** The offsets that trims were requested for. */
  readonly trims: number[];
  readonly stop: AbortController;
  readonly leader: { isLeader: boolean; isSettled: boolean; fails: boolean };
  readonly cluster: {
    /** What the cluster has set for the default log. */
    defaultRetention: DefaultRetention;
    /** The trims that its named logs need. */
    named: readonly LogTrim[];
    /** The trims of named logs that were requested. */
    readonly namedTrims: (readonly LogTrim[])[];
    /** How often the node was asked to delete the files of trimmed segments. */
    removalCount: number;
  };
  look(): Promise<void>;
}

/**
 * A log of six segments, whose records are one second apart.
 *
 * @param aheadMs How far the clock of the leader that appended them was ahead.
 */
async function bench(
  keep: { readonly bytes?: number; readonly ageMs?: number },
  aheadMs = 0,
): Promise<Bench> {
  const clock = manualClock();
  const { log } = await openCommitLog(quickDisk());
  const startMs = clock.wallNow();
  while (log.state().segments.length < 6) add(log, 4, startMs + aheadMs + log.endOffset * 1000);
  await log.sync();
  clock.advance(log.endOffset * 1000);
  const trims: number[] = [];
  const leader = { isLeader: true, isSettled: true, fails: false };
  const cluster: Bench["cluster"] = {
    defaultRetention: {},
    named: [],
    namedTrims: [],
    removalCount: 0,
  };
  const named = { retentionBytes: 1, retentionMs: 0 };
  const stop = new AbortController();
  const silent = { debug: () => undefined, info: () => undefined };
  const logs = {
    has: (number: number) => number === 0,
    stateOf: () => log.state(),
    boundsOf: () => log,
    at: () => log,
  };
  const ofDefault = new LogTrims(logs as unknown as CommitLogs, clock);
  const retention = new Retention({
    background: new Background({ clock, logger: silentLogger }),
    trims: { wanted: async (rows) => [...(await ofDefault.wanted(rows)), ...cluster.named] },
    signal: stop.signal,
    options: () => ({ retentionBytes: keep.bytes ?? 0, retentionMs: keep.ageMs ?? 0 }),
    intervalMs: lookMs,
    logger: { ...silent, warn: () => undefined, error: () => undefined },
    replica: {
      get isLeader() {
        return leader.isLeader;
      },
      isSettled() {
        return leader.isSettled;
      },
      trim: async (wanted) => {
        if (leader.fails) throw new Error("it doesn't lead");
        for (const [number, startOffset] of wanted) {
          if (number === 0) trims.push(startOffset);
          if (number === 0) log.trim(startOffset);
        }
        const ofNamed = wanted.filter(([number]) => number !== 0);
        if (ofNamed.length > 0) cluster.namedTrims.push(ofNamed);
      },
      disk: {
        retryRemoval: () => {
          cluster.removalCount += 1;
        },
      },
      state: {
        logTable: {
          all: () => [0, 1, 7],
          settingsOf: (number) => (number === 0 ? cluster.defaultRetention : named),
        },
      },
    },
  });
  retention.start();
  const look = async (): Promise<void> => {
    clock.advance(lookMs);
    await settled();
  };
  return { log, clock, trims, stop, leader, cluster, look };
}

function bytesOf(log: CommitLog): number {
  return log.state().segments.reduce((sum, ref) => sum + ref.bytes, 0);
}

test("deletes the oldest segments while the others still hold the minimum of bytes", async () => {
  const keep = 3 * segmentBytes;
  const { log, trims, look, stop } = await bench({ bytes: keep });
  await look();
  expect(trims).toHaveLength(1);
  expect(log.startOffset).toBe(trims[0]);
  expect(bytesOf(log)).toBeGreaterThanOrEqual(keep);
  expect(bytesOf(log) - (log.state().segments[0]?.bytes ?? 0)).toBeLessThan(keep);
  await look();
  expect(trims).toHaveLength(1);
  stop.abort();
  await log.close();
});

test("deletes nothing while a change of retention may be on its way", async () => {
  const { log, trims, leader, cluster, look, stop } = await bench({ bytes: segmentBytes });
  cluster.named = [[1, 5]];
  leader.isSettled = false;
  await look();
  expect([trims, cluster.namedTrims]).toEqual([[], []]);
  leader.isSettled = true;
  await look();
  expect([trims.length, cluster.namedTrims]).toEqual([1, [[[1, 5]]]]);
  stop.abort();
  await log.close();
});

test("deletes a segment when its newest record is older than the minimum age", async () => {
  const ageMs = 1_000_000;
  const { log, clock, trims, look, stop } = await bench({ ageMs });
  const [first, second, third] = settledSegments(log);
  await look();
  expect(trims).toEqual([]);
  clock.advance(ageMs - (log.endOffset - (first?.endOffset ?? 0)) * 1000);
  await settled();
  expect(trims).toEqual([first?.endOffset]);
  clock.advance(((third?.endOffset ?? 0) - (first?.endOffset ?? 0)) * 1000);
  await settled();
  expect(trims).toEqual([first?.endOffset, third?.endOffset]);
  expect(second?.endOffset).toBeLessThan(log.startOffset);
  stop.abort();
  await log.close();
});

test("deletes records on time although a clock that was ahead has dated them in the future", async () => {
  const ageMs = 1_000_000;
  const { log, clock, trims, look, stop } = await bench({ ageMs }, 3_600_000);
  await look();
  clock.advance(ageMs - lookMs);
  await settled();
  expect(trims).toEqual([]);
  clock.advance(2 * lookMs);
  await settled();
  expect(trims).toEqual([log.state().segments[0]?.baseOffset]);
  expect(log.state().segments).toHaveLength(1);
  stop.abort();
  await log.close();
});

test("keeps the active segment, whatever its age and size", async () => {
  const { log, clock, trims, look, stop } = await bench({ bytes: 1, ageMs: 1 });
  clock.advance(10_000_000);
  await look();
  const active = log.state().segments.at(-1);
  expect(trims.at(-1)).toBe(active?.baseOffset);
  expect(log.state().segments).toEqual([active]);
  stop.abort();
  await log.close();
});

test("reaching one limit is enough: deletes young records by size, and records of small logs by age", async () => {
  const { log, clock, trims, look, stop } = await bench({
    bytes: 100 * segmentBytes,
    ageMs: 1000,
  });
  clock.advance(10_000_000);
  await look();
  expect(trims).toHaveLength(1);
  stop.abort();
  await log.close();
  const other = await bench({ bytes: 1, ageMs: 1e12 });
  await other.look();
  expect(other.trims).toHaveLength(1);
  other.stop.abort();
  await other.log.close();
});

test("only the leader trims, and a failed trim is tried again", async () => {
  const { log, trims, look, leader, stop } = await bench({ bytes: segmentBytes });
  leader.isLeader = false;
  await look();
  expect(trims).toEqual([]);
  leader.isLeader = true;
  leader.fails = true;
  await look();
  leader.fails = false;
  await look();
  expect(trims).toHaveLength(1);
  stop.abort();
  await log.close();
});

test("deletes nothing if no limit is set, and a stop ends the checks", async () => {
  const { log, look, trims, stop } = await bench({});
  await look();
  expect(trims).toEqual([]);
  stop.abort();
  await log.close();
  const other = await bench({ bytes: 1 });
  other.stop.abort();
  await settled();
  expect(other.clock.pendingCount).toBe(0);
  await other.log.close();
});

test("named logs are trimmed by their own settings, even if the default log keeps everything", async () => {
  const { log, trims, cluster, look, stop } = await bench({});
  cluster.named = [[7, 100]];
  await look();
  expect(cluster.namedTrims).toEqual([[[7, 100]]]);
  expect(trims).toEqual([]);
  stop.abort();
  await log.close();
});

test("the trims of many logs are spread over several entries", async () => {
  const { log, cluster, look, stop } = await bench({});
  cluster.named = Array.from({ length: 1200 }, (_, at) => [7, at + 1]);
  await look();
  expect(cluster.namedTrims.map(({ length }) => length)).toEqual([500, 500, 200]);
  expect(cluster.namedTrims.flat()).toEqual(cluster.named);
  stop.abort();
  await log.close();
});

test("the cluster's setting is in force instead of the node's option, even if it keeps everything", async () => {
  const { log, trims, cluster, look, stop } = await bench({ bytes: 1, ageMs: 1 });
  cluster.defaultRetention = { retentionBytes: 0, retentionMs: 0 };
  await look();
  expect(trims).toEqual([]);
  cluster.defaultRetention = { retentionBytes: 0, retentionMs: 1 };
  await look();
  expect(trims).toHaveLength(1);
  stop.abort();
  await log.close();
});

test("every node keeps trying to delete the files of trimmed segments", async () => {
  const { log, cluster, leader, look, stop } = await bench({});
  leader.isLeader = false;
  await look();
  await look();
  expect(cluster.removalCount).toBe(2);
  stop.abort();
  await log.close();
});

test("deletes a segment if exactly the cluster's minimum of bytes remains, and not with one byte less", async () => {
  const { log, trims, cluster, look, stop } = await bench({});
  const [first] = settledSegments(log);
  const left = bytesOf(log) - (first?.bytes ?? 0);
  cluster.defaultRetention = { retentionBytes: left + 1 };
  await look();
  expect(trims).toEqual([]);
  cluster.defaultRetention = { retentionBytes: left };
  await look();
  expect(trims).toEqual([first?.endOffset]);
  stop.abort();
  await log.close();
});

test("keeps a large segment that the minimum of bytes needs, even if smaller ones follow it", async () => {
  const { log, trims, cluster, look, stop } = await bench({});
  const before = bytesOf(log);
  add(log, 1000);
  while (log.state().segments.length < 10) add(log, 4);
  await log.sync();
  cluster.defaultRetention = { retentionBytes: bytesOf(log) - before - 3 * segmentBytes };
  const large = settledSegments(log).find(({ bytes }) => bytes > 4 * segmentBytes);
  await look();
  expect(trims).toEqual([large?.baseOffset]);
  stop.abort();
  await log.close();
});
