/** Reads names and objects by docs/internals/formats.md, without the code under test. */
import { crc32 } from "node:zlib";

import type { BaseRow } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";
import type { SimulatedStore } from "../../../src/testing/bucket/simulated-bucket.ts";
import { plainOf } from "../durable-image.ts";

export function baseFolderOf({ index, term }: BaseRow): string {
  return `bases/${String(index).padStart(20, "0")}-${term}/`;
}

/** The first and the last entry in an object of the journal. Undefined for other objects. */
export function journalEntriesOf(name: string): readonly number[] | undefined {
  return /^journal\/(\d+)-(\d+)-/.exec(name)?.slice(1).map(Number);
}

/** How far the journal goes on after an entry without a gap. @param names In rising order. */
export function reachOf(names: readonly string[], index: number): number {
  let reach = index;
  for (const name of names) {
    const [first = Infinity, last = 0] = journalEntriesOf(name) ?? [];
    if (first <= reach + 1) reach = Math.max(reach, last);
  }
  return reach;
}

/** Returns the plain bytes of a segment, unless its object is missing or damaged. */
export function storedBytes(
  store: SimulatedStore,
  clusterId: string,
  ref: SegmentRef,
): Buffer | undefined {
  const object = store.bytesOf(`${clusterId}/${ref.stored?.name ?? ""}`) ?? Buffer.alloc(0);
  const held = plainOf(object).subarray(0, ref.bytes);
  return held.length === ref.bytes && crc32(held) === ref.checksum ? held : undefined;
}
