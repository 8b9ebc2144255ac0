/**
 * The parts that all loads share. A load drives a node as fast as it answers.
 *
 * It keeps a fixed number of records in flight, and sends a new one when one is acknowledged.
 * Counting starts after the warm-up. A record counts when its acknowledgement arrives.
 */
import { performance } from "node:perf_hooks";

import { Samples } from "./samples.ts";

export interface Load {
  /** Starts sending, and reports each acknowledgement to the meter. */
  start(meter: Meter): Promise<void>;
  /** Stops sending, waits for the records in flight, and closes the connections. */
  end(): Promise<void>;
}

export class Meter {
  readonly #limit: number;
  readonly #over: () => void;
  #samples = new Samples();
  #total = 0;
  #failure: Error | undefined;

  /** @param over Called when `limit` records have been acknowledged, or after a failure. */
  constructor(limit = Infinity, over: () => void = () => undefined) {
    this.#limit = limit;
    this.#over = over;
  }

  get samples(): Samples {
    return this.#samples;
  }

  get total(): number {
    return this.#total;
  }

  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Forgets the warm-up. */
  reset(): void {
    this.#samples = new Samples();
  }

  acknowledged(issuedMs: number, count: number): void {
    this.#samples.add(performance.now() - issuedMs, count);
    const before = this.#total;
    this.#total += count;
    if (before < this.#limit && this.#total >= this.#limit) this.#over();
  }

  failed(error: Error): void {
    this.#failure ??= error;
    this.#over();
  }
}
