/**
 * Prepares files for the Raft log before they are needed. The next file is a recycled one or a new
 * one. All its blocks are written, and its header is durable.
 *
 * While a file is being prepared, it has a temporary name, so a crash never leaves a half-prepared
 * file in the log. A full disk delays the preparation: `isFull` is true, and the pool tries again
 * every `fullRetryMs`.
 */
import { assert } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { randomInteger } from "../../common/random.ts";
import type { Random } from "../../common/random.ts";
import { DiskError, syncFile, writeAll } from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { encodeRaftFileHeader, raftFileName, tempFileName } from "./raft-file.ts";

/** An open file of the log. */
export interface LogFile {
  readonly sequence: number;
  readonly path: string;
  readonly file: DiskFile;
  readonly bytes: number;
  readonly salt: number;
  /** True if this process has filled the file with zeros, so that it contains no old data. */
  readonly isZeroed?: boolean;
  /** Highest index of the file's entries, not counting those that were truncated, or 0. */
  lastIndex: number;
}

export interface PoolOptions {
  readonly directory: string;
  readonly fileBytes: number;
  readonly fullRetryMs: number;
}

const saltMax = 2 ** 48;

export class RaftFilePool {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #options: PoolOptions;
  #isFull = false;
  #isClosed = false;
  #giveUp: () => void = () => undefined;

  constructor(disk: Disk, clock: Clock, random: Random, options: PoolOptions) {
    this.#disk = disk;
    this.#clock = clock;
    this.#random = random;
    this.#options = options;
  }

  /** True while the disk is too full for the next file. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** Stops waiting for disk space. A file that is being prepared is still completed. */
  close(): void {
    this.#isClosed = true;
    this.#giveUp();
  }

  /** Removes a temporary file that a crash left behind. */
  async clean(): Promise<void> {
    const { directory } = this.#options;
    const names = await this.#disk.list(directory);
    if (names.includes(tempFileName)) await this.#disk.remove(this.#draft);
    await this.#disk.syncDirectory(directory);
  }

  get #draft(): string {
    return `${this.#options.directory}/${tempFileName}`;
  }

  /**
   * Prepares the file with this sequence.
   *
   * @param takeCovered Returns a file that isn't needed any more, if there is one.
   * @param isStale Returns true if that file's old contents must be zeroed.
   * @returns undefined if the pool was closed while the disk was full.
   */
  async prepare(
    sequence: number,
    bytesMin: number,
    takeCovered: () => LogFile | undefined,
    isStale: (file: LogFile) => boolean,
  ): Promise<LogFile | undefined> {
    let covered: LogFile | undefined;
    let isReused = false;
    for (;;) {
      // Called again for each try, because a new checkpoint may have made a file available.
      if (covered === undefined && (covered = takeCovered()) !== undefined) {
        isReused = !isStale(covered);
        await this.#recycleCovered(covered);
      }
      try {
        const bytes = covered?.bytes ?? Math.max(this.#options.fileBytes, bytesMin);
        // Don't start a file that won't fit. It would use up the space that a checkpoint needs.
        if (covered !== undefined || (await this.#disk.freeBytes()) >= bytes) {
          const file = await this.#make(sequence, bytes, isReused);
          this.#isFull = false;
          return file;
        }
      } catch (error) {
        if (!(error instanceof DiskError) || error.fault !== "full") throw error;
        // If this fails too, the next try overwrites the temporary file.
        if (covered === undefined) await this.#disk.remove(this.#draft).catch(() => undefined);
      }
      this.#isFull = true;
      if (this.#isClosed) return undefined;
      await new Promise<void>((resolve) => {
        this.#giveUp = resolve;
        this.#clock.setTimer(this.#options.fullRetryMs, resolve);
      });
      if (this.#isClosed) return undefined;
    }
  }

  /** Turns a file that isn't needed any more into the temporary file. */
  async #recycleCovered(covered: LogFile): Promise<void> {
    await covered.file.close();
    await this.#disk.rename(covered.path, this.#draft);
    // The old name must be durably gone before the old header is overwritten.
    await this.#disk.syncDirectory(this.#options.directory);
  }

  async #make(sequence: number, bytes: number, isReused: boolean): Promise<LogFile> {
    const { directory } = this.#options;
    const path = `${directory}/${raftFileName(sequence)}`;
    const salt = 1 + randomInteger(this.#random, saltMax - 1);
    const file = await this.#openTempFile();
    try {
      // A recycled file of the wrong size is filled with zeros, like a new one.
      if (!isReused || (await file.size()) !== bytes) await zero(file, 0, bytes);
      await writeAll(file, 0, encodeRaftFileHeader({ sequence, bytes, salt }));
      await syncFile(file);
    } finally {
      await file.close();
    }
    await this.#disk.rename(this.#draft, path);
    await this.#disk.syncDirectory(directory);
    const opened = await this.#disk.open(path);
    const made = { sequence, path, file: opened, bytes, salt, isZeroed: !isReused, lastIndex: 0 };
    const size = await opened.size();
    assert(size <= bytes, "a prepared file isn't longer than it was made");
    if (size === bytes) return made;
    // Something truncated the file while it was being prepared, so start again.
    await this.#recycleCovered(made);
    return this.#make(sequence, bytes, false);
  }

  async #openTempFile(): Promise<DiskFile> {
    const names = await this.#disk.list(this.#options.directory);
    return names.includes(tempFileName)
      ? this.#disk.open(this.#draft)
      : this.#disk.create(this.#draft);
  }

  /** Removes a file of the log. The removal is durable before the next file is removed. */
  async remove(file: LogFile): Promise<void> {
    await file.file.close();
    await this.#disk.remove(file.path);
    await this.#disk.syncDirectory(this.#options.directory);
  }
}

/** Fills a range with zeros and syncs it. */
export async function zero(file: DiskFile, from: number, to: number): Promise<void> {
  const zeros = Buffer.alloc(1024 * 1024);
  for (let at = from; at < to; at += zeros.length) {
    await writeAll(file, at, zeros.subarray(0, Math.min(zeros.length, to - at)));
    // Sync each chunk, because one large sync would delay the log's own syncs by tens of
    // milliseconds.
    await syncFile(file);
  }
}
