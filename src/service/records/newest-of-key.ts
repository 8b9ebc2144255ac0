/**
 * Finds where the newest records of a key start, for a read with `last`.
 *
 * It reads only the index, from its newest part backwards, so the key's history costs nothing.
 */
import type { Clock } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { KeyIndex } from "../../storage/keys/key-index.js";
import { waitFor } from "../waiting.js";

/** The error of a request that can't wait any longer for an index. */
export function stillIndexing(indexedOffset: number, endOffset: number): ProglogError {
  const progress = `it has reached offset ${indexedOffset} of ${endOffset}`;
  const detail = `This node is still building the log's index by key: ${progress}. Retry later.`;
  return new ProglogError("unavailable", detail);
}

interface IndexWait {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Returns the offset of the first of the key's `last` records in a range, or the range's end.
 *
 * @throws ProglogError `unavailable` if the index doesn't reach the end of the range in time.
 */
export async function startOfNewest(
  index: KeyIndex,
  { key, last }: { readonly key: string; readonly last: number },
  range: { readonly from: number; readonly to: number },
  { clock, timeoutMs, signal }: IndexWait,
): Promise<number> {
  const deadline = clock.now() + timeoutMs;
  while (range.from < range.to) {
    if (index.to < range.to) {
      const limits = { timeoutMs: Math.max(0, deadline - clock.now()), signal };
      const end = await waitFor(clock, index.reach(range.to), limits);
      if (end === "aborted") break;
      if (end === "timeout") throw stillIndexing(index.to, range.to);
    }
    const offsets = await index.newest(key, last, range);
    if (offsets !== undefined) return offsets[0] ?? range.to;
  }
  return Math.max(range.from, range.to);
}
