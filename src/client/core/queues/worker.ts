/**
 * A worker of a queue: takes as many jobs as it has free slots, and runs their handlers. While
 * handlers are quicker than a call, it takes some more ahead. It forgets those that can't start
 * soon, so its next call releases them.
 *
 * Invariants: only the answer of the newest `takeJobs` is used. The leader releases the jobs of any
 * other answer, because the next call doesn't list them. No handler starts after its lease's time.
 */
import type { InQueue, JobRecord, Taken } from "../../../common/api/queues.js";
import { checkHolder, checkRange, queueRanges } from "../../../common/api/queues.js";
import { sleep } from "../../../common/clock.js";
import type { Timer } from "../../../common/clock.js";
import type { Calls, OpenCall } from "../calls.js";
import { hasCode, invalid } from "../errors.js";
import { refuseUnknownOptions } from "../options/known-options.js";
import { onAbort, signalOf } from "../on-abort.js";
import { checkTimeout } from "../options/read-options.js";
import type { Deadline } from "../retries.js";
import type { AnyJob } from "./job.js";
import { failureOf, GiveUp, Held, RetryAfter } from "./job.js";
import { Leases } from "./leases.js";
import { isPassing, persist } from "./worker-calls.js";

/** Options of `queue.work()`. */
export interface WorkOptions<Job = AnyJob> {
  /** How many jobs run at once, from 1 (the default) to 1000. */
  readonly concurrency?: number | undefined;
  /** After this time, the job's signal aborts and the attempt has failed. Default: no limit. */
  readonly timeoutMs?: number | undefined;
  /** The worker's name in `status()`; default: the host and the process id. */
  readonly name?: string | undefined;
  /**
   * Hears of failed attempts and lost leases, with their job. Without a job, the cluster doesn't
   * answer, or the worker has ended with this error. Default: `console.error`.
   */
  readonly onError?: ((error: unknown, job?: Job) => void) | undefined;
  /** Closes the worker, as `close()` does. */
  readonly signal?: AbortSignal | undefined;
}

/** Runs the jobs of a queue. `queue.work()` returns one. */
export interface QueueWorker {
  /** Resolves when the worker has closed. Rejects if an error has ended it. */
  readonly closed: Promise<void>;
  /**
   * Takes no more jobs, and waits for the running ones. After `graceMs` (default 30 000), it aborts
   * their signals and gives them back, which costs no attempt.
   */
  close(options?: { readonly graceMs?: number | undefined }): Promise<void>;
}

/** How the records of a log reach a program. */
export interface JobRecords {
  /** The default name of a worker, and the first part of a reader's name in a claim. */
  readonly reader: string;
  /** Converts a record in the answer to an operation. */
  itemOf(record: JobRecord): object;
  /** Only for a typed view: adds `data`. @throws ProglogError `invalid-value` */
  readonly addData?: ((item: never) => unknown) | undefined;
}

export interface WorkerParts {
  readonly calls: Calls;
  readonly records: JobRecords;
  /** Finds the queue, or creates it. */
  readonly place: (limits: Deadline) => Promise<InQueue>;
  /** Hears first of the error that ends the worker. */
  readonly onFailure: (error: unknown) => void;
}

const times = {
  graceMs: 30_000,
  /** How long an aborted handler may take to end. Until then, its key's next job doesn't start. */
  stopMs: 1000,
  /** How long a closing client waits for its workers to leave. */
  hurryMs: 400,
  /** A busy worker usually has a free slot again within this time, and saves a call. */
  busyMs: 50,
  /** A handler that ends within this time is quick. */
  quickMs: 5,
  /** How long jobs that were taken ahead may wait for a slot. */
  aheadMs: 25,
  idleMs: 20_000,
  /** The pause after the queue couldn't be found. */
  againMs: 200,
};
/** The number of leases at which a worker takes no more jobs, until some are settled. */
const leasesMax = 3000;
/** The most jobs that are taken ahead for each free slot. */
const aheadPerSlot = 4;

