/**
 * Refuses a Unix time that is given as an offset. It would lie far beyond the end of the log, so a
 * read from there would find nothing, and a read up to there would return everything.
 */
import { ProglogError } from "../errors.ts";

const century = { fromMs: Date.UTC(2000, 0, 1), toMs: Date.UTC(2101, 0, 1) };

interface Bound {
  /** How the caller has written it, such as `Option from`. */
  readonly name: string;
  /** Finds the end of the log. It's only called if the offset could be a time. */
  readonly findEnd: () => Promise<number>;
  /** Says how to give this time instead. */
  readonly spell: (time: string) => string;
}

/** Reads a number as seconds or milliseconds since 1970, if that gives a time in this century. */
export function unixTimeOf(offset: unknown): number | undefined {
  if (typeof offset !== "number") return undefined;
  return [offset, offset * 1000].find((ms) => ms >= century.fromMs && ms < century.toMs);
}

/** @throws ProglogError `invalid-request`; what `findEnd` throws. */
export async function refuseUnixTime(offset: unknown, bound: Bound): Promise<void> {
  const timeMs = unixTimeOf(offset);
  if (timeMs === undefined || Number(offset) <= (await bound.findEnd())) return;
  throw new ProglogError(
    "invalid-request",
    `${bound.name} is ${Number(offset)}, which is read as an offset, and is beyond the end ` +
      `of the log. For a time, write ${bound.spell(new Date(timeMs).toISOString())}.`,
    { outcome: null },
  );
}
