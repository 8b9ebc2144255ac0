/**
 * Downloads the objects of segments for a restore, and copies those of evicted segments. A
 * download is checked twice: by the checksum of the object, and by that of the segment.
 */
import { crc32 } from "node:zlib";

import { BucketError, isNotFound } from "../../storage/bucket/bucket.ts";
import { objectBytesOf } from "../../storage/bucket/segment-object.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { CompressedFile, isCompressed } from "../../storage/commit-log/compressed-file.ts";
import type { StoredRef } from "../../storage/commit-log/bucket/remote-segments.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import type { StoredBytes } from "../../storage/commit-log/segment-bytes.ts";
import { asDamage, checkedBytesMax, objectOf } from "./bucket-calls.ts";
import type { BucketCalls, ClusterObject } from "./bucket-calls.ts";
import { prefetch } from "./prefetch.ts";

/** The cluster that is restored, and then those whose objects it may not have copied yet. */
export type Owners = readonly [own: string, ...sources: string[]];

export function ownersOf(clusterId: string, { bucket }: Checkpoint): Owners {
  return [clusterId, ...(bucket?.sources ?? [])];
}

export function isStored(ref: SegmentRef): ref is StoredRef {
  return ref.stored !== undefined;
}

/** The name prefix that all objects of one segment share. */
export function segmentStemOf(name: string): string {
  return name.replace(/\d+-\w+$/, "");
}

/**
 * Downloads the uncompressed bytes of a segment, from any of its objects. A leader uploads a
 * segment again if it finds its object damaged.
 *
 * @throws DamageError about the object that the segment names.
 */
export async function downloadSegment(
  calls: BucketCalls,
  owners: Owners,
  ref: StoredRef,
): Promise<Buffer> {
  const named = objectOf(owners[0], ref.stored.name, objectBytesOf(ref.stored));
  const first = await plainOf(calls, named, ref).catch(asDamage);
  if (!(first instanceof DamageError)) return first;
  for (const owner of owners) {
    for await (const object of calls.objectsOf(owner, segmentStemOf(named.name))) {
      const other = await plainOf(calls, object, ref).catch(asDamage);
      if (!(other instanceof DamageError)) return other;
    }
  }
  throw first;
}

async function plainOf(calls: BucketCalls, object: ClusterObject, ref: SegmentRef) {
  const file = fileOf(object.key, await calls.contentsOf(object));
  // Another object of the segment may have the other encoding.
  const bytes = (await isCompressed(file)) ? new CompressedFile(file) : file;
  const plain = await bytes.read(0, ref.bytes);
  if (plain.length === ref.bytes && crc32(plain) === ref.checksum) return plain;
  throw new DamageError(object.key, 0, "the object doesn't match the segment that was saved");
}

function fileOf(path: string, contents: Buffer): StoredBytes {
  return {
    path,
    read: async (position, bytes) => Promise.resolve(contents.subarray(position, position + bytes)),
    size: async () => Promise.resolve(contents.length),
  };
}

export interface SegmentCopies {
  /** The bucket that gets the copies. */
  readonly to: BucketCalls;
  readonly owners: Owners;
  /** The cluster that gets the copies, under the same names. */
  readonly clusterId: string;
  readonly refs: readonly StoredRef[];
  /** True to check only the sizes of the copies, which needs no download. */
  readonly skipsCheck: boolean;
  readonly onCopied: (count: number) => void;
}

/**
 * Copies objects inside the store, and reads the copies to check them. When this settles, no
 * request is in flight.
 *
 * @returns The names of the objects that are missing or damaged.
 */
export async function copySegments(calls: BucketCalls, copies: SegmentCopies): Promise<string[]> {
  const { to, owners, clusterId, refs, skipsCheck, onCopied } = copies;
  const sizes = new Map(refs.map(({ stored }) => [stored.name, objectBytesOf(stored)]));
  const damaged = new Set<string>();
  const copyAndCheck = async (copy: ClusterObject): Promise<void> => {
    const from = owners.map((owner) => objectOf(owner, copy.name, copy.bytes));
    await copyAny({ calls, to }, from, copy.key);
    const damage = skipsCheck ? undefined : await to.check(copy).catch(asDamage);
    if (damage !== undefined) damaged.add(copy.name);
  };
  const items = Array.from(sizes, ([name, bytes]) => ({
    copy: objectOf(clusterId, name, bytes),
    bytes: Math.min(bytes, checkedBytesMax),
  }));
  const running = new Set<Promise<void>>();
  const copied = prefetch(items, async ({ copy }) => {
    const copying = copyAndCheck(copy);
    running.add(copying);
    await copying;
    running.delete(copying);
  });
  try {
    for (let count = 1; (await copied.next()).done !== true; count += 1) onCopied(count);
  } finally {
    await Promise.allSettled(running);
  }
  for await (const { name, bytes } of to.objectsOf(clusterId, "segments/")) {
    if (sizes.get(name) === bytes && !damaged.has(name)) sizes.delete(name);
  }
  return [...sizes.keys()];
}

async function copyAny(
  { calls, to }: Readonly<Record<"calls" | "to", BucketCalls>>,
  from: readonly ClusterObject[],
  key: string,
): Promise<void> {
  for (const object of from) {
    try {
      await to.copy(object, key);
      return;
    } catch (error) {
      if (isNotFound(error)) continue;
      if (!(error instanceof BucketError)) throw error;
      // A store may be unable to copy an object because it's damaged.
      if ((await calls.check(object).catch(asDamage)) !== undefined) continue;
      const fact = `The offloaded records can't be copied to ${to.address}.`;
      const remedy = "To download them, add --local. To copy them elsewhere, use --to-bucket.";
      throw new BucketError(error.fault, `${fact} ${error.message} ${remedy}`);
    }
  }
}