export class Worker<Job extends AnyJob> implements QueueWorker {
  readonly closed: Promise<void>;
  readonly #parts: WorkerParts;
  readonly #handler: (job: Job) => unknown;
  readonly #options: WorkOptions<Job>;
  readonly #ended = new AbortController();
  readonly #running = new Set<Held<Job>>();
  readonly #timers: Timer[] = [];
  #leases: Leases<Job> | undefined;
  #state: "working" | "closing" | "leaving" = "working";
  #failure: { readonly error: unknown } | undefined;
  /** First attempts that were quick since the last answer. A later one may kill its process. */
  #quickCount = 0;
  /** Called when a slot may have become free, or the worker starts to close. */
  #wake: (() => void) | undefined;
  #unfollow: (() => void) | undefined;

  /** @throws ProglogError `invalid-request`; `unavailable` if the client is closed. */
  constructor(parts: WorkerParts, handler: (job: Job) => unknown, options: WorkOptions<Job>) {
    checkWork(handler, options);
    const signal = signalOf(options.signal);
    this.#parts = parts;
    this.#handler = handler;
    this.#options = { ...options };
    const open = parts.calls.begin();
    const forget = signal && onAbort(signal, () => void this.close());
    onAbort(open.signal, () => this.#hurry());
    this.closed = this.#live(open).finally(forget);
    // `onError` has heard the error.
    this.closed.catch(() => undefined);
    if (signal?.aborted === true) void this.close();
  }

  async close(options: { readonly graceMs?: number | undefined } = {}): Promise<void> {
    refuseUnknownOptions(options, ["graceMs"]);
    const { graceMs = times.graceMs } = options;
    if (typeof graceMs !== "number" || !(graceMs >= 0)) {
      throw invalid("Option graceMs must be a number from 0 up.");
    }
    if (this.#state === "working") this.#state = "closing";
    this.#after(Math.min(graceMs, 2 ** 31 - 1), () => {
      for (const held of this.#running) this.#stop(held, closingReason());
    });
    this.#follow();
    this.#changed();
    await this.closed.catch(() => undefined);
  }

  #after(delayMs: number, fire: () => void): void {
    if (this.#ended.signal.aborted) return;
    this.#timers.push(this.#parts.calls.parts.clock.setTimer(delayMs, fire));
  }

  /** The client closes. */
  #hurry(): void {
    this.#parts.calls.leaving.push(this.close());
    this.#abandon(closingReason());
    this.#after(times.hurryMs, () => this.#ended.abort());
  }

