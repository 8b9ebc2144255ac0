/**
 * The scrub of one node, while the test plays the other members: the questions about a segment, and
 * the decisions that follow from the answers.
 */
import { expect, onTestFinished, test, vi } from "vitest";

import { silentLogger } from "../../../../src/observability/logger.ts";
import { Background } from "../../../../src/replica/background.ts";
import { Scrub } from "../../../../src/replica/repair/scrub.ts";
import type { ScrubParts } from "../../../../src/replica/repair/scrub.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import type { SegmentRequest } from "../../../../src/replica/repair/segment-exchange.ts";
import type { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../src/storage/commit-log/sparse-index.ts";
import { add, openCommitLog, uncached } from "../../storage/commit-log/commit-log-fixture.ts";
import { settledSegments } from "../../storage/settled-segments.ts";
import { manualClock, quickDisk, settled } from "../../storage/simulated.ts";

/** A member's segment: the same as this node's, a different one, or none. */
type Answer = "same" | "different" | "none";

async function fill(log: CommitLog, sealedCount: number): Promise<void> {
  while (log.state().segments.length <= sealedCount) add(log, 20);
  await log.sync();
}

/** A node with a default log. Its scrub makes a single pass. */
async function scrubbing(memberCount: number, bytesPerSecond = 1_000_000_000) {
  const disk = quickDisk();
  const { logs, log, clock: logClock } = await openCommitLog(disk, undefined, uncached);
  const clock = manualClock();
  const stop = new AbortController();
  onTestFinished(async () => {
    stop.abort(new Error("the test is over"));
    await logs.close();
  });
  const asked: (readonly [member: string, request: SegmentRequest])[] = [];
  const world = {
    ...{ disk, logs, log, clock, logClock, asked },
    mismatchCount: 0,
    outvoted: [] as number[],
    failures: [] as unknown[],
    /** What a member has of a segment. */
    answer: (_member: string, _baseOffset: number): Answer => "same",
    /** What happens on this node before the members answer. */
    meanwhile: Promise.resolve<unknown>(undefined),
    pass: async (ms: number): Promise<void> => {
      for (let at = 0; at < ms; at += 10) {
        clock.advance(10);
        await settled(3);
      }
    },
    start: (signal = stop.signal): Scrub => {
      const scrub = new Scrub({ ...parts, signal });
      scrub.start();
      return scrub;
    },
  };
  const nothing = (): void => undefined;
  const members = Array.from({ length: memberCount }, (_, nth) => {
    const id = String.fromCharCode(97 + nth);
    return { id, name: id, rpcAddr: `${id}:1`, httpAddr: `${id}:2` };
  });
  const refs = new Map<string, SegmentRef | undefined>();
  const parts: ScrubParts = {
    disk,
    background: new Background({ clock, logger: silentLogger }),
    ...{ logs, clock, bytesPerSecond, restMs: 1_000_000, name: "self", signal: stop.signal },
    members: () => members,
    source: async ({ name }, request) => {
      const { log: number, baseOffset } = request;
      asked.push([name, request]);
      const key = `${String(number)}/${String(baseOffset)}`;
      const ref = refs.get(key) ?? logs.at(number).sealedSegment(baseOffset);
      refs.set(key, ref);
      const answer = world.answer(name, baseOffset);
      await settled(1);
      await world.meanwhile;
      if (answer === "none" || ref === undefined) return { ref: undefined, data: Buffer.alloc(0) };
      const checksum = answer === "same" ? ref.checksum : ref.checksum ^ 1;
      return { ref: { ...ref, checksum }, data: Buffer.alloc(0) };
    },
    logger: {
      ...{ debug: nothing, info: nothing, error: nothing },
      warn: (fields: object) => void world.failures.push(fields),
    },
    onOutvoted: ({ baseOffset }) => void world.outvoted.push(baseOffset),
    onMismatch: () => void (world.mismatchCount += 1),
  };
  return world;
}

test("asks one member about each segment, and all members in turn", async () => {
  const world = await scrubbing(3);
  // The first segment is read in several parts.
  add(world.log, 3000);
  await fill(world.log, 6);
  world.start();
  await world.pass(200);
  expect(world.asked).toHaveLength(6);
  const names = world.asked.map(([name]) => name);
  expect([...names].sort()).toEqual(["a", "a", "b", "b", "c", "c"]);
  expect(world.mismatchCount).toBe(0);
});

test.each<readonly [string, readonly Answer[], string]>([
  ["has the same one", ["same", "same"], "fine"],
  ["has none", ["none", "none"], "fine"],
  ["has another one, and nobody else has any", ["different", "none"], "a mismatch"],
  ["has another one, and the other one agrees with this node", ["different", "same"], "a mismatch"],
  ["and the other one have another one", ["different", "different"], "outvoted"],
  ["of two out of four have another one", ["different", "different", "none"], "a mismatch"],
  ["of three out of four have another one", ["different", "different", "different"], "outvoted"],
])("a segment of which a member %s: %j is %s", async (_who, answers, expected) => {
  const world = await scrubbing(answers.length);
  // The segments are asked about in turn, so each member is the first for one of them.
  await fill(world.log, answers.length);
  world.answer = (name) => answers[name.charCodeAt(0) - 97] ?? "none";
  world.start();
  await world.pass(200);
  expect(world.mismatchCount > 0).toBe(expected !== "fine");
  expect(world.outvoted.length > 0).toBe(expected === "outvoted");
  expect(world.failures).toEqual([]);
});

/** Replaces the first segment with one that has another checksum. */
async function replaceFirst(log: CommitLog): Promise<void> {
  const [ref] = settledSegments(log);
  if (ref === undefined) throw new Error("there is a sealed segment");
  await log.replaceSegment({ ...ref, checksum: ref.checksum ^ 1 }, async () => new SparseIndex());
}

test.each<readonly [string, ((log: CommitLog) => unknown) | undefined]>([
  ["the other members have repaired theirs", () => undefined],
  ["this node has repaired its own", async (log) => replaceFirst(log)],
  ["it was trimmed", (log) => log.trim(log.endOffset)],
  ["its log was deleted", undefined],
])("a difference doesn't count if, when all were asked, %s", async (_what, change) => {
  const world = await scrubbing(2);
  world.logs.create(1);
  await fill(world.logs.at(1), 1);
  let count = 0;
  world.answer = () => {
    count += 1;
    if (count === 2 && change === undefined) world.logs.delete(1);
    else if (count === 2) world.meanwhile = Promise.resolve(change?.(world.logs.at(1)));
    const isRepaired = change?.length === 0;
    return count > 1 && isRepaired ? "same" : "different";
  };
  world.start();
  await world.pass(200);
  expect(count).toBe(3);
  expect([world.mismatchCount, world.outvoted, world.failures]).toEqual([0, [], []]);
});

test("goes on with the next segment if one is trimmed while it's being read", async () => {
  const world = await scrubbing(1, 500_000);
  add(world.log, 3000);
  await fill(world.log, 2);
  await world.log.sync();
  const [first, second] = settledSegments(world.log);
  world.start();
  await world.pass(200);
  world.log.trim(first?.endOffset ?? 0);
  await world.log.removeTrimmed(world.log.startOffset);
  await world.pass(2000);
  expect(world.asked.map(([, { baseOffset }]) => baseOffset)).toEqual([second?.baseOffset]);
  expect(world.failures).toEqual([]);
});

test("doesn't wake logs that have nothing to check", async () => {
  const world = await scrubbing(1);
  for (const log of [1, 2, 3]) {
    world.logs.create(log);
    if (log > 1) add(world.logs.at(log), 1);
    await world.logs.at(log).sync();
  }
  // After two minutes without use, the logs rest.
  for (let minute = 0; minute < 2; minute += 1) {
    world.logClock.advance(60_000);
    await settled();
  }
  expect(world.logClock.pendingCount).toBe(0);
  world.start();
  await world.pass(100);
  expect(world.logClock.pendingCount).toBe(0);
});

test("asks the next member if one doesn't have the segment or doesn't answer", async () => {
  const world = await scrubbing(3);
  await fill(world.log, 3);
  world.answer = (name) => {
    if (name === "a") throw new Error("the member is down");
    return name === "b" ? "none" : "different";
  };
  world.start();
  await world.pass(200);
  expect([world.mismatchCount, world.outvoted, world.failures]).toEqual([3, [], []]);
});

test("rests after each pass and then starts again, even if the pass has failed", async () => {
  const world = await scrubbing(1);
  await fill(world.log, 1);
  const readRaw = world.logs.readRaw.bind(world.logs);
  world.logs.readRaw = async () => Promise.reject(new Error("too many files are open"));
  world.start();
  await settled();
  world.logs.readRaw = readRaw;
  for (const passCount of [0, 1, 2]) {
    await world.pass(100);
    expect([world.asked.length, world.failures.length]).toEqual([passCount, 1]);
    world.clock.advance(1_000_000);
  }
});

/** A default log that takes several seconds to read, and then log 1. */
async function twoLogs() {
  const world = await scrubbing(1, 24_000);
  await fill(world.log, 8);
  world.logs.create(1);
  await fill(world.logs.at(1), 1);
  return { ...world, hasReachedLast: () => world.asked.some(([, { log }]) => log === 1) };
}

test("gets past a log that grows faster than it's read", async () => {
  const world = await twoLogs();
  const scrub = world.start();
  for (let sealedCount = 10; sealedCount < 60; sealedCount += 2) {
    await world.pass(500);
    await fill(world.log, sealedCount);
  }
  expect(world.hasReachedLast()).toBe(true);
  expect(scrub.progress?.completedMs).toBeGreaterThan(0);
});

test("resumes after each restart, and remembers its last complete pass", async () => {
  const world = await twoLogs();
  await replaceFile(world.disk, "scrub.json", Buffer.from('{"beganMs":0,"completedMs":"x"}'));
  const run = async (ms: number) => {
    const stop = new AbortController();
    const scrub = world.start(stop.signal);
    await world.pass(ms);
    stop.abort(new Error("the node restarts"));
    return scrub.progress?.completedMs;
  };
  expect([await run(2500), world.hasReachedLast()]).toEqual([0, false]);
  for (let count = 0; count < 5; count += 1) await run(2500);
  expect(world.hasReachedLast()).toBe(true);
  expect(await run(100)).toBeGreaterThan(0);
});

test("gets past a segment that it can't read, but that pass doesn't count", async () => {
  const world = await twoLogs();
  vi.spyOn(world.logs, "readRaw").mockRejectedValueOnce(new Error("denied"));
  const scrub = world.start();
  await world.pass(12_000);
  expect([world.hasReachedLast(), world.failures]).toEqual([true, [{ error: "denied" }]]);
  expect(scrub.progress).toMatchObject({ completedMs: 0, ageMs: expect.closeTo(12_000, -3) });
});

test("a failure from before a restart still keeps the pass from counting", async () => {
  const world = await twoLogs();
  const pass = { lastLog: 1, log: 1, offset: 0, hasFailed: true };
  const state = JSON.stringify({ beganMs: 0, completedMs: 0, pass });
  await replaceFile(world.disk, "scrub.json", Buffer.from(state));
  const scrub = world.start();
  await world.pass(4000);
  expect([world.hasReachedLast(), scrub.progress?.completedMs]).toEqual([true, 0]);
});

test("the age of the last pass grows even if its end is dated far in the future", async () => {
  const world = await twoLogs();
  const state = JSON.stringify({ beganMs: 0, completedMs: 2 ** 48 });
  await replaceFile(world.disk, "scrub.json", Buffer.from(state));
  const scrub = world.start();
  await world.pass(2000);
  expect(scrub.progress?.ageMs).toBe(2000);
});
