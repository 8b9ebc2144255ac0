/**
 * Rebuilding a segment from damaged copies, and replacing the old file with the result.
 */
import { crc32 } from "node:zlib";

import { describe, expect, test } from "vitest";

import type { CommitLogState } from "../../../../src/storage/commit-log/commit-log.ts";
import {
  SegmentDiffersError,
  rebuildSegment,
} from "../../../../src/storage/commit-log/segment-rebuild.ts";
import type { Rebuilt, SegmentCopy } from "../../../../src/storage/commit-log/segment-rebuild.ts";
import type { SegmentWriter } from "../../../../src/storage/commit-log/segment-replacement.ts";
import { indexName, storeName } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import {
  allocateFrame,
  frameBytesOf,
  frameKinds,
  readHeader,
  sealFrame,
} from "../../../../src/storage/frame.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { countingOpenFiles, outcomeOf, quickDisk, settled } from "../simulated.ts";
import { add, openCommitLog, readAll, uncached } from "./commit-log-fixture.ts";
import type { OpenCommitLog } from "./commit-log-fixture.ts";

const never = new AbortController().signal;
const atOnce = async (): Promise<void> => undefined;

/**
 * A closed log of several segments with its state, and the undamaged bytes of the first segment.
 *
 * @param startMs Time of the first record. Logs with different times differ in nothing else.
 */
async function stored(startMs = 1000): Promise<{
  readonly disk: SimulatedDisk;
  readonly state: CommitLogState;
  readonly ref: SegmentRef;
  readonly whole: Buffer;
}> {
  const disk = quickDisk();
  const { log } = await openCommitLog(disk);
  for (let batch = 0; batch < 60; batch += 1) add(log, 1 + (batch % 7), startMs + batch * 10);
  const state = log.state();
  await log.sync();
  await log.close();
  const [ref] = state.segments;
  const whole = disk.snapshotBytes(`log/${storeName(0)}`);
  if (ref === undefined || whole === undefined) throw new Error("a segment is there");
  return { disk, state, ref, whole };
}

function copyOf(name: string, bytes: Buffer): SegmentCopy & { asked: number } {
  const copy = {
    name,
    readBytes: 1000,
    asked: 0,
    read: async (position: number, count: number): Promise<Buffer> => {
      copy.asked += 1;
      return bytes.subarray(position, position + count);
    },
  };
  return copy;
}

function flipped(bytes: Buffer, position: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[position] = (copy[position] ?? 0) ^ 4;
  return copy;
}

async function rebuilt(
  ref: SegmentRef,
  copies: readonly SegmentCopy[],
): Promise<{ readonly bytes: Buffer | undefined; readonly result: Rebuilt }> {
  const disk = quickDisk();
  const draft = await disk.create("draft");
  const result = await rebuildSegment({ ref, draft, copies, throttle: atOnce, signal: never });
  return { bytes: disk.snapshotBytes("draft"), result };
}

