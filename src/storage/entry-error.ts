/**
 * The error for an intact entry that can't be applied. All members apply the same entries, so it
 * may stop every node at every start (ADR-0016).
 */
import { InvariantError } from "../common/assert.ts";
import { errorText, isError } from "../common/realms.ts";
import { frameKinds, readHeader } from "./frame.ts";

/** The page that says what to do. */
export const badEntryPage = "docs/operate/damage.md#an-entry-stops-every-node";

/** An entry that can't be applied. */
export interface BadEntry {
  readonly index: number;
  /** A name in `frameKinds`. */
  readonly kind: string;
  /** The message of the failure. */
  readonly what: string;
}

/** Applying an entry has failed, perhaps halfway. The state must not be used or saved. */
export class EntryError extends InvariantError {
  readonly entry: BadEntry;

  constructor(index: number, kind: string, cause: unknown) {
    const entry = { index, kind, what: errorText(cause) };
    super(`${badEntryText(entry)} See ${badEntryPage}`, { cause });
    this.entry = entry;
    // A report of the bug needs the place where it happened.
    if (isError(cause)) this.stack = `${this.message}\n${cause.stack ?? ""}`;
  }
}

/** One sentence that names the entry and the failure. */
export function badEntryText({ index, kind, what }: BadEntry): string {
  return `Entry ${index} of kind ${kind} can't be applied (${what}).`;
}

/** The name of a command's kind. */
export function kindNameOf(frame: Buffer): string {
  const { kind } = readHeader(frame, 0) ?? {};
  return Object.entries(frameKinds).find(([, number]) => number === kind)?.[0] ?? "unknown";
}
