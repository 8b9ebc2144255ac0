/**
 * Lets a reader notice that its log was replaced by an older copy, as after a restore (ADR-0040).
 *
 * New records then get offsets that the reader has already passed, so offsets don't show the
 * change. The reader remembers one record, its mark, and reads it again after each reconnect. If
 * the log still has that record, it has the earlier ones too.
 *
 * A reader by key passes offsets without getting their records. So it continues right after its
 * mark, not where it stands. A match among the offsets that it has passed shows the change.
 *
 * Compaction or an erasure can remove a mark. Its stub only shows that the log reaches that far.
 */
import { ProglogError } from "../../../common/errors.js";
import { hasCode } from "../errors.js";

/** What tells a record from another one at the same offset. */
export interface Fingerprint {
  readonly offset: number;
  readonly timestampMs: number;
  /** Stands for the value. Timestamps aren't enough: they stand still after a clock was ahead. */
  readonly digest?: () => string | number;
  readonly isRemoved?: true | undefined;
  /** True if the reader's token is for other keys, so that it knows only the offset and time. */
  readonly isHidden?: true;
}

/** The mark in a server's refusal to show another key's record. @throws any other error. */
export function hiddenFingerprintIn(error: unknown): Fingerprint {
  const { offset, timestampMs } = hasCode(error, "permission-denied") ? error.fields : {};
  if (typeof offset !== "number" || typeof timestampMs !== "number") throw error;
  return { offset, timestampMs, isHidden: true };
}

/** Reads a record. If the server doesn't have it, the leader must confirm that. */
export type ReadFingerprint = (offset: number) => Promise<Fingerprint>;

/**
 * The least time between an answer of a cluster and an answer of its restored copy, in
 * milliseconds. A record that was read more recently needn't be checked before a write.
 */
export const restoreMsMin = 1000;
/** A reader by key takes a new mark once it has passed this many offsets without a match. */
const passedMax = 10_000;

export class Bookmark {
  #mark: Fingerprint | undefined;
  /** A stub after the mark. It proves less, so it doesn't replace the mark. */
  #stub: Fingerprint | undefined;
  /** The offset after the mark, or where the reader began. */
  #resumeAt: number | undefined;
  /** The log has no records before this offset. */
  #startOffset = 0;
  #isFetching = false;

  get hasMark(): boolean {
    return (this.#stub ?? this.#mark) !== undefined;
  }

  /** Notes where a reader begins, unless an earlier reader has used this bookmark. */
  begin(offset: number): void {
    this.#resumeAt ??= offset;
  }

  /** Notes a record of the log that the reader has reached. */
  note(mark: Fingerprint): void {
    if (mark.offset < ((this.#stub ?? this.#mark)?.offset ?? 0)) return;
    if (mark.isRemoved === true) this.#stub = mark;
    else [this.#mark, this.#stub] = [mark, undefined];
    this.#resumeAt = Math.max(this.#resumeAt ?? 0, mark.offset + 1);
  }

  /** Notes that retention has deleted the records before this offset. */
  noteTrimmed(startOffset: number): void {
    this.#startOffset = Math.max(this.#startOffset, startOffset);
  }

  /** Where the next stream of a reader by key starts, if the reader stands at `next`. */
  resumeAt(next: number): number {
    return Math.min(Math.max(this.#resumeAt ?? next, this.#startOffset), next);
  }

  /** True if a reader that stands at `next` would have to search too far after a reconnect. */
  isFarFrom(next: number): boolean {
    return next - this.resumeAt(next) > passedMax;
  }

  /** Takes the record before `next` as the mark, in the background. */
  fetch(next: number, read: ReadFingerprint): void {
    if (next <= this.#startOffset || this.#isFetching) return;
    this.#isFetching = true;
    void read(next - 1)
      .then((mark) => this.note(mark))
      // The record may be trimmed or not there yet. The reader's stream reports any other trouble.
      .catch(() => undefined)
      .finally(() => (this.#isFetching = false));
  }

  /** Checks that the log still has the mark. @throws the errors of `checkFingerprint`. */
  async check(read: ReadFingerprint): Promise<void> {
    for (const mark of [this.#mark, this.#stub])
      if (mark !== undefined) await checkFingerprint(mark, read);
  }
}

/**
 * Checks that the log still has a record. A trimmed, removed or damaged one proves nothing, and
 * passes.
 *
 * @throws ProglogError for which `isReplaced` is true, if the log doesn't have it; what `read`
 *   throws, if that is unknown.
 */
export async function checkFingerprint(mark: Fingerprint, read: ReadFingerprint): Promise<void> {
  let found: Fingerprint;
  try {
    found = await read(mark.offset);
  } catch (error) {
    if (hasCode(error, "offset-trimmed") || hasCode(error, "data-damaged")) return;
    throw hasCode(error, "offset-out-of-range") ? replacedError(mark.offset, error) : error;
  }
  if (found.isRemoved === true || mark.isRemoved === true) return;
  // A new token may show a value that the last one hid, or the other way round.
  const isSameValue = found.isHidden ?? mark.isHidden ?? found.digest?.() === mark.digest?.();
  const isSame = found.timestampMs === mark.timestampMs && isSameValue;
  if (!isSame) throw replacedError(mark.offset);
}

/**
 * The error for a match at an offset that a reader by key has passed without one. Either the log
 * was replaced, or this server is behind and still had a record that is removed.
 *
 * @throws what `read` throws.
 */
export async function unseenError(offset: number, read: ReadFingerprint): Promise<ProglogError> {
  // The leader must confirm that this record is missing, so the server catches up.
  await read(Number.MAX_SAFE_INTEGER).catch((error: unknown) => {
    if (!hasCode(error, "offset-out-of-range")) throw error;
  });
  if ((await read(offset)).isRemoved !== true) return replacedError(offset);
  const detail = `The server sent the record ${offset}, which is removed.`;
  return new ProglogError("unavailable", detail, { outcome: null });
}

/**
 * The error for a reader that has passed an offset whose record is now missing, or another one.
 *
 * @param miss The answer that there is no record at this offset.
 */
function replacedError(replacedOffset: number, miss?: ProglogError): ProglogError {
  const what = miss === undefined ? "has a different record there now" : "ends before it now";
  const detail =
    `This reader has passed offset ${replacedOffset}, but the log ${what}: it is another log, ` +
    "probably restored from a backup. Read it again from the backup's end or earlier.";
  const fields = { ...miss?.fields, replacedOffset };
  return new ProglogError("offset-out-of-range", detail, { fields, cause: miss });
}

/** True if the error says that the log was replaced. */
export function isReplaced(error: unknown): error is ProglogError {
  return hasCode(error, "offset-out-of-range") && "replacedOffset" in error.fields;
}
