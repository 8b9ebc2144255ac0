/** The keys of an evicted segment may be more than an index keeps in memory. */
import { expect, onTestFinished, test, vi } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { SegmentKeysBuilder } from "../../../../src/storage/bucket/segment-keys.ts";
import type { StoredRef } from "../../../../src/storage/commit-log/bucket/remote-segments.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";
import { gatedDisk } from "../gated-disk.ts";
import { outcomeOf, settled } from "../simulated.ts";
import { sharedParts } from "./index-parts.ts";

const blockRows = 4096;

test("a full index waits for the disk while it loads many evicted keys, and loses none", async () => {
  const keys = Array.from({ length: 2 * blockRows + 1 }, (_, at) => String(at));
  const notes = new SegmentKeysBuilder(narrowKeys);
  for (const [offset, key] of keys.entries()) {
    const records = encodeRecords([{ key, value: Buffer.alloc(1) }]);
    notes.add({ offset, count: 1, timestampMs: 1, records });
  }
  const all = Buffer.concat(notes.finish());
  const endOffset = keys.length;
  const ref = { baseOffset: 0, endOffset, stored: { name: "object", keysBytes: all.length } };
  const evicted = {
    at: () => ref as StoredRef,
    readKeys: async (_: StoredRef, { position, bytes }: Record<"position" | "bytes", number>) =>
      all.subarray(position, position + bytes),
  };
  const log = { startOffset: 0, endOffset, generation: 0, segments: [], evicted, read: vi.fn() };
  const { disk, hold, release } = gatedDisk();
  const index = await KeyIndex.open({
    ...sharedParts(disk),
    directory: "keys",
    log,
    onFault: vi.fn(),
    recentMax: 100,
  });
  onTestFinished(async () => index.close());
  hold(() => true);
  const following = index.catchUp();
  while (index.to < 2 * blockRows && (await outcomeOf(following)) === "pending") await settled();
  await settled();
  const heldAt = index.to;
  release();
  await following;
  expect([heldAt, index.to]).toEqual([2 * blockRows, endOffset]);
  for (const [offset, key] of keys.entries())
    if (offset % 256 === 0) expect(await index.firstFrom(key, 0)).toBe(offset);
  expect(log.read).not.toHaveBeenCalled();
});
