/**
 * Encodes the appends in a page of idempotency keys as text
 * (docs/internals/formats.md#idempotency-keys).
 *
 * Each append is written as its difference from the one before it, so most take a few characters.
 * The size of this text decides how long a snapshot takes.
 */
import { assert } from "../common/assert.ts";
import type { IdempotencyPageRow } from "../storage/checkpoint/rows.ts";

export interface KeyAppend {
  readonly timestampMs: number;
  readonly position: number;
  readonly offset: number;
  readonly count: number;
}

const radix = 36;

/** The baseline from which the first append of a page is delta-encoded. */
export function startOf({ timestampMs, position }: IdempotencyPageRow): KeyAppend {
  return { timestampMs, position, offset: 0, count: 0 };
}

export function appendText(append: KeyAppend, before: KeyAppend): string {
  const distance = append.position - before.position;
  const fields = [
    append.timestampMs - before.timestampMs,
    distance - before.count,
    append.offset - before.offset - distance,
    append.count - 1,
  ];
  while (fields.at(-1) === 0) fields.pop();
  return `${fields.map((field) => field.toString(radix)).join()};`;
}

export function appendsIn(row: IdempotencyPageRow): KeyAppend[] {
  let last = startOf(row);
  return row.appends
    .split(";")
    .slice(0, -1)
    .map((text) => {
      const fields = text === "" ? [] : text.split(",").map((one) => Number.parseInt(one, radix));
      assert(fields.every(Number.isSafeInteger), "a remembered append consists of integers");
      const [laterMs = 0, gap = 0, shift = 0, more = 0] = fields;
      const distance = last.count + gap;
      last = {
        timestampMs: last.timestampMs + laterMs,
        position: last.position + distance,
        offset: last.offset + shift + distance,
        count: more + 1,
      };
      return last;
    });
}
