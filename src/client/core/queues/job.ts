/**
 * Defines the job that a handler receives, the errors `RetryAfter` and `GiveUp` that it can throw,
 * and `HeldJob`, the worker's state for one attempt.
 *
 * Invariant: no append is sent for a job whose lease the worker has given up.
 */
import { unlessAborted } from "../../../common/abort.ts";
import { secondAfterAdvice } from "../../../common/api/transactions/atomic.ts";
import type { Failure, JobFinish } from "../../../common/api/queues/queues.ts";
import { queueRanges } from "../../../common/api/queues/queues.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { formatValue } from "../../../common/format-value.ts";
import { isError } from "../../../common/realms.ts";
import { shareClass } from "../../../common/shared-class.ts";
import type { SmallSet } from "../../../common/small-map.ts";
import { msOf } from "../../../common/time-values.ts";
import type { Milliseconds } from "../../../common/time-values.ts";
import { errorIn, refusalIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import { closedError, hasCode, invalid } from "../support/errors.ts";
import { hideDelay } from "../options/delay.ts";
import type { AnyJob } from "../options/append-options.ts";

/** A job of a queue: a record with `attempt` and `signal`. */
export type Job<Item> = Item & AnyJob;

/** A job as its handler gets it. */
export type RunningJob<Item> = Job<Item> & {
  /**
   * Reports progress as a JSON value of at most 1 KiB. `job()` and `active()` show it until the
   * attempt ends.
   */
  readonly progress: (value: unknown) => void;
};

/**
 * Throw this in a handler to run the job again after a delay. It doesn't count as a failed attempt.
 */
export class RetryAfter extends Error {
  override readonly name = "RetryAfter";
  readonly delayMs: number;

  static {
    shareClass(this, "RetryAfter");
  }

  /** @param delay At most a year; a negative one means now. @throws ProglogError */
  constructor(delay: Milliseconds, options?: { readonly cause?: unknown }) {
    super("The handler has asked for a later attempt.", causeIn(options));
    const delayMs = msOf(delay, "The delay of RetryAfter");
    if (!Number.isFinite(delayMs) || delayMs > queueRanges.delayMs.maximum) {
      throw invalid(
        `RetryAfter needs a delay in milliseconds, up to a year, not ${formatValue(delayMs)}.`,
      );
    }
    this.delayMs = Math.max(0, Math.ceil(delayMs));
  }
}

/**
 * Throw this in a handler to mark the job as dead without further retries. The message becomes its
 * `error`.
 */
export class GiveUp extends Error {
  override readonly name = "GiveUp";

  static {
    shareClass(this, "GiveUp");
  }

  constructor(message?: string, options?: { readonly cause?: unknown }) {
    // JavaScript may pass an error or another object, which `Error` would reduce to a string.
    const given: unknown = message;
    const isObject = typeof given === "object" && given !== null;
    const isPlain = isObject && given.toString === Object.prototype.toString;
    const cause = isError(given) ? { cause: given } : undefined;
    super(isPlain ? formatValue(given) : message, causeIn(options) ?? cause);
  }
}

/** A program may pass the reason itself instead of `{ cause }`. `Error` would drop it. */
function causeIn(options: unknown): { readonly cause?: unknown } | undefined {
  if (isError(options) || typeof options === "string") return { cause: options };
  return options as { readonly cause?: unknown } | undefined;
}

/** @param why A further sentence. */
export function leaseLost(why = ""): ProglogError {
  const detail = `The job's lease has ended, so it may run elsewhere. ${why}`;
  return new ProglogError("lease-lost", detail.trim());
}

/** How an attempt has ended. */
export type Outcome = "done" | "cancelled" | Failure;

type Answer = "done" | "lost" | "unknown";

/** The part of `Calls` that a job needs. That file imports this one. */
interface HolderCalls {
  readonly parts: { readonly clock: Clock };
  readonly isClosed: boolean;
  readonly attend: <T>(work: Promise<T>) => Promise<T>;
  withLastError(message: string): string;
  begin(...signals: (AbortSignal | undefined)[]): Pick<AbortController, "signal"> & {
    abort(reason: Error): void;
    end(): void;
  };
}

/** The part of a worker's `Leases` that a `HeldJob` uses. */
export interface LeaseHolder {
  readonly calls: HolderCalls;
  readonly place: { readonly log: string; readonly name: string };
  /** The leases that are in force, as far as the worker knows. */
  readonly all: SmallSet<object>;
  readonly progress: { report(held: HeldJob<AnyJob>, value: unknown): void };
  settle(held: HeldJob<AnyJob>, outcome: Outcome): void;
}

/** As a base class, it makes the constructor of a subclass work on the given object. */
const Given = function (given: object): object {
  return given;
} as unknown as new (given: object) => object;

/** Adds a private field to a record. A WeakMap would slow down the garbage collector. */
class Marked extends Given {
  readonly #held: HeldJob<AnyJob>;

  constructor(job: object, held: HeldJob<AnyJob>) {
    super(job);
    this.#held = held;
  }

  static heldOf(job: unknown): HeldJob<AnyJob> | undefined {
    return typeof job === "object" && job !== null && #held in job ? job.#held : undefined;
  }
}

/** Most handlers never read the signal, and making one takes longer than the rest of a job. */
const lazySignal = {
  get(this: object): AbortSignal | undefined {
    return heldJobOf(this)?.signal;
  },
};

const lazyProgress = {
  get(this: object): (value: unknown) => void {
    return (value) => heldJobOf(this)?.report(value);
  },
};

/** Returns a job's `HeldJob`, or undefined if the value isn't a job. */
export function heldJobOf(job: unknown): HeldJob<AnyJob> | undefined {
  return Marked.heldOf(job);
}

/** One attempt of a job, from its delivery until it is settled. */
// eslint-disable-next-line @typescript-eslint/no-unnecessary-type-parameters -- the job's type
export class HeldJob<Item extends AnyJob> {
  readonly job: Item;
  readonly lease: string;
  /** The lease certainly lasts until this time, by the monotonic clock. */
  untilMs = 0;
  /** Undefined while the attempt runs. */
  outcome: Outcome | undefined;
  /**
   * True once the leader has reported the cancellation. From then on, nothing about the job is an
   * error.
   */
  isCancelled = false;
  /** A refusal of `after` that is reported only if the job turns out not to be cancelled. */
  refusal: Error | undefined;
  /** True if a call without an answer may have ended the lease. Its loss is then no error. */
  mayBeOver = false;
  /** Why the handler was told to stop. */
  reason: Error | undefined;
  /** The handler's timeout, or its grace period after an abort. */
  timer: Timer | undefined;
  /** The appends with `after` that haven't ended. */
  appends: Set<Promise<unknown>> | undefined;
  /** True once such an append has succeeded. */
  hasAppended = false;
  /** True once the worker appends the handler's value, which may take several tries. */
  isStoring = false;
  /** Set by `finish`. Gets the leader's answer, or `unknown` if no answer can tell. */
  onSettled: ((answer: Answer) => void) | undefined;
  readonly #holder: LeaseHolder;
  #controller: AbortController | undefined;
  #isFinished = false;

  constructor(holder: LeaseHolder, record: object, attempt: number, lease: string) {
    this.#holder = holder;
    this.lease = lease;
    hideDelay(record);
    const job = Object.defineProperty(Object.assign(record, { attempt }), "signal", lazySignal);
    Object.defineProperty(job, "progress", lazyProgress);
    this.job = new Marked(job, this) as unknown as Item;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.reason !== undefined) this.#controller.abort(this.reason);
    return this.#controller.signal;
  }

  get context(): Context {
    const { log, name } = this.#holder.place;
    return { log, queue: name, jobOffset: this.job.offset };
  }

  abort(reason: Error): void {
    this.reason ??= reason;
    this.#controller?.abort(reason);
  }

  report(value: unknown): void {
    this.#holder.progress.report(this, value);
  }

  /**
   * Finishes the job without an append. Resolves only if this call has finished it.
   *
   * @throws ProglogError `lease-lost`, `job-finished`, `outcome-unknown`; the reason of the job's
   *   signal, or of one that had already aborted.
   */
  async finish(options: {
    readonly signal?: AbortSignal | undefined;
    readonly timeoutMs: number;
  }): Promise<void> {
    const { calls } = this.#holder;
    const ended = this.#whyEnded();
    if (ended !== undefined) throw errorIn(ended, this.context);
    if (this.reason !== undefined) throw this.reason;
    if (calls.isClosed) throw closedError("not_applied");
    const open = calls.begin(options.signal, this.signal);
    const late = `The leader didn't answer in ${Math.round(options.timeoutMs)} ms.`;
    const timer = calls.parts.clock.setTimer(options.timeoutMs, () =>
      open.abort(new Error(calls.withLastError(late))),
    );
    const settled = new Promise<Answer>((resolve) => (this.onSettled = resolve));
    // From here on, this says whether a try of this call has gone unanswered.
    this.mayBeOver = false;
    this.#holder.settle(this, "done");
    let cause: unknown;
    const answer = await calls
      .attend(unlessAborted(settled, open.signal))
      .catch((reason: unknown): Answer => {
        cause = reason;
        return "unknown";
      });
    timer.cancel();
    open.end();
    if (answer === "done") return;
    if (answer === "lost") this.outcome = undefined;
    const why = isError(cause) ? cause.message : "The cluster hasn't confirmed it.";
    const detail = `The job may or may not have been finished by this call. ${why}`;
    const error = answer === "lost" ? this.#whyEnded() : undefined;
    throw errorIn(error ?? new ProglogError("outcome-unknown", detail, { cause }), this.context);
  }

  /** Runs an append that finishes the job. A cursor's consumer has the same method. */
  async append<T>(
    _offset: number,
    calls: object,
    produce: (finish: Promise<JobFinish>) => Promise<T>,
  ): Promise<T> {
    const { place, all, calls: own } = this.#holder;
    if (calls !== own) throw invalid("Option after must be a job that the same client has taken.");
    const ended = this.#whyEnded();
    if (ended !== undefined) throw errorIn(ended, this.context);
    const call = produce(Promise.resolve({ log: place.log, queue: place.name, lease: this.lease }));
    this.mayBeOver = true;
    (this.appends ??= new Set()).add(call);
    try {
      const receipt = await call;
      this.hasAppended ||= receipt !== undefined;
      // Nothing was appended, or the receipt may be that of an append without this job.
      if (receipt === undefined || Reflect.get(Object(receipt), "duplicate") === true)
        return receipt;
      this.#isFinished = true;
      all.delete(this);
      return receipt;
    } catch (error) {
      const hasOtherAppend = this.#isFinished || this.appends.size > 1;
      throw hasOtherAppend && hasCode(error, "job-finished")
        ? errorIn(this.#finishedError(), this.context)
        : refusalIn(error, this.context);
    } finally {
      this.appends.delete(call);
    }
  }

  #whyEnded(): ProglogError | undefined {
    if (this.isCancelled)
      return new ProglogError("job-finished", "The job was cancelled, so nothing was appended.");
    if (this.#isFinished || this.outcome === "done") return this.#finishedError();
    return this.#holder.all.has(this) && this.outcome === undefined ? undefined : leaseLost();
  }

  #finishedError(): ProglogError {
    const { offset } = this.job;
    const detail = `The job at offset ${offset} is finished, so nothing was appended.`;
    return new ProglogError("job-finished", `${detail} ${secondAfterAdvice}`);
  }
}
