/**
 * A page of one key's records, newest first. The index provides their offsets, so the cost doesn't
 * depend on the history's length, or on where the page starts.
 *
 * Invariant: a page has no record from before an erasure of its key, even if it's still stored.
 */
import { pageLimit } from "../../common/api/keys/pages.ts";
import type { KeyHistoryRequest, RecordPage } from "../../common/api/keys/pages.ts";
import { erasesKey } from "../../common/api/cleaning/removal.ts";
import { countBefore } from "../../common/binary-search.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogRecord } from "../../common/record.ts";
import { fillPage } from "./pages.ts";
import type { PageSource, ReadView, Step } from "./pages.ts";
import { isOffset } from "../records/log-handle.ts";
import { newestOffsets } from "./newest-of-key.ts";
import { RecordsAt } from "../records/records-at.ts";

/** @throws the errors of `fillPage`, of `newestOffsets` and of a read. */
export async function historyPage(
  source: PageSource,
  request: KeyHistoryRequest,
): Promise<RecordPage<number, LogRecord>> {
  if (request.before !== undefined && !isOffset(request.before)) {
    const detail = "before must be an integer from 0 to 2^53-1.";
    throw new ProglogError("invalid-request", detail, { fields: { field: "before" } });
  }
  return fillPage(source, request, (view, limit) => stepsOf(source, view, { ...request, limit }));
}

async function* stepsOf(
  source: PageSource,
  view: ReadView,
  { key, before = Infinity, limit }: KeyHistoryRequest & { readonly limit: number },
): AsyncGenerator<Step<number>, void, undefined> {
  const { index, wait } = source;
  const newest = async (last: number, to: number): Promise<number[]> => {
    const offsets = await newestOffsets(index, { key, last }, { from: view.from, to }, wait);
    view.check();
    return offsets.reverse();
  };
  const pending = source.erasuresFrom(before).filter(({ removed }) => removed === undefined);
  const tombstones = pending.map(({ offset }) => offset);
  if (await hasOneOf(tombstones, async (to) => (await newest(1, to))[0])) return;
  // An extra offset reveals a next page. Skip it for a stuck index, whose fallback may lack it.
  let count = index.isStuck ? limit : limit + 1;
  for (let to = Math.min(before, view.to); ; count = Math.min(2 * count, pageLimit.maximum)) {
    const offsets = await newest(count, to);
    const records = new RecordsAt(source, offsets);
    for (const offset of offsets) {
      const found = await records.next();
      if (found !== undefined && erasesKey(found.record)) return;
      yield { place: offset, found };
      to = offset;
    }
    if (offsets.length < count) return;
  }
}

/**
 * True if the key has a record at one of these ascending offsets. Each look-up skips at least one
 * offset and one record of the key, so this is fast if either list is short.
 *
 * @param newestBelow Finds the key's newest offset below an offset.
 */
async function hasOneOf(
  offsets: readonly number[],
  newestBelow: (to: number) => Promise<number | undefined>,
): Promise<boolean> {
  for (let wanted = offsets.at(-1); wanted !== undefined;) {
    const own = (await newestBelow(wanted + 1)) ?? -1;
    wanted = offsets[countBefore(offsets, (offset) => offset <= own) - 1];
    if (wanted === own) return true;
  }
  return false;
}
