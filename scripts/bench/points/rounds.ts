/**
 * Repeats measurements that are compared with each other, in turn, so that all of them meet the
 * same disk and the same neighbours on a shared host.
 */
import type { Measured, Timing } from "./measure.ts";

export const roundCount = 5;

/** Repeats a load until it has had this many records. So a slow side gets warm too. */
export async function warmUp(
  count: number,
  measure: (timing: Timing) => Promise<Pick<Measured, "recordsPerSecond">>,
): Promise<void> {
  for (let left = count; left > 0;) {
    const { recordsPerSecond } = await measure({ warmUpMs: 0, measureMs: 2000 });
    // A load that makes no progress must not repeat forever.
    left -= recordsPerSecond > 0 ? 2 * recordsPerSecond : left;
  }
}

/** A measurement and the results of its rounds. */
export class Rounds<Result extends Measured> {
  readonly #measure: () => Promise<Result>;
  readonly #results: Result[] = [];

  constructor(measure: () => Promise<Result>) {
    this.#measure = measure;
  }

  async next(): Promise<void> {
    this.#results.push(await this.#measure());
  }

  /** The round with the median speed. */
  get median(): Result {
    const sorted = [...this.#results].sort(bySpeed);
    const middle = sorted[Math.floor(sorted.length / 2)];
    if (middle === undefined) throw new Error("there are no rounds");
    return middle;
  }
}

/** Compares two results. The slower one comes first. */
export function bySpeed(one: Measured, other: Measured): number {
  return one.recordsPerSecond - other.recordsPerSecond;
}

export async function takeTurns(all: readonly Pick<Rounds<Measured>, "next">[]): Promise<void> {
  for (let round = 0; round < roundCount; round += 1) {
    for (const one of all) await one.next();
  }
}
