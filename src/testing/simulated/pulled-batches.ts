/**
 * A ConsumeBatches call without gRPC, for BatchReader. The call fetches a batch only when the
 * reader wants one.
 */
import { EventEmitter } from "node:events";

import type { ConsumeBatchesCall } from "../../client/grpc/node-calls.ts";
import type { RecordBatch } from "../../common/record.ts";

export class PulledBatches extends EventEmitter implements ConsumeBatchesCall {
  readableEnded = false;
  readonly #next: () => Promise<IteratorResult<RecordBatch, void>>;
  readonly #stop: () => void;
  #isFlowing = false;
  #isFetching = false;
  #isCancelled = false;

  /**
   * @param next Fetches the next batch. If it rejects, the stream breaks.
   * @param stop Called when the reader cancels the stream.
   */
  constructor(next: () => Promise<IteratorResult<RecordBatch, void>>, stop: () => void) {
    super();
    this.#next = next;
    this.#stop = stop;
  }

  pause(): void {
    this.#isFlowing = false;
  }

  resume(): void {
    this.#isFlowing = true;
    if (!this.#isFetching) void this.#fetch();
  }

  async #fetch(): Promise<void> {
    this.#isFetching = true;
    try {
      while (this.#isFlowing && !this.#isOver) {
        const next = await this.#next();
        if (this.#isOver) return;
        if (next.done === true) this.#end();
        else this.emit("data", next.value);
      }
    } catch (error) {
      if (this.#isOver) return;
      this.emit("error", error);
      this.#end();
    } finally {
      this.#isFetching = false;
    }
  }

  get #isOver(): boolean {
    return this.readableEnded || this.#isCancelled;
  }

  #end(): void {
    this.readableEnded = true;
    this.emit("status");
  }

  cancel(): void {
    this.#isCancelled = true;
    this.#stop();
  }
}
