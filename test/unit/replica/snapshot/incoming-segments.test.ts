/** Segments of a snapshot that arrive in several transfers, from members that differ. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import {
  IncomingSegments,
  incomingDirectory,
} from "../../../../src/replica/snapshot/incoming-segments.ts";
import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { incomingName } from "../../../../src/storage/commit-log/segment.ts";
import { quickDisk } from "../../storage/simulated.ts";

const id = { log: 0, baseOffset: 0 };
const whole = Buffer.from(Array.from({ length: 300 }, (_, at) => at % 251));

/** A checkpoint whose only segment has the first bytes of `whole`. */
function checkpointWith(bytes: number): Checkpoint {
  const checksum = crc32(whole.subarray(0, bytes));
  return {
    ...emptyCheckpoint,
    segments: [{ log: 0, baseOffset: 0, endOffset: 9, bytes, checksum }],
  };
}

function refOf(segment: typeof id, data: Buffer) {
  return { ...segment, endOffset: 99, bytes: data.length, checksum: crc32(data) };
}

async function open() {
  const disk = quickDisk();
  const incoming = await IncomingSegments.open(disk, new AbortController().signal);
  const stored = (): Buffer | undefined =>
    disk.snapshotBytes(`${incomingDirectory}/${incomingName(id)}`);
  return { disk, incoming, stored, finish: async () => incoming.finish(() => false) };
}

test("a segment that the next member has in another length is completed or cut", async () => {
  const { incoming, stored, finish } = await open();
  await incoming.adoptCheckpoint(checkpointWith(200));
  await incoming.take({ ...id, position: 0, data: whole.subarray(0, 200) });
  await finish();
  await incoming.adoptCheckpoint(checkpointWith(300));
  await expect(finish()).rejects.toThrow("incomplete");
  await incoming.take({ ...id, position: 200, data: whole.subarray(200) });
  await finish();
  expect(stored()).toEqual(whole);
  await incoming.adoptCheckpoint(checkpointWith(100));
  await finish();
  expect(stored()).toEqual(whole.subarray(0, 100));
});

test("a complete segment with a wrong byte is fetched again from its start", async () => {
  const { incoming, stored, finish } = await open();
  await incoming.adoptCheckpoint(checkpointWith(200));
  const wrong = Buffer.from(whole.subarray(0, 200)).fill(0, 7, 8);
  await expect(incoming.take({ ...id, position: 0, data: wrong })).rejects.toThrow("damaged");
  expect(incoming.held()).toEqual([{ ...id, bytes: 0, checksum: 0 }]);
  await incoming.take({ ...id, position: 0, data: whole.subarray(0, 200) });
  await finish();
  expect(stored()).toEqual(whole.subarray(0, 200));
});

test("a member may send a segment from its start, although a longer part of it is here", async () => {
  const { incoming, stored, finish } = await open();
  await incoming.adoptCheckpoint(checkpointWith(300));
  await incoming.take({ ...id, position: 0, data: whole.subarray(0, 250) });
  await incoming.adoptCheckpoint(checkpointWith(100));
  await incoming.take({ ...id, position: 0, data: whole.subarray(0, 100) });
  await finish();
  expect(stored()).toEqual(whole.subarray(0, 100));
});

test.each([
  ["leaves a gap", 0, 101, 150],
  ["overlaps the last one", 0, 99, 150],
  ["goes beyond the segment's end", 0, 100, 201],
  ["belongs to no segment of the checkpoint", 9, 0, 1],
])(
  "refuses a chunk that %s, and keeps what has arrived",
  async (_what, baseOffset, position, end) => {
    const { incoming, stored } = await open();
    await incoming.adoptCheckpoint(checkpointWith(200));
    await incoming.take({ ...id, position: 0, data: whole.subarray(0, 100) });
    const chunk = { log: 0, baseOffset, position, data: whole.subarray(position, end) };
    await expect(incoming.take(chunk)).rejects.toThrow("arrived out of order");
    expect(stored()).toEqual(whole.subarray(0, 100));
  },
);

test("a finished transfer survives a power cut, and has only the segments of its checkpoint", async () => {
  const { disk, incoming, finish } = await open();
  await disk.syncDirectory("");
  const other = { log: 3, baseOffset: 0 };
  await incoming.adoptCheckpoint({
    ...emptyCheckpoint,
    segments: [refOf(other, whole), refOf(id, whole)],
  });
  for (const segment of [other, id]) await incoming.take({ ...segment, position: 0, data: whole });
  await incoming.adoptCheckpoint(checkpointWith(300));
  await finish();
  expect([...incoming.names()]).toEqual([incomingName(id)]);
  const after = disk.crash("lose-unsynced");
  expect(await after.list(incomingDirectory)).toEqual([incomingName(id)]);
  expect(after.snapshotBytes(`${incomingDirectory}/${incomingName(id)}`)).toEqual(whole);
});

test("a segment that is read in several parts keeps its length and checksum", async () => {
  const { disk, incoming } = await open();
  const large = Buffer.alloc(2 * 1024 * 1024 + 1, whole);
  const named = { log: 3, baseOffset: 9 };
  await incoming.adoptCheckpoint({ ...emptyCheckpoint, segments: [refOf(named, large)] });
  await incoming.take({ ...named, position: 0, data: large });
  await incoming.close();
  const held = [{ ...named, bytes: large.length, checksum: crc32(large) }];
  expect(incoming.held()).toEqual(held);
  await (await disk.create(`${incomingDirectory}/stray`)).close();
  // What has arrived isn't replaced with the node's own, shorter part.
  const next = await IncomingSegments.open(disk, new AbortController().signal, [
    refOf(named, whole),
  ]);
  expect(next.held()).toEqual(held);
  expect(await disk.list(incomingDirectory)).toEqual([incomingName(named)]);
  await expect(IncomingSegments.open(disk, AbortSignal.abort())).rejects.toThrow("aborted");
});

test("only the tail of an active segment is stored, and a later transfer continues it", async () => {
  const disk = quickDisk();
  const active = [refOf(id, whole.subarray(0, 100))];
  for (const end of [200, 300]) {
    const incoming = await IncomingSegments.open(disk, new AbortController().signal, active);
    const position = end - 100;
    expect(incoming.held()).toMatchObject([{ bytes: position }]);
    await incoming.adoptCheckpoint(checkpointWith(end));
    await incoming.take({ ...id, position, data: whole.subarray(position, end) });
    await incoming.finish(() => false);
    expect(incoming.names().size).toBe(0);
    const tails = incoming.tails().map(({ path }) => disk.snapshotBytes(path));
    expect(tails).toEqual([whole.subarray(100, end)]);
  }
});

test("an active segment that differs from the snapshot's is fetched from its start", async () => {
  const disk = quickDisk();
  const active = [refOf(id, Buffer.alloc(100))];
  const reopen = async () => IncomingSegments.open(disk, new AbortController().signal, active);
  const incoming = await reopen();
  await incoming.adoptCheckpoint(checkpointWith(300));
  const tail = { ...id, position: 100, data: whole.subarray(100) };
  await expect(incoming.take(tail)).rejects.toThrow("damaged");
  await incoming.close();
  expect((await reopen()).held()).toMatchObject([{ bytes: 0 }]);
});
