/**
 * Finds where the newest records of a key start, for a read with `last`.
 *
 * Only the index is read, a few thousand offsets at a time, and no record.
 */
import type { Lane } from "../../common/work-budget.js";
import type { KeyIndex } from "../../storage/keys/key-index.js";

/** The cost of a look-up in the index, in the units of `WorkBudget`. */
const findWork = 50;

/** Returns the offset of the first of the key's `last` records in a range, or the range's end. */
export async function startOfNewest(
  { index, lane }: { readonly index: KeyIndex; readonly lane: Pick<Lane, "take"> },
  { key, last }: { readonly key: string; readonly last: number },
  { from, to }: { readonly from: number; readonly to: number },
): Promise<number> {
  let newest: readonly number[] = [];
  for (let offset = from; offset < to;) {
    await lane.take(findWork);
    if (index.to < to) await index.follow();
    const { offsets = [], to: next } = await index.find({ key }, offset);
    newest = [...newest, ...offsets.filter((found) => found < to)].slice(-last);
    offset = Math.max(offset, next);
  }
  return newest[0] ?? Math.max(from, to);
}
