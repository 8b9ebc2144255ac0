/**
 * What the consumer loop (range-reader.ts) needs from a transport: streams of batches, single
 * reads, and a few facts about the protocol. The loop decides when to wait, to ask and to move on.
 */
import type { ProglogError } from "../../../common/errors.ts";
import type { Range } from "./range.ts";
import type { Servers } from "../servers/servers.ts";
import type { Fingerprint } from "./bookmark.ts";
import type { LagCheck } from "./lag-check.ts";

/** Records, a hole of removed records, or a note that there are no matches before `offset`. */
export interface Batch {
  readonly offset: number;
}

/** How the loop looks into a transport's batches. */
export interface BatchFormat<B extends Batch> {
  /** The offset after the batch. */
  endOf(batch: B): number;
  /** Drops the records before an offset within the batch. @throws ProglogError if it can't. */
  from(batch: B, offset: number): B;
  /** Undefined if the batch has no record. */
  lastFingerprintOf(batch: B): Fingerprint | undefined;
  /** Makes the batch for a hole. Only for a protocol that leaves out removed records silently. */
  readonly holeOf?: (from: number, to: number) => B;
}

/** One stream from one server. It flows only while its caller waits in `onNext`. */
export interface ReadStream<B> {
  /** True if `take` has something to return. */
  readonly hasNext: boolean;
  /**
   * Calls `wake` when `hasNext` becomes true, and maybe for each part of a batch.
   *
   * @returns A function that stops waiting.
   */
  onNext(wake: () => void): () => void;
  /** True if a part of the next batch has arrived since the last call. */
  hasAdvanced(): boolean;
  /** Returns the next batch, or undefined at the end. @throws ProglogError if the stream failed. */
  take(): B | undefined;
  cancel(): void;
  /** True if the stream has never answered, and can still get copies. */
  readonly canHedge?: boolean;
  /** @param start Decides when the stream gets a copy, until the returned function is called. */
  hedge?(start: (copy: () => void) => () => void): void;
}

/** Opens a stream of this range, from an offset on. */
export type OpenStream<B> = (address: string, offset: number, range: Range) => ReadStream<B>;

/** The limits of one request to one server. */
export interface AskLimits {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly traceparent?: string | undefined;
}

/** A failure after which another stream may succeed. */
export interface StreamFailure {
  /** True if it's unlikely to pass, so the loop gives up if it keeps happening. */
  readonly isFault: boolean;
  /** How long the server has asked the client to wait, if the client must obey that. */
  readonly retryAfterMs?: number | undefined;
}

/** The reads of one log, which has been looked up. */
export interface ReadSource<B extends Batch> {
  readonly parts: { readonly servers: Servers };
  readonly format: BatchFormat<B>;
  /** True if a stream that breaks may lose records that have already arrived. */
  readonly losesBuffered: boolean;
  /** Only if `holds` ignores the filter. */
  readonly lag?: LagCheck;
  /** Finds where a range starts, and where the log ends. The end is Infinity if not fetched. */
  startOf(range: Range): Promise<{ readonly start: number; readonly end: number }>;
  /** Waits until one stream may be opened. */
  prepare(range: Range): OpenStream<B> | Promise<OpenStream<B>>;
  /** Reads a record. If the server doesn't have it, the leader must confirm that. */
  fingerprintAt(address: string, offset: number, limits: AskLimits): Promise<Fingerprint>;
  /** Asks a server whether it has a record from this offset on; undefined if unknown. */
  holds(address: string, offset: number, range: Range): Promise<boolean | undefined>;
  /** @throws the error, unless another stream may succeed. */
  classify(error: ProglogError, range: Range): StreamFailure | Promise<StreamFailure>;
}
