/**
 * Runs a worker's job handlers: starts them, aborts them, and settles their jobs.
 *
 * Invariants: each attempt ends once, whatever its handler does or throws. A handler that was told
 * to stop can't finish its job.
 */
import { queueRanges } from "../../../common/api/queues/queues.ts";
import { setDueTimer } from "../../../common/clock.ts";
import type { Clock } from "../../../common/clock.ts";
import { formatValue } from "../../../common/format-value.ts";
import { SmallSet } from "../../../common/small-map.ts";
import { msOf } from "../../../common/time-values.ts";
import { newStorage } from "../support/async-storage.ts";
import { errorIn, messageIn } from "../support/error-context.ts";
import { hasCode, invalid } from "../support/errors.ts";
import { errorsIn, failureOf } from "./failure.ts";
import type { HeldJob } from "./job.ts";
import type { AnyJob } from "../options/append-options.ts";
import { GiveUp, RetryAfter } from "./job.ts";
import type { Leases } from "./leases.ts";
import type { Prefetch } from "./prefetch.ts";

export interface AttemptsParts<Job extends AnyJob> {
  readonly clock: Clock;
  readonly leases: Leases<Job>;
  readonly prefetch: Prefetch;
  readonly handler: (job: Job) => unknown;
  /** Gets what a handler has returned, unless that is undefined. An error fails the attempt. */
  readonly store: (held: HeldJob<Job>, value: unknown) => Promise<void> | undefined;
  /** As in `WorkerParts`. */
  readonly mayFreeUrgent: (job: Job, isRetried?: boolean) => boolean;
  /** As in `JobRecords`. */
  readonly addData: ((item: never) => unknown) | undefined;
  readonly timeoutMs: number | undefined;
  readonly backoff: ((job: Job, error: unknown) => unknown) | undefined;
  /** Called for each failed attempt. */
  readonly onError: (error: unknown, job: Job) => void;
  /** Called when a slot has become free. */
  readonly onEnd: () => void;
}

/** Wraps what a handler has thrown, which may be `undefined`. */
interface Thrown {
  readonly error: unknown;
}

/** How long an aborted handler may take to end. Until then, its key's next job doesn't start. */
const stopMs = 1000;

export class Attempts<Job extends AnyJob> {
  readonly #parts: AttemptsParts<Job>;
  readonly #running = new SmallSet<HeldJob<Job>>();
  /** Attempts that have ended, and keep their slots until they are settled. The oldest first. */
  readonly #settling = new Set<HeldJob<Job>>();
  /** The attempt whose handler has called the current code. */
  readonly #caller = newStorage<HeldJob<Job>>();

  constructor(parts: AttemptsParts<Job>) {
    this.#parts = parts;
  }

