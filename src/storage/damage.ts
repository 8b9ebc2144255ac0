/**
 * The error for durable data that can't be read. It names the file, the position, and what is
 * wrong.
 *
 * Damage is never cut off and never served. The caller must refuse to start, or to read the damaged
 * part, until the data has been restored from a peer.
 */
import { DiskError } from "./disk/disk.ts";

/** Where a node keeps the files of a damaged member that it has replaced. It never deletes them. */
export const asideDirectory = "damaged";

export class DamageError extends Error {
  override readonly name = "DamageError";
  readonly file: string;
  /** Byte position in the file. */
  readonly position: number;
  readonly what: string;

  constructor(file: string, position: number, what: string, cause?: unknown) {
    super(`${file} at ${String(position)}: ${what}`, { cause });
    this.file = file;
    this.position = position;
    this.what = what;
  }
}

/**
 * The data can't be used, but it isn't damaged: a newer version wrote it, or a volume isn't
 * mounted. Nothing may replace it.
 */
export class IntactDataError extends DamageError {}

/** A newer version wrote the data. Code that skips or reports damage must rethrow this. */
export class NewerFormatError extends IntactDataError {
  /** What was found, such as "the checkpoint". */
  readonly subject: string;

  constructor(file: string, position: number, subject: string) {
    super(file, position, `${subject} was written by a newer version of proglog`);
    this.subject = subject;
    this.message = `${file}: ${this.what}. Keep the data, and run that version or a later one.`;
  }
}

/** True for a DamageError, unless the data is merely too new. */
export function isDamage(error: unknown): error is DamageError {
  return error instanceof DamageError && !(error instanceof NewerFormatError);
}

/**
 * True if data is damaged or missing, so that the data of other members may replace it. False if
 * the disk merely fails to read the data, because a later read may succeed.
 */
export function isRepairable(error: unknown): error is DamageError {
  if (!(error instanceof DamageError) || error instanceof IntactDataError) return false;
  return !(error.cause instanceof DiskError) || error.cause.fault === "not-found";
}
