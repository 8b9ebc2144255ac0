/**
 * The keys of the newest records of a log, for its index by key. They are in memory until they are
 * written as a run (key-run.ts).
 */
import { eachKey } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import { encodeRows, indexedKey } from "./key-rows.js";
import type { KeyRow } from "./key-rows.js";
import { markOf } from "./key-run.js";
import type { MarkedRange } from "./run-file.js";

/** Minimum number of rows in each part that `rows` returns, except the last one. */
const partRows = 1024;

export class RecentKeys implements MarkedRange {
  readonly from: number;
  /** That of the log when the first batch was added. */
  generation = 0;
  #to: number;
  #rowCount = 0;
  #mark = 0;
  /** The offsets of each key, in ascending order. */
  readonly #offsets = new Map<string, number[]>();

  constructor(from: number) {
    this.from = from;
    this.#to = from;
  }

  get to(): number {
    return this.#to;
  }

  /** The mark of the last batch that was added. */
  get mark(): number {
    return this.#mark;
  }

  /** Number of records with a key. */
  get rowCount(): number {
    return this.#rowCount;
  }

  /** Adds the batch that comes next. */
  add(batch: RecordBatch): void {
    const { offset, count, records } = batch;
    eachKey(records, (rawKey, ordinal) => {
      const key = indexedKey(rawKey);
      const known = this.#offsets.get(key);
      if (known === undefined) this.#offsets.set(key, [offset + ordinal]);
      else known.push(offset + ordinal);
      this.#rowCount += 1;
    });
    this.#to = offset + count;
    // Keeping the batch for this would keep its whole entry in memory.
    this.#mark = markOf(batch);
  }

  /** The offsets of records with the key, in ascending order. */
  offsetsOf(key: string): readonly number[] {
    return this.#offsets.get(key) ?? [];
  }

  /** All rows, by key and then by offset. */
  *rows(): Generator<Buffer> {
    let part: KeyRow[] = [];
    for (const key of [...this.#offsets.keys()].sort()) {
      for (const offset of this.offsetsOf(key)) part.push({ key, offset });
      if (part.length < partRows) continue;
      yield encodeRows(part);
      part = [];
    }
    yield encodeRows(part);
  }

  /** The offsets of records whose keys start with `prefix`, in any order. */
  offsetsWith(prefix: string): number[] {
    const found: number[] = [];
    for (const [key, offsets] of this.#offsets) {
      if (key.startsWith(prefix)) for (const offset of offsets) found.push(offset);
    }
    return found;
  }
}
