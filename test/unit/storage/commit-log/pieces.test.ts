import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";

import { afterEach, expect, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { decodeFrom, encodeRecords } from "../../../../src/common/record.ts";
import {
  CompactedFrames,
  removedBy,
} from "../../../../src/storage/commit-log/cleaning/compacted-frames.ts";
import {
  compressAtOnce,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { PieceTable, pieceIn } from "../../../../src/storage/commit-log/pieces/piece-table.ts";
import { writePieces } from "../../../../src/storage/commit-log/segment-check.ts";
import { rebuildSegment } from "../../../../src/storage/commit-log/segment-rebuild.ts";
import { incomingName, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { readWholeFile, replaceFile } from "../../../../src/storage/disk/disk.ts";
import { checksumOfRecords } from "../../../../src/storage/record-cuts.ts";
import { quickDisk } from "../simulated.ts";
import { checkpointOf, closeAll, crashed, open } from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";

const store = segmentPath({ log: 1, baseOffset: 0 });
const table = store.replace(".log", ".pieces");
/** The batches of the sealed segment, and again of the active one. */
const counts = [500, 1, 2, 1, 496];
const smallBytes = 12 * 1024;

afterEach(async () => {
  vi.restoreAllMocks();
  await closeAll();
});

function valueOf(offset: number): Buffer {
  return Buffer.from(createHash("sha512").update(`${offset}`).digest("hex") + `${offset}`);
}

function appendOf(offset: number, count: number, firstMs = 0) {
  const records = encodeRecords(
    Array.from({ length: count }, (_, nth) => ({ value: valueOf(offset + nth) })),
  );
  return {
    count,
    term: 1,
    timestampMs: firstMs + offset,
    records,
    recordsCrc: (offset < 1000 ? crc32 : checksumOfRecords)(records),
  };
}

async function filled({ firstMs = 0, pieceBytes = 8192 } = {}): Promise<Node> {
  const node = await open(undefined, undefined, { pieceBytes });
  node.logs.create(1);
  const log = node.logs.at(1);
  for (const count of [...counts, ...counts]) {
    if (log.endOffset === 1000) log.seal();
    log.append(appendOf(log.endOffset, count, firstMs), Infinity);
  }
  node.logs.appended(1);
  await node.logs.sync();
  return node;
}

const restarted = async (node: Node) => crashed(node, "kill", checkpointOf(node));
const sealedOf = ({ logs }: Node) => present(logs.stateOf(1).segments[0], "one is sealed");

async function expectRecord({ logs }: Node, offset: number): Promise<void> {
  const [batch] = await logs.at(1).read(offset, 1);
  const { value, ...place } = decodeFrom(present(batch, "there is a record"), 0, 0);
  const start = [504, 503, 501, 500].find((first) => first <= offset % 1000) ?? 0;
  expect(place).toEqual({ offset, timestampMs: offset - (offset % 1000) + start });
  expect(value.toString()).toBe(valueOf(offset).toString());
}

/** The bytes that the disk is asked for to get a record. */
async function costOf(node: Node, offset: number): Promise<number> {
  const file = await quickDisk().create("any");
  const read = vi.spyOn(Object.getPrototypeOf(file) as typeof file, "read");
  await expectRecord(node, offset);
  const bytes = read.mock.calls.reduce((sum, [, asked]) => sum + asked, 0);
  read.mockRestore();
  return bytes;
}

async function untilSaved({ disk }: Node): Promise<void> {
  await expect.poll(() => disk.snapshotBytes(table)?.length ?? 0).toBeGreaterThan(0);
}

test.each([300, 8192])(
  "a record costs a small read with pieces of %i bytes, also after a restart",
  async (pieceBytes) => {
    let node = await filled({ pieceBytes });
    for (const offset of [250, 1250, 502, 1502, 999, 1999]) {
      expect(await costOf(node, offset)).toBeLessThan(smallBytes);
      if (offset > 1000) node = await restarted(node);
    }
    for (let offset = 0; offset < 1000; offset += 1) await expectRecord(node, offset);
  },
);

test("a record of a compressed segment costs one small block", async () => {
  const node = await filled();
  const ref = sealedOf(node);
  await node.logs.at(1).replaceSegment(ref, async (draft) => {
    const read = async (position: number, bytes: number) => node.logs.readRaw(ref, position, bytes);
    await writeCompressed(draft, { bytes: ref.bytes, read, compress: compressAtOnce });
    return undefined;
  });
  expect(await costOf(await restarted(node), 300)).toBeLessThan(2 * smallBytes);
});

test("records that only repeat over long distances keep large blocks", async () => {
  const plain = Buffer.alloc(128 * 1024, appendOf(0, 150).records);
  const source = { bytes: plain.length, read: async () => plain, compress: compressAtOnce };
  const bytes = await writeCompressed(await quickDisk().create("draft"), source);
  expect(bytes).toBeLessThan(1.2 * Buffer.concat(await compressAtOnce([plain])).length);
});

test.each([250, 502, 1250])("damage in record %i is reported, and isn't served", async (offset) => {
  const node = await filled();
  const id = { log: 1, baseOffset: offset - (offset % 1000) };
  const path = segmentPath(id);
  await expectRecord(node, offset);
  node.disk.corrupt(path, (await readWholeFile(node.disk, path)).indexOf(valueOf(offset)), 0);
  await expect(node.logs.at(1).read(offset, 1)).rejects.toThrow(DamageError);
  expect(node.damaged).toEqual([id]);
});

test("a damaged segment gets its table only from its repair", async () => {
  const node = await filled();
  const [ref, intact] = [sealedOf(node), await readWholeFile(node.disk, store)];
  await node.disk.remove(table);
  node.disk.corrupt(store, 30_000, 0);
  await node.logs.at(1).buildPieces(0);
  expect([node.disk.snapshotBytes(table), node.damaged.length]).toEqual([undefined, 1]);
  const read = async (at: number, bytes: number) => intact.subarray(at, at + bytes);
  const parts = {
    ref,
    copies: [{ name: "peer", readBytes: 4096, read }],
    throttle: async () => undefined,
  };
  await node.logs
    .at(1)
    .replaceSegment(
      ref,
      async (draft, signal) => (await rebuildSegment({ ...parts, draft, signal })).index,
    );
  expect(await costOf(await restarted(node), 250)).toBeLessThan(smallBytes);
});

test("records that don't have their frame's checksum get no checksums of their own", () => {
  const [pieces, body] = [new PieceTable(), appendOf(0, 500)];
  body.records.write("changed", 10);
  pieces.add({ count: 500, bytes: 64 + body.records.length, checksum: 0, body });
  expect(pieceIn(pieces.rows(), 0)).toMatchObject({ timestampMs: undefined, end: { offset: 500 } });
});

test("a record that changes in memory after its entry was checked isn't served", async () => {
  const node = await filled();
  const append = appendOf(2000, 500);
  append.records.write("changed", 10);
  node.logs.at(1).append(append, Infinity);
  await node.logs.at(1).sync();
  await expect(node.logs.at(1).read(2000, 1)).rejects.toThrow(DamageError);
  // Only the cuts from before the change can vouch for this one.
  await expectRecord(node, 2250);
});

test.each([0, 1, 255])("a body of the byte %i, which isn't records, gets its checksum", (byte) => {
  const body = Buffer.alloc(20_001, byte);
  expect(checksumOfRecords(body)).toBe(crc32(body));
});

test("a damaged or stale table changes no answer, and is built again", async () => {
  const first = await filled();
  const intact = await readWholeFile(first.disk, table);
  // The lowest byte of each field, up to the second row.
  const flipped = Array.from({ length: 20 }, (_, field) =>
    Buffer.from(intact.map((byte, at) => (at === 4 * field + 3 ? byte ^ 1 : byte))),
  );
  const stale = await readWholeFile((await filled({ firstMs: 7 })).disk, table);
  for (const spoilt of [...flipped, stale, intact.subarray(0, 60), Buffer.alloc(0)]) {
    const disk = first.disk.fork("kill");
    await replaceFile(disk, table, spoilt);
    const node = await open(disk, checkpointOf(first));
    for (const offset of [100, 0, 999]) await expectRecord(node, offset);
    await expect.poll(() => disk.snapshotBytes(table)?.equals(intact), { interval: 1 }).toBe(true);
    expect(node.damaged).toEqual([]);
  }
});

test("an old segment gets a table once it's read", async () => {
  const node = await filled();
  await node.disk.remove(table);
  expect(await costOf(node, 250)).toBeGreaterThan(smallBytes);
  await untilSaved(node);
  expect(await costOf(node, 750)).toBeLessThan(smallBytes);
});

test("the segments of a restore and of a snapshot get tables without a read", async () => {
  const [leader, node] = [await filled(), await open()];
  await leader.disk.remove(table);
  await writePieces(leader.disk, sealedOf(leader));
  expect(await costOf(leader, 250)).toBeLessThan(smallBytes);
  const { segments } = leader.logs.stateOf(1);
  await node.disk.makeDirectory("incoming");
  for (const ref of segments) {
    const bytes = await readWholeFile(leader.disk, segmentPath(ref));
    await replaceFile(node.disk, `incoming/${incomingName(ref)}`, bytes);
  }
  await node.logs.install(checkpointOf(leader), "incoming", new Set(segments.map(incomingName)));
  await untilSaved(node);
  for (const offset of [250, 1250]) expect(await costOf(node, offset)).toBeLessThan(smallBytes);
});

test("a rewrite has its own table, and the old one is deleted", async () => {
  const node = await filled();
  const [log, runs] = [node.logs.at(1), [250, 1]];
  await expectRecord(node, 250);
  const frames = new CompactedFrames({ log: 1, baseOffset: 0, generation: 1 }, removedBy(0, runs));
  for (const batch of await log.read(0, Infinity)) frames.add(batch);
  frames.finish();
  const result = { generation: 1, bytes: frames.bytes, checksum: frames.checksum };
  node.logs.rewrite(1, { inputs: [[0, 0]], runs, result });
  await node.logs.sync();
  await node.logs.removeTrimmed(checkpointOf(node));
  expect(node.disk.snapshotBytes(table)).toBeUndefined();
  expect(await costOf(node, 251)).toBeLessThan(20 * 1024);
  expect(await log.read(250, 1)).toMatchObject([{ offset: 250, count: 1, records: { length: 0 } }]);
});