  #abandon(reason: Error): void {
    for (const held of this.#running) {
      held.abort(reason);
      this.#end(held, undefined);
    }
  }

  #fail(error: unknown): void {
    if (this.#ended.signal.aborted) return;
    this.#failure = { error };
    this.#parts.onFailure(error);
    this.#state = "leaving";
    this.#abandon(error as Error);
    this.#ended.abort();
    this.#report(error);
  }

  readonly #report = (error: unknown, job?: Job): void => {
    try {
      (this.#options.onError ?? print)(error, job);
    } catch (thrown) {
      print(thrown);
    }
  };

  /** In a test's cluster, time moves for the next job as it does for the next record of a loop. */
  #follow(): void {
    this.#unfollow?.();
    if (this.#ended.signal.aborted) return;
    const next = new Promise<void>((resolve) => (this.#unfollow = resolve));
    this.#parts.calls.attend(next, "follow").catch(() => (this.#unfollow = undefined));
  }

  async #live(open: OpenCall): Promise<void> {
    this.#follow();
    this.#work().catch((error: unknown) => this.#fail(error));
    await new Promise<void>((resolve) => onAbort(this.#ended.signal, resolve));
    for (const timer of this.#timers) timer.cancel();
    this.#leases?.end();
    this.#unfollow?.();
    open.end();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  #changed(): void {
    if (this.#state === "closing" && this.#running.size === 0) {
      const { calls } = this.#parts;
      const end = (): void => this.#ended.abort();
      this.#state = "leaving";
      this.#after(calls.parts.readTimeoutMs, end);
      if (this.#leases === undefined) end();
      else calls.attend(this.#leases.leave()).then(end, end);
    }
    this.#wake?.();
  }

  /** How many jobs the worker can take now. */
  get #room(): number {
    if (this.#state !== "working") return 0;
    const free = (this.#options.concurrency ?? 1) - this.#running.size;
    return Math.min(free, leasesMax - (this.#leases?.all.size ?? 0));
  }

  async #place(): Promise<InQueue> {
    const { clock, readTimeoutMs } = this.#parts.calls.parts;
    const { signal } = this.#ended;
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await this.#parts.place({ signal, deadlineMs: clock.now() + readTimeoutMs });
      } catch (error) {
        if (!isPassing(error)) throw error;
        if (isFirst) this.#report(error);
        await sleep(clock, times.againMs, signal);
      }
    }
  }

  async #work(): Promise<void> {
    const { calls, records } = this.#parts;
    const { clock, random, transport } = calls.parts;
    const { idleMs = times.idleMs } = transport;
    const place = { ...(await this.#place()), worker: random.uuid() };
    const line = { calls, signal: this.#ended.signal, onError: this.#report };
    const onFatal = (error: unknown): void => this.#fail(error);
    const leases = new Leases({ ...line, onFatal, onSettled: () => this.#wake?.() }, place);
    const workerName = this.#options.name ?? records.reader;
    this.#leases = leases;
    let [turn, hadJobs, newest] = ["", false, 0];
    /** An idle worker stays with its server. Otherwise, each call would ask for the members. */
    let first: string | undefined;
    while (this.#state !== "leaving") {
      if (this.#unfollow === undefined) this.#follow();
      const { leaseMs, all } = leases;
      const room = this.#room;
      const ahead = Math.min(2 * this.#quickCount, aheadPerSlot * room);
      const max = Math.min(room + ahead, queueRanges.max.maximum);
      // While jobs are held, a silent leader must be noticed well within a lease.
      const shortMs = Math.min(idleMs, Math.ceil(leaseMs / 5));
      const waitMs = hadJobs || all.size > 0 ? shortMs : idleMs;
      const number = newest;
      let tries = 0;
      const call = persist(line, { name: "takeJobs", leaseMs, first }, () => {
        if (number !== newest) throw closingReason();
        const holding = Array.from(all, ({ lease }) => lease);
        // A further try may reach a frozen leader again, so it must fail soon.
        tries += 1;
        return { ...place, workerName, max, waitMs: tries > 1 ? 0 : waitMs, holding, turn };
      });
      // The leader ends a call that is left behind, when the next one arrives.
      const taken = await this.#unless(call, () => (max === 0) !== (this.#room === 0));
      newest += 1;
      first = taken?.answer.jobs.length === 0 ? taken.server : undefined;
      if (taken === undefined) continue;
      ({ turn } = taken.answer);
      hadJobs = taken.answer.jobs.length > 0;
      if (hadJobs) this.#follow();
      await this.#startAll(leases, taken.answer, taken.sentMs);
      if (!hadJobs) continue;
      // Quick handlers end in this turn, so the next call can fill their slots too.
      await new Promise<void>((resolve) => clock.defer(resolve));
      if (this.#room === 0) await this.#unless(sleep(clock, times.busyMs), () => this.#room > 0);
    }
  }

  /** Waits for a step. Returns undefined if the step is no longer wanted, or the worker leaves. */
  async #unless<T>(step: Promise<T>, isUnwanted: () => boolean): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      this.#wake = () => {
        if (this.#state === "leaving" || isUnwanted()) resolve(undefined);
      };
      step.then(resolve, reject);
    });
  }

  async #startAll(leases: Leases<Job>, taken: Taken, sentMs: number): Promise<void> {
    const { calls, records } = this.#parts;
    const { clock } = calls.parts;
    const untilMs = sentMs + taken.waitedMs + taken.leaseMs;
    const aheadUntilMs = clock.now() + times.aheadMs;
    const hasRoom = (): boolean => this.#state !== "working" || this.#room > 0;
    let late: Promise<void> | undefined;
    leases.leaseMs = taken.leaseMs;
    this.#quickCount = 0;
    for (const { record, attempt, lease } of taken.jobs) {
      if (!hasRoom()) {
        await this.#unless((late ??= sleep(clock, times.aheadMs)), hasRoom);
        if (clock.now() >= aheadUntilMs) return;
      }
      // An earlier handler may have closed the worker, or blocked the event loop.
      const nowMs = clock.now();
      if (this.#room <= 0 || nowMs >= untilMs) return;
      const held = new Held<Job>(leases, records.itemOf(record), attempt, lease);
      leases.add(held, untilMs);
      this.#running.add(held);
      void this.#run(held, nowMs);
    }
  }

  async #run(held: Held<Job>, startMs: number): Promise<void> {
    const { clock } = this.#parts.calls.parts;
    const { timeoutMs } = this.#options;
    const handler = this.#handler;
    let failure: { readonly error: unknown } | undefined;
    if (timeoutMs !== undefined) {
      held.timer = clock.setTimer(timeoutMs, () => {
        const detail = `The job has run for longer than ${timeoutMs} ms (timeoutMs).`;
        this.#stop(held, new DOMException(detail, "TimeoutError"));
      });
    }
    try {
      this.#addData(held.job);
      await handler(held.job);
    } catch (error) {
      failure = { error };
    }
    if (held.appends !== undefined) {
      // The handler hasn't awaited these. If the job were settled first, its result would be lost.
      for (const end of await Promise.allSettled(held.appends)) {
        if (end.status === "rejected") failure ??= { error: end.reason };
      }
    }
    if (held.job.attempt === 1 && clock.now() - startMs <= times.quickMs) this.#quickCount += 1;
    this.#end(held, failure);
  }

  #addData(job: Job): void {
    try {
      // A job is an item of this transport, and only the transport knows that type.
      this.#parts.records.addData?.(job as never);
    } catch (cause) {
      throw hasCode(cause, "invalid-value") ? new GiveUp(cause.message, { cause }) : cause;
    }
  }

  /** Tells a handler to stop, and soon goes on without it. */
  #stop(held: Held<Job>, reason: Error): void {
    held.timer?.cancel();
    held.timer = this.#parts.calls.parts.clock.setTimer(times.stopMs, () =>
      this.#end(held, undefined),
    );
    held.abort(reason);
  }

  /** Frees the job's slot, and settles it. A handler that was told to stop can't finish its job. */
  #end(held: Held<Job>, thrown: { readonly error: unknown } | undefined): void {
    if (!this.#running.delete(held)) return;
    const { reason, timer, lease, job } = held;
    timer?.cancel();
    const failure = reason === undefined ? thrown : { error: reason };
    if (failure === undefined) this.#leases?.settle(held, "done");
    else if (reason !== undefined && reason.name !== "TimeoutError") this.#leases?.all.delete(held);
    else {
      this.#leases?.settle(held, failureOf(lease, failure.error));
      if (!(failure.error instanceof RetryAfter)) this.#report(failure.error, job);
    }
    this.#changed();
  }
}

function closingReason(): Error {
  return new DOMException("The worker is closed.", "AbortError");
}

function print(error: unknown, job?: AnyJob): void {
  const what = job === undefined ? "a worker" : `attempt ${job.attempt} of job ${job.offset}`;
  // eslint-disable-next-line no-console -- nothing else would show why jobs aren't done
  console.error(`proglog: an error in ${what}:`, error);
}

function checkWork(handler: unknown, options: WorkOptions<never>): void {
  if (typeof handler !== "function") throw invalid("The handler must be a function.");
  refuseUnknownOptions(options, ["concurrency", "timeoutMs", "name", "onError", "signal"]);
  checkTimeout(options);
  const { concurrency, name = "-", onError = print } = options;
  checkRange("concurrency", concurrency, "Option concurrency");
  checkHolder(name, "Option name");
  if (typeof onError !== "function") throw invalid("Option onError must be a function.");
}
