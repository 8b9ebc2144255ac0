/**
 * Reads one ConsumeBatches stream from one node, batch by batch.
 *
 * The stream flows only while the caller is waiting for the next batch. While the stream is paused,
 * the connection's window fills up and the node stops reading the log.
 */
import { hasSoundDeltas } from "../../../common/api/gapped-batch.js";
import type { RecordMatch } from "../../../common/api/keys.js";
import { olderServerError } from "../../../common/api/older-servers.js";
import { hasOnlyMatches } from "../../../common/api/record-match.js";
import { ProglogError } from "../../../common/errors.js";
import { countStoredRecords, isHole } from "../../../common/record.js";
import type { RecordBatch } from "../../../common/record.js";
import { fromServiceError } from "../../../wire/call-errors.js";
import type { BatchesRequest, ConsumeBatchesCall, RecordCalls } from "../node-calls.js";

/**
 * What comes next in the stream: a batch, undefined at the end of the log, or the error that ended
 * the stream.
 */
type Event = RecordBatch | undefined | ProglogError;

export class BatchReader {
  readonly #call: ConsumeBatchesCall;
  readonly #events: Event[] = [];
  #wake: (() => void) | undefined;
  #missingBytes = 0;

  constructor(channel: RecordCalls, request: BatchesRequest) {
    const call = channel.consumeBatches(request);
    this.#call = call;
    let failure: unknown;
    call.on("data", (batch) => {
      // This wakes the caller. The caller then stops waiting, and that pauses the stream.
      this.#add(faultOf(batch, request.match) ?? batch);
    });
    call.on("error", (error) => {
      failure = error;
    });
    // Batches that are still buffered come before the end.
    const settle = (): void => {
      this.#add(failure === undefined ? undefined : fromServiceError(failure, "read"));
    };
    call.on("status", () => {
      if (call.readableEnded) settle();
      else call.once("end", settle);
    });
    call.pause();
  }

  #add(event: Event): void {
    this.#missingBytes = 0;
    this.#events.push(event);
    this.#wake?.();
  }

  /**
   * Calls `wake` when `take` has something to return, but never before `onNext` has returned.
   *
   * @returns A function that stops waiting.
   */
  onNext(wake: () => void): () => void {
    this.#wake = wake;
    this.#call.resume();
    return () => {
      this.#wake = undefined;
      this.#call.pause();
    };
  }

  /** True if a part of the next batch, or of data in front of it, has arrived meanwhile. */
  hasAdvanced(): boolean {
    const before = this.#missingBytes;
    this.#missingBytes = this.#call.missingBytes?.() ?? 0;
    return this.#missingBytes !== before || this.#call.isBacklogged?.() === true;
  }

  get hasNext(): boolean {
    return this.#events.length > 0;
  }

  /** Returns the next batch, or undefined at the end. @throws ProglogError if the stream failed. */
  take(): RecordBatch | undefined {
    const event = this.#events.shift();
    if (event instanceof ProglogError) throw event;
    return event;
  }

  cancel(): void {
    this.#wake = undefined;
    this.#call.cancel();
    // Discard buffered data. If it stayed unread, the stream would never end.
    this.#call.removeAllListeners("data");
    this.#call.resume();
  }
}

function faultOf(batch: RecordBatch, match: RecordMatch | undefined): ProglogError | undefined {
  if (isHole(batch) && match === undefined && hasSoundDeltas(batch)) return undefined;
  if (!isSound(batch, match === undefined ? 1 : 0)) {
    return new ProglogError("internal", "The node sent a malformed batch.");
  }
  // An older server ignores `contains`, and sends records that don't match.
  const isFiltered = match?.contains === undefined || hasOnlyMatches(batch.records, match);
  return isFiltered ? undefined : olderServerError(undefined);
}

function isSound(batch: RecordBatch, countMin: number): boolean {
  const { records, count } = batch;
  if (!hasSoundDeltas(batch)) return false;
  try {
    return count >= countMin && countStoredRecords(records) === count;
  } catch {
    return false;
  }
}
