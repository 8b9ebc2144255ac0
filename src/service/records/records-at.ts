/**
 * Reads the records at given offsets, in the order of those offsets, for a page of keys or of a
 * history. Offsets that are close together share a read, and several reads run at once.
 *
 * Invariant: the error of a read is thrown only when the caller asks for the affected record.
 */
import { countBefore } from "../../common/binary-search.ts";
import { batchWork, decodeFrom, isHole, nextRecordPosition } from "../../common/record.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import type { Lane } from "../../common/work-budget.ts";
import { pieceBytes } from "../../storage/record-cuts.ts";

export interface RecordSource {
  /** Reads the batches from an offset on; undefined if the offset has been trimmed. */
  readonly read: (offset: number, bytesMax: number) => Promise<RecordBatch[] | undefined>;
  readonly lane: Pick<Lane, "take">;
}

export interface SizedRecord {
  /** A copy of the record, which doesn't keep a larger buffer in memory. */
  readonly record: LogRecord;
  /** Size of the encoded record. */
  readonly bytes: number;
}

/** A read planned for the offset `first`. It starts at `low`, and may serve nearby offsets too. */
interface Read {
  readonly first: number;
  low: number;
  isShared: boolean;
}

/** The read-ahead limits: concurrent reads, and upcoming offsets to consider for them. */
const ahead = { reads: 8, offsets: 256 };
/** Offsets that are less than this far apart may be in one piece of a segment. */
const nearCount = 128;
/** Nothing is read ahead while this many bytes wait for the caller. */
const heldBytesMax = 256 * 1024;
/** The maximum number of records to scan in a large batch, which has no random access. */
const walkedMax = 4096;
/** The cost of a read, in the units of `WorkBudget`. */
const readWork = 10;

export class RecordsAt {
  readonly #source: RecordSource;
  readonly #offsets: readonly number[];
  readonly #ascending: readonly number[];
  readonly #unread: Set<number>;
  /** Records that the caller hasn't taken yet, each as a batch of its own. */
  readonly #held = new Map<number, RecordBatch>();
  #heldBytes = 0;
  #takenCount = 0;
  #hasFailed = false;

  /** @param offsets Must not contain duplicates. */
  constructor(source: RecordSource, offsets: readonly number[]) {
    this.#source = source;
    this.#offsets = offsets;
    this.#ascending = offsets.toSorted((one, other) => one - other);
    this.#unread = new Set(offsets);
  }

  /** The record at the next offset; undefined if it has been removed or trimmed. */
  async next(): Promise<SizedRecord | undefined> {
    const offset = this.#offsets[this.#takenCount] ?? -1;
    while (this.#unread.has(offset)) await this.#readFor(offset);
    this.#takenCount += 1;
    const batch = this.#held.get(offset);
    const turn = this.#source.lane.take(batch === undefined ? 1 / 8 : batchWork(batch));
    if (turn !== undefined) await turn;
    if (batch === undefined) return undefined;
    this.#held.delete(offset);
    this.#heldBytes -= batch.records.length;
    return { record: decodeFrom(batch, 0, 0), bytes: batch.records.length };
  }

  async #readFor(offset: number): Promise<void> {
    const isAlone = this.#hasFailed || this.#heldBytes >= heldBytesMax;
    const reads = isAlone ? [{ first: offset, low: offset, isShared: false }] : this.#plan();
    await this.#source.lane.take(reads.length * readWork);
    const results = await Promise.allSettled(reads.map(async (read) => this.#read(read)));
    for (const [at, result] of results.entries()) {
      if (result.status === "fulfilled") continue;
      if (reads[at]?.low === offset) throw result.reason;
      this.#hasFailed = true;
    }
  }

  #plan(): Read[] {
    const reads: Read[] = [];
    for (const offset of this.#offsets.slice(this.#takenCount, this.#takenCount + ahead.offsets)) {
      if (!this.#unread.has(offset)) continue;
      const near = reads.find(({ first }) => Math.abs(first - offset) < nearCount);
      if (near !== undefined) [near.low, near.isShared] = [Math.min(near.low, offset), true];
      else if (reads.length === ahead.reads) break;
      else reads.push({ first: offset, low: offset, isShared: false });
    }
    return reads;
  }

  async #read({ low, isShared }: Read): Promise<void> {
    const batches = await this.#source.read(low, isShared ? pieceBytes : 1);
    for (const batch of batches ?? []) this.#pick(batch, low);
    this.#unread.delete(low);
  }

  /** Keeps the wanted records of a batch. The one at `low` is kept even if too much is held. */
  #pick(batch: RecordBatch, low: number): void {
    const { records, timestampMs } = batch;
    const end = batch.offset + (isHole(batch) ? batch.count : Math.min(batch.count, walkedMax));
    let [passed, position] = [batch.offset, 0];
    for (let at = countBefore(this.#ascending, (one) => one < batch.offset); ; at += 1) {
      const offset = this.#ascending[at] ?? end;
      if (offset >= end || (offset !== low && this.#heldBytes >= heldBytesMax)) return;
      if (!this.#unread.delete(offset) || isHole(batch)) continue;
      for (; passed < offset; passed += 1) position = nextRecordPosition(records, position);
      // Copy the record, because a view would keep the whole read buffer in memory.
      const own = Buffer.from(records.subarray(position, nextRecordPosition(records, position)));
      this.#held.set(offset, { offset, count: 1, timestampMs, records: own });
      this.#heldBytes += own.length;
    }
  }
}
