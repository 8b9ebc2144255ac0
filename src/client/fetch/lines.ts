/**
 * Classifies the lines of an NDJSON stream for a reader: new records, records that it has passed,
 * and progress without a record.
 *
 * Invariant: the new records are in order. They have no gap, unless the stream is by key or the log
 * has holes.
 */
import { parseJson } from "../../common/text/parse-json.js";
import type { Fingerprint } from "../core/consumers/bookmark.js";
import { parseRecord, progressOf } from "./record.js";
import type { HttpConsumedRecord } from "./record.js";

/** The contents of some lines of a stream. */
export interface Lines {
  /** The records that come next, without stubs. */
  readonly records: readonly HttpConsumedRecord[];
  /** Where the reader stands after them. */
  readonly next: number;
  /** The fingerprint of the last record, which may be a stub. */
  readonly mark: Fingerprint | undefined;
  /** The offsets of records that the reader had passed already. */
  readonly passed: readonly number[];
  /** The offset of a record that came too early. The lines from there on are left out. */
  readonly gapEnd: number | undefined;
}

/** Why offsets may be missing from a stream. */
interface GapCauses {
  readonly isByKey: boolean;
  readonly hasHoles: boolean;
}

/** Reads the lines for a reader that stands at `from`. @throws SyntaxError, ProglogError */
export function linesFrom(lines: readonly string[], from: number, jumps: GapCauses): Lines {
  const { isByKey, hasHoles } = jumps;
  const records: HttpConsumedRecord[] = [];
  const passed: number[] = [];
  let next = from;
  let last: HttpConsumedRecord | undefined;
  let lastLine = "";
  let gapEnd: number | undefined;
  for (const line of lines) {
    const shown = parseJson(line);
    const progress = isByKey ? progressOf(shown) : undefined;
    if (progress !== undefined) {
      next = Math.max(next, progress);
      continue;
    }
    const record = parseRecord(line, shown);
    if (record.offset > next && !isByKey && !hasHoles) {
      gapEnd = record.offset;
      break;
    }
    if (record.offset < next) {
      passed.push(record.offset);
      continue;
    }
    if (record.isRemoved !== true) records.push(record);
    next = record.offset + 1;
    last = record;
    lastLine = line;
  }
  return { records, next, mark: last && fingerprintOf(lastLine, last), passed, gapEnd };
}

/**
 * Makes the fingerprint of a record from its JSON. The digest comes from this text, because the
 * program may change the record. It has only the message, because a later release may add
 * other fields.
 *
 * @throws SyntaxError, ProglogError
 */
export function fingerprintOf(text: string, record = parseRecord(text)): Fingerprint {
  const { offset, timestampMs, isRemoved } = record;
  const digest = (): string => JSON.stringify((parseJson(text) as { message: unknown }).message);
  return { offset, timestampMs, digest, isRemoved };
}

/** Splits records at the holes between them. */
export function runsOf(records: readonly HttpConsumedRecord[]): HttpConsumedRecord[][] {
  const starts = records.flatMap(({ offset }, at) =>
    records[at - 1]?.offset === offset - 1 ? [] : [at],
  );
  return starts.map((start, nth) => records.slice(start, starts[nth + 1]));
}
