/**
 * The clock port. All of proglog gets its time from here, so the simulator can control time.
 *
 * Waits and elections use the monotonic clock. The wall clock is for dates, and may be wrong. So a
 * node decides by the cluster's time instead (`Replica#nowMs`). If a result must be the same on all
 * nodes, only the leader reads that time, and tells the others.
 */
import { onAbort } from "./abort.ts";

/**
 * A timer that can be cancelled. `cancel` does nothing if the timer has already fired or been
 * cancelled.
 */
export interface Timer {
  /** Lets the process exit before the timer fires. Only for clocks whose timers prevent that. */
  unref?(): void;
  cancel(): void;
}

export interface Clock {
  /** Monotonic milliseconds since an arbitrary start. May be fractional. */
  now(): number;
  /** Milliseconds since 1970, as an integer. May jump forwards or backwards. */
  wallNow(): number;
  /**
   * Milliseconds since the machine started. Unlike `now`, it counts the time that the machine has
   * slept. Setting the wall clock doesn't change it. It's slow, and may be a second off.
   */
  uptimeMs?(): number | undefined;
  /** The total time in which the event loop didn't wait for events, in milliseconds. */
  activeMs?(): number;
  /** Calls `fire` once, after at least `delayMs`. The timer doesn't keep the process alive. */
  setTimer(delayMs: number, fire: () => void): Timer;
  /** See `setRoutineTimer`. Only a simulated clock has this. */
  setRoutineTimer?(delayMs: number, fire: () => void): Timer;
  /** See `setDueTimer`. Only a simulated clock has this. */
  setDueTimer?(delayMs: number, fire: () => void, dueMs?: () => number): Timer;
  /** How much time a test has skipped, which `now` leaves out. Only a simulated clock has this. */
  readonly sleptMs?: number;
  /**
   * Calls `run` after this turn of the event loop has handled its I/O, so that messages that arrive
   * together are handled together.
   */
  defer(run: () => void): void;
}

/** The real event loop, as a simulation in a test needs it. */
export interface EventLoop {
  /** Calls `run` in the next turn, so real timers and I/O can come first. */
  nextTurn(run: () => void): void;
  /** Calls `run` after all promise callbacks, but before any real timer or I/O. */
  thisTurn(run: () => void): void;
  /** Sets a real timer that keeps the process alive. */
  setTimer(delayMs: number, fire: () => void): Timer;
}

/**
 * Sets the timer for a heartbeat, or for a regular check that finds nothing while the cluster is
 * healthy. While a test's cluster rests, these timers run slower, all by the same factor (see
 * testing/idle-mode.ts). Never use this for a time that a program has chosen, such as a lease.
 */
export function setRoutineTimer(clock: Clock, delayMs: number, fire: () => void): Timer {
  return clock.setRoutineTimer?.(delayMs, fire) ?? clock.setTimer(delayMs, fire);
}

/**
 * Sets the timer for something that is due at a time that a program has chosen. While a test skips
 * time, the monotonic clock and all other timers stand still (see testing/skips.ts).
 *
 * @param dueMs For a timer that may only be a recheck: returns when something is really due, by
 *   `dueNow`. A skip doesn't stop for such a timer before then, but fires it late.
 */
export function setDueTimer(
  clock: Clock,
  delayMs: number,
  fire: () => void,
  dueMs?: () => number,
): Timer {
  return clock.setDueTimer?.(delayMs, fire, dueMs) ?? clock.setTimer(delayMs, fire);
}

/** The monotonic time plus the time that a test has skipped. `setDueTimer` follows this time. */
export function dueNow(clock: Clock): number {
  return clock.now() + (clock.sleptMs ?? 0);
}

/** Waits for `delayMs`. If the signal aborts first, rejects with the signal's reason. */
export async function sleep(
  clock: Pick<Clock, "setTimer">,
  delayMs: number,
  signal?: AbortSignal,
): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const abort = (): void => {
      timer.cancel();
      reject(signal?.reason as Error);
    };
    const timer = clock.setTimer(delayMs, () => {
      forget?.();
      resolve();
    });
    const forget = signal?.aborted === false ? onAbort(signal, abort) : undefined;
    if (signal?.aborted === true) abort();
  });
}
