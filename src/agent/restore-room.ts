/** Checks that a restore has room. Otherwise a full disk would hang it: a log waits for space. */
import { ProglogError } from "../common/errors.js";
import { spareBytes } from "./offline-logs.js";

export class RestoreRoom {
  readonly #freeBytes: number;
  readonly #otherBytes: number;

  /** @param freeBytes What the disk had before the restore. */
  constructor(freeBytes: number, raftLogFileBytes: number) {
    this.#freeBytes = freeBytes;
    // The Raft log keeps one file ready beside the one in use.
    this.#otherBytes = 2 * raftLogFileBytes + spareBytes;
  }

  /** @throws ProglogError `disk-full` if this many bytes of a backup don't fit. */
  check(bytes: number): void {
    const needed = bytes + this.#otherBytes;
    if (this.#freeBytes >= needed) return;
    const has = `the disk has ${String(this.#freeBytes)}`;
    const detail = `Restoring needs at least ${String(needed)} free bytes, and ${has}`;
    throw new ProglogError("disk-full", `${detail}; free some space or choose another --data-dir.`);
  }
}
