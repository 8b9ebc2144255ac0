/** Starts calls on a schedule, whatever the answers, as the users of a service do. */
import { setTimeout as sleep } from "node:timers/promises";

export interface Result {
  readonly startMs: number;
  /** `unknown` means that a write may or may not have been applied. */
  outcome: "good" | "failed" | "unknown";
}

/** Rejects with an error whose `outcome` is `unknown` if that is so. */
export type Call = () => Promise<unknown>;

export class OpenLoop {
  readonly #call: Call;
  readonly #timeoutMs: number;

  constructor(call: Call, timeoutMs: number) {
    this.#call = call;
    this.#timeoutMs = timeoutMs;
  }

  /** The calls per second of callers that wait for their answers. */
  async capacity(callerCount: number, forMs: number): Promise<number> {
    const startMs = performance.now();
    let goodCount = 0;
    const loop = async (): Promise<void> => {
      while (performance.now() < startMs + forMs) {
        const result: Result = { startMs: performance.now(), outcome: "failed" };
        await this.#run(result);
        if (result.outcome === "good") goodCount += 1;
      }
    };
    await Promise.all(Array.from({ length: callerCount }, loop));
    return (1000 * goodCount) / (performance.now() - startMs);
  }

  /** @returns The calls. Their outcomes are final after a further timeout. */
  async offer(perSecond: number, forMs: number): Promise<Result[]> {
    const startMs = performance.now();
    const results: Result[] = [];
    for (let nowMs = startMs; nowMs < startMs + forMs; nowMs = performance.now()) {
      while (results.length < ((nowMs - startMs) * perSecond) / 1000) {
        const result: Result = { startMs: nowMs, outcome: "failed" };
        results.push(result);
        void this.#run(result);
      }
      await sleep(4);
    }
    return results;
  }

  async #run(result: Result): Promise<void> {
    try {
      await this.#call();
      if (performance.now() - result.startMs <= this.#timeoutMs) result.outcome = "good";
    } catch (error) {
      if (Reflect.get(Object(error) as object, "outcome") === "unknown") result.outcome = "unknown";
    }
  }
}
