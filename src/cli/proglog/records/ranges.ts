/**
 * The ranges that `consume` reads: `--from` and `--to` as they were typed, and as offsets of each
 * log. A range also tracks the command's progress.
 *
 * Invariant: every wanted record before `next` has been printed, and none after it.
 */
import { hasCode } from "../../../client/core/support/errors.ts";
import { UsageError } from "../../../common/usage-error.ts";
import type { Start, ReadOptions } from "../../../client/core/options/read-options.ts";
import type { ClientLog } from "../../../client/grpc/client-log.ts";
import { startOfLast } from "../../../common/api/record-count.ts";
import type { Offsets } from "../../../common/api/record-count.ts";
import { isStub } from "../../../common/api/cleaning/removal.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import { textOf } from "../flags.ts";
import { parseTime, timeForms } from "../time-flag.ts";

/** What `--from` and `--to` take, for help and errors. */
export const boundForms = `an offset, earliest, latest, -N for the last N records, or ${timeForms}`;

/** Returns the bound in each of `count` logs. @throws UsageError if it names more, or fewer. */
export type RangeBounds = (count: number, nowMs: number) => readonly Start[];

/** A range of one log. */
export interface Range {
  readonly log: ClientLog;
  /** Undefined unless a topic is read. */
  readonly partition: number | undefined;
  readonly from: Start;
  /** True if the log is known to have offsets without records. */
  readonly hasHoles?: boolean;
  /** The offsets at which the range starts and ends; undefined if they weren't looked up. */
  readonly bounds?: { readonly start: number; readonly end: number };
  /** True if the user has chosen the end, or a number of records before it. */
  readonly hasOwnEnd?: boolean;
  /** The offset from which to continue, once it's known. */
  next: number | undefined;
}

/** Reads `--from` or `--to`. @throws UsageError */
export function boundsOf(split: SplitArguments, flag: string): RangeBounds | undefined {
  const given = textOf(split, flag);
  if (given === undefined) return undefined;
  const texts = /^\d+(?:,\d+)+$/.test(given) ? given.split(",") : [given];
  const boundOf = (text: string, nowMs: number): Start => {
    const bound = parseBound(text, nowMs);
    if (bound !== undefined) return bound;
    throw new UsageError(`--${flag} can't be ${JSON.stringify(given)}; it takes ${boundForms}.`);
  };
  for (const text of texts) boundOf(text, 0);
  return (count, nowMs) => {
    if (texts.length === 1 || texts.length === count) {
      return Array.from({ length: count }, (_, at) => boundOf(texts[at] ?? given, nowMs));
    }
    const wanted = count === 1 ? "one" : `one, or one for each of the ${count} partitions`;
    throw new UsageError(`--${flag} has ${texts.length} offsets; give ${wanted}.`);
  };
}

/** Refuses two times in the wrong order, as in `--from -1h --to -2h`. @throws UsageError */
export function checkOrder(from: Start | undefined, to: Start | undefined): void {
  if (typeof from !== "object" || typeof to !== "object" || from <= to) return;
  throw new UsageError("--to is earlier than --from, so no record is between them.");
}

/** Returns undefined unless the text has one of `boundForms`. */
export function parseBound(text: string, nowMs: number): Start | undefined {
  if (text === "earliest" || text === "latest") return text;
  const value = /^-?\d{1,16}$/.test(text) ? Number(text) : NaN;
  // `-0` stands for the last 0 records, so start at the end.
  if (Object.is(value, -0)) return "latest";
  if (Number.isSafeInteger(value)) return value;
  const timestampMs = parseTime(text, nowMs);
  return timestampMs === undefined ? undefined : new Date(timestampMs);
}

/** True for `-N`. */
export function isCountFromEnd(bound: Start | undefined): bound is number {
  return typeof bound === "number" && bound < 0;
}

/** For the client, `-N` counts offsets. In a log with holes, this finds the last N records. */
export async function pastHoles(
  range: Pick<Range, "log" | "hasHoles">,
  bound: Start,
  limits: ReadOptions,
): Promise<Start> {
  const { log, hasHoles = false } = range;
  if (!hasHoles || !isCountFromEnd(bound)) return bound;
  const end = await log.endOffset(limits);
  const start = (await firstOffset(log, "earliest", limits)) ?? end;
  const countIn = async (offsets: Offsets, max: number): Promise<number | undefined> => {
    let count = 0;
    try {
      for await (const record of log.consume({ ...limits, from: offsets.start, to: offsets.end })) {
        if (!isStub(record)) count += 1;
        if (count > max) return undefined;
      }
    } catch (error) {
      // It comes after the last record, and only those that exist are counted.
      if (!hasCode(error, "key-changed")) throw error;
    }
    return count;
  };
  const found = end + bound <= start ? start : await startOfLast(-bound, { start, end }, countIn);
  return found === start ? "earliest" : found;
}

async function firstOffset(
  log: ClientLog,
  from: Start,
  limits: ReadOptions,
): Promise<number | undefined> {
  const records = log.consume({ ...limits, from });
  const first = await records.next().finally(async () => records.return());
  return first.value?.offset;
}

/** Looks up where a range starts and ends. It ends with the log at the latest. */
export async function bounded(range: Range, to: Start, limits: ReadOptions): Promise<Range> {
  const { log, from } = range;
  const last = await log.endOffset(limits);
  const offsetAt = async (bound: Start): Promise<number> => {
    if (bound === "latest") return last;
    // Count back from the end of the range. The log's own end may have moved on since.
    if (typeof bound === "number") return bound >= 0 ? bound : Math.max(0, last + bound);
    return (await firstOffset(log, bound, limits)) ?? last;
  };
  const wanted = await offsetAt(from);
  const isOffset = typeof from === "number" && from >= 0;
  const oldest = isOffset || from === "earliest" ? wanted : await offsetAt("earliest");
  const start = Math.max(wanted, oldest);
  const end = Math.max(start, Math.min(last, await offsetAt(await pastHoles(range, to, limits))));
  // A range that reaches back to the oldest record may skip those that are trimmed before its turn.
  return {
    ...range,
    from: !isOffset && start === oldest ? "earliest" : start,
    bounds: { start, end },
    next: start,
  };
}

/** How many offsets the ranges have, and how many of them the command has passed. */
export function countsOf(ranges: readonly Range[]): { passed: number; all: number } {
  let [passed, all] = [0, 0];
  for (const { bounds: { start, end } = { start: 0, end: 0 }, next = start } of ranges) {
    passed += Math.min(next, end) - start;
    all += end - start;
  }
  return { passed, all };
}

/** The flags that continue a read; undefined if it hasn't started. */
export function flagsToContinue(ranges: readonly Range[], hasEnd: boolean): string | undefined {
  if (ranges.length === 0 || ranges.some(({ next }) => next === undefined)) return undefined;
  const from = `--from ${ranges.map(({ next }) => next).join(",")}`;
  // A relative time would mean a later end by then.
  return hasEnd ? `${from} --to ${ranges.map(({ bounds }) => bounds?.end).join(",")}` : from;
}