describe("rebuilding a segment", () => {
  test("uses its own valid frames, and takes only damaged ones from another copy", async () => {
    const { ref, whole } = await stored();
    for (let position = 0; position < whole.length; position += 37) {
      const peer = copyOf("peer", whole);
      const own = copyOf("own", flipped(whole, position));
      const { bytes, result } = await rebuilt(ref, [own, peer]);
      expect(bytes?.equals(whole), `at ${String(position)}`).toBe(true);
      expect(peer.asked).toBeGreaterThan(0);
      expect(result.bytesOf.get("peer")).toBeLessThan(1500);
    }
  });

  test("works with copies that are damaged in different places, even if one ends early", async () => {
    const { ref, whole } = await stored();
    const copies = [
      copyOf("own", whole.subarray(0, whole.length / 2)),
      copyOf("b", flipped(whole, 10)),
      copyOf("c", flipped(whole, whole.length - 5)),
    ];
    expect((await rebuilt(ref, copies)).bytes?.equals(whole)).toBe(true);
  });

  test("uses the rest of a copy that can't be read in one place", async () => {
    const { ref, whole } = await stored();
    const own = copyOf("own", whole);
    const read = async (position: number, count: number): Promise<Buffer> =>
      position < 3000 ? Buffer.alloc(0) : own.read(position, count);
    const { bytes, result } = await rebuilt(ref, [{ ...own, read }, copyOf("peer", whole)]);
    expect(bytes?.equals(whole)).toBe(true);
    expect(result.bytesOf.get("own")).toBeGreaterThan(whole.length / 2);
  });

  test("doesn't use a valid frame of another offset, even if it has the same size", async () => {
    const { ref, whole } = await stored();
    const frames: Buffer[] = [];
    for (let position = 0; position < whole.length;) {
      const header = readHeader(whole, position);
      if (header === undefined) throw new Error("the segment is intact");
      frames.push(whole.subarray(position, position + frameBytesOf(header)));
      position += frameBytesOf(header);
    }
    const [first = whole, ...others] = frames;
    const misplaced = others.find(({ length }) => length === first.length) ?? whole;
    const own = copyOf("own", Buffer.concat([misplaced, ...others]));
    const { bytes } = await rebuilt(ref, [own, copyOf("peer", whole)]);
    expect(bytes?.equals(whole)).toBe(true);
  });

  test("doesn't read a copy again after it has failed", async () => {
    const { ref, whole } = await stored();
    let asked = 0;
    const down: SegmentCopy = {
      name: "down",
      readBytes: 1000,
      read: async () => {
        asked += 1;
        throw new Error("it is down");
      },
    };
    const copies = [copyOf("own", Buffer.alloc(0)), down, copyOf("up", whole)];
    expect((await rebuilt(ref, copies)).bytes?.equals(whole)).toBe(true);
    expect(asked).toBe(1);
    const failure = await outcomeOf(rebuilt(ref, [copyOf("own", Buffer.alloc(0)), down]));
    expect(failure).toBeInstanceOf(DamageError);
    expect((failure as Error).message).toContain("down: it is down");
  });

  test("fails if the same frame is damaged in all copies, and names its offset", async () => {
    const { ref, whole } = await stored();
    const spoilt = flipped(whole, 100);
    const failure = await outcomeOf(rebuilt(ref, [copyOf("own", spoilt), copyOf("b", spoilt)]));
    expect(failure).toBeInstanceOf(DamageError);
    expect((failure as Error).message).toContain("no copy of offset 0");
  });

  test("fails if all frames are valid but aren't the ones that were written", async () => {
    const { ref, whole } = await stored();
    const other = { ...ref, checksum: ref.checksum ^ 1 };
    expect(await outcomeOf(rebuilt(other, [copyOf("own", whole)]))).toBeInstanceOf(
      SegmentDiffersError,
    );
  });
});

