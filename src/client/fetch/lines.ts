/**
 * Sorts the lines of a stream over HTTP by what they mean for a reader: new records, records that
 * it has passed, and progress without a record.
 *
 * Invariant: the new records are in order. Unless the stream is by key, they have no gap.
 */
import type { Mark } from "../core/loops/bookmark.js";
import { progressOf, recordOf } from "./record.js";
import type { HttpConsumedRecord } from "./record.js";

/** The contents of some lines of a stream. */
export interface Lines {
  /** The records that come next. */
  readonly records: readonly HttpConsumedRecord[];
  /** Where the reader stands after them. */
  readonly next: number;
  /** The mark of the last of them. */
  readonly mark: Mark | undefined;
  /** The offsets of records that the reader had passed already. */
  readonly passed: readonly number[];
  /** The offset of a record that came too early. The lines from there on are left out. */
  readonly gapEnd: number | undefined;
}

/** Reads the lines for a reader that stands at `from`. @throws SyntaxError, ProglogError */
export function linesFrom(lines: readonly string[], from: number, isByKey: boolean): Lines {
  const records: HttpConsumedRecord[] = [];
  const passed: number[] = [];
  let next = from;
  let lastLine = "";
  let gapEnd: number | undefined;
  for (const line of lines) {
    const shown: unknown = JSON.parse(line);
    const progress = isByKey ? progressOf(shown) : undefined;
    if (progress !== undefined) {
      next = Math.max(next, progress);
      continue;
    }
    const record = recordOf(shown);
    if (record.offset > next && !isByKey) {
      gapEnd = record.offset;
      break;
    }
    if (record.offset < next) {
      passed.push(record.offset);
      continue;
    }
    records.push(record);
    next = record.offset + 1;
    lastLine = line;
  }
  const last = records.at(-1);
  return { records, next, mark: last && markOf(lastLine, last), passed, gapEnd };
}

/**
 * Makes the mark of a record from its JSON. The digest comes from this text, because the program
 * may change the record. It has only the message, because releases differ in the other fields.
 *
 * @throws SyntaxError, ProglogError
 */
export function markOf(text: string, { offset, timestampMs } = recordOf(JSON.parse(text))): Mark {
  const digest = (): string => JSON.stringify((JSON.parse(text) as { message: unknown }).message);
  return { offset, timestampMs, digest };
}