  /** The number of slots in use. */
  get slotCount(): number {
    for (const held of this.#settling) {
      if (this.#parts.leases.all.has(held)) break;
      this.#settling.delete(held);
    }
    return this.#running.size + this.#settling.size;
  }

  /** The number of attempts that haven't ended. */
  get size(): number {
    return this.#running.size;
  }

  /** Calls the handler at once. Never rejects. */
  async run(held: HeldJob<Job>, startMs: number): Promise<void> {
    const { clock, prefetch, handler, store, mayFreeUrgent, timeoutMs } = this.#parts;
    let value: unknown;
    let thrown: Thrown | undefined;
    this.#running.add(held);
    if (timeoutMs !== undefined) {
      held.timer = setDueTimer(clock, timeoutMs, () => {
        const detail = `The job has run for longer than ${timeoutMs} ms (timeoutMs).`;
        this.#stop(held, new DOMException(messageIn(detail, held.context), "TimeoutError"));
      });
    }
    try {
      this.#addData(held.job);
      value = await (this.#caller ? this.#caller.run(held, handler, held.job) : handler(held.job));
    } catch (error) {
      thrown = { error };
    }
    // From here on, the job only waits for the cluster.
    if (held.reason === undefined) held.timer?.cancel();
    if (held.appends !== undefined) {
      // The handler hasn't awaited these. If the job were settled first, its result would be lost.
      for (const end of await Promise.allSettled(held.appends)) {
        if (end.status === "rejected") thrown ??= { error: end.reason };
      }
    }
    if (value !== undefined && thrown === undefined && held.reason === undefined)
      await store(held, value)?.catch((error: unknown) => (thrown = { error }));
    if (prefetch.ran(held.job, clock.now() - startMs, mayFreeUrgent(held.job)))
      this.#settling.add(held);
    this.#end(held, thrown);
  }

  /** Returns a function that says whether the handler which called this method is still running. */
  watchCaller(): () => boolean {
    const held = this.#caller?.getStore();
    return () => held !== undefined && this.#running.has(held);
  }

  /** Aborts the handler of a cancelled job, and waits at most `stopMs` for it. */
  cancel(held: HeldJob<Job>): void {
    if (held.reason !== undefined) return;
    this.#stop(held, new DOMException("The job was cancelled.", "AbortError"));
  }

  /** Aborts all handlers, and waits at most `stopMs` for them. */
  stopAll(reason: Error): void {
    for (const held of this.#running) this.#stop(held, reason);
  }

  /** Aborts all handlers without waiting for them. */
  abandon(reason: Error): void {
    for (const held of this.#running) {
      held.abort(reason);
      this.#end(held, undefined);
    }
  }

  #addData(job: Job): void {
    try {
      // A job is an item of this transport, and only the transport knows that type.
      this.#parts.addData?.(job as never);
    } catch (cause) {
      throw hasCode(cause, "invalid-value") ? new GiveUp(cause.message, { cause }) : cause;
    }
  }

  #stop(held: HeldJob<Job>, reason: Error): void {
    held.timer?.cancel();
    held.timer = this.#parts.clock.setTimer(stopMs, () => this.#end(held, undefined));
    held.abort(reason);
  }

  /** Frees the job's slot, and settles the job. */
  #end(held: HeldJob<Job>, thrown: Thrown | undefined): void {
    if (!this.#running.delete(held)) return;
    const { leases, onEnd } = this.#parts;
    const { reason, timer } = held;
    timer?.cancel();
    if (reason?.name === "TimeoutError") this.#fail(held, reason);
    else if (held.isCancelled) leases.settle(held, "cancelled");
    else if (reason !== undefined) leases.interrupt(held, reason);
    else if (thrown !== undefined) this.#fail(held, thrown.error);
    else leases.settle(held, "done");
    onEnd();
  }

  /** Calls the `backoff` option. If that fails, the job gets its usual retry delay. */
  #pauseOf({ job, context }: HeldJob<Job>, error: unknown): number | undefined {
    const { backoff, onError } = this.#parts;
    try {
      const ms = msOf(backoff?.(job, error), "The result of backoff");
      if (ms === undefined) return undefined;
      if (typeof ms === "number" && ms >= 0)
        return Math.min(Math.ceil(ms), queueRanges.delayMs.maximum);
      // The error below is reported instead.
      Promise.resolve(ms).catch(() => undefined);
      const detail =
        "Option backoff must return a non-negative number of milliseconds, " +
        `not ${formatValue(ms)}.`;
      throw errorIn(invalid(detail), context);
    } catch (thrown) {
      onError(thrown, job);
      return undefined;
    }
  }

  #fail(held: HeldJob<Job>, error: unknown): void {
    const { leases, onError } = this.#parts;
    const failure = failureOf(held.lease, error);
    const isDecided = failure.retryMs !== undefined || failure.giveUp === true;
    const backoffMs = isDecided ? undefined : this.#pauseOf(held, error);
    // The retry may be due at once, and can't compete for the slot until the failure is committed.
    if (failure.giveUp !== true && this.#parts.mayFreeUrgent(held.job, true)) {
      this.#settling.add(held);
      this.#parts.prefetch.hasRetry = true;
    }
    leases.settle(held, backoffMs === undefined ? failure : { backoffMs, ...failure });
    // An append can be refused before the worker has heard that its job was cancelled.
    if (hasCode(error, "job-finished") && leases.all.has(held)) held.refusal = error;
    else if (!errorsIn(error).every((one) => one instanceof RetryAfter)) onError(error, held.job);
  }
}
