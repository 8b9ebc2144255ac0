/**
 * The segments of a snapshot that is being fetched, in their own directory.
 *
 * The next transfer continues with what the last one left there, even if the node was killed. Each
 * segment is checked against the checkpoint and synced as soon as it's complete. If a segment
 * doesn't match, only that segment is emptied. One file is open at a time, however many segments
 * there are.
 *
 * If this node already has the start of a segment as its active one, it fetches only the missing
 * end, called the tail. The install adds the tail to the node's own file, and syncs that. So a log
 * that hasn't changed costs no write.
 */
import { crc32 } from "node:zlib";

import { allSegments, isLocal } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import type { SegmentTail } from "../../storage/commit-log/segment-tail.ts";
import { incomingName, incomingSegment, segmentId } from "../../storage/commit-log/segment.ts";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.ts";
import { DiskError, syncFile, writeAll } from "../../storage/disk/disk.ts";
import type { Disk, DiskFile } from "../../storage/disk/disk.ts";
import type { HeldSegment, SegmentChunk } from "./snapshot-parts.ts";

/** Where a snapshot is stored until it's installed. */
export const incomingDirectory = "incoming";
const readBytes = 1024 * 1024;

interface Incoming {
  readonly id: SegmentId;
  /** The start of the segment, if that is in this node's log. The file then has only the tail. */
  readonly own?: SegmentRef;
  /** The size and the checksum so far. Both include the bytes of `own`. */
  bytes: number;
  checksum: number;
  hasFile: boolean;
  /** True if the segment is complete, matches the checkpoint, and needs no sync here. */
  isDurable: boolean;
}

export class IncomingSegments {
  readonly #disk: Disk;
  /** The segments being fetched, keyed by `incomingName`. */
  readonly #segments = new Map<string, Incoming>();
  #open: { readonly segment: Incoming; readonly file: DiskFile } | undefined;
  #refs = new Map<string, SegmentRef>();

  /**
   * Reads what an earlier transfer left, to continue with it. The caller then asks the members for
   * the rest, one at a time, and must call `close` each time a member's transfer ends.
   *
   * @param signal Aborts when the node stops. Otherwise the stop would wait until everything is
   *   read.
   * @param active The active segments of this node that are intact.
   */
  static async open(
    disk: Disk,
    signal: AbortSignal,
    active: readonly SegmentRef[] = [],
  ): Promise<IncomingSegments> {
    const incoming = new IncomingSegments(disk);
    await disk.makeDirectory(incomingDirectory);
    const names = await disk.list(incomingDirectory);
    // A file for a whole segment means that an earlier transfer found the local prefix wrong.
    const listed = new Set(names);
    const started = active.filter((ref) => !listed.has(incomingName(ref))).map(startedSegment);
    for (const segment of started) incoming.#segments.set(incomingName(segment.id), segment);
    const byPath = new Map(started.map((segment) => [pathOf(segment), segment]));
    for (const name of names) {
      signal.throwIfAborted();
      const path = `${incomingDirectory}/${name}`;
      const id = incomingSegment(name);
      const segment = id === undefined ? byPath.get(path) : emptySegment(id);
      if (segment === undefined) await disk.remove(path);
      else await incoming.#takeUp({ ...segment, hasFile: true });
    }
    return incoming;
  }

  private constructor(disk: Disk) {
    this.#disk = disk;
  }

