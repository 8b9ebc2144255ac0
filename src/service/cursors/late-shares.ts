/**
 * Finds the late consumers of one shared cursor. Free shards wait for the consumer that should take
 * them, unless it's late: it has been silent for over twice as long as its group's longest recent
 * batch. So a group with slow batches is left alone, and no group waits long for one that hangs.
 *
 * Time is counted in the leader's checks. A wrong verdict costs only a few trades, and isn't
 * repeated, because the consumer's batch then counts as the longest.
 */
import { shortShares } from "../../state-machine/cursors/shares.ts";
import type { CursorRow, ShareRow } from "../../storage/checkpoint/rows.ts";

/** How much of a consumer's longest batch is remembered after each later one. */
const fading = 0.9;

/** How a consumer has progressed. */
interface Pace extends Pick<ShareRow, "epoch" | "offset"> {
  /** For how many checks it has had work to do, without a commit or a trade. */
  readonly silence: number;
  /** The longest recent silence that has ended. */
  readonly longest: number;
  /** True if free shards were waiting for it at the last check. */
  readonly isShort: boolean;
}

export class LateShares {
  /** By the consumer's id. */
  #paces = new Map<string, Pace>();

  /** Call this at regular intervals. @param endOffset Where the cursor's log ends. */
  check(row: CursorRow, endOffset: number): ShareRow[] {
    const short = new Set(shortShares(row));
    const before = this.#paces;
    this.#paces = new Map();
    let groupLongest = 0;
    for (const share of row.shares ?? []) {
      const { consumer, epoch, offset, shards } = share;
      const old = before.get(consumer);
      let { silence = 0, longest = 0 } = old ?? {};
      if (old?.epoch !== epoch || old.offset !== offset) {
        longest = Math.max(silence, longest * fading);
        silence = 0;
      } else if (old.isShort || (shards.length > 0 && offset < endOffset)) silence += 1;
      this.#paces.set(consumer, { epoch, offset, silence, longest, isShort: short.has(share) });
      groupLongest = Math.max(groupLongest, longest);
    }
    const isLate = ({ consumer }: ShareRow): boolean =>
      before.get(consumer)?.isShort === true &&
      (this.#paces.get(consumer)?.silence ?? 0) > 2 * groupLongest;
    return [...short].filter(isLate);
  }
}
