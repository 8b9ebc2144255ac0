/** Two ways to call a system: at a fixed rate of arrivals, and as fast as it answers. */
import { setTimeout as pause } from "node:timers/promises";

import { Samples } from "../loads/samples.ts";
import type { Measured, Timing } from "../points/measure.ts";

export type Result = Pick<Measured, "recordsPerSecond" | "p50Ms" | "p99Ms">;
type Call = (nth: number) => Promise<unknown>;

/** Times the calls that end after the warm-up. */
export class Stopwatch {
  readonly #samples = new Samples();
  readonly #startMs: number;
  readonly #endMs: number;
  readonly #open = new Set<Promise<unknown>>();
  #failure: Error | undefined;

  constructor({ warmUpMs, measureMs }: Timing) {
    this.#startMs = performance.now() + warmUpMs;
    this.#endMs = this.#startMs + measureMs;
  }

  get isRunning(): boolean {
    return this.#failure === undefined && performance.now() < this.#endMs;
  }

  /** Never rejects. `result` does, if a call has failed. */
  async time(call: () => Promise<unknown>, count = 1): Promise<void> {
    const sentMs = performance.now();
    const ended = call().catch((error: unknown) => (this.#failure ??= error as Error));
    this.#open.add(ended);
    await ended;
    this.#open.delete(ended);
    const nowMs = performance.now();
    if (nowMs >= this.#startMs) this.#samples.add(nowMs - sentMs, count);
  }

  async result(): Promise<Result> {
    await Promise.all(this.#open);
    if (this.#failure !== undefined) throw this.#failure;
    const samples = this.#samples;
    const recordsPerSecond = (1000 * samples.count) / (performance.now() - this.#startMs);
    return { recordsPerSecond, p50Ms: samples.percentile(0.5), p99Ms: samples.percentile(0.99) };
  }
}

/** Starts calls at random times, whether or not the earlier ones have ended. */
export async function arrivals(perSecond: number, timing: Timing, call: Call): Promise<Result> {
  const watch = new Stopwatch(timing);
  for (let nth = 0, dueMs = performance.now(); watch.isRunning; nth += 1) {
    const leftMs = dueMs - performance.now();
    if (leftMs > 0) await pause(leftMs);
    void watch.time(async () => call(nth));
    dueMs -= (1000 * Math.log(1 - Math.random())) / perSecond;
  }
  return watch.result();
}

/** Keeps a number of calls in flight, until the time is over or `callsMax` were made. */
export async function inFlight(
  count: number,
  timing: Timing,
  call: (nth: number, caller: number) => Promise<unknown>,
  callsMax = Infinity,
): Promise<Result> {
  const watch = new Stopwatch(timing);
  let nth = 0;
  const repeat = async (_: unknown, caller: number): Promise<void> => {
    while (watch.isRunning && nth < callsMax) await watch.time(async () => call(nth++, caller));
  };
  await Promise.all(Array.from({ length: count }, repeat));
  return watch.result();
}
