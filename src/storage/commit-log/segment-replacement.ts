/**
 * Replaces the files of a log's sealed segments, one at a time, with copies that are written to a
 * temporary file first. A crash leaves either the old file or the new one.
 */
import { assert } from "../../common/assert.ts";
import { DiskError, removeIfThere, syncFile } from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { tempNameOf } from "./segment.ts";
import type { Segment } from "./segment.ts";
import type { SparseIndex } from "./sparse-index.ts";

/**
 * Writes a copy of a segment into an empty temporary file.
 *
 * @returns The segment's index; undefined if the plain bytes are those that the file had before.
 */
export type SegmentWriter = (
  tempFile: DiskFile,
  signal: AbortSignal,
) => Promise<SparseIndex | undefined>;

export interface Replacement {
  readonly segment: Segment;
  readonly write: SegmentWriter;
  /**
   * Called once the temporary file is renamed. Puts the new segment into the log, and returns it.
   * Returns undefined if the old segment has been trimmed.
   */
  readonly swap: (isChanged: boolean) => Segment | undefined;
}

/** A replacement in progress. */
interface Running {
  readonly segment: Segment;
  readonly stop: AbortController;
  readonly done: Promise<unknown>;
}

export class SegmentReplacer {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #onFailed: (error: Error) => void;
  #running: Running | undefined;

  /** @param onFailed Called for an error after which changes in the directory may be lost. */
  constructor(disk: Disk, directory: string, onFailed: (error: Error) => void) {
    this.#disk = disk;
    this.#directory = directory;
    this.#onFailed = onFailed;
  }

  /** The segment that is being replaced. */
  get segment(): Segment | undefined {
    return this.#running?.segment;
  }

  /** Tells the writer to stop. The replacement either completes or leaves nothing behind. */
  stop(reason: Error): void {
    this.#running?.stop.abort(reason);
  }

  /** Resolves when no replacement is in progress. */
  async ended(): Promise<void> {
    await this.#running?.done;
  }

  /** @throws The writer's error, or DiskError. */
  async replace(replacement: Replacement): Promise<void> {
    assert(this.#running === undefined, "one segment is replaced at a time");
    const stop = new AbortController();
    const replacing = this.#replace(replacement, stop.signal);
    const done = replacing.catch(() => undefined);
    this.#running = { segment: replacement.segment, stop, done };
    try {
      await replacing;
    } finally {
      this.#running = undefined;
    }
  }

  async #replace({ segment, write, swap }: Replacement, signal: AbortSignal): Promise<void> {
    const tempPath = tempNameOf(segment.path);
    const index = await this.#writeTempFile(tempPath, write, signal);
    await this.#disk.rename(tempPath, segment.path);
    const fresh = swap(index !== undefined);
    if (fresh === undefined) return;
    try {
      await this.#disk.syncDirectory(this.#directory);
      if (index !== undefined) await fresh.saveIndexAs(index);
    } catch (error) {
      // A full disk is harmless, because a missing index is rebuilt when it is needed. But after a
      // failed sync, other changes in the directory may be lost too (ADR-0004).
      if (error instanceof DiskError && error.fault === "full") return;
      this.#onFailed(error as Error);
      throw error;
    }
  }

  async #writeTempFile(
    tempPath: string,
    write: SegmentWriter,
    signal: AbortSignal,
  ): Promise<SparseIndex | undefined> {
    await removeIfThere(this.#disk, tempPath);
    const file = await this.#disk.create(tempPath);
    try {
      const index = await write(file, signal);
      await syncFile(file);
      signal.throwIfAborted();
      await file.close();
      return index;
    } catch (error) {
      await file.close();
      await this.#disk.remove(tempPath);
      throw error;
    }
  }
}
