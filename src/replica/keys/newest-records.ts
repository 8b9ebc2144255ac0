/**
 * Keeps the newest records of recently used keys in memory, so that `last()` needs neither the
 * index nor the disk.
 *
 * Appends and reads copy their records into the younger of two generations. When that is full, the
 * older one is dropped. An append costs only the copy, because reads list its keys later.
 *
 * Invariant: a record is returned only if every later append to its log has been listed, and the
 * log hasn't been rewritten or replaced since.
 */
import { eachKey, nextRecordPosition, rawKeyOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";

/** About how much of the heap a listed record takes. */
const overheadBytes = 160;
/** A read lists batches until it has seen this many records. If more are left, it's a miss. */
const listedMax = 2048;

/** Where a record is in a copied batch. */
interface Place {
  readonly batch: RecordBatch;
  readonly ordinal: number;
  readonly position: number;
}

/** What one generation has of a log. */
interface Part {
  /** By `rawKeyOf`. */
  readonly places: Map<string, Place>;
  /** The batches whose keys aren't in `places` yet, oldest first. */
  readonly unlisted: RecordBatch[];
}

/** An unbroken series of appends to a log. */
interface Series {
  endOffset: number;
  young: Part;
  old: Part;
}

type Logs = Pick<CommitLogs, "boundsOf" | "onRewritten" | "replacedCount">;

const newPart = (): Part => ({ places: new Map(), unlisted: [] });

export class NewestRecords {
  readonly #logs: Logs;
  readonly #generationBytes: number;
  readonly #series = new Map<number, Series>();
  /** The young generation's copies. One buffer for all keeps them out of Node's shared pool. */
  #bytes: Buffer | undefined;
  #usedBytes = 0;
  #recordCount = 0;
  #replacedCount = 0;

  constructor(logs: Logs, bytesMax: number) {
    this.#logs = logs;
    this.#generationBytes = Math.floor(bytesMax / 2);
    logs.onRewritten(({ log }) => this.#series.delete(log));
  }

  /** Call this after an erasure, so that memory doesn't keep its records either. */
  clear(): void {
    this.#series.clear();
    this.#bytes = undefined;
  }

  /** Notes an append. One that would displace most others breaks its log's series instead. */
  add(log: number, batch: RecordBatch): void {
    const copy = this.#copy(batch);
    if (copy === undefined) return;
    const series = this.#seriesOf(log, batch.offset);
    series.endOffset += batch.count;
    series.young.unlisted.push(copy);
  }

  /** @returns The key's newest record, or undefined if the index must be asked. */
  find(log: number, key: string): RecordBatch | undefined {
    const { startOffset, endOffset } = this.#logs.boundsOf(log);
    const { young, old } = this.#seriesOf(log, endOffset);
    const rawKey = rawKeyOf(key);
    if (!list(young)) return undefined;
    const recent = young.places.get(rawKey);
    const place = recent ?? (list(old) ? old.places.get(rawKey) : undefined);
    if (place === undefined) return undefined;
    const { batch, ordinal, position } = place;
    const offset = batch.offset + ordinal;
    if (offset < startOffset) return undefined;
    const records = batch.records.subarray(position, nextRecordPosition(batch.records, position));
    const record = { offset, count: 1, timestampMs: batch.timestampMs, records };
    if (recent === undefined) this.keeperFor(log, key)(record);
    return record;
  }

  /**
   * Call this before looking up a key's newest record elsewhere.
   *
   * @returns A function that keeps the record, unless a newer one may have been appended meanwhile.
   */
  keeperFor(log: number, key: string): (record: RecordBatch) => void {
    const { young } = this.#seriesOf(log, this.#logs.boundsOf(log).endOffset);
    return (record) => {
      const rawKey = rawKeyOf(key);
      const batch = this.#copy(record);
      if (batch === undefined || this.#series.get(log)?.young !== young) return;
      // If an unlisted batch has the key, listing it replaces this record.
      if (!young.places.has(rawKey)) young.places.set(rawKey, { batch, ordinal: 0, position: 0 });
    };
  }

  #seriesOf(log: number, endOffset: number): Series {
    if (this.#replacedCount !== this.#logs.replacedCount) this.#series.clear();
    this.#replacedCount = this.#logs.replacedCount;
    const known = this.#series.get(log);
    if (known?.endOffset === endOffset) return known;
    const series = { endOffset, young: newPart(), old: newPart() };
    this.#series.set(log, series);
    return series;
  }

  #copy({ offset, count, timestampMs, records }: RecordBatch): RecordBatch | undefined {
    const costBytes = records.length + count * overheadBytes;
    if (costBytes > this.#generationBytes / 2) return undefined;
    const usedBytes = this.#usedBytes + this.#recordCount * overheadBytes;
    if (usedBytes + costBytes > this.#generationBytes) this.#age();
    this.#bytes ??= Buffer.allocUnsafeSlow(this.#generationBytes);
    const start = this.#usedBytes;
    this.#usedBytes += records.copy(this.#bytes, start);
    this.#recordCount += count;
    return { offset, count, timestampMs, records: this.#bytes.subarray(start, this.#usedBytes) };
  }

  /** Drops the old generation, and starts a new one. */
  #age(): void {
    for (const [log, series] of this.#series) {
      const { places, unlisted } = (series.old = series.young);
      series.young = newPart();
      if (places.size + unlisted.length === 0) this.#series.delete(log);
    }
    this.#bytes = undefined;
    this.#usedBytes = this.#recordCount = 0;
  }
}

/** Lists the keys of some of a part's batches. @returns True if none is left. */
function list({ places, unlisted }: Part): boolean {
  let batchCount = 0;
  let recordCount = 0;
  for (const batch of unlisted) {
    if (recordCount >= listedMax) break;
    eachKey(batch.records, (key, ordinal, position) => {
      places.set(key, { batch, ordinal, position });
    });
    batchCount += 1;
    recordCount += batch.count;
  }
  if (batchCount > 0) unlisted.splice(0, batchCount);
  return unlisted.length === 0;
}
