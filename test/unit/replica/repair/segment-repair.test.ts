/**
 * Repair and scrub of sealed segments: three commit logs on simulated disks that ask each other.
 */
import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { Member } from "../../../../src/raft/index.ts";
import { Background } from "../../../../src/replica/background.ts";
import { explainDifferences } from "../../../../src/service/explain/difference-findings.ts";
import { Scrub } from "../../../../src/replica/repair/scrub.ts";
import {
  answerSegment,
  segmentReadBytesMax,
} from "../../../../src/replica/repair/segment-exchange.ts";
import type { SegmentSource } from "../../../../src/replica/repair/segment-exchange.ts";
import { SegmentRepair } from "../../../../src/replica/repair/segment-repair.ts";
import type { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { segmentPath, storeName } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError, IntactDataError } from "../../../../src/storage/damage.ts";
import { writeAll } from "../../../../src/storage/disk/disk.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import {
  add,
  openCommitLog,
  readAll,
  uncached,
} from "../../storage/commit-log/commit-log-fixture.ts";
import { settledSegments } from "../../storage/settled-segments.ts";
import { manualClock, outcomeOf, quickDisk, settled } from "../../storage/simulated.ts";

interface Event {
  readonly level: string;
  readonly event: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

interface Node {
  readonly member: Member;
  readonly disk: SimulatedDisk;
  readonly logs: CommitLogs;
  readonly log: CommitLog;
  repair?: SegmentRepair;
  readonly events: Event[];
  scrub?: Scrub;
  isDisputed?: boolean;
  readonly counts: { damaged: number; repaired: number; mismatches: number };
  isUp: boolean;
}

const clock = manualClock();
let stopping = new AbortController();
let nodes: Node[] = [];
/** Bytes of segments sent from one node to another. */
let sentBytes = 0;

afterEach(async () => {
  stopping.abort(new Error("the test is over"));
  for (const { log } of nodes) await log.close();
});

const source: SegmentSource = async (peer, request) => {
  const node = nodes.find(({ member }) => member.id === peer.id);
  if (node?.isUp !== true) throw new ProglogError("unavailable", `${peer.name} is down.`);
  const answer = await answerSegment(node.logs, request);
  sentBytes += answer.data.length;
  return answer;
};

/**
 * @param timestampOf The timestamp of each node's first batch. A different one makes a different
 *   segment.
 */
async function start(
  options: {
    readonly scrub?: number;
    readonly timestamps?: readonly number[];
    /** Records in the first batch of each node. */
    readonly firstCounts?: readonly number[];
  } = {},
): Promise<void> {
  const { scrub = 0, timestamps = [1000, 1000, 1000], firstCounts = [] } = options;
  sentBytes = 0;
  stopping.abort(new Error("another test starts"));
  stopping = new AbortController();
  nodes = [];
  for (const [ordinal, timestampMs] of timestamps.entries()) {
    const disk = quickDisk(ordinal + 1);
    const name = `n${String(ordinal + 1)}`;
    const { log: filling } = await openCommitLog(disk);
    for (let batch = 0; batch < 90; batch += 1) {
      if (batch === 0) add(filling, firstCounts[ordinal] ?? 1, timestampMs);
      else add(filling, 1 + (batch % 7), 2000);
    }
    const state = filling.state();
    await filling.sync();
    await filling.close();
    const { log, logs } = await openCommitLog(disk, state, uncached);
    const member = { id: name, name, rpcAddr: `${name}:1`, httpAddr: `${name}:2` };
    const counts = { damaged: 0, repaired: 0, mismatches: 0 };
    nodes.push({ member, disk, log, logs, events: [], counts, isUp: true });
  }
  for (const node of nodes) run(node, scrub);
}

function run(node: Node, scrubBytesPerSecond: number): void {
  const { logs, counts, member, events } = node;
  const say = (level: string) => (fields: object, event: string) => {
    events.push({ level, event, fields: { ...fields } });
  };
  const common = {
    logs,
    source,
    clock,
    signal: stopping.signal,
    members: () => nodes.map((other) => other.member).filter(({ id }) => id !== member.id),
    logger: { debug: say("debug"), info: say("info"), warn: say("warn"), error: say("error") },
  };
  const repair = new SegmentRepair({
    ...common,
    bytesPerSecond: 1024 * 1024,
    onDamaged: () => (counts.damaged += 1),
    onRepaired: () => (counts.repaired += 1),
  });
  node.repair = repair;
  logs.onDamage((segment, damage) => {
    repair.request(segment, damage);
  });
  node.scrub = new Scrub({
    disk: quickDisk(),
    background: new Background(common),
    ...common,
    name: member.name,
    bytesPerSecond: scrubBytesPerSecond,
    restMs: 1000,
    onOutvoted: (segment, damage) => {
      repair.request(segment, damage, { isOutvoted: true });
    },
    onMismatch: () => (counts.mismatches += 1),
    mayReplace: () => node.isDisputed !== true,
  });
  node.scrub.start();
}

function at(ordinal: number): Node {
  const node = nodes[ordinal];
  if (node === undefined) throw new Error("there are three nodes");
  return node;
}

/** Lets time pass in steps of ten milliseconds. */
async function pass(ms: number, isOver: () => boolean = () => false): Promise<number> {
  for (let passed = 0; passed < ms; passed += 10) {
    if (isOver()) return passed;
    clock.advance(10);
    await settled(20);
  }
  return ms;
}

function flip(ordinal: number, segment: number, position: number): void {
  const { disk, log } = at(ordinal);
  const ref = settledSegments(log)[segment];
  if (ref === undefined) throw new Error("the segment exists");
  disk.corrupt(`log/${storeName(ref.baseOffset)}`, position, 2);
}

function bytesOf(ordinal: number): string[] {
  const { disk, log } = at(ordinal);
  return settledSegments(log).map(({ baseOffset }) =>
    String(disk.snapshotBytes(`log/${storeName(baseOffset)}`)?.toString("base64")),
  );
}

const told = (ordinal: number, event: string): Event[] =>
  at(ordinal).events.filter((each) => each.event === event);

describe("a damaged sealed segment", () => {
  test("is repaired once a read finds it: logged, counted, and with one frame fetched", async () => {
    await start();
    flip(0, 1, 5000);
    const offset = settledSegments(at(0).log)[1]?.baseOffset ?? 0;
    expect(await outcomeOf(readAll(at(0).log, offset))).toBeInstanceOf(DamageError);
    expect(await outcomeOf(readAll(at(0).log, offset))).toBeInstanceOf(DamageError);
    expect(await pass(10_000, () => at(0).counts.repaired > 0)).toBeLessThan(1000);
    expect(await readAll(at(0).log, 0)).toBe(at(0).log.endOffset);
    expect(bytesOf(0)).toEqual(bytesOf(1));
    expect(at(0).counts).toEqual({ damaged: 1, repaired: 1, mismatches: 0 });
    expect(told(0, "segment-damaged")).toMatchObject([
      { level: "error", fields: { file: `log/${storeName(offset)}` } },
    ]);
    const [repaired] = told(0, "segment-repaired");
    expect(Object.keys(repaired?.fields["from"] as object).sort()).toEqual(["n2", "self"]);
    expect(sentBytes).toBeLessThan(16 * 1024);
  });

  test("is repaired even if the damaged frame is larger than one answer", async () => {
    await start({ firstCounts: [3000, 3000, 3000] });
    const whole = bytesOf(0);
    expect(Buffer.from(whole[0] ?? "", "base64").length).toBeGreaterThan(2 * segmentReadBytesMax);
    flip(0, 0, 100);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(10_000, () => at(0).counts.repaired > 0);
    expect(bytesOf(0)).toEqual(whole);
  });

  test("is found and repaired by the scrub alone, even if each node has damage in another segment", async () => {
    await start({ scrub: 100_000 });
    const whole = bytesOf(0);
    expect(whole.length).toBeGreaterThan(2);
    for (const ordinal of [0, 1, 2]) flip(ordinal, ordinal, 3000 + ordinal);
    await pass(20_000, () => nodes.every(({ counts }) => counts.repaired === 1));
    for (const ordinal of [0, 1, 2]) expect(bytesOf(ordinal)).toEqual(whole);
    expect(nodes.map(({ counts }) => counts.mismatches)).toEqual([0, 0, 0]);
  });

  test("is repaired even if it is damaged on all three nodes, each in another record", async () => {
    await start({ scrub: 100_000 });
    const whole = bytesOf(0);
    for (const ordinal of [0, 1, 2]) flip(ordinal, 0, 1000 + 5000 * ordinal);
    await pass(20_000, () => nodes.every(({ counts }) => counts.repaired === 1));
    for (const ordinal of [0, 1, 2]) expect(bytesOf(ordinal)).toEqual(whole);
  });

  test("can't be repaired if the same record is damaged everywhere, which is logged once", async () => {
    await start();
    for (const ordinal of [0, 1, 2]) flip(ordinal, 0, 100);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(10_000);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    expect(at(0).counts).toEqual({ damaged: 1, repaired: 0, mismatches: 0 });
    const [report, ...more] = told(0, "segment-not-repaired");
    expect(report).toMatchObject({ level: "error" });
    expect(report?.fields["error"]).toContain("no copy of offset 0");
    expect(more).toEqual([]);
    // Flipping the same bits again restores the second node's copy, and the next attempt finds it.
    flip(1, 0, 100);
    await pass(31_000, () => at(0).counts.repaired > 0);
    expect(await readAll(at(0).log, 0)).toBe(at(0).log.endOffset);
  });

  test("is repaired even if an earlier segment can't be", async () => {
    await start();
    for (const ordinal of [0, 1, 2]) flip(ordinal, 0, 100);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(1000);
    flip(0, 1, 100);
    const second = settledSegments(at(0).log)[1]?.baseOffset ?? 0;
    expect(await outcomeOf(readAll(at(0).log, second))).toBeInstanceOf(DamageError);
    await pass(10_000, () => at(0).counts.repaired > 0);
    expect(await readAll(at(0).log, second)).toBe(at(0).log.endOffset);
  });

  test("is repaired from any node that is up, as soon as there is one", async () => {
    await start();
    flip(0, 0, 100);
    at(1).isUp = false;
    at(2).isUp = false;
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(3000);
    expect(at(0).counts.repaired).toBe(0);
    at(2).isUp = true;
    await pass(10_000, () => at(0).counts.repaired > 0);
    expect(told(0, "segment-repaired")[0]?.fields["from"]).toHaveProperty("n3");
  });

  test("is repaired even if all its records are valid, but aren't those that were written", async () => {
    await start({ timestamps: [1000, 1000, 1000, 1001] });
    const whole = bytesOf(0);
    const path = `log/${storeName(0)}`;
    const other = at(3).disk.snapshotBytes(path) ?? Buffer.alloc(0);
    const file = await at(0).disk.open(path);
    await writeAll(file, 0, other);
    await file.close();
    expect(await at(0).log.findDamage(0)).toBeInstanceOf(DamageError);
    await pass(10_000, () => at(0).counts.repaired > 0);
    expect(bytesOf(0)).toEqual(whole);
  });

  test("is replaced with another version only if a majority of all members has it", async () => {
    await start({ timestamps: [1001, 1000, 1000, 1000] });
    at(3).isUp = false;
    flip(0, 0, 100);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(3000);
    expect(at(0).counts.repaired).toBe(0);
    expect(told(0, "segment-not-repaired")[0]?.fields["error"]).toContain("no majority");
    at(3).isUp = true;
    await pass(31_000, () => at(0).counts.repaired > 0);
    expect(bytesOf(0)).toEqual(bytesOf(1));
  });

  test("is fetched as a whole if it is missing or the disk can't read it", async () => {
    await start();
    const [first, second] = settledSegments(at(0).log);
    if (first === undefined || second === undefined) throw new Error("there are two segments");
    const path = `log/${storeName(second.baseOffset)}`;
    await at(0).disk.remove(`log/${storeName(first.baseOffset)}`);
    at(0).disk.onCall = (call) => (call.operation === "read" && call.path === path ? "io" : "ok");
    expect(await outcomeOf(at(0).log.read(0, 1))).toBeInstanceOf(DamageError);
    expect(await outcomeOf(at(0).log.read(second.baseOffset, 1))).toBeInstanceOf(DamageError);
    await pass(10_000, () => at(0).counts.repaired === 2);
    at(0).disk.onCall = undefined;
    expect(bytesOf(0)).toEqual(bytesOf(1));
  });
});

test("damage in a named log is repaired, and the other logs answer in the meantime", async () => {
  await start();
  for (const { logs } of nodes) {
    for (const log of [1, 2]) {
      logs.create(log);
      for (let batch = 0; batch < 60; batch += 1) add(logs.at(log), 1 + (batch % 7));
      await logs.at(log).sync();
    }
  }
  const { logs, disk, counts } = at(0);
  const damaged = logs.at(1);
  const ref = settledSegments(damaged)[1];
  if (ref === undefined) throw new Error("the log has two sealed segments");
  const whole = disk.snapshotBytes(segmentPath(ref));
  disk.corrupt(segmentPath(ref), 3000, 2);
  expect(await outcomeOf(readAll(damaged, 0))).toBeInstanceOf(DamageError);
  for (const log of [0, 2]) {
    expect(await readAll(logs.at(log), 0)).toBe(logs.at(log).endOffset);
  }
  await pass(10_000, () => counts.repaired > 0);
  expect(disk.snapshotBytes(segmentPath(ref))).toEqual(whole);
  expect(await readAll(damaged, 0)).toBe(damaged.endOffset);
  expect(counts).toEqual({ damaged: 1, repaired: 1, mismatches: 0 });
});

describe("a segment that is trimmed", () => {
  test("isn't repaired, and the scrub continues with the next one", async () => {
    await start({ scrub: 100_000 });
    const [first, second] = settledSegments(at(0).log);
    // It's damaged on all nodes, so it can't be repaired. Then it's trimmed.
    for (const ordinal of [0, 1, 2]) flip(ordinal, 0, 100);
    expect(await outcomeOf(readAll(at(0).log, 0))).toBeInstanceOf(DamageError);
    await pass(2000, () => told(0, "segment-not-repaired").length > 0);
    for (const { log } of nodes) {
      log.trim(first?.endOffset ?? 0);
      await log.removeTrimmed(log.startOffset);
    }
    await pass(31_000, () => told(0, "segment-trimmed").length > 0);
    expect(told(0, "segment-trimmed")).toHaveLength(1);
    expect(at(0).log.startOffset).toBe(second?.baseOffset);
    flip(0, 0, 3000);
    await pass(20_000, () => at(0).counts.repaired > 0);
    expect(bytesOf(0)).toEqual(bytesOf(1));
    expect(told(0, "scrub-failed")).toEqual([]);
  });
});

describe("intact segments that differ", () => {
  test("are replaced with the majority's, after all members have been asked", async () => {
    await start({ scrub: 100_000, timestamps: [1000, 1001, 1000] });
    await pass(20_000, () => at(1).counts.repaired > 0);
    expect(bytesOf(1)).toEqual(bytesOf(0));
    expect(at(1).counts.mismatches).toBeGreaterThan(0);
    expect(at(0).counts.repaired + at(2).counts.repaired).toBe(0);
    const [mismatch] = told(1, "scrub-mismatch");
    expect(mismatch).toMatchObject({ level: "error", fields: { isOutvoted: true } });
    expect(Object.keys(mismatch?.fields["checksums"] as object)).toEqual(["n2", "n1", "n3"]);
    expect(await readAll(at(1).log, 0)).toBe(at(1).log.endOffset);
  });

  test("are replaced with the majority's even if other members have other versions", async () => {
    await start({ scrub: 100_000, timestamps: [1001, 1002, 1000, 1000, 1000] });
    await pass(20_000, () => at(0).counts.repaired > 0 && at(1).counts.repaired > 0);
    for (const ordinal of [0, 1]) expect(bytesOf(ordinal)).toEqual(bytesOf(2));
  });

  test("stay as they are if the majority's segment ends elsewhere", async () => {
    await start({ scrub: 100_000, firstCounts: [2, 1, 1] });
    const before = bytesOf(0);
    await pass(5000);
    expect(told(0, "segment-not-repaired")).not.toEqual([]);
    expect(bytesOf(0)).toEqual(before);
    expect(await readAll(at(0).log, 0)).toBe(at(0).log.endOffset);
  });

  test("are adopted at a later pass if the first repair fails", async () => {
    await start({ scrub: 100_000, timestamps: [1000, 1001, 1000] });
    // The members still say which segment they have, but nobody can send its bytes.
    for (const ordinal of [0, 2]) {
      at(ordinal).disk.onCall = ({ operation }) => (operation === "read" ? "io" : "ok");
    }
    await pass(20_000, () => told(1, "segment-not-repaired").length > 0);
    expect(at(1).repair?.damagedCount).toBe(0);
    for (const ordinal of [0, 2]) at(ordinal).disk.onCall = undefined;
    await pass(20_000, () => at(1).counts.repaired > 0);
    expect(bytesOf(1)).toEqual(bytesOf(0));
  });

  test("stay while the members' states differ, and are an error until they agree", async () => {
    await start({ scrub: 100_000, timestamps: [1000, 1001, 1000] });
    const findings = () =>
      explainDifferences(
        { state: undefined, segment: at(1).scrub?.mismatch },
        { id: "", name: "n2" },
      );
    at(1).isDisputed = true;
    await pass(5000);
    expect(at(1).counts.repaired).toBe(0);
    expect(findings()).toMatchObject([{ code: "scrub-mismatch", severity: "error" }]);
    expect(findings()[0]?.detail).toContain("differs from that of n1 and n3");
    at(1).isDisputed = false;
    await pass(20_000, () => findings()[0]?.severity === "warning");
    expect([findings()[0]?.severity, bytesOf(1)]).toEqual(["warning", bytesOf(0)]);
  });

  test("stay as they are without a majority, which is logged", async () => {
    await start({ scrub: 100_000, timestamps: [1000, 1001, 1000] });
    at(2).isUp = false;
    const before = bytesOf(1);
    await pass(5000);
    expect(bytesOf(1)).toEqual(before);
    expect(bytesOf(0)).not.toEqual(before);
    for (const ordinal of [0, 1]) {
      expect(at(ordinal).counts.mismatches).toBeGreaterThan(0);
      expect(at(ordinal).counts.repaired).toBe(0);
      const [mismatch] = told(ordinal, "scrub-mismatch");
      expect(mismatch?.fields["isOutvoted"]).toBe(false);
    }
  });
});

test("the scrub goes on with the next log if one is deleted while it reads", async () => {
  await start();
  for (const { logs } of nodes) {
    for (const log of [1, 2, 3]) {
      logs.create(log);
      for (let batch = 0; batch < 60; batch += 1) add(logs.at(log), 1 + (batch % 7));
      await logs.at(log).sync();
    }
  }
  const { logs, disk, counts } = at(0);
  const [ref] = settledSegments(logs.at(3));
  if (ref === undefined) throw new Error("the log has a sealed segment");
  disk.corrupt(segmentPath(ref), 3000, 2);
  // One log is deleted before the scrub gets to it, and the other one while it's being read.
  disk.onCall = ({ operation, path }) => {
    if (operation !== "read" || !logs.has(1)) return "ok";
    if (path.startsWith("logs/0000000001/")) logs.delete(1);
    else if (logs.has(2)) logs.delete(2);
    return "ok";
  };
  run(at(0), 1_000_000);
  await pass(2000, () => counts.repaired > 0);
  expect([logs.has(1), logs.has(2), counts.repaired]).toEqual([false, false, 1]);
  expect(told(0, "scrub-failed")).toEqual([]);
});

test("the scrub keeps to its rate, and a rate of 0 turns it off", async () => {
  await start({ scrub: 10_000 });
  let bytes = 0;
  at(0).disk.onCall = (call) => {
    if (call.operation === "read" && call.path.endsWith(".log")) bytes += call.bytes ?? 0;
    return "ok";
  };
  await pass(4000);
  expect(bytes).toBeGreaterThan(20_000);
  expect(bytes).toBeLessThan(60_000);
  await start({ scrub: 0 });
  flip(0, 0, 100);
  await pass(4000);
  expect(at(0).counts.damaged).toBe(0);
});

describe("damage in the newest segment", () => {
  function active(ordinal: number): { readonly path: string; readonly bytes: Buffer | undefined } {
    const { disk, log } = at(ordinal);
    const path = `log/${storeName(log.activeSegment()?.baseOffset ?? -1)}`;
    return { path, bytes: disk.snapshotBytes(path) };
  }

  test.each([0, 3])("is repaired in place while %i more records are appended", async (count) => {
    await start();
    const { path, bytes: whole = Buffer.alloc(0) } = active(0);
    at(0).disk.corrupt(path, 700, 3);
    await outcomeOf(readAll(at(0).log, 0));
    expect(told(0, "segment-damaged")).toHaveLength(1);
    if (count > 0) add(at(0).log, count, 2000);
    await pass(2000, () => told(0, "segment-repaired").length > 0);
    expect(active(0).bytes?.subarray(0, whole.length)).toEqual(whole);
    // A repair that is reported survives a power cut.
    expect(at(0).disk.durableBytes(path)?.subarray(0, whole.length)).toEqual(whole);
    expect(await readAll(at(0).log, 0)).toBe(at(0).log.endOffset);
    expect(told(0, "segment-repaired")[0]?.fields["from"]).toMatchObject({
      n2: expect.any(Number),
    });
  });
});

describe("at a start", () => {
  /** Opens the first node's log again after a change to its files. */
  async function reopen(change: (disk: SimulatedDisk) => Promise<void> | void): Promise<void> {
    const node = at(0);
    const state = node.log.state();
    await node.log.close();
    await change(node.disk);
    const options = { ...uncached, isRepairable: true };
    const { log, logs } = await openCommitLog(node.disk, state, options);
    nodes[0] = { ...node, log, logs };
    run(at(0), 0);
  }

  test.each([
    ["missing", async (disk: SimulatedDisk, path: string) => disk.remove(path)],
    [
      "cut",
      async (disk: SimulatedDisk, path: string) => {
        disk.truncateFile(path, 900);
        return Promise.resolve();
      },
    ],
  ])("any segment that is %s is fetched from the other nodes", async (_how, spoil) => {
    await start();
    const files = at(0)
      .log.state()
      .segments.map(({ baseOffset }) => `log/${storeName(baseOffset)}`);
    for (const path of files) {
      const whole = at(0).disk.snapshotBytes(path);
      await reopen(async (disk) => spoil(disk, path));
      await pass(2000, () => told(0, "segment-repaired").length > 0);
      expect(at(0).disk.snapshotBytes(path), path).toEqual(whole);
      expect(await readAll(at(0).log, 0)).toBe(at(1).log.endOffset);
      at(0).events.length = 0;
    }
  });

  test("an empty directory isn't damage: a volume may not be mounted", async () => {
    await start();
    const state = at(0).log.state();
    await at(0).log.close();
    for (const name of await at(0).disk.list("log")) await at(0).disk.remove(`log/${name}`);
    const opening = openCommitLog(at(0).disk, state, { ...uncached, isRepairable: true });
    await expect(opening).rejects.toBeInstanceOf(IntactDataError);
  });
});

describe("the order of repairs", () => {
  const damage = new DamageError("a segment", 0, "a frame is damaged");

  /** A repair on the first node whose questions to other members wait until the test fails them. */
  async function waitingRepair() {
    await start();
    const own = manualClock();
    const asked: { readonly baseOffset: number; readonly fail: (error: Error) => void }[] = [];
    const nothing = (): void => undefined;
    const { logs, log, disk } = at(0);
    const sealed = settledSegments(log);
    for (const ref of sealed) await disk.remove(segmentPath(ref));
    const repair = new SegmentRepair({
      ...{ logs, clock: own, signal: stopping.signal, bytesPerSecond: Infinity },
      source: async (_peer, { baseOffset }) =>
        new Promise((_resolve, fail) => asked.push({ baseOffset, fail })),
      members: () => [at(1).member],
      logger: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      onDamaged: nothing,
      onRepaired: nothing,
    });
    /** Lets time pass, and fails the questions that come. @returns Their segments. */
    const askedAfter = async (ms: number): Promise<number[]> => {
      own.advance(ms);
      await settled();
      const questions = asked.splice(0);
      for (const { fail } of questions) fail(new Error("the member is down"));
      await settled();
      return questions.map(({ baseOffset }) => baseOffset);
    };
    return { repair, own, sealed, askedAfter };
  }

  test("a failed repair waits twice as long each time, up to 30 seconds, and ends at a stop", async () => {
    const { repair, own, askedAfter } = await waitingRepair();
    repair.request({ log: 0, baseOffset: 0 }, damage);
    expect(await askedAfter(0)).toEqual([0]);
    for (let attempt = 0; attempt < 10; attempt += 1) {
      expect(await askedAfter(Math.min(30_000, 200 * 2 ** attempt) - 1)).toEqual([]);
      expect(await askedAfter(1)).toEqual([0]);
    }
    stopping.abort();
    expect(own.pendingCount).toBe(0);
  });

  test("damage that is found during a repair waits for its end", async () => {
    const { repair, own, sealed, askedAfter } = await waitingRepair();
    const baseOffset = sealed[1]?.baseOffset ?? 0;
    repair.request({ log: 0, baseOffset: 0 }, damage);
    own.advance(0);
    await settled();
    repair.request({ log: 0, baseOffset }, damage);
    const timerCount = own.pendingCount;
    const asked = [await askedAfter(0), await askedAfter(0)];
    expect([timerCount, asked]).toEqual([0, [[0], [baseOffset]]]);
  });

  test("counts the damaged segments of each log, until they are trimmed or their log is deleted", async () => {
    const { repair, sealed } = await waitingRepair();
    const { logs, log } = at(0);
    logs.create(1);
    const records = Buffer.from([0, 0, 0, 1, 0]);
    logs.at(1).append({ count: 1, term: 1, timestampMs: 1, records, recordsCrc: 0 }, 4096);
    for (const number of [0, 1, 1]) repair.request({ log: number, baseOffset: 0 }, damage);
    expect(repair.damagedCount).toBe(2);
    logs.delete(1);
    expect(repair.damagedCount).toBe(1);
    log.trim(sealed[0]?.endOffset ?? 0);
    expect(repair.damagedCount).toBe(0);
  });
});
