/**
 * The durable mark says how far the Raft log has been synced, in a file of its own.
 *
 * A frame's barrier vouches only for earlier frames, and is lost with its block or its file. The
 * mark also reveals damage to the last frames, an older copy of the active file, and the loss of
 * the newest files. It's written in the background, so no append waits for it (ADR-0120).
 *
 *     0     a barrier frame. Its key is the sequence of a Raft log file, its file id is that file's
 *           salt, and its barrier is the position below which that file is durable
 *     4096  another such frame
 *
 * The two are written in turn, so that a torn write leaves the previous mark. The further one
 * counts.
 *
 * Invariant: a mark is written only after everything that it names is durable. So a mark that is
 * old, damaged or missing never causes a false alarm.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { DiskError, readWholeFile, syncFile, writeAll } from "../disk/disk.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { controlFrame, frameKinds, readHeader, stampLocation } from "../frame.ts";

export const markFileName = "durable";
/** The longest time from a sync of the log until its mark is written. */
export const markDelayMs = 500;
const slotBytes = 4096;

/** A place in the Raft log. Everything before it is durable. */
export interface Mark {
  readonly sequence: number;
  readonly salt: number;
  readonly position: number;
}

export interface FoundMark extends Mark {
  /** The number of its frame in the file: 0 or 1. */
  readonly slot: number;
}

/** Reads the mark of the Raft log in a directory, if there is one. @throws DiskError */
export async function readMark(disk: Disk, directory: string): Promise<FoundMark | undefined> {
  if (!(await disk.list(directory)).includes(markFileName)) return undefined;
  const bytes = await readWholeFile(disk, `${directory}/${markFileName}`);
  const marks = [0, 1].flatMap((slot) => {
    const header = readHeader(bytes, slot * slotBytes);
    if (header?.kind !== frameKinds.barrier) return [];
    return [{ sequence: header.key, salt: header.fileId, position: header.barrier, slot }];
  });
  return marks
    .sort((one, other) => one.sequence - other.sequence || one.position - other.position)
    .at(-1);
}

export interface MarkWriterParts {
  readonly disk: Disk;
  readonly clock: Pick<Clock, "setTimer">;
  readonly directory: string;
  readonly found: FoundMark | undefined;
  readonly onFailed: (error: Error) => void;
}

/** Writes the mark soon after each sync of the log, and nothing while the log is idle. */
export class MarkWriter {
  readonly #parts: MarkWriterParts;
  #file: DiskFile | undefined;
  #slot: number;
  /** The newest mark, until it's written. */
  #wanted: Mark | undefined;
  #timer: Timer | undefined;
  #writing: Promise<void> | undefined;
  #isStopped = false;

  constructor(parts: MarkWriterParts) {
    this.#parts = parts;
    this.#slot = parts.found?.slot ?? 1;
  }

  noteDurable(mark: Mark): void {
    this.#wanted = mark;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#isStopped) return;
    this.#timer = this.#parts.clock.setTimer(markDelayMs, () => {
      this.#timer = undefined;
      this.#writing ??= this.#write().then(() => {
        this.#writing = undefined;
        if (this.#wanted !== undefined) this.#schedule();
      });
    });
  }

  /** Never rejects. */
  async #write(): Promise<void> {
    const mark = this.#wanted;
    if (mark === undefined) return;
    const frame = controlFrame(
      frameKinds.barrier,
      { key: mark.sequence, term: 0 },
      Buffer.alloc(0),
    );
    stampLocation(frame, mark.salt, mark.position);
    try {
      this.#file ??= await this.#open();
      await writeAll(this.#file, (1 - this.#slot) * slotBytes, frame);
      await syncFile(this.#file);
      this.#slot = 1 - this.#slot;
      if (this.#wanted === mark) this.#wanted = undefined;
    } catch (error) {
      // Only the first writes need space, and they are repeated until there is some.
      if (error instanceof DiskError && error.fault === "full") return;
      this.stop();
      this.#parts.onFailed(error as Error);
    }
  }

  async #open(): Promise<DiskFile> {
    const { disk, directory } = this.#parts;
    const path = `${directory}/${markFileName}`;
    if (!(await disk.list(directory)).includes(markFileName))
      await (await disk.create(path)).close();
    await disk.syncDirectory(directory);
    return disk.open(path);
  }

  /** Writes no further mark, because the disk has failed. */
  stop(): void {
    this.#isStopped = true;
    this.#wanted = undefined;
    this.#timer?.cancel();
  }

  /** Writes the last mark at once. */
  async close(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    await this.#writing;
    await this.#write();
    await this.#file?.close();
  }
}
