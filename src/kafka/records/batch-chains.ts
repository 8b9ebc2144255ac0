/**
 * Links each batch of an idempotent producer to the batch that came directly before it on the same
 * connection.
 *
 * librdkafka takes the success of a batch as that of all earlier ones, and it may end or send
 * records twice if it's told of a gap. So the answer to a batch depends on its predecessor's
 * outcome.
 *
 * Invariant: only batches that are in flight or have failed are kept, and only the newest of those.
 */
import { wrapSequence } from "../../state-machine/kafka/sequences.ts";
import { codes } from "../wire/codes.ts";
import { batchAt } from "./batch-layout.ts";
import type { Partition } from "./partitions.ts";

/** What has become of a batch. */
export interface BatchOutcome {
  /** The sequence that follows the batch. */
  readonly end: number;
  readonly isWritten: Promise<boolean>;
  /** The code of its answer; undefined while it's in flight. */
  errorCode: number | undefined;
}

export interface Link {
  /** Undefined if no batch that ends at this one's sequence is under way or has just failed. */
  readonly before: BatchOutcome | undefined;
  /** Must be called once. */
  readonly settle: (errorCode: number) => void;
}

const unlinked: Link = { before: undefined, settle: () => undefined };
const generationMax = 16_384;
/** No topic has a longer name. */
const nameLengthMax = 249;

export class BatchChains {
  /** Each connection has one signal. */
  readonly #connections = new WeakMap<AbortSignal, number>();
  #connectionCount = 0;
  #newer = new Map<string, BatchOutcome>();
  #older = new Map<string, BatchOutcome>();

  /** Notes a batch, which hasn't been checked yet. */
  add(connection: AbortSignal, { topic, index }: Partition, batch: Buffer): Link {
    if (batch.length < batchAt.records || topic.length > nameLengthMax) return unlinked;
    if (batch.readInt8(batchAt.producerId) < 0) return unlinked;
    const idAndEpoch = batch.toString("hex", batchAt.producerId, batchAt.sequence);
    const key = `${this.#numberOf(connection)}/${idAndEpoch}/${index}/${topic}`;
    const sequence = batch.readInt32BE(batchAt.sequence);
    const last = this.#newer.get(key) ?? this.#older.get(key);
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const outcome: BatchOutcome = {
      end: (sequence + batch.readInt32BE(batchAt.count)) % wrapSequence,
      isWritten: promise,
      errorCode: undefined,
    };
    this.#older.delete(key);
    if (this.#newer.size >= generationMax) {
      this.#older = this.#newer;
      this.#newer = new Map();
    }
    this.#newer.set(key, outcome);
    const settle = (errorCode: number): void => {
      const isWritten = errorCode === codes.none;
      outcome.errorCode = errorCode;
      resolve(isWritten);
      if (isWritten && this.#newer.get(key) === outcome) this.#newer.delete(key);
    };
    return { before: last?.end === sequence ? last : undefined, settle };
  }

  #numberOf(connection: AbortSignal): number {
    const number = this.#connections.get(connection) ?? ++this.#connectionCount;
    this.#connections.set(connection, number);
    return number;
  }
}
