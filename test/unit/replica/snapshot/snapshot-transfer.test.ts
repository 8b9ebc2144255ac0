/** Snapshots between commit logs on simulated disks: who sends them, what is sent, and how fast. */
import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { Member } from "../../../../src/raft/index.ts";
import type { FetchedSnapshot } from "../../../../src/replica/snapshot/snapshot-installer.ts";
import type {
  SnapshotPart,
  SnapshotSource,
} from "../../../../src/replica/snapshot/snapshot-parts.ts";
import { SnapshotReceiver } from "../../../../src/replica/snapshot/snapshot-receiver.ts";
import { sendSnapshot, SnapshotSender } from "../../../../src/replica/snapshot/snapshot-sender.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint, CheckpointStore } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { CommitLog, CommitLogState } from "../../../../src/storage/commit-log/commit-log.ts";
import type { CommitLogs } from "../../../../src/storage/commit-log/commit-logs.ts";
import { storeName } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { DiskError, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import type { DiskCall, SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import {
  add,
  openCommitLog,
  readAll,
  uncached,
} from "../../storage/commit-log/commit-log-fixture.ts";
import { countingOpenFiles, manualClock, quickDisk, settled } from "../../storage/simulated.ts";

interface Sender {
  readonly member: Member;
  readonly disk: SimulatedDisk;
  readonly logs: CommitLogs;
  readonly log: CommitLog;
  checkpoint: Checkpoint;
  isUp: boolean;
  /** A segment that never arrives. */
  lost?: number;
}

const opened: CommitLog[] = [];
/** The members that were asked, and the bytes of each segment that were sent, in order. */
let asked: string[] = [];
let sent: Map<number, number>[] = [];

afterEach(async () => {
  for (const log of opened.splice(0)) await log.close();
  asked = [];
  sent = [];
});

function checkpointOf(state: CommitLogState): Checkpoint {
  return { ...emptyCheckpoint, ...state, appliedIndex: state.endOffset, appliedTerm: 1 };
}

/** A member with this many batches in its log, and a checkpoint that covers all of them. */
async function member(name: string, batchCount: number, timestampMs = 1000): Promise<Sender> {
  const disk = quickDisk(name.charCodeAt(1));
  const { log: filling } = await openCommitLog(disk);
  for (let batch = 0; batch < batchCount; batch += 1) add(filling, 1 + (batch % 7), timestampMs);
  const state = filling.state();
  await filling.sync();
  await filling.close();
  const { log, logs } = await openCommitLog(disk, state, uncached);
  opened.push(log);
  const self = { id: name, name, rpcAddr: `${name}:1`, httpAddr: `${name}:2` };
  return { member: self, disk, log, logs, checkpoint: checkpointOf(state), isUp: true };
}

function sourceOf(senders: readonly Sender[]): SnapshotSource {
  return async function* source(peer, request) {
    asked.push(peer.name);
    const bytesOf = new Map<number, number>();
    sent.push(bytesOf);
    const sender = senders.find((candidate) => candidate.member.id === peer.id);
    if (sender?.isUp !== true) throw new ProglogError("unavailable", `${peer.name} is down.`);
    for await (const part of sendSnapshot(sender.logs, sender.checkpoint, request)) {
      if (part.kind === "chunk" && part.chunk.baseOffset === sender.lost) continue;
      yield part;
      if (part.kind === "checkpoint") continue;
      const { baseOffset, data } = part.chunk;
      bytesOf.set(baseOffset, (bytesOf.get(baseOffset) ?? 0) + data.length);
    }
  };
}

interface Receiver {
  readonly disk: Disk;
  readonly log: CommitLog;
  fetch(from: string): Promise<FetchedSnapshot | undefined>;
}

/** A node that fetches from these members. Without a state, its log is empty. */
async function receiver(
  senders: readonly Sender[],
  { disk, state }: { readonly disk: Disk; readonly state?: CommitLogState } = { disk: quickDisk() },
): Promise<Receiver> {
  const { log, logs } = await openCommitLog(disk, state);
  opened.push(log);
  const checkpoints: CheckpointStore = {
    load: async () => Promise.resolve(undefined),
    save: async () => Promise.resolve(),
    close: async () => Promise.resolve(),
  };
  const receiving = new SnapshotReceiver({
    disk,
    logs,
    checkpoints,
    clock: manualClock(),
    source: sourceOf(senders),
    sources: () => senders.map((sender) => sender.member),
    logger: silent,
    signal: new AbortController().signal,
    onReceived: () => undefined,
  });
  return { disk, log, fetch: async (from) => receiving.fetch(from, 1) };
}

const silent = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

async function leave(disk: Disk, { baseOffset }: SegmentRef, bytes: Buffer): Promise<void> {
  await disk.makeDirectory("incoming");
  const file = await disk.create(`incoming/${storeName(baseOffset)}`);
  await writeAll(file, 0, bytes);
  await syncFile(file);
  await file.close();
}

/** Puts the snapshot in force, and reads the whole log. No files of the transfer may be left. */
async function endAfter(node: Receiver, fetched: FetchedSnapshot | undefined): Promise<number> {
  await fetched?.install();
  expect(await node.disk.list("incoming")).toEqual([]);
  return readAll(node.log, 0);
}

function refAt(checkpoint: Checkpoint, at: number): SegmentRef {
  const ref = checkpoint.segments.at(at);
  if (ref === undefined) throw new Error("the segment exists");
  return ref;
}

describe("a snapshot", () => {
  test("is requested once from each member, in the given order", async () => {
    const senders = [await member("n1", 50), await member("n2", 50), await member("n3", 50)];
    const [first, , third] = senders;
    const node = await receiver([...senders.slice(1), ...senders.slice(0, 1)]);
    for (const sender of senders) sender.isUp = false;
    expect(await node.fetch("n1")).toBeUndefined();
    expect(asked).toEqual(["n2", "n3", "n1"]);
    asked = [];
    if (first !== undefined) first.isUp = true;
    expect((await node.fetch("n1"))?.index).toBe(first?.checkpoint.appliedIndex);
    expect(asked).toEqual(["n2", "n3", "n1"]);
    asked = [];
    if (third !== undefined) third.isUp = true;
    expect(await endAfter(node, await node.fetch("n1"))).toBe(third?.log.endOffset);
    expect(asked).toEqual(["n2", "n3"]);
  });

  test("uses a segment that came with a newer checkpoint, even if it has more than needed", async () => {
    const newer = await member("n1", 100);
    const older = await member("n2", 99);
    const active = refAt(newer.checkpoint, -1);
    expect(refAt(older.checkpoint, -1).baseOffset).toBe(active.baseOffset);
    const node = await receiver([older]);
    await leave(node.disk, active, await newer.log.readRaw(active.baseOffset, 0, active.bytes));
    expect(await endAfter(node, await node.fetch("n1"))).toBe(older.log.endOffset);
    expect(sent[0]?.has(active.baseOffset)).toBe(false);
    expect(sent[0]?.size).toBe(older.checkpoint.segments.length - 1);
  });

  test("uses a segment that came with an older checkpoint, and fetches only the rest of it", async () => {
    const newer = await member("n1", 100);
    const older = await member("n2", 99);
    const ref = refAt(older.checkpoint, -1);
    const node = await receiver([newer]);
    await leave(node.disk, ref, await older.log.readRaw(ref.baseOffset, 0, ref.bytes));
    expect(await endAfter(node, await node.fetch("n1"))).toBe(newer.log.endOffset);
    const more = refAt(newer.checkpoint, -1).bytes - ref.bytes;
    expect(sent[0]?.get(ref.baseOffset)).toBe(more);
  });

  test("only brings the part of the newest segment that the node doesn't have", async () => {
    const [sender, behind] = [await member("n1", 100), await member("n2", 97)];
    const ref = refAt(behind.checkpoint, -1);
    const whole = sender.checkpoint.segments.find((other) => other.baseOffset === ref.baseOffset);
    await behind.log.close();
    const node = await receiver([sender], { disk: behind.disk, state: behind.checkpoint });
    expect(await endAfter(node, await node.fetch("n1"))).toBe(sender.log.endOffset);
    expect(ref.bytes).toBeGreaterThan(0);
    expect(sent[0]?.get(ref.baseOffset)).toBe((whole?.bytes ?? 0) - ref.bytes);
  });

  test("brings no sealed segment that the node already has", async () => {
    const [sender, behind] = [await member("n1", 100), await member("n2", 60)];
    await behind.log.close();
    const node = await receiver([sender], { disk: behind.disk, state: behind.checkpoint });
    expect(await endAfter(node, await node.fetch("n1"))).toBe(sender.log.endOffset);
    const { baseOffset } = refAt(behind.checkpoint, -1);
    expect(Math.min(...(sent[0]?.keys() ?? []))).toBeGreaterThanOrEqual(baseOffset);
  });

  test("brings the whole newest segment if the node's part of it is damaged", async () => {
    const [sender, behind] = [await member("n1", 100), await member("n2", 97)];
    const ref = refAt(behind.checkpoint, -1);
    await behind.log.close();
    const node = await receiver([sender], { disk: behind.disk, state: behind.checkpoint });
    behind.disk.corrupt(`log/${storeName(ref.baseOffset)}`, 40, 2);
    expect(await endAfter(node, await node.fetch("n1"))).toBe(sender.log.endOffset);
    const whole = sender.checkpoint.segments.find((other) => other.baseOffset === ref.baseOffset);
    expect(sent[0]?.get(ref.baseOffset)).toBe(whole?.bytes);
  });

  test("leaves no file open if a full disk has no space for the tail of a segment", async () => {
    const [sender, behind] = [await member("n1", 100), await member("n2", 97)];
    await behind.log.close();
    const { disk, openCount } = countingOpenFiles(behind.disk);
    const node = await receiver([sender], { disk, state: behind.checkpoint });
    // The log opens its own file to read from it.
    await readAll(node.log, 0);
    const before = openCount();
    behind.disk.onCall = ({ operation, path }) =>
      operation === "write" && path.startsWith("incoming/") ? "full" : "ok";
    await expect(node.fetch("n1")).rejects.toThrow(DiskError);
    expect(openCount()).toBe(before);
  });

  test("is refused if a segment doesn't arrive at all, and completed by another member", async () => {
    const [poor, whole] = [await member("n1", 100), await member("n2", 100)];
    poor.lost = refAt(poor.checkpoint, 1).baseOffset;
    const node = await receiver([poor, whole]);
    expect(await endAfter(node, await node.fetch("n2"))).toBe(whole.log.endOffset);
    expect(asked).toEqual(["n1", "n2"]);
  });

  test("fetches a segment again if its beginning was torn, and no other", async () => {
    const sender = await member("n1", 100);
    const torn = refAt(sender.checkpoint, 2);
    const node = await receiver([sender]);
    await leave(node.disk, torn, Buffer.alloc(torn.bytes - 10));
    expect(await node.fetch("n1")).toBeUndefined();
    expect(await endAfter(node, await node.fetch("n1"))).toBe(sender.log.endOffset);
    const [first, second] = sent;
    expect(first?.size).toBe(2);
    const all = sender.checkpoint.segments.map((ref) => ref.baseOffset);
    const come = [...(first?.keys() ?? [])];
    expect([...(second?.keys() ?? [])]).toEqual(all.filter((base) => !come.includes(base)));
    expect(second?.get(torn.baseOffset)).toBe(torn.bytes);
  });

  test("is completed by another member if the first one finds damage in its own segment", async () => {
    const [damaged, sound] = [await member("n1", 100), await member("n2", 100)];
    const ref = refAt(damaged.checkpoint, 1);
    damaged.disk.corrupt(`log/${storeName(ref.baseOffset)}`, 5000, 2);
    const found: number[] = [];
    damaged.log.onDamage((baseOffset) => found.push(baseOffset));
    const node = await receiver([damaged, sound]);
    expect(await endAfter(node, await node.fetch("n2"))).toBe(sound.log.endOffset);
    expect(asked).toEqual(["n1", "n2"]);
    expect(found).toEqual([ref.baseOffset]);
    expect(sent[1]?.get(ref.baseOffset)).toBe(ref.bytes);
  });

  test("replaces a sealed segment that differs on the receiver, instead of failing repeatedly", async () => {
    const sender = await member("n1", 100);
    const other = await member("n2", 60, 2000);
    await other.log.close();
    const place = { disk: other.disk, state: other.checkpoint };
    const node = await receiver([sender], place);
    expect(await node.fetch("n1")).toBeUndefined();
    expect(await endAfter(node, await node.fetch("n1"))).toBe(sender.log.endOffset);
  });

  test("doesn't reuse data whose sync has failed", async () => {
    const sender = await member("n1", 100);
    const disk = quickDisk();
    const node = await receiver([sender], { disk });
    const path = `incoming/${storeName(refAt(sender.checkpoint, 1).baseOffset)}`;
    disk.onCall = (call) => {
      if (call.operation !== "sync" || call.path !== path) return "ok";
      disk.onCall = undefined;
      // The operating system still shows the data, but has given up writing it.
      return { fault: "io", unsynced: "kept" };
    };
    await expect(node.fetch("n1")).rejects.toThrow(DiskError);
    await (await node.fetch("n1"))?.install();
    const state = node.log.state();
    const { log } = await openCommitLog(disk.crash("lose-unsynced"), state, uncached);
    opened.push(log);
    expect(await readAll(log, 0)).toBe(sender.log.endOffset);
  });

  test("fetches again what arrived but can't be read any more, and leaves no file open", async () => {
    const sender = await member("n1", 100);
    const ref = refAt(sender.checkpoint, 1);
    const inner = quickDisk();
    const { disk, openCount } = countingOpenFiles(inner);
    const node = await receiver([sender], { disk });
    await leave(disk, ref, await sender.log.readRaw(ref.baseOffset, 0, ref.bytes));
    const before = openCount();
    const isBad = ({ operation, path }: DiskCall): boolean =>
      operation === "read" && path === `incoming/${storeName(ref.baseOffset)}`;
    inner.onCall = (call) => (isBad(call) ? "io" : "ok");
    const fetched = await node.fetch("n1").catch(() => undefined);
    expect(openCount()).toBe(before);
    inner.onCall = undefined;
    expect(await endAfter(node, fetched)).toBe(sender.log.endOffset);
  });

  test("reads the files left by an earlier transfer only once, however many members are asked", async () => {
    const senders = [await member("n1", 100), await member("n2", 100), await member("n3", 100)];
    const [first, second, third] = senders;
    if (first === undefined || second === undefined) throw new Error("there are three members");
    first.isUp = false;
    second.isUp = false;
    const ref = refAt(first.checkpoint, 1);
    const disk = quickDisk();
    const node = await receiver(senders, { disk });
    await leave(disk, ref, await first.log.readRaw(ref.baseOffset, 0, ref.bytes));
    let readCount = 0;
    disk.onCall = ({ operation, path }) => {
      if (operation === "read" && path.startsWith("incoming/")) readCount += 1;
      return "ok";
    };
    const fetched = await node.fetch("n3");
    expect(asked).toEqual(["n1", "n2", "n3"]);
    expect(readCount).toBe(1);
    expect(await endAfter(node, fetched)).toBe(third?.log.endOffset);
    expect(sent[2]?.has(ref.baseOffset)).toBe(false);
  });

  test("has one file open at a time, however many segments arrive", async () => {
    const sender = await member("n1", 200);
    const counting = countingOpenFiles(quickDisk());
    const node = await receiver([sender], { disk: counting.disk });
    const before = counting.openCount();
    const fetched = await node.fetch("n1");
    expect(fetched?.index).toBe(sender.checkpoint.appliedIndex);
    expect(sender.checkpoint.segments.length).toBeGreaterThan(5);
    expect(counting.openCountMax()).toBeLessThanOrEqual(before + 1);
    expect(counting.openCount()).toBe(before);
  });
});

describe("the rate of a node's snapshots", () => {
  const chunk: SnapshotPart = {
    kind: "chunk",
    chunk: { log: 0, baseOffset: 0, position: 0, data: Buffer.alloc(1000) },
  };

  test("is shared by all receivers, and reported as it is used", async () => {
    const clock = manualClock();
    let sentBytes = 0;
    const sending = new SnapshotSender({
      read: async function* read() {
        for (;;) yield await Promise.resolve(chunk);
      },
      clock,
      logger: silent,
      bytesPerSecond: 100_000,
      onSent: (bytes) => (sentBytes += bytes),
    });
    const counts = [0, 0];
    let isOver = false;
    const take = async (ordinal: number): Promise<void> => {
      for await (const _part of sending.send({ indexMin: 1, held: [] })) {
        if (isOver) return;
        counts[ordinal] = (counts[ordinal] ?? 0) + 1;
      }
    };
    const takers = [take(0), take(1)];
    for (let ms = 0; ms < 1000; ms += 10) {
      await settled(2);
      clock.advance(10);
    }
    await settled();
    const [one = 0, other = 0] = counts;
    // The rate allows 100 parts in this second, and the credit for late timers a few more.
    expect(one + other).toBeGreaterThanOrEqual(95);
    expect(one + other).toBeLessThanOrEqual(106);
    expect(Math.abs(one - other)).toBeLessThanOrEqual(6);
    expect(sentBytes).toBe(1000 * (one + other));
    isOver = true;
    clock.advance(100);
    await Promise.all(takers);
  });
});
