/**
 * The keys of the newest records of a log, for its index by key. They are in memory until they are
 * written as a run (key-run.ts).
 */
import { present } from "../../common/assert.js";
import { eachKey } from "../../common/record.js";
import type { RecordBatch } from "../../common/record.js";
import { indexedKey, markOf } from "./key-run.js";
import type { KeyRow, MarkedRange } from "./key-run.js";

/** Minimum number of rows in each part that `rows` returns, except the last one. */
const partRows = 1024;

export class RecentKeys implements MarkedRange {
  readonly from: number;
  #to: number;
  #rowCount = 0;
  #last: RecordBatch | undefined;
  /** The offsets of each key, in ascending order. */
  readonly #offsets = new Map<string, number[]>();

  constructor(from: number) {
    this.from = from;
    this.#to = from;
  }

  get to(): number {
    return this.#to;
  }

  /** The mark of the last batch that was added. There must be one. */
  get mark(): number {
    return markOf(present(this.#last, "a batch was added"));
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
    this.#last = batch;
  }

  /** The offsets of records with the key, in ascending order. */
  offsetsOf(key: string): readonly number[] {
    return this.#offsets.get(key) ?? [];
  }

  /** All rows, by key and then by offset. */
  *rows(): Generator<readonly KeyRow[]> {
    let part: KeyRow[] = [];
    for (const key of [...this.#offsets.keys()].sort()) {
      for (const offset of this.offsetsOf(key)) part.push({ key, offset });
      if (part.length < partRows) continue;
      yield part;
      part = [];
    }
    yield part;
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
