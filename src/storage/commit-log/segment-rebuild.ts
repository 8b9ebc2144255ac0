/**
 * Rebuilds a segment, frame by frame, from several copies that may each be damaged.
 *
 * A sealed segment has the same bytes on every node. So a valid frame at the expected position and
 * offset is correct, whichever copy it comes from. Valid frames of the local copy are used first,
 * and only the rest comes from other nodes. The result is accepted only if it has the segment's
 * expected checksum. This module only writes to a temporary file that will replace the segment.
 */
import { DamageError } from "../damage.ts";
import { writeAll } from "../disk/disk.ts";
import type { DiskFile } from "../disk/disk.ts";
import { frameBytesOf, frameHeaderBytes, isBodyValid, readHeader } from "../frame.ts";
import type { FrameHeader } from "../frame.ts";
import { blockBytes } from "./compressed-file.ts";
import { isFrameOf, segmentPath } from "./segment.ts";
import type { SegmentRef } from "./segment.ts";
import { SparseIndex } from "./sparse-index.ts";

/** A copy of the segment, which may be damaged. */
export interface SegmentCopy {
  /** Name of the node that has the copy, for errors and log events. */
  readonly name: string;
  /** Bytes to read at once. */
  readonly readBytes: number;
  /**
   * Reads bytes at a position.
   *
   * @returns Fewer bytes, or none, if the copy ends there or can't be read. If `read` throws, the
   *   copy isn't read again.
   */
  read(position: number, bytes: number): Promise<Buffer>;
}

/**
 * Combines several copies into one, taking each block from the first copy that can read it. In a
 * compressed copy, one flipped bit makes a whole block unreadable. A frame that spans blocks can
 * therefore be damaged in every copy, and still be recoverable block by block.
 */
export function combinedCopy(copies: readonly SegmentCopy[]): SegmentCopy {
  const readPart = async (position: number, bytes: number): Promise<Buffer | undefined> => {
    for (const copy of copies) {
      const part = await copy.read(position, bytes).catch(() => undefined);
      if (part?.length === bytes) return part;
    }
    return undefined;
  };
  const read = async (position: number, bytes: number): Promise<Buffer> => {
    const parts: Buffer[] = [];
    for (let at = position; at < position + bytes;) {
      const part = await readPart(
        at,
        Math.min(position + bytes - at, blockBytes - (at % blockBytes)),
      );
      if (part === undefined) break;
      parts.push(part);
      at += part.length;
    }
    return Buffer.concat(parts);
  };
  return { name: "combined", readBytes: blockBytes, read };
}

export interface RebuildParts {
  /** Describes the segment to rebuild. */
  readonly ref: SegmentRef;
  readonly draft: Pick<DiskFile, "write">;
  /** The copies in order of preference. Each frame is taken from the first that has it intact. */
  readonly copies: readonly SegmentCopy[];
  /** Throttles the rebuild. It's called with the number of bytes written, and is awaited. */
  readonly throttle: (bytes: number) => Promise<void>;
  readonly signal: AbortSignal;
}

export interface Rebuilt {
  readonly index: SparseIndex;
  /** How many bytes each copy has contributed, by the copy's name. */
  readonly bytesOf: ReadonlyMap<string, number>;
}

/** Thrown if all frames are valid, but the result has the wrong checksum or end offset. */
export class SegmentDiffersError extends Error {
  override readonly name = "SegmentDiffersError";
}

/** Bytes to write at once. */
const writeBytes = 256 * 1024;

interface FoundFrame {
  readonly bytes: Buffer;
  readonly header: FrameHeader;
  readonly from: string;
}

/**
 * Writes the segment into the temporary file, which the caller must sync.
 *
 * @throws DamageError if no copy has a valid frame for some offset; SegmentDiffersError; DiskError.
 */
