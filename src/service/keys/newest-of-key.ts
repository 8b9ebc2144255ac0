/**
 * Finds the newest records of a key, for a read with `last` and for a page of its history.
 *
 * It reads only the index, from its newest part backwards, so a long history doesn't slow it down.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { KeyIndex } from "../../storage/keys/key-index.ts";
import { waitFor } from "../waiting.ts";

/** The error of a request that can't wait any longer for an index. */
export function stillIndexing(indexedOffset: number, endOffset: number): ProglogError {
  const progress = `it has reached offset ${indexedOffset} of ${endOffset}`;
  const detail = `This node is still building the log's key index: ${progress}. Retry later.`;
  return new ProglogError("unavailable", detail);
}

export interface IndexWait {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** Builds the fallback for an index that is stuck (replica/keys/fallback-key-indexes.ts). */
  readonly later?: (range: Readonly<Record<"from" | "to", number>>) => Promise<KeyIndex>;
}

/**
 * Returns the offsets of the key's `last` records in a range, ascending; none if the signal aborts.
 *
 * @throws ProglogError `unavailable` if the index doesn't reach the end of the range in time;
 *   DamageError if some of those records may be damaged.
 */
export async function newestOffsets(
  index: KeyIndex,
  { key, last }: { readonly key: string; readonly last: number },
  range: { readonly from: number; readonly to: number },
  { clock, timeoutMs, signal, later }: IndexWait,
): Promise<number[]> {
  const deadline = clock.now() + timeoutMs;
  /** Waits for the index. If it's stuck, returns the fallback's offsets if there are enough. */
  const reach = async (): Promise<number[] | undefined> => {
    const wasStuck = index.isStuck;
    const fallback = wasStuck ? await later?.({ from: index.to, to: range.to }) : undefined;
    const found = await fallback?.newest(key, last, range);
    if (found?.length === last) return found;
    await index.reach(range.to).catch((error: unknown) => {
      if (wasStuck || !index.isStuck) throw error;
    });
    return undefined;
  };
  while (range.from < range.to) {
    if (index.to < range.to) {
      const limits = { timeoutMs: Math.max(0, deadline - clock.now()), signal };
      const reaching = reach();
      const end = await waitFor(clock, reaching, limits);
      if (end === "aborted") break;
      if (end === "timeout") throw stillIndexing(index.to, range.to);
      const found = await reaching;
      if (found !== undefined) return found;
    }
    const offsets = await index.newest(key, last, range);
    if (offsets !== undefined) return offsets;
  }
  return [];
}
