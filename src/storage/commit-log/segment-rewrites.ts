/**
 * Writes the files of a log's rewritten segments in the background, one after the other.
 *
 * As with an append, the log already has the new segment. Reads of it and checkpoints wait for its
 * file. No checkpoint names the file before it's durable, so it needs no draft: after a crash, the
 * entry is applied again, and the old segments are still there.
 *
 * If an old segment is damaged, the new one counts as damaged, and is fetched from other members. A
 * full disk only causes a delay. Any other fault is final.
 */
import { sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { DamageError } from "../damage.js";
import { DiskError, removeIfThere, syncFile, writeAll } from "../disk/disk.js";
import type { Disk, DiskFile } from "../disk/disk.js";
import { EntryError } from "../entry-error.js";
import type { StoredSegment } from "./segment-ref.js";
import { batchesOfSegment } from "./segment-reader.js";
import type { Segment, SegmentRef } from "./segment.js";
import type { SparseIndex } from "./sparse-index.js";
import { removedBy, SurvivorFrames } from "./survivors.js";
import type { WriteBehindOptions, WriteLoad } from "./write-behind.js";

/** Replaces adjacent sealed segments with one that lacks some of their records. */
export interface Rewrite {
  /** The base offset and the generation of each old segment. */
  readonly inputs: readonly (readonly [baseOffset: number, generation: number])[];
  /** As `removedBy` takes them. */
  readonly runs: readonly number[];
  readonly result: Required<Pick<SegmentRef, "generation" | "bytes" | "checksum">>;
  /** Only if the old segments are evicted: the object of the new one, which no node writes. */
  readonly stored?: StoredSegment | undefined;
  /** The entry that is being applied, so that a failure in the background can name it. */
  readonly index?: number | undefined;
}

interface Job extends Pick<Rewrite, "index"> {
  readonly inputs: readonly Segment[];
  readonly output: Segment;
  readonly runs: readonly number[];
}

export interface SegmentRewritesParts {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly options: Pick<WriteBehindOptions, "directory" | "syncBytes" | "fullRetryMs">;
  readonly load: WriteLoad;
  /** Resolves when the old segments are in their files. */
  readonly prepare: () => Promise<void>;
  /** Called when a segment needn't be waited for any more. If this throws, the fault is final. */
  readonly onEnd: (output: Segment, damage: DamageError | undefined) => void;
  readonly onFailed: (error: Error) => void;
}

const writeBytes = 256 * 1024;

export class SegmentRewrites {
  readonly #parts: SegmentRewritesParts;
  readonly #jobs: Job[] = [];
  readonly #closing = new AbortController();
  /** The last try of the first job. It stays rejected until the next one starts. */
  #attempt: Promise<void> = Promise.resolve();
  #running: Promise<void> | undefined;

  constructor(parts: SegmentRewritesParts) {
    this.#parts = parts;
  }

  get isBusy(): boolean {
    return this.#jobs.length > 0;
  }

  add(job: Job): void {
    job.output.isSettled = false;
    job.output.whenWritten = async () =>
      this.#until(job).catch((cause: unknown) => {
        const isFull = cause instanceof DiskError && cause.fault === "full";
        const reason = isFull ? ": its disk is full" : "";
        const detail = `This node can't write these records now${reason}.`;
        throw new ProglogError("unavailable", `${detail} Ask another node.`, { cause });
      });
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
        this.#jobs.shift();
        load.rewriteCount -= 1;
        job = this.#jobs[0];
      } catch (error) {
        if (this.#closing.signal.aborted) return;
        if (!(error instanceof DiskError) || error.fault !== "full") {
          onFailed(error as Error);
          return;
        }
        load.fullCount += 1;
        await sleep(clock, options.fullRetryMs, signal).catch(() => undefined);
        load.fullCount -= 1;
      }
    }
    if (signal.aborted) this.#attempt = Promise.reject(signal.reason as Error);
    this.#attempt.catch(() => undefined);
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
    }
    output.isSettled = true;
    output.whenWritten = undefined;
    try {
      onEnd(output, damage);
    } catch (error) {
      throw withEntry(job, error);
    }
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

  async #write({ inputs, output, runs }: Job, file: DiskFile): Promise<SparseIndex> {
    const frames = new SurvivorFrames(output.ref, removedBy(output.baseOffset, runs));
    let [position, syncedTo] = [0, 0];
    const flush = async (): Promise<void> => {
      const from = position;
      position = frames.bytes;
      await writeAll(file, from, ...frames.take());
      if (position - syncedTo < this.#parts.options.syncBytes) return;
      // One large sync would delay the syncs of the Raft log.
      await syncFile(file);
      syncedTo = position;
    };
    for (const input of inputs) {
      for await (const batches of batchesOfSegment(input)) {
        this.#closing.signal.throwIfAborted();
        for (const batch of batches) {
          frames.add(batch);
          if (frames.bytes - position >= writeBytes) await flush();
        }
      }
      input.pause();
    }
    frames.finish();
    await flush();
    if (frames.bytes === output.bytes && frames.checksum === output.checksum) return frames.index;
    throw new DamageError(output.path, 0, "the rewritten segment differs from the leader's");
  }

  /** Stops writing. The entries of unfinished rewrites are still in the Raft log. */
  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort(new Error("the log is closed"));
    await this.#running;
    this.#parts.load.rewriteCount -= this.#jobs.length;
  }
}

/** Blames the entry for a failure, unless the disk or an old segment has caused it. */
function withEntry({ index, output }: Job, error: unknown): unknown {
  const isOfInput = error instanceof DamageError && error.file !== output.path;
  const isOutside = isOfInput || error instanceof DiskError || error instanceof ProglogError;
  return index === undefined || isOutside ? error : new EntryError(index, "cleaning", error);
}
