/**
 * Finds the records of a batch that a reader wants.
 *
 * Invariant: a text matches only if all its bytes are in the value of one record.
 */
import {
  nextRecordPosition,
  rawKeyOf,
  recordAttributes,
  recordHeaderBytes,
  textBytesAt,
  valuePosition,
} from "../../record.ts";
import type { Steps } from "../../work-budget.ts";
import type { RecordMatch } from "./keys.ts";

/** The most bytes that are searched in one step, and their cost in the units of `WorkBudget`. */
const windowBytes = 128 * 1024;
const bytesPerWork = 1024;

/** Consecutive matches in a batch, and where their bytes are. */
export type Span = Record<"ordinal" | "count" | "start" | "end", number>;

/** Returns a function that says whether a raw key is wanted. */
export function matcherOf(match: RecordMatch): (rawKey: string) => boolean {
  if ("key" in match) {
    const wanted = rawKeyOf(match.key);
    return (key) => key === wanted;
  }
  const prefix = "keyPrefix" in match ? rawKeyOf(match.keyPrefix) : "";
  return (key) => key.startsWith(prefix);
}

/** Finds the matches among well-formed records. Only the search for a text yields its work. */
export function* spansIn(records: Buffer, match: RecordMatch): Steps<Span[]> {
  const isWanted = "key" in match || "keyPrefix" in match ? matcherOf(match) : undefined;
  const { contains = "" } = match;
  const text = contains === "" ? undefined : new TextFinder(records, contains);
  const spans: Span[] = [];
  for (let start = 0, end = 0, ordinal = 0; start < records.length; start = end, ordinal += 1) {
    end = nextRecordPosition(records, start);
    if (isWanted !== undefined && !hasKey(records, start, isWanted)) continue;
    if (text !== undefined) {
      while (!text.knows(start, end)) {
        const work = text.step();
        if (work > 0) yield work;
      }
      if (!text.endsBy(end)) continue;
    }
    addToSpans(spans, { ordinal, count: 1, start, end });
  }
  return spans;
}

/** Adds later matches. They extend the last span if they follow it directly. */
export function addToSpans(spans: Span[], span: Span): void {
  const last = spans.at(-1);
  if (last?.end === span.start) [last.count, last.end] = [last.count + span.count, span.end];
  else spans.push(span);
}

function hasKey(records: Buffer, position: number, isWanted: (rawKey: string) => boolean): boolean {
  const key = rawKeyAt(records, position);
  return key !== undefined && isWanted(key);
}

/** The raw key of the record at a position; undefined if it has none. */
export function rawKeyAt(records: Buffer, position: number): string | undefined {
  if (((records[position + 4] ?? 0) & recordAttributes.hasKey) === 0) return undefined;
  const start = position + recordHeaderBytes + 2;
  return records.toString("latin1", start, start + textBytesAt(records, start - 2));
}

/**
 * Looks for a text in the values of a batch, which must be asked about in order. It searches across
 * many records at once, because a call of `indexOf` costs more than searching a small value.
 */
class TextFinder {
  readonly #records: Buffer;
  readonly #text: Buffer;
  /** In the current value, the text doesn't start before this position. */
  #at = 0;
  /** True if the text starts at `#at`. */
  #isFound = false;
  /** The bytes that are paid for, but not searched yet. */
  #paidBytes = 0;

  constructor(records: Buffer, text: string) {
    this.#records = records;
    this.#text = Buffer.from(text);
  }

  /** Moves on to a record. @returns False if it takes another `step` to judge its value. */
  knows(start: number, end: number): boolean {
    if (this.#at >= end) return true;
    const valueAt = valuePosition(this.#records, start, end);
    if (this.#at < valueAt) [this.#at, this.#isFound] = [valueAt, false];
    return this.#isFound || this.#at + this.#text.length > end;
  }

  /** True if the value of the current record, which ends there, has the text. */
  endsBy(end: number): boolean {
    return this.#isFound && this.#at + this.#text.length <= end;
  }

  /** Searches on, or else returns the work that the caller must ask for first. */
  step(): number {
    if (this.#paidBytes <= 0) {
      this.#paidBytes = Math.min(windowBytes, this.#records.length - this.#at);
      return this.#paidBytes / bytesPerWork;
    }
    const end = this.#at + this.#paidBytes + this.#text.length - 1;
    const found = this.#records.subarray(this.#at, end).indexOf(this.#text);
    this.#isFound = found >= 0;
    const passed = this.#isFound ? found : this.#paidBytes;
    this.#at += passed;
    this.#paidBytes -= passed;
    return 0;
  }
}