export async function rebuildSegment(parts: RebuildParts): Promise<Rebuilt> {
  const { ref, draft, throttle, signal } = parts;
  const windows = parts.copies.map((copy) => new Window(copy, ref));
  const index = new SparseIndex();
  const bytesOf = new Map<string, number>();
  let [position, offset, checksum] = [0, ref.baseOffset, 0];
  let pending: Buffer[] = [];
  let pendingBytes = 0;
  const flush = async (): Promise<void> => {
    signal.throwIfAborted();
    if (pendingBytes === 0) return;
    await writeAll(draft, position - pendingBytes, Buffer.concat(pending, pendingBytes));
    await throttle(pendingBytes);
    pending = [];
    pendingBytes = 0;
  };
  while (position < ref.bytes) {
    const frame = await findFrame(windows, ref, { position, offset });
    checksum = index.addValid(frame.header, frame.bytes);
    bytesOf.set(frame.from, (bytesOf.get(frame.from) ?? 0) + frame.bytes.length);
    pending.push(frame.bytes);
    pendingBytes += frame.bytes.length;
    position += frame.bytes.length;
    offset += frame.header.count;
    if (pendingBytes >= writeBytes) await flush();
  }
  await flush();
  if (checksum !== ref.checksum || offset !== ref.endOffset) {
    const what = "all its frames are valid, but they aren't the ones that were written";
    throw new SegmentDiffersError(`${segmentPath(ref)}: ${what}`);
  }
  return { index, bytesOf };
}

interface FramePosition {
  readonly position: number;
  readonly offset: number;
}

async function findFrame(
  windows: readonly Window[],
  ref: SegmentRef,
  framePosition: FramePosition,
): Promise<FoundFrame> {
  for (const window of windows) {
    const frame = await window.frame(framePosition);
    if (frame !== undefined) return frame;
  }
  const faults = windows.flatMap(({ name, fault }) =>
    fault === undefined ? [] : [`${name}: ${fault}`],
  );
  const why = faults.length === 0 ? "" : `; unreadable copies: ${faults.join(", ")}`;
  const what = `no copy of offset ${String(framePosition.offset)} is valid${why}`;
  throw new DamageError(segmentPath(ref), framePosition.position, what);
}

/** A read buffer for one copy of the segment. Reading small frames one by one would be slow. */
class Window {
  /** The error message of a failed read. Once it's set, this copy isn't read again. */
  fault: string | undefined;
  readonly #copy: SegmentCopy;
  readonly #ref: SegmentRef;
  #position = 0;
  #bytes: Buffer = Buffer.alloc(0);
  /** Reads below this position are skipped, because the last read found nothing there. */
  #emptyTo = 0;

  constructor(copy: SegmentCopy, ref: SegmentRef) {
    this.#copy = copy;
    this.#ref = ref;
  }

  get name(): string {
    return this.#copy.name;
  }

  /** Returns the frame at `position`, if it's intact in this copy and starts at `offset`. */
  async frame({ position, offset }: FramePosition): Promise<FoundFrame | undefined> {
    const { bytes, endOffset } = this.#ref;
    const header = readHeader(await this.#read(position, frameHeaderBytes), 0);
    if (header === undefined || !isFrameOf(this.#ref, header)) return undefined;
    const { key, count } = header;
    const length = frameBytesOf(header);
    const fits = position + length <= bytes && offset + count <= endOffset;
    if (key !== offset || count === 0 || !fits) return undefined;
    const frame = await this.#read(position, length);
    if (!isBodyValid(frame, 0, header)) return undefined;
    return { bytes: frame, header, from: this.name };
  }

  /** Bytes at a position, or fewer if the copy ends there. */
  async #read(position: number, bytes: number): Promise<Buffer> {
    const at = position - this.#position;
    const isThere = at >= 0 && at + bytes <= this.#bytes.length;
    if (!isThere && this.fault === undefined && position >= this.#emptyTo) {
      await this.#fill(position, Math.max(bytes, this.#copy.readBytes));
    }
    const from = position - this.#position;
    if (from < 0 || from > this.#bytes.length) return Buffer.alloc(0);
    return this.#bytes.subarray(from, from + bytes);
  }

  async #fill(position: number, bytes: number): Promise<void> {
    const wanted = Math.min(bytes, this.#ref.bytes - position);
    this.#position = position;
    try {
      this.#bytes = wanted <= 0 ? Buffer.alloc(0) : await this.#copy.read(position, wanted);
    } catch (error) {
      this.fault = (error as Error).message;
      this.#bytes = Buffer.alloc(0);
    }
    if (this.#bytes.length === 0) this.#emptyTo = position + wanted;
  }
}
