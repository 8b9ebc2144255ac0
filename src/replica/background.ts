/**
 * A node's background tasks: one loop for them, and one rule for their failures (ADR-0065).
 *
 * - Failed work is tried again after a pause. It never stops the node.
 * - A failure is logged once, and again only after a success or if its kind changes.
 * - A task that keeps failing appears in `status --explain` until it succeeds or is stopped.
 * - A broken invariant is a bug. It's logged with its stack, and appears at once. A log that was
 *   deleted during an `await` isn't a bug: the next try doesn't see that log.
 * - After a task's signal has aborted, no step starts, and errors don't count.
 */
import { InvariantError } from "../common/assert.ts";
import { setRoutineTimer, sleep } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { isError } from "../common/realms.ts";
import type { Logger } from "../observability/logger.ts";
import { MissingLog } from "../storage/commit-log/missing-log.ts";

interface BackgroundParts {
  readonly clock: Clock;
  readonly logger: Pick<Logger, "error">;
}

/** The log or segment that a task failed for. Undefined means that the whole task failed. */
type Part = string | number | undefined;

interface TaskOptions {
  /** What the task does, for operators: "compressing segments". */
  readonly name: string;
  /** Stops the task. Without a signal, the task runs until the node stops. */
  readonly signal?: AbortSignal;
  /** Lets the task log a failure under its own event name. */
  readonly onFailure?: (error: Error, part: Part) => void;
}

/** A run of consecutive failures. The times come from the monotonic clock. */
interface Failures {
  readonly error: Error;
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
}

/** A task that keeps failing, with the last error of the part that has failed for longest. */
export interface FailingTask {
  readonly name: string;
  readonly error: Error;
  readonly forMs: number;
  readonly isBug: boolean;
}

/** The pause after a failure doubles from `firstMs` to `maxMs`. */
interface Retry {
  readonly firstMs: number;
  readonly maxMs: number;
}

interface TaskInterval {
  /** The pause between the end of one step and the start of the next. */
  readonly intervalMs: number;
  readonly startsAtOnce?: boolean;
  /** By default, the pause after a failure is the interval. */
  readonly retry?: Retry;
  /** True if the next step must be on time even while a test's cluster is idle. */
  readonly isPunctual?: () => boolean;
}

/** Resolves to true if more work is waiting, so that the next step follows without a pause. */
export type Step = () => Promise<boolean> | Promise<void>;

/**
 * A task is reported as failing if it still fails after this long. Elections and repairs take less
 * time.
 */
const lastingMs = 30_000;

/** All background tasks of a node. */
export class Background {
  readonly #parts: BackgroundParts;
  #tasks: readonly Task[] = [];

  constructor(parts: BackgroundParts) {
    this.#parts = parts;
  }

  /** Adds a task, which lasts until its signal aborts. */
  task(options: TaskOptions): Task {
    const task = new Task(this.#parts, options);
    this.#tasks = [...this.#tasks.filter(({ isStopped }) => !isStopped), task];
    return task;
  }

  get failing(): FailingTask[] {
    return this.#tasks.flatMap(({ failing }) => failing ?? []);
  }
}

/** A background task. Unless it uses `periodic`, it must call `succeeded` and `failed` itself. */
export class Task {
  readonly #parts: BackgroundParts;
  readonly #options: TaskOptions;
  /** In the order in which the parts began to fail. */
  readonly #failures = new Map<Part, Failures>();

  constructor(parts: BackgroundParts, options: TaskOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  get isStopped(): boolean {
    return this.#options.signal?.aborted === true;
  }

  /**
   * Runs `step` repeatedly until the task stops. Resolves after the last step, and never rejects.
   */
  async periodic(interval: TaskInterval, step: Step): Promise<void> {
    const { clock } = this.#parts;
    const { intervalMs, retry = { firstMs: intervalMs, maxMs: intervalMs } } = interval;
    const routine = { setTimer: setRoutineTimer.bind(undefined, clock) };
    let pauseMs = interval.startsAtOnce === true ? undefined : intervalMs;
    while (!this.isStopped) {
      const timers = interval.isPunctual?.() === true ? clock : routine;
      try {
        if (pauseMs !== undefined) await sleep(timers, pauseMs, this.#options.signal);
        if (this.isStopped) return;
        pauseMs = (await step()) === true ? undefined : intervalMs;
        this.succeeded();
      } catch (error) {
        this.failed(error);
        pauseMs = this.pauseMs(retry);
      }
    }
  }

  succeeded(part?: Part): void {
    this.#failures.delete(part);
  }

  failed(thrown: unknown, part?: Part): void {
    if (this.isStopped) return;
    const { clock, logger } = this.#parts;
    const { name: task, onFailure } = this.#options;
    const error = isError(thrown) ? thrown : new Error(String(thrown));
    const lastMs = clock.now();
    const { error: before, count = 0, firstMs = lastMs } = this.#failures.get(part) ?? {};
    this.#failures.set(part, { error, count: count + 1, firstMs, lastMs });
    if (before?.constructor === error.constructor) return;
    if (isBug(error)) logger.error({ task, error: error.message, stack: error.stack }, "task-bug");
    else onFailure?.(error, part);
  }

  /** Forgets the failures of the parts that won't be tried again. */
  forget(isGone: (part: string | number) => boolean): void {
    for (const part of this.#failures.keys()) {
      if (part !== undefined && isGone(part)) this.#failures.delete(part);
    }
  }

  /** Why the last try has failed, if it has. */
  errorOf(part?: Part): Error | undefined {
    return this.#failures.get(part)?.error;
  }

  /** True if the last attempt failed within the past `ms` milliseconds. */
  hasFailedWithin(ms: number, part: Part): boolean {
    return this.#parts.clock.now() < (this.#failures.get(part)?.lastMs ?? -Infinity) + ms;
  }

  /** How long to pause after the last failure. */
  pauseMs({ firstMs, maxMs }: Retry, part?: Part): number {
    const { count = 1 } = this.#failures.get(part) ?? {};
    return Math.min(maxMs, firstMs * 2 ** Math.min(count - 1, 32));
  }

  get failing(): FailingTask | undefined {
    const all = [...this.#failures.values()];
    const bug = all.find(({ error }) => isBug(error));
    const worst = bug ?? all.find(({ firstMs, lastMs }) => lastMs - firstMs >= lastingMs);
    if (worst === undefined || this.isStopped) return undefined;
    const forMs = this.#parts.clock.now() - worst.firstMs;
    return { name: this.#options.name, error: worst.error, forMs, isBug: worst === bug };
  }
}

function isBug(error: Error): boolean {
  return error instanceof InvariantError && !(error instanceof MissingLog);
}