describe("rebuilding a large segment", () => {
  const frameBytes = 64 * 1024;

  /** Ten frames of log 3, each with two records, from offset 100 on. */
  function large(changes: { readonly log?: number; readonly fileId?: number } = {}): Buffer {
    const bodyBytes = frameBytes - 64;
    const fields = { kind: frameKinds.records, preambleBytes: 0, bodyBytes, term: 1, barrier: 0 };
    const frames = Array.from({ length: 10 }, (_, at) => {
      const frame = allocateFrame(0, bodyBytes).fill(at);
      const place = { key: 100 + 2 * at, count: 2, fileId: 100, log: 3 };
      sealFrame(frame, { ...fields, ...place, timestampMs: 1, ...changes });
      return frame;
    });
    return Buffer.concat(frames);
  }

  const whole = large();
  const ref = {
    log: 3,
    baseOffset: 100,
    endOffset: 120,
    bytes: whole.length,
    checksum: crc32(whole),
  };

  test("writes it in paced parts, and returns its index and the bytes from each copy", async () => {
    const disk = quickDisk();
    const draft = await disk.create("draft");
    const paced: number[] = [];
    const throttle = async (bytes: number): Promise<void> => {
      paced.push(bytes / frameBytes);
    };
    const copies = [copyOf("own", flipped(whole, 5 * frameBytes + 100)), copyOf("peer", whole)];
    const { index, bytesOf } = await rebuildSegment({
      ref,
      draft,
      copies,
      throttle,
      signal: never,
    });
    expect(disk.snapshotBytes("draft")?.equals(whole)).toBe(true);
    expect(paced).toEqual([4, 4, 2]);
    expect(Object.fromEntries(bytesOf)).toEqual({ own: 9 * frameBytes, peer: frameBytes });
    expect([1, 2, 19].map((offset) => index.floor(offset) / frameBytes)).toEqual([0, 1, 9]);
  });

  test("stops at the next write once it is aborted", async () => {
    const disk = quickDisk();
    const draft = await disk.create("draft");
    const stop = new AbortController();
    const throttle = async (): Promise<void> => stop.abort(new Error("stopped"));
    const copies = [copyOf("own", whole)];
    const rebuilding = rebuildSegment({ ref, draft, copies, throttle, signal: stop.signal });
    await expect(rebuilding).rejects.toThrow("stopped");
    expect(disk.snapshotBytes("draft")?.length).toBe(4 * frameBytes);
  });

  test.each([{ log: 4 }, { fileId: 0 }])("doesn't use valid frames with %o", async (changes) => {
    const { result } = await rebuilt(ref, [copyOf("own", large(changes)), copyOf("peer", whole)]);
    expect([...result.bytesOf.keys()]).toEqual(["peer"]);
  });

  test("fails if its frames end before the segment's end offset", async () => {
    const rebuilding = rebuilt({ ...ref, endOffset: 121 }, [copyOf("own", whole)]);
    await expect(rebuilding).rejects.toThrow(SegmentDiffersError);
  });

  test("never asks for bytes beyond its end, and asks once for a part that a copy lacks", async () => {
    const asked: number[] = [];
    const read = async (position: number, bytes: number): Promise<Buffer> => {
      asked.push((position + bytes) / frameBytes);
      return Buffer.alloc(0);
    };
    await rebuilt(ref, [{ name: "empty", readBytes: 4 * frameBytes, read }, copyOf("b", whole)]);
    expect(asked).toEqual([4, 8, 10]);
  });
});

/** Writes the undamaged bytes, as a rebuild from a good copy does. */
function writerOf(ref: SegmentRef, whole: Buffer): SegmentWriter {
  return async (draft, signal) => {
    const copies = [copyOf("peer", whole)];
    return (await rebuildSegment({ ref, draft, copies, throttle: atOnce, signal })).index;
  };
}

async function damaged(): Promise<Awaited<ReturnType<typeof stored>> & OpenCommitLog> {
  const setup = await stored();
  setup.disk.corrupt(`log/${storeName(0)}`, 100, 3);
  return { ...setup, ...(await openCommitLog(setup.disk, setup.state, uncached)) };
}

