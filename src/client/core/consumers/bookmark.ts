/**
 * Lets a reader notice that its log was replaced by an older copy, as after a restore (ADR-0057).
 *
 * New records then get offsets that the reader has already passed, so offsets don't show the
 * change. The reader remembers the fingerprint of one record, and reads that record again after
 * each reconnect. If the log still has that record, it has the earlier ones too.
 *
 * A reader by key passes offsets without getting their records. So it continues right after the
 * remembered record, not at its current position. A match among the offsets that it has passed
 * shows the change.
 *
 * Compaction or an erasure can remove the remembered record. Its stub only shows that the log
 * reaches that far.
 */
import { ProglogError } from "../../../common/errors.ts";
import { hasCode } from "../support/errors.ts";

/** Distinguishes a record from a different one at the same offset. */
export interface Fingerprint {
  readonly offset: number;
  readonly timestampMs: number;
  /** A digest of the value. Timestamps aren't enough: they stall after a clock was ahead. */
  readonly digest?: () => string | number;
  readonly isRemoved?: true | undefined;
  /** True if the reader's token is for other keys, so that it knows only the offset and time. */
  readonly isHidden?: true;
}

/**
 * Extracts the fingerprint from a refusal to show another key's record.
 *
 * @throws any other error.
 */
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
/** A reader by key takes a new fingerprint once it has passed this many offsets without a match. */
const passedMax = 10_000;

export class Bookmark {
  #fingerprint: Fingerprint | undefined;
  /** A later stub. It proves less than a record, so it doesn't replace `#fingerprint`. */
  #stub: Fingerprint | undefined;
  /** The offset after the remembered record, or where the reader began. */
  #resumeAt: number | undefined;
  /** The log has no records before this offset. */
  #startOffset = 0;
  #isFetching = false;

  get hasMark(): boolean {
    return (this.#stub ?? this.#fingerprint) !== undefined;
  }

  /** Notes where a reader begins, unless an earlier reader has used this bookmark. */
  begin(offset: number): void {
    this.#resumeAt ??= offset;
  }

  /** Notes a record of the log that the reader has reached. */
  note(fingerprint: Fingerprint): void {
    if (fingerprint.offset < ((this.#stub ?? this.#fingerprint)?.offset ?? 0)) return;
    if (fingerprint.isRemoved === true) this.#stub = fingerprint;
    else [this.#fingerprint, this.#stub] = [fingerprint, undefined];
    this.#resumeAt = Math.max(this.#resumeAt ?? 0, fingerprint.offset + 1);
  }

  /** Notes that retention has deleted the records before this offset. */
  noteTrimmed(startOffset: number): void {
    this.#startOffset = Math.max(this.#startOffset, startOffset);
  }

  /** Where the next stream of a reader by key starts, if the reader is at `next`. */
  resumeAt(next: number): number {
    return Math.min(Math.max(this.#resumeAt ?? next, this.#startOffset), next);
  }

  /** True if a reader at `next` would have to search too far after a reconnect. */
  isFarFrom(next: number): boolean {
    return next - this.resumeAt(next) > passedMax;
  }

  /** Fetches the fingerprint of the record before `next`, in the background. */
  fetch(next: number, read: ReadFingerprint): void {
    if (next <= this.#startOffset || this.#isFetching) return;
    this.#isFetching = true;
    void read(next - 1)
      .then((fingerprint) => this.note(fingerprint))
      // The record may be trimmed or not there yet. The reader's stream reports any other trouble.
      .catch(() => undefined)
      .finally(() => (this.#isFetching = false));
  }

  /**
   * Checks that the log still has the remembered record.
   *
   * @throws the errors of `checkFingerprint`.
   */
  async check(read: ReadFingerprint): Promise<void> {
    for (const fingerprint of [this.#fingerprint, this.#stub])
      if (fingerprint !== undefined) await checkFingerprint(fingerprint, read);
  }
}

/**
 * Checks that the log still has a record. A trimmed, removed or damaged one proves nothing, and
 * passes.
 *
 * @throws ProglogError for which `isReplaced` is true, if the log doesn't have it; what `read`
 *   throws, if that is unknown.
 */
export async function checkFingerprint(
  fingerprint: Fingerprint,
  read: ReadFingerprint,
): Promise<void> {
  let found: Fingerprint;
  try {
    found = await read(fingerprint.offset);
  } catch (error) {
    if (hasCode(error, "offset-trimmed") || hasCode(error, "data-damaged")) return;
    throw hasCode(error, "offset-out-of-range") ? replacedError(fingerprint.offset, error) : error;
  }
  if (found.isRemoved === true || fingerprint.isRemoved === true) return;
  // A new token may show a value that the last one hid, or the other way round.
  const isSameValue =
    found.isHidden ?? fingerprint.isHidden ?? found.digest?.() === fingerprint.digest?.();
  const isSame = found.timestampMs === fingerprint.timestampMs && isSameValue;
  if (!isSame) throw replacedError(fingerprint.offset);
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
