/** The bounds that `--set age` enforces. */
import { ratioText } from "../paired/figures.ts";
import type { Result } from "../paired/figures.ts";
import type { Verdict } from "../queues/queue-process.ts";

const ratioMax = 1.5;
const mebibyte = 2 ** 20;
const growthBytesMax = 2 * mebibyte;

/** True if the bound is within the interval, as after one full collection of the large heap. */
export function isUndecided({ leaderMicroseconds: { low, high } }: Result): boolean {
  return low < ratioMax && ratioMax < high;
}

/** Judges the node's time alone. The client's doesn't change, and would only dilute the ratio. */
export function costVerdict({ title, leaderMicroseconds: cost }: Result): Verdict {
  return {
    text: `${title}: ${ratioText(cost)} times the cost on a fresh node (at most ${ratioMax})`,
    isMet: cost.ratio <= ratioMax,
  };
}

/**
 * Ignores the first calls, during which code is compiled and caches fill. At each end, it
 * takes the lower of two sizes, because a buffer may happen to be in use.
 *
 * @param heapBytes The size after each tenth of the calls.
 */
export function heapVerdict(heapBytes: readonly number[]): Verdict {
  const growth = Math.min(...heapBytes.slice(-2)) - Math.min(...heapBytes.slice(2, 4));
  const shown = (bytes: number): string => (bytes / mebibyte).toFixed(1);
  return {
    text:
      `the client's heap grows by ${shown(growth)} MiB (at most ${shown(growthBytesMax)}): ` +
      heapBytes.map(shown).join(" "),
    isMet: growth <= growthBytesMax,
  };
}
