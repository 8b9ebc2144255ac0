/**
 * Lets a consumer continue after retention has deleted its next records.
 *
 * Invariant: it skips records only if its cursor stands at the oldest record, or after `onTrimmed`
 * has ended without an error.
 */
import type { ProglogError } from "../../../common/errors.ts";
import { hasCode, trimmedTo } from "../support/errors.ts";

interface TrimRules {
  /** Returns where the consumer's cursor stands now, if it has moved with the start of the log. */
  readonly followStart: (startOffset: number) => Promise<number | undefined> | undefined;
  readonly onTrimmed: ((error: ProglogError) => Promise<void>) | undefined;
}

/**
 * Yields what `read` yields, and the new start of the log after each `onTrimmed`.
 *
 * @param read Reads from this offset, or from the consumer's own start.
 */
export async function* pastTrims<Group>(
  read: (from: number | undefined) => AsyncIterable<Group>,
  { followStart, onTrimmed }: TrimRules,
): AsyncGenerator<Group | number, void, undefined> {
  let from: number | undefined;
  // The start may move again while `onTrimmed` runs. That is still the same gap.
  for (let isTold = false; ;) {
    try {
      for await (const group of read(from)) {
        isTold = false;
        yield group;
      }
      return;
    } catch (error) {
      if (!hasCode(error, "offset-trimmed")) throw error;
      const startOffset = trimmedTo(error);
      from = isTold ? undefined : await followStart(startOffset);
      if (from !== undefined) continue;
      if (onTrimmed === undefined || startOffset === 0) throw error;
      if (!isTold) await onTrimmed(error);
      isTold = true;
      from = startOffset;
      yield startOffset;
    }
  }
}
