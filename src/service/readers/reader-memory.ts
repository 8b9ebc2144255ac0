/**
 * Limits the memory of the records that are buffered for the readers of one port (ADR-0071).
 *
 * The size of records is known only once they are read. So a reader first takes one of a limited
 * number of permits, and exchanges it for a share of the bytes when its first records arrive. It
 * keeps that share until it has caught up. A stalled reader is cut off if others need its share.
 * Readers of small records at the end of a log need no share.
 *
 * A reader that waits for the bucket loses its permit as soon as another reader needs one.
 */
import type { Clock } from "../../common/clock.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import type { LogService, ReadOptions, StreamRequest } from "../api.ts";
import { Round } from "../records/tails.ts";
import type { Delivery } from "../records/tails.ts";
import { SharePool } from "./share-pool.ts";
import type { Share } from "./share-pool.ts";

/** A record is in memory three times: as stored, as encoded, and as sent. */
const copies = 3;
/** What a stream reads at once. */
const readBytes = 256 * 1024;
/** An answer of up to this size needs no share. */
export const freeBytesMax = 16 * 1024;
/** There is one permit for this many bytes of the limit. */
const bytesPerPermit = 2 * 1024 * 1024;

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
  readonly #permits: SharePool;
  readonly #bytes: SharePool;

  /** @param bytesMax Without it, only the number of readers limits their memory. */
  constructor(clock: Clock, bytesMax = Infinity) {
    this.#clock = clock;
    this.#isLimited = bytesMax < Infinity;
    this.#permits = new SharePool(clock, Math.ceil(bytesMax / bytesPerPermit));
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
    const permit = await this.#permits.take(1, signal);
    try {
      const answer = await read(this.#beforeCold(permit));
      if (sizeOf(answer) <= freeBytesMax) return answer;
      const share = await this.#take(sizeOf(answer), permit, signal);
      share.onLost = cut;
      if (signal.aborted) this.#bytes.give(share);
      else signal.addEventListener("abort", () => this.#bytes.give(share), { once: true });
      return answer;
    } finally {
      this.#permits.give(permit);
    }
  }

  /** Runs a read whose result is too small to need a share. @throws ProglogError `overloaded` */
  async briefly<T>(signal: AbortSignal, read: () => Promise<T>): Promise<T> {
    const permit = this.#isLimited ? await this.#permits.take(1, signal) : undefined;
    try {
      return await read();
    } finally {
      this.#permits.give(permit);
    }
  }

  /** Wraps a stream, and counts the bytes that it buffers. @throws ProglogError `overloaded` */
  stream(reader: MeteredReader, range: Range, open: Read<Deliveries>): Deliveries {
    return this.#isLimited ? this.#metered(reader, range, open) : open();
  }

  async *#metered(
    { log, signal, cut }: MeteredReader,
    range: Range,
    open: Read<Deliveries>,
  ): Deliveries {
    const isIdle = startsAtEnd(range, log.bounds().endOffset);
    let permit = isIdle ? undefined : await this.#permits.take(1, signal);
    let share: Share | undefined;
    try {
      for await (const delivery of open(permit && this.#beforeCold(permit))) {
        // With a filter, the records ahead say nothing about what the reader will get.
        const endOffset = range.match === undefined ? log.bounds().endOffset : 0;
        const bytes = delivery instanceof Round ? 0 : bytesOf(delivery, endOffset);
        if (share === undefined || !this.#covers(share, bytes)) {
          this.#bytes.give(share);
          share = bytes > freeBytesMax ? await this.#take(bytes, permit, signal) : undefined;
        }
        this.#permits.give(permit);
        permit = undefined;
        this.#recordProgress(share, cut);
        yield delivery;
        // From here on the reader waits for the log, which is no reason to cut it off.
        this.#recordProgress(share, undefined);
        if (delivery instanceof Round || delivery.offset + delivery.count >= endOffset) {
          this.#bytes.give(share);
        }
      }
    } finally {
      this.#permits.give(permit);
      this.#bytes.give(share);
    }
  }

  #beforeCold(permit: Share): ReadOptions["beforeCold"] {
    return async (late) => {
      // With `late`, a gateway only guesses that the read waits for the bucket. Acting on that
      // would cost all its readers their permits under load.
      if (late === undefined && this.#permits.holds(permit)) this.#permits.yieldToOthers(permit);
      return Promise.resolve();
    };
  }

  /**
   * Takes a share of the bytes. A slow read that has lost its permit must not wait here, because
   * its records aren't counted meanwhile.
   */
  async #take(bytes: number, permit: Share | undefined, signal: AbortSignal): Promise<Share> {
    if (permit !== undefined) permit.movedMs = Infinity;
    return this.#bytes.take(
      copies * bytes,
      signal,
      permit === undefined || this.#permits.holds(permit),
    );
  }

  /** True if a share is roughly the right size, so that a reader needn't queue for every batch. */
  #covers(share: Share, bytes: number): boolean {
    const ratio = (copies * bytes) / share.amount;
    return this.#bytes.holds(share) && ratio > 0.1 && ratio < 1.25;
  }

  #recordProgress(share: Share | undefined, onLost: Share["onLost"]): void {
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
