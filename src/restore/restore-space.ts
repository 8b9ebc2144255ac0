/**
 * Checks that the disk has enough free space for a restore. Otherwise a full disk would hang the
 * restore, because a log waits for space. The size of a backup in a pipe isn't known, so each part
 * is checked.
 */
import { ProglogError } from "../common/errors.ts";
import { spareBytes } from "./offline-logs.ts";

export class RestoreSpace {
  readonly #freeBytes: number;
  readonly #otherBytes: number;

  /** @param freeBytes The free space before the restore. */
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
