/**
 * Sends and receives the bytes of objects.
 *
 * An object can have a gibibyte, and the node must answer heartbeats meanwhile. So nothing here
 * handles a whole object in one step.
 */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";

import type { Lane } from "../../common/work-budget.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";
import type { ByteRange } from "../../storage/bucket/bucket.ts";
import { unexpectedResponse } from "./s3-errors.ts";

const sliceBytes = 256 * 1024;
/** Smaller buffers are joined, because each write costs a system call. */
const smallBytes = 16 * 1024;
/** How many bytes are hashed, or sent, in a unit of work. */
const hashedPerWork = 5000;
const sentPerWork = 10_000;
/** The largest segment has 1 GiB, and its object also has its indexes. */
const objectBytesMax = 2 ** 31;

function* slicesOf(buffers: readonly Buffer[]): Generator<Buffer, void, void> {
  let small: Buffer[] = [];
  let bytes = 0;
  for (const buffer of buffers) {
    const isSmall = buffer.length < smallBytes;
    if (bytes > 0 && (!isSmall || bytes >= sliceBytes)) {
      yield Buffer.concat(small);
      small = [];
      bytes = 0;
    }
    if (isSmall) {
      small.push(buffer);
      bytes += buffer.length;
      continue;
    }
    for (let at = 0; at < buffer.length; at += sliceBytes) {
      yield buffer.subarray(at, at + sliceBytes);
    }
  }
  if (bytes > 0) yield Buffer.concat(small);
}

/** The value of `Content-MD5` for the buffers. */
export async function md5Of(
  buffers: readonly Buffer[],
  lane: Lane,
  signal: AbortSignal,
): Promise<string> {
  const hash = createHash("md5");
  for (const slice of slicesOf(buffers)) {
    await lane.take(slice.length / hashedPerWork);
    signal.throwIfAborted();
    hash.update(slice);
  }
  return hash.digest("base64");
}

/** A stream of the buffers. The library would also hash a plain buffer, in a single step. */
export function streamOf(buffers: readonly Buffer[], lane: Lane): Readable {
  async function* paced(): AsyncGenerator<Buffer, void, void> {
    for (const slice of slicesOf(buffers)) {
      await lane.take(slice.length / sentPerWork);
      yield slice;
    }
  }
  return Readable.from(paced(), { objectMode: false });
}

/** The answer to a GET. */
export interface Download {
  readonly body: AsyncIterable<Buffer>;
  readonly contentLength: number | undefined;
  readonly contentRange: string | undefined;
}

/**
 * Where the body starts in the object, and the size of the object if the answer tells it.
 *
 * The status doesn't tell: some servers send a range with 200, and others ignore the range.
 */
function extentOf({ contentLength, contentRange }: Download): [start: number, total?: number] {
  if (contentRange === undefined) return contentLength === undefined ? [0] : [0, contentLength];
  const [, start, total] = /^bytes (\d+)-\d+\/(\d+|\*)$/.exec(contentRange) ?? [];
  if (start === undefined) throw unexpectedResponse("has an invalid range");
  return total === "*" ? [Number(start)] : [Number(start), Number(total)];
}

/** Reads the range, or the whole object. @throws BucketError if the answer lacks any of it. */
export async function receive(download: Download, range: ByteRange | undefined): Promise<Buffer> {
  const [start, total] = extentOf(download);
  const from = range?.position ?? 0;
  const end = Math.min(total ?? Infinity, from + (range?.bytes ?? Infinity));
  if (start > from) throw unexpectedResponse("has the wrong range");
  if (total !== undefined && end - from > objectBytesMax) throw unexpectedResponse("is too large");
  const whole = total === undefined ? undefined : Buffer.allocUnsafeSlow(Math.max(0, end - from));
  const parts: Buffer[] = [];
  let position = start;
  let bytes = 0;
  for await (const chunk of download.body) {
    const part = chunk.subarray(Math.max(0, from - position), Math.max(0, end - position));
    if (whole !== undefined) part.copy(whole, bytes);
    else if (part.length > 0) parts.push(part);
    bytes += part.length;
    position += chunk.length;
    if (bytes > objectBytesMax) throw unexpectedResponse("is too large");
    // This ends the connection. After an exact answer, the loop ends by itself and keeps it.
    if (position > end) break;
  }
  if (bytes < (whole?.length ?? 0)) throw unexpectedResponse("ends early");
  if (range !== undefined && bytes === 0) {
    throw new BucketError("not-found", "The object ends before the requested range.");
  }
  return whole ?? Buffer.concat(parts);
}
