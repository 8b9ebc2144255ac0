/**
 * Fills a page with records until a limit is reached. The first record is always added, whatever
 * its size. Holes are left out.
 */
import type { Steps } from "../../common/work-budget.ts";
import {
  batchWork,
  decodeFrom,
  isHole,
  nextRecordPosition,
  slicesOf,
} from "../../common/record.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import { pieceBytes } from "../../storage/record-cuts.ts";
import type { ListRequest } from "../api.ts";

const sliceCount = 1024;
/** A page with at most this many records and few bytes reads pieces instead of whole frames. */
const fewCount = 32;

export class PageFill {
  readonly records: LogRecord[] = [];
  /** Where the next page starts: after the last record or hole, or at a later progress marker. */
  next: number | undefined;
  readonly #limits: Pick<ListRequest, "limit" | "bytesMax">;
  #bytesLeft: number;

  constructor(limits: Pick<ListRequest, "limit" | "bytesMax">) {
    this.#limits = limits;
    this.#bytesLeft = limits.bytesMax;
  }

  /** How many bytes the next read should ask for. */
  get wantedBytes(): number {
    const { limit, bytesMax } = this.#limits;
    const isSmall = limit <= fewCount && bytesMax - this.#bytesLeft <= 2 * pieceBytes;
    return Math.min(this.#bytesLeft, isSmall ? pieceBytes : Infinity);
  }

  get isFull(): boolean {
    return this.records.length >= this.#limits.limit || this.#bytesLeft <= 0;
  }

  /** Adds the records that fit. If one doesn't, the page is full. */
  *add(batches: readonly RecordBatch[]): Steps<void> {
    for (const batch of batches) {
      for (const slice of slicesOf(batch, sliceCount)) {
        if (this.isFull) return;
        yield batchWork(slice) / 4;
        if (isHole(slice)) this.next = slice.offset + slice.count;
        else this.#add(slice);
      }
    }
  }

  #add(batch: RecordBatch): void {
    let [ordinal, at] = [0, 0];
    for (; ordinal < batch.count && !this.isFull; ordinal += 1) {
      const end = nextRecordPosition(batch.records, at);
      this.#bytesLeft -= end - at;
      if (this.records.length > 0 && this.#bytesLeft < 0) break;
      this.records.push(decodeFrom(batch, ordinal, at));
      at = end;
    }
    if (ordinal > 0 || batch.count === 0) this.next = batch.offset + ordinal;
  }
}
