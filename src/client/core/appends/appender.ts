/**
 * A producer of either transport: appends records, each exactly once, in the order of the calls.
 *
 * While appends are in flight, new records are collected for the next one. So by default nothing
 * waits for a timer, and batches grow with the load. Each append has the producer's id and a
 * sequence, so that it can be retried, on any server, until it is answered.
 */
import type { PendingStep } from "../writes/joined-moves.ts";
import { errorIn } from "../support/error-context.ts";
import type { AfterLoop, InternalAppendOptions } from "../options/append-options.ts";
import { arrayOf } from "../options/iterables.ts";
import { noOptions, refuseUnknownOptions } from "../options/known-options.ts";
import { inputOf } from "../options/record-input.ts";
import type { RecordInput, RecordValue } from "../options/record-input.ts";
import { warnOfStrayWrite } from "../calls/stray-writes.ts";
import type { AppendCall, BatchReceipt } from "./append-call.ts";
import { AppendQueue } from "./append-queue.ts";
import type { QueueParts } from "./append-queue.ts";
import { Sender } from "./sender.ts";
import type { SenderParts } from "./sender.ts";
import type { ReadyOptions } from "../writes/workload.ts";

type Options = InternalAppendOptions & Pick<RecordInput, "key" | "headers">;

/** How a transport checks and encodes the calls of a program. */
export interface Encoding<Call> {
  /** The options of `produceBatch`, and those of `produce`. */
  readonly names: Readonly<Record<"batch" | "single", readonly string[]>>;
  /** Checks the fields of a record that the program has made. @throws ProglogError */
  checkInput(record: RecordInput): RecordInput;
  /** @throws ProglogError */
  readonly callOf: (records: readonly RecordInput[], options: Options, hasMove: boolean) => Call;
  /** Returns the function that makes the result of `produce`. */
  receiptOf(options: Options): (receipt: BatchReceipt) => object;
  /** @throws ProglogError `invalid-request` for anything but a job or a cursor's record. */
  readonly loopOf: (after: object) => AfterLoop;
}

export type AppenderParts<Call extends AppendCall> = Encoding<Call> &
  Omit<QueueParts<Call>, "transport" | "position"> &
  Omit<SenderParts<Call>, "isBlocking">;

/** What a log needs of a producer. */
export type AnyAppender = Pick<Appender<AppendCall>, keyof Appender<AppendCall>>;

const isReady = Promise.resolve();
const same = (receipt: BatchReceipt): BatchReceipt => receipt;

export class Appender<Call extends AppendCall> {
  readonly #parts: AppenderParts<Call>;
  readonly #queue: AppendQueue<Call>;
  readonly #sender: Sender<Call>;
  /** The calls with `after`, which settle after leaving the queue. */
  readonly #moving = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(parts: AppenderParts<Call>) {
    const isBlocking = (): boolean => parts.callTracker.readiness.isFull;
    const { position } = parts.log.calls.parts.servers;
    this.#parts = parts;
    this.#sender = new Sender({ ...parts, isBlocking }, () => this.#queue);
    this.#queue = new AppendQueue({ ...parts, position, transport: this.#sender });
  }

  produce(value: RecordValue, options: Options): Promise<object> {
    const records = (): RecordInput[] => {
      refuseUnknownOptions(options, this.#parts.names.single);
      return [{ value, key: options.key, headers: options.headers }];
    };
    return this.#append(records, options, this.#parts.receiptOf(Object(options) as Options));
  }

  /** @param move Replaces the option `after`, if the call has already taken its turn. */
  produceBatch(
    given: Iterable<RecordInput | RecordValue>,
    options: Options,
    move?: PendingStep,
  ): Promise<BatchReceipt> {
    const records = (): RecordInput[] => {
      refuseUnknownOptions(options, this.#parts.names.batch);
      return arrayOf(given, "A batch").map((record) => this.#parts.checkInput(inputOf(record)));
    };
    return this.#append(records, options, same, move);
  }

  /**
   * This isn't an `async` function, whose promises would take more time than the rest of the call.
   *
   * @param records If it throws, the call counts as a failed append for the cursor of `after`.
   */
  #append<Result>(
    records: () => readonly RecordInput[],
    options: Options,
    toResult: (receipt: BatchReceipt) => Result,
    move?: PendingStep,
  ): Promise<Result> {
    const { log, callOf, loopOf } = this.#parts;
    try {
      if (move === undefined) warnOfStrayWrite(log.calls, "append", log.context);
      const after = (Object(options) as Options).after as { readonly offset: number } | undefined;
      if (after === undefined || move !== undefined) {
        const call = callOf(records(), options, move !== undefined);
        return log.calls.attend(this.#queue.add(call, options, toResult, move));
      }
      const call = loopOf(after).append(after.offset + 1, log.calls, (step) =>
        this.#append(records, options, same, step),
      );
      const forget = (): boolean => this.#moving.delete(call);
      this.#moving.add(call);
      call.then(forget, forget);
      return call.then(toResult);
    } catch (error) {
      return Promise.reject(errorIn(error, log.context));
    }
  }

  ready(options: ReadyOptions): Promise<void> {
    const { callTracker, log, limits } = this.#parts;
    const { backlog } = this.#queue;
    if (options === noOptions && !backlog.isFull && !callTracker.readiness.isFull) return isReady;
    const waits = !this.#isClosed && (limits.whenFull === "wait" || this.#parts.idleMs > 0);
    return callTracker.readiness.wait(log.calls, options, waits ? backlog : undefined);
  }

  async flush(): Promise<void> {
    const { open } = this.#queue;
    let left = open.length;
    if (left + this.#moving.size === 0) return;
    const ended = new Promise<void>((resolve) => {
      if (left === 0) resolve();
      const end = (): void => {
        left -= 1;
        if (left === 0) resolve();
      };
      for (const call of open) (call.onSettled ??= []).push(end);
    });
    await this.#parts.log.calls.attend(Promise.allSettled([ended, ...this.#moving]));
  }

  /** Leaves the connection if the producer is idle, so that it can be garbage-collected. */
  rest(): void {
    this.#sender.rest();
  }

  /** Rejects the pending appends, and all later ones. */
  close(): void {
    this.#isClosed = true;
    this.#sender.close();
    this.#queue.close(this.#parts.log.calls.isClosed ? "client" : "producer");
  }
}