  held(): HeldSegment[] {
    return [...this.#segments.values()].map(({ id, bytes, checksum }) => ({
      ...id,
      bytes,
      checksum,
    }));
  }

  /** The size of all files. */
  get fileBytes(): number {
    return [...this.#segments.values()].reduce(
      (sum, one) => sum + one.bytes - (one.own?.bytes ?? 0),
      0,
    );
  }

  has(id: SegmentId): boolean {
    return this.#segments.has(incomingName(id));
  }

  /** Names of the files with whole segments. */
  names(): ReadonlySet<string> {
    return new Set([...this.#segments].flatMap(([name, { own }]) => (own ? [] : name)));
  }

  /** What the checkpoint adds to this node's active segments. */
  tails(): SegmentTail[] {
    return [...this.#segments].flatMap(([name, segment]) => {
      const { own } = segment;
      const ref = this.#refs.get(name);
      return own && ref && ref.bytes > own.bytes ? { ref, own, path: pathOf(segment) } : [];
    });
  }

  /** The checkpoint has arrived: deletes the segments that it doesn't name. */
  async adoptCheckpoint(checkpoint: Checkpoint): Promise<void> {
    const local = allSegments(checkpoint).filter(isLocal);
    this.#refs = new Map(local.map((ref) => [incomingName(ref), ref]));
    // Another member's checkpoint may name more, or fewer, bytes of the last segment.
    for (const segment of this.#segments.values()) segment.isDurable = false;
    for (const [name, segment] of this.#segments) {
      if (!this.#refs.has(name)) await this.#drop(segment);
    }
  }

  async #drop(segment: Incoming): Promise<void> {
    await this.close();
    if (segment.hasFile) await this.#disk.remove(pathOf(segment));
    this.#segments.delete(incomingName(segment.id));
  }

  /** Discards what this node has of a segment, so that it's fetched from its first byte. */
  async #restart(id: SegmentId): Promise<Incoming> {
    const old = this.#segments.get(incomingName(id));
    if (old !== undefined) await this.#drop(old);
    const segment = emptySegment(id);
    await this.#fileOf(segment);
    this.#segments.set(incomingName(id), segment);
    return segment;
  }

  /** @throws Error if the chunk doesn't follow the last one, or completes a damaged segment. */
  async take({ position, data, ...id }: SegmentChunk): Promise<void> {
    const name = incomingName(id);
    const begun = position === 0 ? undefined : this.#segments.get(name);
    const segment = begun ?? (await this.#restart(id));
    const ref = this.#refs.get(name);
    if (position !== segment.bytes || position + data.length > (ref?.bytes ?? 0)) {
      throw new Error("a chunk of a snapshot arrived out of order");
    }
    await writeAll(await this.#fileOf(segment), position - (segment.own?.bytes ?? 0), data);
    segment.bytes += data.length;
    segment.checksum = crc32(data, segment.checksum);
    if (segment.bytes === ref?.bytes) await this.#settle(ref, segment);
  }

  /**
   * Checks that each segment of the checkpoint is here, complete and synced, or is already in this
   * node's log.
   */
  async finish(isHeld: (ref: SegmentRef) => boolean): Promise<void> {
    for (const [name, ref] of this.#refs) {
      // A restored log without records has an empty segment, of which no chunk arrives.
      if (ref.bytes === 0 && !this.has(ref)) await this.#restart(ref);
      const segment = this.#segments.get(name);
      if (segment?.isDurable === true) continue;
      if (segment !== undefined) await this.#settle(ref, segment);
      else if (!isHeld(ref)) throw damaged(ref);
    }
    await this.close();
    await this.#disk.syncDirectory(incomingDirectory);
  }

  async close(): Promise<void> {
    const open = this.#open;
    this.#open = undefined;
    await open?.file.close();
  }

  async #settle(ref: SegmentRef, segment: Incoming): Promise<void> {
    const file = segment.hasFile ? await this.#fileOf(segment) : undefined;
    const fileBytes = ref.bytes - (segment.own?.bytes ?? 0);
    if (file !== undefined && segment.bytes > ref.bytes) {
      await file.truncate(Math.max(0, fileBytes));
      Object.assign(segment, await contentOf(file, segment));
    }
    const isWhole = ((await file?.size()) ?? 0) === fileBytes;
    if (isWhole && isSame(ref, segment)) {
      if (file !== undefined && segment.own === undefined) await this.#sync(segment, file);
      segment.isDurable = true;
      return;
    }
    // If only the segment's end is missing, the next transfer continues the segment. Otherwise the
    // segment is fetched again from its start.
    if (segment.bytes >= ref.bytes) await this.#restart(segment.id);
    throw damaged(ref);
  }

  /**
   * Syncs a segment. After a failed sync, the data may still be readable, and the next sync may
   * succeed although the data isn't on the disk (ADR-0004). So the segment must not be continued.
   */
  async #sync(segment: Incoming, file: DiskFile): Promise<void> {
    try {
      await syncFile(file);
    } catch (error) {
      await this.#drop(segment);
      throw error;
    }
  }

  /** Empties the segment in progress, which is known to be wrong. */
  async emptyLast(): Promise<void> {
    if (this.#open !== undefined) await this.#restart(this.#open.segment.id);
  }

  async #takeUp(segment: Incoming): Promise<void> {
    try {
      Object.assign(segment, await contentOf(await this.#fileOf(segment), segment));
      this.#segments.set(incomingName(segment.id), segment);
    } catch (error) {
      if (!(error instanceof DiskError) || error.fault !== "io") throw error;
      // Nothing depends on this segment yet. If it can't be read, it's fetched again.
      await this.#drop(segment);
    } finally {
      await this.close();
    }
  }

  async #fileOf(segment: Incoming): Promise<DiskFile> {
    if (this.#open?.segment === segment) return this.#open.file;
    await this.close();
    const path = pathOf(segment);
    const file = await (segment.hasFile ? this.#disk.open(path) : this.#disk.create(path));
    segment.hasFile = true;
    this.#open = { segment, file };
    return file;
  }
}

function pathOf({ id, own }: Incoming): string {
  return `${incomingDirectory}/${incomingName(id)}${own ? `.from${own.bytes}` : ""}`;
}

/** True if both have the same bytes. */
export function isSame(
  ref: SegmentRef,
  other: { readonly bytes: number; readonly checksum: number } | undefined,
): boolean {
  return other?.bytes === ref.bytes && other.checksum === ref.checksum;
}

function emptySegment({ log, baseOffset, generation }: SegmentId): Incoming {
  const id = segmentId(log, baseOffset, generation);
  return { id, bytes: 0, checksum: 0, hasFile: false, isDurable: false };
}

function startedSegment(own: SegmentRef): Incoming {
  return { ...emptySegment(own), own, bytes: own.bytes, checksum: own.checksum };
}

function damaged(ref: SegmentRef): Error {
  return new Error(
    `segment ${String(ref.baseOffset)} of the snapshot arrived damaged or incomplete`,
  );
}

async function contentOf(
  file: DiskFile,
  { own }: Incoming,
): Promise<{ bytes: number; checksum: number }> {
  const bytes = await file.size();
  let checksum = own?.checksum ?? 0;
  for (let position = 0; position < bytes; position += readBytes) {
    checksum = crc32(await file.read(position, Math.min(readBytes, bytes - position)), checksum);
  }
  return { bytes: (own?.bytes ?? 0) + bytes, checksum };
}
