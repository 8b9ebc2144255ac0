/**
 * Virtual time: one queue of events, which run one at a time, ordered by time.
 *
 * The next event runs only after all promise callbacks of the previous event, so a simulation run
 * depends only on what was scheduled. Events with the same time run in the order in which they were
 * scheduled. This file knows nothing about nodes. An event may belong to a process. That process
 * may be paused or gone when the event is due (see simulated/process.ts).
 *
 * Routine events, such as heartbeats, have a timeline of their own. It runs with virtual time,
 * unless `slowdown` holds it back. All other events are always on time.
 *
 * All machines can also sleep together (skips.ts). `nowMs` doesn't count that time, so a sleep
 * brings no event closer, except for due timers.
 */
import { assert } from "../common/assert.ts";
import { EventQueue } from "./event-queue.ts";
import type { EventOwner, SimulatedEvent } from "./event-queue.ts";

export type { EventOwner, SimulatedEvent };

/** Drives a run: calls the function after all microtasks, as `setImmediate` does. */
export type AfterMicrotasks = (run: () => void) => void;

/** A timer that counts the time in which the machines sleep. */
export interface DueTimer {
  /** The time until it has something to do. */
  readonly leftMs: () => number;
  /** Moves the timer earlier, because the machines have slept for this long. */
  readonly hasten: (ms: number) => void;
}

export class Simulation {
  /** How many times slower than virtual time the routine runs, from now until the next event. */
  slowdown: () => number = () => 1;
  /** Wall-clock time at the start, in milliseconds since 1970. */
  readonly epochMs: number;
  /** The due timers that are set. The processes add and remove them. */
  readonly dueTimers = new Set<DueTimer>();
  readonly #afterMicrotasks: AfterMicrotasks;
  readonly #exact = new EventQueue();
  /** The times of these events are on the routine's timeline. */
  readonly #routine = new EventQueue();
  #skippedMs = 0;
  #sleptMs = 0;
  #nowMs = 0;
  #sequence = 0;
  #stepCount = 0;
  #lastOwner: EventOwner | undefined;

  constructor(afterMicrotasks: AfterMicrotasks, epochMs = Date.UTC(2026, 0, 1)) {
    this.epochMs = epochMs;
    this.#afterMicrotasks = afterMicrotasks;
  }

  /** Virtual milliseconds since the start, without `sleptMs`. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** How far the routine's timeline has fallen behind virtual time. */
  get skippedMs(): number {
    return this.#skippedMs;
  }

  /** How long the machines have slept. */
  get sleptMs(): number {
    return this.#sleptMs;
  }

  /** Lets all machines sleep for this long. Only wall clocks, uptimes and due timers notice it. */
  sleep(ms: number): void {
    this.#sleptMs += ms;
    for (const timer of this.dueTimers) timer.hasten(ms);
  }

  /** Number of events run. */
  get stepCount(): number {
    return this.#stepCount;
  }

  /** The owner of the last event that ran. */
  get lastOwner(): EventOwner | undefined {
    return this.#lastOwner;
  }

  /** Runs a function after a delay. With 0 it runs after everything that is due now. */
  schedule(delayMs: number, run: () => void, owner?: EventOwner): SimulatedEvent {
    const event = this.#newEvent(delayMs, run, owner);
    this.#exact.push(event);
    return event;
  }

  /** Like `schedule`, but the delay is on the routine's timeline. */
  scheduleRoutine(delayMs: number, run: () => void, owner: EventOwner): SimulatedEvent {
    const event = this.#newEvent(delayMs, run, owner);
    event.atMs -= this.#skippedMs;
    this.#routine.push(event);
    return event;
  }

  #newEvent(delayMs: number, run: () => void, owner: EventOwner | undefined): SimulatedEvent {
    assert(delayMs >= 0, "nothing is scheduled in the past");
    this.#sequence += 1;
    return {
      atMs: this.#nowMs + delayMs,
      sequence: this.#sequence,
      run,
      owner,
      isCancelled: false,
    };
  }

  /** Schedules a withheld event to run now, after everything that is due. */
  release(event: SimulatedEvent): void {
    if (event.isCancelled) return;
    this.schedule(
      0,
      () => {
        if (!event.isCancelled) event.run();
      },
      event.owner,
    );
  }

  /**
   * Runs events until `isOver` returns true or no event is left.
   *
   * @param isOver Called after each event and all its promise callbacks. If it throws, the run
   *   ends.
   */
  async run(isOver: () => boolean): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      const turn = (): void => {
        try {
          if (isOver() || !this.#runNext()) resolve();
          else this.#afterMicrotasks(turn);
        } catch (error) {
          reject(error);
        }
      };
      this.#afterMicrotasks(turn);
    });
  }

  /** @returns False if there was no event left. */
  #runNext(): boolean {
    for (;;) {
      const event = this.#moveToNext();
      if (event === undefined) return false;
      if (event.owner?.isPaused === true) {
        event.owner.withhold(event);
        continue;
      }
      this.#stepCount += 1;
      this.#lastOwner = event.owner;
      event.run();
      return true;
    }
  }

  /** Takes the next event from its queue, and moves both timelines to it. */
  #moveToNext(): SimulatedEvent | undefined {
    const exact = this.#exact.peek();
    const routine = this.#routine.peek();
    const fromMs = this.#nowMs;
    const exactMs = exact?.atMs ?? Infinity;
    // Rounding can put a routine event a tiny bit into the past.
    let routineMs = Math.max(fromMs, (routine?.atMs ?? Infinity) + this.#skippedMs);
    const slowdown = Math.min(exactMs, routineMs) > fromMs ? this.slowdown() : 1;
    if (slowdown > 1) routineMs = fromMs + (routineMs - fromMs) * slowdown;
    const toMs = Math.min(exactMs, routineMs);
    if (toMs === Infinity) return undefined;
    assert(toMs >= fromMs, "time never runs backwards");
    this.#skippedMs += (toMs - fromMs) * (1 - 1 / slowdown);
    this.#nowMs = toMs;
    const isExact =
      exactMs === routineMs ? (exact?.sequence ?? 0) < (routine?.sequence ?? 0) : exactMs === toMs;
    return (isExact ? this.#exact : this.#routine).pop();
  }
}
