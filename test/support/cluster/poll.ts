/**
 * Waits for real processes: checks a condition repeatedly, and fails at a deadline.
 *
 * No test relies on a sleep of a fixed length. Each wait names what it waits for, ends as soon as
 * that is true, and reports at its deadline what it saw last.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

export const deadlineMs = 60_000;

export interface PollOptions {
  readonly timeoutMs?: number;
  /** Time between two checks. By default, it grows from 20 to 200 ms. */
  readonly everyMs?: number;
}

/**
 * Calls `ask` until it returns something other than undefined.
 *
 * @param what What the test waits for, for the message at the deadline.
 * @param ask Returns undefined or throws as long as the condition isn't met.
 */
export async function until<T>(
  what: string,
  ask: () => Promise<T | undefined>,
  options: PollOptions = {},
): Promise<T> {
  const { timeoutMs = deadlineMs, everyMs } = options;
  const start = performance.now();
  let last: unknown = "nothing";
  for (;;) {
    try {
      const answer = await ask();
      if (answer !== undefined) return answer;
      last = "not yet";
    } catch (error) {
      last = error;
    }
    if (performance.now() - start > timeoutMs) {
      throw new Error(`waited ${timeoutMs} ms for ${what}; last: ${describe(last)}`, {
        cause: last,
      });
    }
    // During a long wait, frequent checks would slow down the processes that the test waits for.
    const waitedMs = performance.now() - start;
    await pause(everyMs ?? Math.min(200, Math.max(20, waitedMs / 12)));
  }
}

function describe(value: unknown): string {
  if (!(value instanceof Error)) return String(value);
  return value.cause instanceof Error ? `${value.message} (${value.cause.message})` : value.message;
}

/**
 * Measures how long something takes, in up to `triesMax` tries, until one is within the bound.
 * Fails if none is.
 *
 * Other work on the machine can only make a try slower. One try within the bound shows what the
 * program can do, and a program that is too slow fails every try.
 */
export async function inTime(
  what: string,
  boundMs: number,
  measure: () => Promise<number>,
  triesMax = 5,
): Promise<void> {
  const times: number[] = [];
  do {
    times.push(Math.round(await measure()));
    if (Math.min(...times) < boundMs) {
      report(`${what}: ${times.join(", ")} ms`);
      return;
    }
  } while (times.length < triesMax);
  throw new Error(`${what} took ${times.join(", ")} ms, and never less than ${boundMs} ms`);
}

/** Pauses between two checks in a caller's own loop. */
export async function briefly(ms = 20): Promise<void> {
  await pause(ms);
}

/**
 * How much longer a client in the background rests after a request that took this long.
 *
 * Slow answers mean a busy machine. A client that kept its pace would take the processors from the
 * nodes that the test waits for. As requests take longer, a fault still finds some under way.
 */
export function givingWayMs(tookMs: number): number {
  return Math.min(100, 2 * Math.max(0, tookMs - 3));
}

/** The median. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}

/** Prints a measurement next to the test that made it. */
export function report(line: string): void {
  process.stdout.write(`  measured: ${line}\n`);
}
