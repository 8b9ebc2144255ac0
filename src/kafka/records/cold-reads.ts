/**
 * Reads evicted records for fetches, in the background. So a fetch never waits for the bucket while
 * it has other records, and holds no permit or memory that other fetches need. If a read takes
 * longer than its fetch, the connection's next fetch gets the result.
 *
 * Invariant: records are kept only while their read has one of a limited number of permits.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { LogService } from "../../service/api.ts";
import { ColdReadPermits } from "../../service/records/read-permits.ts";
import { batchesFrom } from "./partitions.ts";

/** What a fetch wants of a partition. */
export interface ColdRequest {
  readonly log: number;
  readonly service: LogService;
  /** The log's. After a rewrite, records that were read before it may have been removed. */
  readonly generation: number;
  readonly offset: number;
  readonly bytesMax: number;
}

/** No batches if the records have been dropped. */
type ColdResult = { readonly batches: readonly RecordBatch[] } | { readonly error: unknown };

export const coldBytesMax = 2 * 1024 * 1024;
const limits = { placesMax: 32, waitingMax: 4096 };
/** How long a result waits for its fetch: while others need its permit, and at most. */
const keptMs = { crowded: 1000, most: 60_000 };

export class ColdRead {
  readonly request: ColdRequest;
  /** Undefined while the read is in flight. */
  result: ColdResult | undefined;
  /** Called when there is a result. A connection has only one fetch at a time. */
  onResult: (() => void) | undefined;
  readonly #ending = new AbortController();
  readonly #onEnd: () => void;
  #free: (() => void) | undefined;
  #timer: Timer | undefined;

  constructor(request: ColdRequest, onEnd: () => void) {
    this.request = request;
    this.#onEnd = onEnd;
  }

  /** Never rejects. */
  async run(permits: ColdReadPermits, clock: Clock): Promise<void> {
    const { signal } = this.#ending;
    const batches: RecordBatch[] = [];
    let result: ColdResult = { batches };
    try {
      const free = await permits.take(signal);
      await this.#readInto(batches).finally(() => {
        // An error needs no memory.
        if (batches.length === 0 || signal.aborted) free();
        else this.#free = free;
      });
    } catch (error) {
      // After some records, the next read finds the error.
      if (batches.length === 0) result = { error };
    }
    if (signal.aborted) return;
    this.result = result;
    const sinceMs = clock.now();
    const look = (): void => {
      const isInTheWay = this.#free !== undefined && !permits.hasPlace;
      if (isInTheWay || clock.now() - sinceMs >= keptMs.most) this.end();
      else this.#timer = clock.setTimer(keptMs.crowded, look);
    };
    this.#timer = clock.setTimer(keptMs.crowded, look);
    this.onResult?.();
  }

  async #readInto(batches: RecordBatch[]): Promise<void> {
    const { service, offset, bytesMax } = this.request;
    let bytes = 0;
    for await (const batch of batchesFrom(service, offset)) {
      if (this.#ending.signal.aborted) return;
      if (isHole(batch)) continue;
      batches.push(batch);
      bytes += batch.records.length;
      if (bytes >= bytesMax) return;
    }
  }

  /** Drops the records, and releases the permit. */
  end(): void {
    if (this.#ending.signal.aborted) return;
    this.#ending.abort();
    this.#timer?.cancel();
    this.result = { batches: [] };
    this.#free?.();
    this.#onEnd();
  }
}

export class ColdReads {
  readonly #clock: Clock;
  readonly #permits: ColdReadPermits;
  /** By the signal of their connection, and by their log. */
  readonly #reads = new WeakMap<AbortSignal, Map<number, ColdRead>>();

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#permits = new ColdReadPermits(clock, limits);
  }

  /** The read that an earlier fetch has started for this request. Any other one of the log ends. */
  find(connection: AbortSignal, { log, offset, generation }: ColdRequest): ColdRead | undefined {
    const read = this.#reads.get(connection)?.get(log);
    if (read?.request.offset === offset && read.request.generation === generation) return read;
    read?.end();
    return undefined;
  }

  /** @param connection Must not have aborted. */
  start(connection: AbortSignal, request: ColdRequest): ColdRead {
    const reads = this.#readsOf(connection);
    reads.get(request.log)?.end();
    const read = new ColdRead(request, () => reads.delete(request.log));
    reads.set(request.log, read);
    void read.run(this.#permits, this.#clock);
    return read;
  }

  #readsOf(connection: AbortSignal): Map<number, ColdRead> {
    const known = this.#reads.get(connection);
    if (known !== undefined) return known;
    const reads = new Map<number, ColdRead>();
    this.#reads.set(connection, reads);
    connection.addEventListener("abort", () => {
      for (const read of reads.values()) read.end();
    });
    return reads;
  }
}
