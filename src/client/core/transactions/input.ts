/**
 * A transaction's input: the record or job that was passed as its `after` option.
 *
 * Invariant: a transaction takes one turn in its consumer's queue of cursor moves
 * (writes/cursor-moves.ts). All runs of its function, and the final cursor move or job completion,
 * happen within that turn. So a conflict doesn't count as a failed append, and the cursor never
 * passes a record whose append failed earlier.
 */
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Gate, OpenAppends } from "../writes/append-order.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { errorIn } from "../support/error-context.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { AfterStep } from "../options/append-options.ts";
import { heldJobOf } from "../queues/job.ts";
import type { HeldJob } from "../queues/job.ts";
import type { AnyJob } from "../options/append-options.ts";
import type { Deadline } from "../servers/retries.ts";

export class Input {
  /** Resolves with the cursor move or job completion, once the transaction may start. */
  readonly step: Promise<AfterStep>;
  readonly #calls: Calls;
  readonly #held: HeldJob<AnyJob> | undefined;
  /**
   * Gates that wait for the appends that were unsettled when `transaction()` was called. They are
   * created at once, so that they exclude later appends, which may be waiting for this transaction.
   * They cover all logs, because it isn't known yet which logs the function will use.
   */
  readonly #earlier = new Map<OpenAppends, Gate | undefined>();
  /** The earlier calls with the same job in `after`. Only one of them may succeed. */
  readonly #sameJobCalls: readonly Promise<unknown>[];

  constructor(calls: Calls, after: object, step: Promise<AfterStep>) {
    this.step = step;
    this.#calls = calls;
    this.#held = heldJobOf(after);
    this.#sameJobCalls = [...(this.#held?.appends ?? [])];
    for (const appends of calls.openAppends) this.#earlier.set(appends, appends.gate());
    // Ignore rejections here. A failed gate matters only if the transaction uses the gate's log,
    // and `prepare` awaits those gates.
    for (const gate of this.#earlier.values()) gate?.opened.catch(() => undefined);
  }

  /** Waits for earlier appends to these logs. @throws ProglogError if the run must not commit. */
  async prepare(parts: readonly { readonly lookup: LogLookup }[]): Promise<void> {
    for (const appends of parts.flatMap(({ lookup }) => lookup.order.all))
      await this.#earlier.get(appends)?.opened;
    // Wait for earlier calls that have the same job in `after`, because only one may succeed. The
    // client has to enforce this: the calls use the same lease, so the leader can tell them apart
    // only if both append records.
    await Promise.allSettled(this.#sameJobCalls);
    // This sends nothing. It only throws if the worker no longer holds the job.
    await this.#held?.append(0, this.#calls, async () => undefined);
  }

  /**
   * Moves the cursor or finishes the job, for a transaction without writes.
   *
   * @throws ProglogError, or the reason of `job.signal`.
   */
  async finish(options: CallOptions & { readonly timeoutMs: number }): Promise<void> {
    const calls = this.#calls;
    const step = await this.step;
    if ("lease" in step) return present(this.#held, "only a job has a lease").finish(options);
    const { from, to: offset, ...cursor } = step;
    const put = { type: "put", offset, ...cursor, ...(from > 0 && { from }) } as const;
    const send = async (limits: Deadline): Promise<unknown> =>
      calls.ask("changeCursor", put, limits, { repeat: "safe" });
    await calls.change(options, [], send).catch((cause: unknown) => {
      const isAborted = options.signal?.aborted === true;
      const aborted =
        isAborted && new ProglogError("outcome-unknown", "The call was aborted.", { cause });
      throw errorIn(aborted || cause, { log: step.log, cursor: step.name });
    });
  }
}
