/**
 * Writes the files of a log's rewritten segments in the background, one after the other.
 *
 * As with an append, the log already has the new segment. Reads of it and checkpoints wait for its
 * file. No checkpoint names the file before it's durable, so it needs no temporary name: after a
 * crash, the entry is applied again, and the old segments are still there.
 *
 * If an old segment is damaged, the new one counts as damaged, and is fetched from other members. A
 * node without peers salvages the intact records instead. A full disk only causes a delay. Any
 * other error is fatal.
 */
import { sleep } from "../../../common/clock.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { DamageError } from "../../damage.ts";
import { DiskError, removeIfThere, replaceFile, syncFile, writeAll } from "../../disk/disk.ts";
import type { Disk, DiskFile } from "../../disk/disk.ts";
import { EntryError } from "../../entry-error.ts";
import { CompactedFrames, removedBy } from "./compacted-frames.ts";
import { writeCompressed } from "../compressed-file.ts";
import type { CompressBlocks, CompressedSource } from "../compressed-file.ts";
import { salvageRewrite } from "./failed-rewrite.ts";
import { salvagedBatches } from "../salvage.ts";
import type { StoredSegment } from "../segment-ref.ts";
import { batchesOfSegment } from "../segment-reader.ts";
import type { Segment, SegmentRef } from "../segment.ts";
import type { SparseIndex } from "../sparse-index.ts";
import type { WriteBehindOptions, WriteLoad } from "../write-behind.ts";

/** Replaces adjacent sealed segments with one that lacks some of their records. */
export interface Rewrite {
  /** The base offset and the generation of each old segment. */
  readonly inputs: readonly (readonly [baseOffset: number, generation: number])[];
  /** The offsets to keep and to remove, in the format of `removedBy`. */
  readonly runs: readonly number[];
  readonly result: Required<Pick<SegmentRef, "generation" | "bytes" | "checksum">>;
  /** The new segment's object, if the old segments are evicted. Nodes then write no local file. */
  readonly stored?: StoredSegment | undefined;
  /** Only if the removed records can't be read (format 5). There is one input then. */
  readonly lost?: { readonly firstMs: number } | undefined;
  /** The entry that is being applied, so that a failure in the background can name it. */
  readonly index?: number | undefined;
}

interface Job extends Pick<Rewrite, "index" | "lost"> {
  readonly inputs: readonly Segment[];
  readonly output: Segment;
  readonly runs: readonly number[];
}

export interface SegmentRewritesParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly options: Pick<WriteBehindOptions, "directory" | "syncBytes" | "fullRetryMs"> & {
    readonly compress?: CompressBlocks | undefined;
    readonly keepsRemains?: () => boolean;
  };
  readonly load: WriteLoad;
  /** Resolves when the old segments are in their files. */
  readonly prepare: () => Promise<void>;
  /** Called when a rewrite has finished or found damage. If this throws, the error is fatal. */
  readonly onEnd: (output: Segment, damage: DamageError | undefined) => void;
  readonly onFailed: (error: Error) => void;
}

/** The plain bytes of a new segment. */
type Chunks = AsyncGenerator<Buffer[], void>;

const writeBytes = 256 * 1024;

export class SegmentRewrites {
  readonly #parts: SegmentRewritesParts;
  readonly #jobs: Job[] = [];
  readonly #closing = new AbortController();
  /** The latest attempt at the first queued job. If it fails, it stays rejected until the retry. */
  #attempt: Promise<void> = Promise.resolve();
  #isFull = false;
  #running: Promise<void> | undefined;

  constructor(parts: SegmentRewritesParts) {
    this.#parts = parts;
  }

  get isBusy(): boolean {
    return this.#jobs.length > 0;
  }

