/**
 * Finds the age of the record at a cursor, which is the cursor's lag in time.
 *
 * Invariants: nothing is downloaded from the bucket. At most one record is read at a time, and no
 * caller waits for longer than `waitMsMax`, so a slow disk never holds up listings or metrics.
 */
import type { Clock } from "../../common/clock.ts";
import type { Replica } from "../../replica/replica.ts";
import { waitFor } from "../waiting.ts";

const waitMsMax = 300;
/** Twice the default limit of cursors. */
const knownMax = 20_000;

/** An offset in the log with this id. */
export interface LogOffset {
  readonly log: number;
  readonly offset: number;
}

export class RecordAges {
  readonly #replica: Replica;
  readonly #clock: Clock;
  /** Timestamps by `keyOf`, so that a cursor that stands still costs only one read. */
  readonly #known = new Map<string, number>();
  #reading: Promise<void> | undefined;

  constructor(replica: Replica, clock: Clock) {
    this.#replica = replica;
    this.#clock = clock;
  }

  /**
   * Returns the age of the first record at or after each offset, in milliseconds. It's undefined if
   * there is no such record, or if it couldn't be read in time.
   */
  async of(offsets: readonly LogOffset[]): Promise<(number | undefined)[]> {
    const records = offsets.map((one) => this.#firstFrom(one));
    const endMs = this.#clock.now() + waitMsMax;
    for (const record of records) {
      if (record === undefined || this.#known.has(keyOf(record))) continue;
      while (this.#reading !== undefined && this.#clock.now() < endMs) await this.#untilRead(endMs);
      if (this.#clock.now() >= endMs) break;
      this.#reading = this.#learn(record).finally(() => (this.#reading = undefined));
      await this.#untilRead(endMs);
    }
    const nowMs = this.#replica.nowMs();
    return records.map((record) => {
      const timestampMs = record && this.#known.get(keyOf(record));
      return timestampMs === undefined ? undefined : Math.max(0, Math.round(nowMs - timestampMs));
    });
  }

  async #untilRead(endMs: number): Promise<void> {
    const timeoutMs = Math.ceil(endMs - this.#clock.now());
    if (this.#reading !== undefined) await waitFor(this.#clock, this.#reading, { timeoutMs });
  }

  #firstFrom({ log, offset }: LogOffset): LogOffset | undefined {
    const { logs } = this.#replica;
    if (!logs.has(log)) return undefined;
    const { startOffset, endOffset } = logs.boundsOf(log);
    const first = Math.max(offset, startOffset);
    return first < endOffset ? { log, offset: first } : undefined;
  }

  async #learn(record: LogOffset): Promise<void> {
    // The record may have been trimmed, or be damaged. Its readers report that.
    const timestampMs = await this.#timeOf(record).catch(() => undefined);
    if (timestampMs === undefined) return;
    this.#known.set(keyOf(record), timestampMs);
    const [oldest = ""] = this.#known.keys();
    if (this.#known.size > knownMax) this.#known.delete(oldest);
  }

  async #timeOf({ log, offset }: LogOffset): Promise<number | undefined> {
    const records = this.#replica.logs.at(log);
    const evicted = records.evicted.at(offset);
    if (evicted === undefined) return (await records.read(offset, 1))[0]?.timestampMs;
    const { baseOffset, endOffset, stored } = evicted;
    const fraction = (offset - baseOffset) / Math.max(1, endOffset - 1 - baseOffset);
    return stored.firstMs + fraction * (stored.lastMs - stored.firstMs);
  }
}

function keyOf({ log, offset }: LogOffset): string {
  return `${log}/${offset}`;
}
