/**
 * Limits the memory for records that wait for the readers of one port (ADR-0071).
 *
 * The size of records is known only once they are read. So a reader first takes one of a limited
 * number of places, and exchanges it for a share of the bytes when its first records are there. It
 * keeps that share until it has caught up. If others need the share of a reader that takes nothing,
 * that reader is cut off. Readers of small records at the end of a log need no share.
 *
 * A reader that waits for the bucket loses its place as soon as another reader needs one.
 */
import type { Clock } from "../../common/clock.js";
import type { LogRecord, RecordBatch } from "../../common/record.js";
import type { LogService, ReadOptions, StreamRequest } from "../api.js";
import { Round } from "../records/tails.js";
import type { Delivery } from "../records/tails.js";
import { SharePool } from "./share-pool.js";
import type { Share } from "./share-pool.js";

/** Records are in memory as they are stored, as they are encoded, and as they are sent. */
const copies = 3;
/** What a stream reads at once. */
const readBytes = 256 * 1024;
/** An answer of up to this size needs no share. */
export const freeBytesMax = 16 * 1024;
/** There is one place for this many bytes of the limit. */
const placeBytes = 2 * 1024 * 1024;

export interface MeteredReader {
  readonly log: Pick<LogService, "bounds">;
  /** Aborts when the call is over. */
  readonly signal: AbortSignal;
  /** Ends the call at once, and drops what it has buffered. */
  readonly cut: () => void;
}

type Deliveries = AsyncGenerator<Delivery, void, undefined>;
type Read<T> = (beforeCold?: ReadOptions["beforeCold"]) => T;
type Range = Pick<StreamRequest, "from" | "follow" | "match">;

export class ReaderMemory {
  readonly #clock: Clock;
  readonly #isLimited: boolean;
  readonly #places: SharePool;
  readonly #bytes: SharePool;

  /** @param bytesMax Without it, only the number of readers limits their memory. */
  constructor(clock: Clock, bytesMax = Infinity) {
    this.#clock = clock;
    this.#isLimited = bytesMax < Infinity;
    this.#places = new SharePool(clock, Math.ceil(bytesMax / placeBytes));
    this.#bytes = new SharePool(clock, bytesMax);
  }

  /** Reads one record, and counts it until the call is over. @throws ProglogError `overloaded` */
  async record(
    reader: MeteredReader,
    offset: number,
    read: Read<Promise<LogRecord>>,
  ): Promise<LogRecord> {
    if (offset >= reader.log.bounds().endOffset) return read();
    return this.answer(reader, read, ({ value }) => value.length);
  }

  /** Makes an answer, and counts it until the call is over. @throws ProglogError `overloaded` */
  async answer<T>(
    { signal, cut }: Omit<MeteredReader, "log">,
    read: Read<Promise<T>>,
    sizeOf: (answer: T) => number,
  ): Promise<T> {
    if (!this.#isLimited) return read();
    const place = await this.#places.take(1, signal);
    try {
      const answer = await read(this.#beforeCold(place));
      if (sizeOf(answer) <= freeBytesMax) return answer;
      const share = await this.#take(sizeOf(answer), place, signal);
      share.onLost = cut;
      if (signal.aborted) this.#bytes.give(share);
      else signal.addEventListener("abort", () => this.#bytes.give(share), { once: true });
      return answer;
    } finally {
      this.#places.give(place);
    }
  }

  /** Runs a read that keeps too little to need a share. @throws ProglogError `overloaded` */
  async briefly<T>(signal: AbortSignal, read: () => Promise<T>): Promise<T> {
    const place = this.#isLimited ? await this.#places.take(1, signal) : undefined;
    try {
      return await read();
    } finally {
      this.#places.give(place);
    }
  }

  /** Passes a stream on, and counts what it holds. @throws ProglogError `overloaded` */
  stream(reader: MeteredReader, range: Range, open: Read<Deliveries>): Deliveries {
    return this.#isLimited ? this.#metered(reader, range, open) : open();
  }

  async *#metered(
    { log, signal, cut }: MeteredReader,
    range: Range,
    open: Read<Deliveries>,
  ): Deliveries {
    const isIdle = startsAtEnd(range, log.bounds().endOffset);
    let place = isIdle ? undefined : await this.#places.take(1, signal);
    let share: Share | undefined;
    try {
      for await (const delivery of open(place && this.#beforeCold(place))) {
        // With a filter, the records ahead say nothing about what the reader will get.
        const endOffset = range.match === undefined ? log.bounds().endOffset : 0;
        const bytes = delivery instanceof Round ? 0 : bytesOf(delivery, endOffset);
        if (share === undefined || !this.#covers(share, bytes)) {
          this.#bytes.give(share);
          share = bytes > freeBytesMax ? await this.#take(bytes, place, signal) : undefined;
        }
        this.#places.give(place);
        place = undefined;
        this.#move(share, cut);
        yield delivery;
        // From here on the reader waits for the log, which is no reason to cut it off.
        this.#move(share, undefined);
        if (delivery instanceof Round || delivery.offset + delivery.count >= endOffset) {
          this.#bytes.give(share);
        }
      }
    } finally {
      this.#places.give(place);
      this.#bytes.give(share);
    }
  }

  #beforeCold(place: Share): ReadOptions["beforeCold"] {
    return async (late) => {
      // A gateway only guesses. Under load, all its readers would lose their places.
      if (late === undefined && this.#places.holds(place)) this.#places.yieldToOthers(place);
      return Promise.resolve();
    };
  }

  /** A slow read may have lost its place. Nothing counts its records then, so it must not wait. */
  async #take(bytes: number, place: Share | undefined, signal: AbortSignal): Promise<Share> {
    if (place !== undefined) place.movedMs = Infinity;
    return this.#bytes.take(
      copies * bytes,
      signal,
      place === undefined || this.#places.holds(place),
    );
  }

  /** A share may be somewhat off, so that a reader doesn't line up again for each batch. */
  #covers(share: Share, bytes: number): boolean {
    const ratio = (copies * bytes) / share.amount;
    return this.#bytes.holds(share) && ratio > 0.1 && ratio < 1.25;
  }

  #move(share: Share | undefined, onLost: Share["onLost"]): void {
    if (share === undefined) return;
    share.movedMs = this.#clock.now();
    share.onLost = onLost;
  }
}

function startsAtEnd({ from, follow }: Range, endOffset: number): boolean {
  if (!follow) return false;
  return from.kind === "latest" || (from.kind === "offset" ? from.offset : 0) >= endOffset;
}

/** The size of a batch, or an estimate of the read that it is a part of. */
function bytesOf({ offset, count, records }: RecordBatch, endOffset: number): number {
  const aheadBytes = ((endOffset - offset) * records.length) / Math.max(1, count);
  return Math.ceil(Math.max(records.length, Math.min(readBytes, aheadBytes)));
}