describe("replacing a sealed segment", () => {
  test("lets readers continue with the old file, and gives later ones the new file", async () => {
    const { disk, log, ref, whole } = await damaged();
    const found: number[] = [];
    log.onDamage((baseOffset) => found.push(baseOffset));
    expect(await outcomeOf(log.read(0, 100))).toBeInstanceOf(DamageError);
    expect(found).toEqual([0]);
    const last = ref.endOffset - 1;
    const during: unknown[] = [];
    const reading = (async () => {
      for (let round = 0; round < 50; round += 1) during.push(await outcomeOf(log.read(last, 1)));
    })();
    await log.replaceSegment(ref, writerOf(ref, whole));
    await reading;
    expect(during.filter((outcome) => outcome instanceof Error)).toEqual([]);
    expect(await readAll(log, 0)).toBe(log.endOffset);
    expect(disk.snapshotBytes(`log/${storeName(0)}`)?.equals(whole)).toBe(true);
    expect(disk.snapshotBytes(`log/${indexName(0)}`)).toBeDefined();
    await log.close();
  });

  test("takes over the version of other members with its checksum, and keeps it after a restart", async () => {
    const { disk, state } = await stored();
    const { ref, whole } = await stored(2000);
    const { log } = await openCommitLog(disk, state, uncached);
    // Nothing is appended, so this is what the next checkpoint would store without the repair.
    expect(log.state().segments[0]).not.toEqual(ref);
    await log.replaceSegment(ref, writerOf(ref, whole));
    expect(log.state().segments[0]).toEqual(ref);
    expect(await log.findDamage(0)).toBeUndefined();
    await log.close();
    const again = await openCommitLog(disk, log.state(), uncached);
    expect(await again.log.findDamage(0)).toBeUndefined();
    await again.log.close();
  });

  test("leaves no temporary file if the writer fails or the log is closed", async () => {
    const { disk, log, ref, whole } = await damaged();
    const broken = log.replaceSegment(ref, async (draft, signal) => {
      await writerOf(ref, whole)(draft, signal);
      throw new Error("in the end");
    });
    await expect(broken).rejects.toThrow("in the end");
    const stopped = log.replaceSegment(ref, async (draft, signal) => {
      const index = await writerOf(ref, whole)(draft, signal);
      while (!signal.aborted) await settled();
      return index;
    });
    const outcome = outcomeOf(stopped);
    await settled();
    await log.close();
    expect(await outcome).toMatchObject({ code: "unavailable" });
    expect((await disk.list("log")).filter((name) => name.includes("repair"))).toEqual([]);
  });

  test("leaves no files if the segment is trimmed in the meantime", async () => {
    for (let turns = 0; turns < 120; turns += 3) {
      const { disk, log, ref, whole } = await damaged();
      const replacing = outcomeOf(log.replaceSegment(ref, writerOf(ref, whole)));
      for (let turn = 0; turn < turns; turn += 1) await Promise.resolve();
      log.trim(ref.endOffset);
      await log.removeTrimmed(ref.endOffset);
      await replacing;
      const left = (await disk.list("log")).filter((name) => Number(name.slice(0, 20)) === 0);
      expect(left, `after ${String(turns)} turns`).toEqual([]);
      await log.close();
    }
  });

  test("first makes a segment durable that was completed just now", async () => {
    const disk = quickDisk();
    const { log } = await openCommitLog(disk, undefined, { syncBytes: Infinity });
    while (log.state().segments.length < 3) add(log, 5);
    await settled();
    const ref = log.sealedSegment(0);
    const whole = disk.snapshotBytes(`log/${storeName(0)}`);
    if (ref === undefined || whole === undefined) throw new Error("the first segment is complete");
    await log.replaceSegment(ref, writerOf(ref, whole));
    add(log, 5);
    await log.sync();
    expect(await readAll(log, 0)).toBe(log.endOffset);
    await log.close();
  });

  test("works without space for the index, but not if the directory can't be synced", async () => {
    const troubles = [
      ["write", "full", "resolved", 0],
      ["syncDirectory", "io", expect.any(Error) as Error, 1],
    ] as const;
    for (const [operation, fault, expected, failureCount] of troubles) {
      const { disk, log, ref, whole, failures } = await damaged();
      disk.onCall = (call) => {
        const isMeant = call.operation === operation && !call.path.endsWith(".repair");
        return isMeant ? fault : "ok";
      };
      expect(await outcomeOf(log.replaceSegment(ref, writerOf(ref, whole)))).toEqual(expected);
      disk.onCall = undefined;
      expect(failures).toHaveLength(failureCount);
      // After a failure, nobody knows what is on the disk.
      const again = outcomeOf(log.replaceSegment(ref, writerOf(ref, whole)));
      expect(await again).toEqual(expected);
      await log.close();
    }
  });

  test("closes the old file after its last reader", async () => {
    const { disk, state, ref, whole } = await stored();
    const counted = countingOpenFiles(disk);
    const { log } = await openCommitLog(counted.disk, state, uncached);
    const before = counted.openCount();
    const reading = log.read(0, 100_000);
    await log.replaceSegment(ref, writerOf(ref, whole));
    await reading;
    expect(counted.openCount()).toBe(before);
    await log.close();
  });

  test("keeps the log from resting, and ends before a snapshot is installed", async () => {
    const { disk, log, ref, state, whole } = await damaged();
    const rests: unknown[] = [];
    const replaced = log.replaceSegment(ref, async (draft, signal) => {
      const index = await writerOf(ref, whole)(draft, signal);
      rests.push(log.rest());
      while (!signal.aborted) await settled(1);
      return index;
    });
    const hasStopped = expect(replaced).rejects.toMatchObject({ code: "unavailable" });
    await settled();
    let late: Promise<unknown> | undefined;
    disk.onCall = ({ operation, path }) => {
      if (operation === "syncDirectory" && path === "log") {
        late ??= outcomeOf(log.replaceSegment(ref, writerOf(ref, whole)));
      }
      return "ok";
    };
    expect(await outcomeOf(log.install(state, "incoming", new Set()))).toBe("resolved");
    expect(rests).toEqual([undefined]);
    await hasStopped;
    expect(await late).toMatchObject({ code: "unavailable" });
    expect((await disk.list("log")).filter((name) => name.includes("repair"))).toEqual([]);
    await log.close();
  });

  test("ends reports of damage that a reader still finds in the old file", async () => {
    const { ref, whole } = await stored(2000);
    for (let turns = 0; turns < 20; turns += 1) {
      const { log } = await damaged();
      const isNew = (): boolean => log.sealedSegment(0)?.checksum === ref.checksum;
      const reported: boolean[] = [];
      log.onDamage(() => reported.push(isNew()));
      const replacing = log.replaceSegment(ref, writerOf(ref, whole));
      const reading: Promise<unknown>[] = [];
      while (!isNew()) {
        reading.push(log.read(0, 1).catch(() => undefined));
        for (let turn = 0; turn <= turns; turn += 1) await Promise.resolve();
      }
      await Promise.all([replacing, ...reading]);
      expect(reported).not.toContain(true);
      await log.close();
    }
  });

  test("tells its writer to stop if the segment is trimmed, but not if an earlier one is", async () => {
    const { log, state } = await damaged();
    const ref = state.segments[1];
    if (ref === undefined) throw new Error("a second segment is there");
    const replacing = log.replaceSegment(ref, async (_draft, signal) => {
      log.trim(ref.endOffset - 1);
      expect(signal.aborted).toBe(false);
      log.trim(ref.endOffset);
      signal.throwIfAborted();
      throw new Error("the writer goes on");
    });
    await expect(replacing).rejects.toThrow("trimmed");
    await log.close();
  });

  test("works again after an install, whether that has failed or not", async () => {
    const { log, ref, state, whole } = await damaged();
    await expect(log.install(state, "incoming", new Set([0]))).rejects.toThrow("not-found");
    await log.replaceSegment(ref, writerOf(ref, whole));
    await log.install(state, "incoming", new Set());
    await log.replaceSegment(ref, writerOf(ref, whole));
    expect(await readAll(log, 0)).toBe(state.endOffset);
    await log.close();
  });

  test("is refused for the active segment", async () => {
    const { log, state, whole } = await damaged();
    const active = state.segments.at(-1);
    if (active === undefined) throw new Error("a segment is there");
    await expect(log.replaceSegment(active, writerOf(active, whole))).rejects.toMatchObject({
      code: "unavailable",
    });
    await log.close();
  });

  test("leaves the old file or the new one after a power cut at any disk call", async () => {
    let isDone = false;
    let wholeCount = 0;
    for (let after = 0; !isDone; after += 1) {
      for (const mode of ["kill", "lose-unsynced", "keep-some", "tear"] as const) {
        const { disk, log, ref, state, whole } = await damaged();
        const first = disk.callCount;
        let hasEnded = false;
        let next = disk;
        const crashed = new Promise<void>((resolve) => {
          disk.onCall = ({ ordinal }) => {
            if (ordinal === first + after) {
              queueMicrotask(() => {
                if (!hasEnded) next = disk.crash(mode);
                resolve();
              });
            }
            return "ok";
          };
        });
        const replaced = log.replaceSegment(ref, writerOf(ref, whole)).then(() => {
          hasEnded = true;
        });
        await Promise.race([crashed, replaced]);
        isDone = hasEnded;
        if (!isDone) next.onCall = undefined;
        else next = disk.crash("lose-unsynced");
        const again = await openCommitLog(next, state, uncached);
        const outcome = await outcomeOf(readAll(again.log, 0));
        if (!(outcome instanceof DamageError)) {
          wholeCount += 1;
          expect(outcome).toBe("resolved");
        }
        if (isDone) expect(outcome, "what was replaced is durable").not.toBeInstanceOf(Error);
        const left = (await next.list("log")).filter((name) => name.includes("repair"));
        expect(left, `after ${String(after)} calls`).toEqual([]);
        await again.log.close();
      }
    }
    expect(wholeCount).toBeGreaterThan(4);
  });
});
