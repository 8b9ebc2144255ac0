/** Rewritten segments: their bytes, and what crashes, trims and damage do to them. */
import { crc32 } from "node:zlib";

import { afterEach, describe, expect, test } from "vitest";

import { holeOf } from "../../../../../src/common/holes.ts";
import { randomInteger } from "../../../../../src/common/random.ts";
import { decodeBatch, encodeRecords, slicesOf } from "../../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../../src/common/record.ts";
import {
  batchesIn,
  CompactedFrames,
  removedBy,
} from "../../../../../src/storage/commit-log/cleaning/compacted-frames.ts";
import type { Rewrite } from "../../../../../src/storage/commit-log/cleaning/segment-rewrites.ts";
import { logDirectory, segmentPath } from "../../../../../src/storage/commit-log/segment.ts";
import { isBodyValid, readHeader } from "../../../../../src/storage/frame.ts";
import { outcomeOf, quickDisk, randomFrom, settled } from "../../simulated.ts";
import { add, checkpointOf, closeAll, crashed, long, open } from "../commit-logs-fixture.ts";
import type { Node } from "../commit-logs-fixture.ts";

afterEach(closeAll);

const textsIn = (batches: readonly RecordBatch[]): string[] =>
  batches.flatMap((batch) =>
    Array.from(
      decodeBatch(batch),
      (one) => `${one.offset}@${one.timestampMs}:${one.value.toString()}`,
    ),
  );

function framesOf(batches: readonly RecordBatch[], runs: readonly number[]): Buffer[] {
  const baseOffset = batches[0]?.offset ?? 0;
  const frames = new CompactedFrames(
    { log: 3, baseOffset, generation: 9 },
    removedBy(baseOffset, runs),
  );
  for (const batch of batches) frames.add(batch);
  frames.finish();
  return frames.take();
}

function batchesOf(frames: readonly Buffer[]): RecordBatch[] {
  return frames.flatMap((bytes) => {
    const header = readHeader(bytes, 0);
    if (header === undefined || !isBodyValid(bytes, 0, header))
      throw new Error("a frame is invalid");
    return [...batchesIn({ header, bytes })];
  });
}

describe("compacted frames", () => {
  test.each([1, 2, 3, 4, 5])(
    "keep exactly the chosen records, through three rewrites: %i",
    (seed) => {
      const random = randomFrom(seed);
      const pick = (count: number): number => randomInteger(random, count);
      let batches: RecordBatch[] = [];
      for (
        let [offset, timestampMs] = [2 ** 40, 5];
        batches.length < 60;
        timestampMs += pick(2) * pick(2 ** 30)
      ) {
        const values = Array.from({ length: 1 + pick(50) }, () =>
          Buffer.alloc(pick(pick(20) === 0 ? 9000 : 30), 97),
        );
        const records = encodeRecords(values.map((value) => ({ value })));
        batches.push({ offset, count: values.length, timestampMs, records });
        offset += values.length;
      }
      const ends = (all: RecordBatch[]) => all.map(({ offset, count }) => offset + count);
      for (let round = 0; round < 3; round += 1) {
        const runs = Array.from({ length: 60 }, () => pick(pick(2) === 0 ? 4 : 80));
        const isRemoved = removedBy(2 ** 40, runs);
        const kept = textsIn(batches).filter(
          (text) => !isRemoved(Number.parseInt(text), Buffer.alloc(0), 0),
        );
        const frames = framesOf(batches, runs);
        // The leader plans in parts, and the other nodes write whole batches.
        const inParts = framesOf(
          batches.flatMap((batch) => [...slicesOf(batch, 7)]),
          runs,
        );
        expect(Buffer.concat(inParts).equals(Buffer.concat(frames))).toBe(true);
        const next = batchesOf(frames);
        expect(textsIn(next)).toEqual(kept);
        expect([2 ** 40, ...ends(next)]).toEqual([
          ...next.map(({ offset }) => offset),
          ends(batches).at(-1),
        ]);
        const times = next.map(({ timestampMs }) => timestampMs);
        expect(times).toEqual(times.toSorted((one, other) => one - other));
        batches = next;
      }
    },
  );

  test("have the bytes of format 4, which every later release must write too", () => {
    const records = encodeRecords(
      Array.from({ length: 900 }, (_, at) => ({
        key: `k${at}`,
        value: Buffer.from(long.slice(at)),
      })),
    );
    const batches = [
      holeOf(7, 1_000_000_000, 1000),
      { offset: 1_000_000_007, count: 900, timestampMs: 2000, records },
      { offset: 1_000_000_907, count: 900, timestampMs: 900_000, records },
    ];
    const frames = framesOf(batches, [1_000_000_003, 2, 500, 300, 200, 1]);
    const bytes = Buffer.concat(frames);
    expect([frames.length, bytes.length, crc32(bytes)]).toMatchInlineSnapshot(`
      [
        23,
        372408,
        2181720058,
      ]
    `);
  });
});

