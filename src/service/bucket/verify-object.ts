/**
 * Reads a whole object to see whether it's intact.
 *
 * A store with checksums of its own doesn't send wrong bytes: it fails each read of a damaged
 * object. That differs from an outage only in that other objects can be read meanwhile.
 */
import { sleep } from "../../common/clock.ts";
import { BucketError, BusyStore, isNotFound } from "../../storage/bucket/bucket.ts";
import type { ByteRange } from "../../storage/bucket/bucket.ts";
import { baseName, checksumBytes, ObjectChecksum } from "../../storage/bucket/objects.ts";
import { objectBytesOf } from "../../storage/bucket/segment-object.ts";
import type { NamedObject } from "./bucket-client.ts";
import { pause, stateOf } from "./term.ts";
import type { TermParts } from "./term.ts";

/** A missing object counts as damaged. */
export type Verdict = "intact" | "damaged" | "unreadable";

const triesMax = 4;
/** A slow or busy store gets this many times `retryMsMax` before the object is suspected. */
const stallPausesMax = 30;
const stallsMax = 100;
const pieceBytes = 64 * 1024;

/**
 * @param beforeRead Is awaited before each range.
 * @throws BucketError if the bucket fails for other objects too, or is too slow.
 */
export async function verify(
  parts: TermParts,
  object: NamedObject,
  beforeRead?: () => Promise<void>,
): Promise<Verdict> {
  const { checkBytes } = parts.limits;
  const checksum = new ObjectChecksum(object.name);
  const end = object.bytes - checksumBytes;
  if (end < 0) return "damaged";
  for (let position = 0; ; position += checkBytes) {
    const bytes = Math.min(checkBytes, end - position);
    const isLast = position + bytes === end;
    const range = { position, bytes: isLast ? bytes + checksumBytes : bytes };
    await beforeRead?.();
    const read = await readRange(parts, object.name, range);
    if (typeof read === "string") return read;
    checksum.add(read.subarray(0, bytes));
    if (isLast) return checksum.end().equals(read.subarray(bytes)) ? "intact" : "damaged";
    await pause(parts, bytes / 8192);
  }
}

/** Reads exactly this range, or says why the object doesn't have it. @throws As `verify`. */
export async function readRange(
  parts: TermParts,
  name: string,
  range: ByteRange,
): Promise<Buffer | Exclude<Verdict, "intact">> {
  const { clock, limits, stalls } = parts;
  const location = `${name} ${range.position}`;
  const sinceMs = stalls.get(location) ?? clock.now();
  const isStalled = clock.now() - sinceMs >= stallPausesMax * limits.retryMsMax;
  stalls.delete(location);
  if (isStalled) {
    // On a slow link, a large read times out although a small one works.
    const byte = await readRepeatedly(parts, name, { ...range, bytes: 1 }, { isStalled });
    if (typeof byte === "string") return byte;
    const other = largestOtherObject(parts, name);
    if (other !== undefined) return readInPieces(parts, name, range, other);
  }
  try {
    return await readRepeatedly(parts, name, range, { isStalled: false });
  } catch (error) {
    if (stalls.size === stallsMax) stalls.clear();
    if (!isStalled) stalls.set(location, sinceMs);
    throw error;
  }
}

function largestOtherObject({ replica }: TermParts, name: string): NamedObject | undefined {
  let largest: NamedObject | undefined;
  for (const log of replica.logs.all()) {
    for (const { stored } of replica.logs.sealedFrom(log, 0)) {
      if (stored === undefined || stored.name === name) continue;
      const bytes = objectBytesOf(stored);
      if (bytes >= (largest?.bytes ?? 0)) largest = { name: stored.name, bytes };
    }
  }
  return largest;
}

/**
 * Reads a range in small pieces, because a download may stall at any position. A failure is blamed
 * on the object only if a read of the same size from `other` works.
 */
async function readInPieces(
  parts: TermParts,
  name: string,
  range: ByteRange,
  other: NamedObject,
): ReturnType<typeof readRange> {
  const step = Math.min(pieceBytes, other.bytes);
  const pieces: Buffer[] = [];
  for (let at = 0; at < range.bytes; at += step) {
    const piece = { position: range.position + at, bytes: Math.min(step, range.bytes - at) };
    const read = await readRepeatedly(parts, name, piece, { isStalled: true, other: other.name });
    if (typeof read === "string") return read;
    pieces.push(read);
  }
  return Buffer.concat(pieces);
}

async function readRepeatedly(
  parts: TermParts,
  name: string,
  range: ByteRange,
  { isStalled, other }: { readonly isStalled: boolean; readonly other?: string },
): Promise<Buffer | Exclude<Verdict, "intact">> {
  const { access, clock, limits, signal } = parts;
  for (let count = 1; ; count += 1) {
    const startMs = clock.now();
    try {
      const read = await access.get(name, range, signal);
      return read.length === range.bytes ? read : "damaged";
    } catch (error) {
      if (isNotFound(error)) return "damaged";
      const isSlow = error instanceof BusyStore || clock.now() - startMs >= limits.requestMs;
      if (!(error instanceof BucketError) || (isSlow && !isStalled)) throw error;
    }
    if (other === undefined) await readAnother(parts, name);
    else await access.get(other, { position: 0, bytes: range.bytes }, signal);
    if (count === triesMax) return "unreadable";
    await sleep(clock, limits.lookMs, signal);
  }
}

/**
 * Checks that other objects are readable. It prefers a base, because a full bucket rejects probes.
 */
async function readAnother(parts: TermParts, name: string): Promise<void> {
  const { access, signal } = parts;
  const base = stateOf(parts).bases.at(-1);
  const other = base && baseName(base, "end");
  if (other === undefined || other === name) return access.probe(signal);
  await access
    .get(other, { position: 0, bytes: 1 }, signal)
    .catch(async () => access.probe(signal));
}
