/**
 * The keys of the newest records of a log, for its index by key. They are in memory until they are
 * written as a run (key-run.ts).
 */
import { countBefore } from "../../common/binary-search.ts";
import { eachKey } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { SegmentKeys } from "../bucket/segment-keys.ts";
import { encodeRows } from "./key-rows.ts";
import type { KeyRow, KeyWalk } from "./key-rows.ts";
import { markOf } from "./key-run.ts";
import type { KeyWidth } from "./key-width.ts";
import type { MarkedRange } from "./run-file.ts";

/** Minimum number of rows in each part that `rows` returns, except the last one. */
const partRows = 1024;
/** Up to this many new keys are inserted among the sorted ones. With more, sorting is quicker. */
const insertedMax = 256;
/** A longer key takes about twice the memory of a short one. */
const shortKeyBytesMax = 128;

export class RecentKeys implements MarkedRange {
  readonly from: number;
  /** That of the log when the first batch was added. */
  generation = 0;
  readonly #width: KeyWidth;
  #to: number;
  #rowCount = 0;
  #longKeyCount = 0;
  #mark = 0;
  /** The offsets of each key, in ascending order. */
  readonly #offsets = new Map<string, number[]>();
  /** The keys that existed at the last walk, in order. */
  readonly #sorted: string[] = [];
  /** Yields the keys that `#sorted` lacks. An iterator of a Map also sees later entries. */
  #unsorted: Iterator<string, undefined> | undefined;

  constructor(from: number, width: KeyWidth) {
    this.#width = width;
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

  /** `rowCount`, with each long key counted once more. */
  get memoryCount(): number {
    return this.#rowCount + this.#longKeyCount;
  }

  /** Adds the batch that comes next. */
  add(batch: RecordBatch): void {
    const { offset, count, records } = batch;
    eachKey(records, (rawKey, ordinal) =>
      this.#addRow(this.#width.indexedKey(rawKey), offset + ordinal),
    );
    this.#to = offset + count;
    // Keeping the batch for this would keep its whole entry in memory.
    this.#mark = markOf(batch);
  }

  /** Adds the keys of the evicted records that come next. Their mark is never compared. */
  addNoted({ rows, to }: SegmentKeys): void {
    for (const { key, offset } of rows) this.#addRow(key, offset);
    [this.#to, this.#mark] = [to, 0];
  }

  #addRow(key: string, offset: number): void {
    const known = this.#offsets.get(key);
    if (known === undefined) this.#offsets.set(key, [offset]);
    else known.push(offset);
    this.#rowCount += 1;
    if (known === undefined && key.length > shortKeyBytesMax) this.#longKeyCount += 1;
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

  /** Number of keys that the next walk has to sort. */
  get unsortedCount(): number {
    return this.#offsets.size - this.#sorted.length;
  }

  /** The newest rows of the first `count` keys of a walk, among those that pass the filter. */
  walk(walk: KeyWalk, count: number, filter?: (key: string) => boolean): KeyRow[] {
    const keys = this.#sortedKeys();
    const first = countBefore(keys, (key) => key < walk.low);
    const end = countBefore(keys, (key) => key < walk.high);
    const rows: KeyRow[] = [];
    for (let nth = first; nth < end && rows.length < count; nth += 1) {
      const key = keys[walk.reverse ? first + end - 1 - nth : nth] ?? "";
      if (filter?.(key) === false) continue;
      const offset = this.offsetsOf(key).findLast((one) => one < walk.to);
      if (offset !== undefined) rows.push({ key, offset });
    }
    return rows;
  }

  #sortedKeys(): readonly string[] {
    const [sorted, count] = [this.#sorted, this.unsortedCount];
    this.#unsorted ??= this.#offsets.keys();
    for (let nth = 0; nth < count; nth += 1) {
      const { value: key = "" } = this.#unsorted.next();
      if (count > insertedMax) sorted.push(key);
      else
        sorted.splice(
          countBefore(sorted, (one) => one < key),
          0,
          key,
        );
    }
    return count > insertedMax ? sorted.sort() : sorted;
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