  /**
   * Queues a rewrite.
   *
   * @param ref The expected result for `job.output`, which is a new `Segment`.
   */
  add(job: Job, ref: SegmentRef): void {
    job.output.rewriteAs(ref, async () =>
      this.#until(job).catch((cause: unknown) => {
        const isFull = cause instanceof DiskError && cause.fault === "full";
        const reason = isFull ? ", and its disk is full" : "";
        const detail = `This node can't serve these records until it rewrites them${reason}.`;
        throw new ProglogError("unavailable", `${detail} Ask another node.`, { cause });
      }),
    );
    this.#jobs.push(job);
    this.#parts.load.rewriteCount += 1;
    if (this.#jobs.length === 1) this.#running = this.#run();
  }

  /** Resolves when the rewrites so far are durable. @throws DiskError */
  async written(): Promise<void> {
    const last = this.#jobs.at(-1);
    if (last !== undefined) await this.#until(last);
  }

  async #until(job: Job): Promise<void> {
    while (this.#jobs.includes(job)) await this.#attempt;
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { clock, options, load, onFailed } = this.#parts;
    const { signal } = this.#closing;
    for (let job = this.#jobs[0]; job !== undefined && !signal.aborted;) {
      this.#attempt = this.#try(job);
      try {
        await this.#attempt;
        this.#setFull(false);
        this.#jobs.shift();
        load.rewriteCount -= 1;
        job = this.#jobs[0];
      } catch (error) {
        if (this.#closing.signal.aborted) return;
        if (!(error instanceof DiskError) || error.fault !== "full") {
          onFailed(error as Error);
          return;
        }
        this.#setFull(true);
        await sleep(clock, options.fullRetryMs, signal).catch(() => undefined);
      }
    }
    if (signal.aborted) this.#attempt = Promise.reject(signal.reason as Error);
    this.#attempt.catch(() => undefined);
  }

  /** The disk counts as full until a try has succeeded. */
  #setFull(isFull: boolean): void {
    this.#parts.load.fullCount += Number(isFull) - Number(this.#isFull);
    this.#isFull = isFull;
  }

  async #try(job: Job): Promise<void> {
    const { disk, options, prepare, onEnd } = this.#parts;
    const { output } = job;
    await prepare();
    let damage: DamageError | undefined;
    try {
      const index = await this.#writeFile(job);
      await disk.syncDirectory(options.directory);
      await output.saveIndexAs(index);
    } catch (error) {
      await removeIfThere(disk, output.path);
      if (this.#closing.signal.aborted && !(error instanceof DamageError)) throw error;
      if (!(error instanceof DamageError)) throw withEntry(job, error);
      damage = error;
      if (options.keepsRemains?.() === true) await this.#writeSalvaged(job, damage);
    }
    output.settle();
    try {
      onEnd(output, damage);
    } catch (error) {
      throw withEntry(job, error);
    }
  }

  async #writeSalvaged(job: Job, damage: DamageError): Promise<void> {
    const { inputs, output, runs } = job;
    const salvaged = await salvageRewrite(inputs, output.ref, runs);
    // The old segments are intact, so the node must stop before it deletes them.
    if (salvaged === undefined) throw withEntry(job, damage);
    await replaceFile(this.#parts.disk, output.path, salvaged);
  }

  async #writeFile(job: Job): Promise<SparseIndex> {
    const { disk } = this.#parts;
    await removeIfThere(disk, job.output.path);
    const file = await disk.create(job.output.path);
    try {
      const index = await this.#write(job, file);
      await syncFile(file);
      return index;
    } finally {
      await file.close();
    }
  }

  /**
   * Writes the new segment. If the largest input is compressed, so is the output, which would
   * otherwise need far more space. A salvaged segment is written uncompressed.
   */
  async #write(job: Job, file: DiskFile): Promise<SparseIndex> {
    const { inputs, output, runs } = job;
    const { compress } = this.#parts.options;
    const frames = new CompactedFrames(output.ref, removedBy(output.baseOffset, runs));
    const chunks = this.#chunksOf(job, frames);
    const largest = inputs.reduce((one, other) => (other.bytes > one.bytes ? other : one));
    if (compress !== undefined && job.lost === undefined && (await largest.isCompressed())) {
      await writeChunksCompressed(file, chunks, { bytes: output.bytes, compress });
    } else await this.#writePlain(file, chunks);
    if (frames.bytes === output.bytes && frames.checksum === output.checksum) return frames.index;
    throw new DamageError(output.path, 0, "the rewritten segment differs from the leader's");
  }

  async *#chunksOf({ inputs, runs, lost }: Job, frames: CompactedFrames): Chunks {
    let takenBytes = 0;
    for (const input of inputs) {
      const source = lost ? salvagedBatches(input, { ...lost, runs }) : batchesOfSegment(input);
      for await (const batches of source) {
        this.#closing.signal.throwIfAborted();
        for (const batch of batches) {
          frames.add(batch);
          if (frames.bytes - takenBytes < writeBytes) continue;
          takenBytes = frames.bytes;
          yield frames.take();
        }
      }
      input.pause();
    }
    frames.finish();
    yield frames.take();
  }

  async #writePlain(file: DiskFile, chunks: Chunks): Promise<void> {
    let position = 0;
    let syncedTo = 0;
    for await (const buffers of chunks) {
      await writeAll(file, position, ...buffers);
      for (const { length } of buffers) position += length;
      if (position - syncedTo < this.#parts.options.syncBytes) continue;
      // One large sync would delay the syncs of the Raft log.
      await syncFile(file);
      syncedTo = position;
    }
  }

  /** Stops writing. The entries of unfinished rewrites are still in the Raft log. */
  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort(new Error("the log is closed"));
    await this.#running;
    this.#setFull(false);
    this.#parts.load.rewriteCount -= this.#jobs.length;
  }
}

async function writeChunksCompressed(
  file: DiskFile,
  chunks: Chunks,
  source: Omit<CompressedSource, "read">,
): Promise<void> {
  let rest = Buffer.alloc(0);
  const read = async (_position: number, bytes: number): Promise<Buffer> => {
    const parts: Buffer[] = [rest];
    // This reads beyond the range, so that the last call reaches the end of the chunks.
    for (let length = rest.length; length <= bytes;) {
      const next = await chunks.next();
      if (next.done === true) break;
      for (const part of next.value) {
        parts.push(part);
        length += part.length;
      }
    }
    const joined = parts.length === 1 ? rest : Buffer.concat(parts);
    rest = joined.subarray(bytes);
    return joined.subarray(0, bytes);
  };
  try {
    await writeCompressed(file, { ...source, read });
  } finally {
    await chunks.return();
  }
}

/** Adds the Raft entry to an error, unless the disk or an old segment caused the error. */
function withEntry({ index, output }: Job, error: unknown): unknown {
  const isOfInput = error instanceof DamageError && error.file !== output.path;
  const isOutside = isOfInput || error instanceof DiskError || error instanceof ProglogError;
  return index === undefined || isOutside ? error : new EntryError(index, "cleaning", error);
}