/** Plans the removal of every record with an odd offset from all sealed segments. */
async function planOf({ logs }: Node, log: number, generation: number): Promise<Rewrite> {
  const sealed = logs.sealedFrom(log, 0);
  const runs = Array.from({ length: sealed.at(-1)?.endOffset ?? 0 }, () => 1);
  const frames = new CompactedFrames({ log, baseOffset: 0, generation }, removedBy(0, runs));
  await logs.write(log);
  for (const ref of sealed)
    await logs.at(log).readSegment(ref, (batch) => {
      frames.add(batch);
      return undefined;
    });
  frames.finish();
  const inputs = sealed.map((ref) => [ref.baseOffset, ref.generation ?? 0] as const);
  return { inputs, runs, result: { generation, bytes: frames.bytes, checksum: frames.checksum } };
}

async function offsetsOf({ logs }: Node, log: number): Promise<number[]> {
  const found: number[] = [];
  for (let next = logs.at(log).startOffset; next < logs.at(log).endOffset;) {
    for (const batch of await logs.at(log).read(next, 10_000)) {
      found.push(...Array.from(decodeBatch(batch), ({ offset }) => offset));
      next = batch.offset + batch.count;
    }
  }
  return found;
}

describe.each([0, 1])("a rewrite in log %i", (log) => {
  /** Four records in as many segments. */
  async function filled(options = {}): Promise<Node> {
    const node = await open(quickDisk(), undefined, options);
    if (log !== 0) node.logs.create(log);
    for (let count = 0; count < 4; count += 1) add(node, log, long);
    await node.logs.sync();
    return node;
  }

  async function plan(): Promise<Rewrite> {
    const leader = await filled();
    leader.logs.seal(log);
    return planOf(leader, log, 7);
  }

  const stores = async ({ disk }: Node): Promise<string[]> =>
    (await disk.list(logDirectory(log))).filter((name) => !name.endsWith(".index"));

  test.each(["lose-unsynced", "keep-some", "tear"] as const)(
    "loses no remaining record in a crash at any disk call: %s",
    async (mode) => {
      const rewrite = await plan();
      /** The entries after the first checkpoint. */
      const replay = (node: Node): void => {
        node.logs.seal(log);
        expect(node.logs.rewrite(log, rewrite)).toBe(true);
        add(node, log, "later");
      };
      let calls = 0;
      for (let isOver = false; !isOver; calls += 1) {
        const node = await filled();
        const first = checkpointOf(node);
        let saved = first;
        const last = node.disk.callCount + calls;
        node.disk.onCall = ({ ordinal }) => (ordinal >= last ? { hangs: true } : "ok");
        replay(node);
        const second = checkpointOf(node);
        const checkpointing = node.logs
          .sync()
          .then(async () => node.logs.removeTrimmed((saved = second)));
        checkpointing.catch(() => undefined);
        isOver = await Promise.race([checkpointing.then(() => true), settled(1).then(() => false)]);
        node.disk.onCall = undefined;
        const again = await crashed(node, mode, saved);
        if (saved === first) replay(again);
        expect(await offsetsOf(again, log), `call ${calls}`).toEqual([0, 2, 4]);
        await again.logs.sync();
        await again.logs.removeTrimmed(checkpointOf(again));
        expect(await stores(again)).toEqual([
          "00000000000000000000.g7.log",
          "00000000000000000004.log",
        ]);
        expect(again.damaged).toEqual([]);
      }
      expect(calls).toBeGreaterThan(20);
    },
  );

  test("leaves earlier segments readable that aren't in their files yet", async () => {
    const [node, leader] = [await open(), await filled()];
    leader.logs.seal(log);
    const frames = new CompactedFrames({ log, baseOffset: 3, generation: 7 }, () => true);
    for (const batch of await leader.logs.at(log).read(3, 1)) frames.add(batch);
    frames.finish();
    if (log !== 0) node.logs.create(log);
    for (let count = 0; count < 4; count += 1) add(node, log, long);
    node.logs.seal(log);
    const result = { generation: 7, bytes: frames.bytes, checksum: frames.checksum };
    node.logs.rewrite(log, { inputs: [[3, 0]], runs: [0, 1], result });
    expect([await offsetsOf(node, log), node.damaged]).toEqual([[0, 1, 2], []]);
  });

  test("has no effect unless the log has exactly its segments", async () => {
    const [node, rewrite] = [await filled(), await plan()];
    expect(node.logs.rewrite(log, rewrite), "the last one is active").toBe(false);
    node.logs.seal(log);
    expect(
      node.logs.rewrite(log, {
        ...rewrite,
        inputs: [
          [0, 0],
          [2, 0],
        ],
      }),
    ).toBe(false);
    expect(node.logs.rewrite(log, rewrite)).toBe(true);
    expect(node.logs.rewrite(log, rewrite), "again").toBe(false);
    expect(node.logs.rewrite(log, await planOf(node, log, 7)), "the same generation").toBe(false);
  });

  test("holds up later entries only while two wait, and a full disk only delays it", async () => {
    const [node, leader] = [await filled(), await filled()];
    leader.logs.seal(log);
    const first = await planOf(leader, log, 7);
    leader.logs.rewrite(log, first);
    const second = await planOf(leader, log, 8);
    node.logs.seal(log);
    await node.logs.sync();
    node.disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
    node.logs.rewrite(log, first);
    expect(node.logs.isBehind).toBe(false);
    node.logs.rewrite(log, second);
    expect(await outcomeOf(node.logs.sync())).toMatchObject({ fault: "full" });
    expect(await outcomeOf(node.logs.at(log).read(0, 1))).toMatchObject({ code: "unavailable" });
    expect([node.logs.isBehind, node.logs.isFull]).toEqual([true, true]);
    node.disk.onCall = undefined;
    node.clock.advance(500);
    await settled();
    expect([node.logs.isBehind, node.logs.isFull]).toEqual([false, false]);
    expect(await offsetsOf(node, log)).toEqual([0, 2]);
  });

  test("of a damaged segment asks for a repair, or else stops the node and keeps the files", async () => {
    const rewrite = await plan();
    const [member, alone] = [await filled({ isRepairable: true }), await filled()];
    for (const node of [member, alone]) {
      node.disk.corrupt(segmentPath({ log, baseOffset: 2 }), 100, 1);
      node.logs.seal(log);
      node.logs.rewrite(log, rewrite);
    }
    await member.logs.sync();
    expect(member.damaged).toEqual([{ log, baseOffset: 0, generation: 7 }]);
    expect(await outcomeOf(alone.logs.sync())).toBeInstanceOf(Error);
    expect(alone.failures.splice(0)).toMatchObject([{ name: "DamageError" }]);
    expect(await stores(alone)).toHaveLength(5);
  });

  test("a trim of everything after a seal leaves the file that the next record goes to", async () => {
    const node = await filled();
    node.logs.seal(log);
    node.logs.trim(log, 4);
    const checkpoint = checkpointOf(node);
    add(node, log, "later");
    await node.logs.sync();
    await node.logs.removeTrimmed(checkpoint);
    expect(await offsetsOf(await crashed(node, "lose-unsynced", checkpointOf(node)), log)).toEqual([
      4,
    ]);
  });

  test("a restored hole of billions of offsets is read as one batch for each frame", async () => {
    const node = await filled();
    const hole = { count: 3e9, term: 1, timestampMs: 1, records: Buffer.alloc(0), recordsCrc: 0 };
    for (let count = 0; count < 2; count += 1) node.logs.at(log).append(hole, 1000);
    add(node, log, "later");
    await node.logs.sync();
    const again = await crashed(node, "lose-unsynced", checkpointOf(node));
    expect(await offsetsOf(again, log)).toEqual([0, 1, 2, 3, 6e9 + 4]);
  });
});
