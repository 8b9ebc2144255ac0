/**
 * One ProduceBatch stream to one node: sends frames and receives their answers.
 *
 * No frame is sent before the node has accepted the stream. So if the node refuses the stream, no
 * frame was applied. This class doesn't retry, because only the producer knows what is safe.
 */
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { fromServiceError, maskForeignCluster } from "../../../wire/call-errors.ts";
import { describedError } from "../../../wire/described-error.ts";
import { separate } from "../../../wire/log-codec.ts";
import type { BatchRequest, BatchResponse, Multiplexed } from "../../../wire/log-codec.ts";
import type { ProduceBatchCall, RecordCalls } from "../node-calls.ts";

/** Callbacks of a stream. None is called after `ended` or after `drop()`. */
export interface StreamListener {
  accepted(): void;
  /** Called after `send` has returned false, when the connection can take more. */
  drained?(): void;
  answered(response: BatchResponse): void;
  /**
   * @param isUntaken True if frames without an answer were certainly not applied: the node never
   *   accepted the stream, or ended it with an error whose outcome is `not_applied`. Before it
   *   sends such an error, a node answers every frame that it has accepted.
   */
  ended(error: ProglogError, isUntaken: boolean): void;
}

export class BatchStream {
  readonly address: string;
  readonly #call: ProduceBatchCall;
  readonly #timer: Timer;
  #listener: StreamListener | undefined;
  #isAccepted = false;

  /** @param acceptMs How long the node may take to accept the stream. */
  constructor(
    channel: Pick<RecordCalls, "address" | "produceBatch">,
    clock: Clock,
    acceptMs: number,
    listener: StreamListener,
  ) {
    this.address = channel.address;
    this.#listener = listener;
    const call = channel.produceBatch();
    this.#call = call;
    this.#timer = clock.setTimer(acceptMs, () => {
      const who = `The node at ${this.address}`;
      const detail = `${who} didn't accept the stream within ${String(acceptMs)} ms.`;
      this.#end(new ProglogError("unavailable", detail), true);
      call.cancel();
    });
    call.on("metadata", () => {
      this.#timer.cancel();
      this.#isAccepted = true;
      this.#listener?.accepted();
    });
    call.on("drain", () => this.#listener?.drained?.());
    call.on("data", (message) => {
      for (const response of separate(message)) this.#listener?.answered(response);
    });
    // When the status arrives, answers may still be buffered. The stream ends only after them.
    let failure: unknown;
    const settle = (): void => this.#fail(failure);
    call.on("error", (error) => {
      failure = error;
    });
    call.on("status", () => {
      this.#isAccepted = false;
      if (call.readableEnded) settle();
      else call.once("end", settle);
    });
  }

  /** True while requests can be sent. */
  get isAccepted(): boolean {
    return this.#isAccepted;
  }

  /** @returns False if the next request should wait until the connection takes more. */
  send(request: BatchRequest | Multiplexed<BatchRequest>): boolean {
    return this.#call.write(request);
  }

  /** Cancels the stream. Its listener isn't called any more. */
  drop(): void {
    this.#timer.cancel();
    this.#listener = undefined;
    this.#call.cancel();
  }

  #fail(thrown: unknown): void {
    const described = thrown instanceof ProglogError ? thrown : describedError(thrown);
    if (described !== undefined) {
      this.#end(maskForeignCluster(described), described.outcome === "not_applied");
      return;
    }
    const detail = `The node at ${this.address} ended the stream.`;
    const plain = new ProglogError("unavailable", detail, { outcome: "unknown" });
    this.#end(
      thrown === undefined ? plain : fromServiceError(thrown, "write", this.address),
      false,
    );
  }

  #end(error: ProglogError, isUntaken: boolean): void {
    const listener = this.#listener;
    this.drop();
    listener?.ended(error, isUntaken);
  }
}
