/**
 * Fetches logs with their rates and cursors, and follows the records of one log.
 *
 * Requests for records carry the log's id. So if the log is deleted and another one gets its name,
 * the page never mixes their records.
 */
import { webClock } from "../../client/core/support/web-system.ts";
import type { CursorDescription, LogDescription } from "../../common/api/log-description.ts";
import { mayHaveHoles, startOfLast } from "../../common/api/record-count.ts";
import type { Offsets } from "../../common/api/record-count.ts";
import { erasesKey } from "../../common/api/cleaning/removal.ts";
import type { Erasure, ErasuresPage } from "../../common/api/cleaning/removal.ts";
import { pathOf } from "./address.ts";
import type { Parameters } from "./address.ts";
import type { RatedLog } from "./concerns.ts";
import { usePoll } from "./poll.ts";
import type { Load, Polled, PollInterval, Round } from "./poll.ts";
import { pageOf, recordOf } from "./record-text.ts";
import type { RecordFilter, RecordPage, ShownRecord } from "./record-text.ts";
import { Problem } from "./requests.ts";
import { rateOf, sumOf, withPoint } from "./samples.ts";
import type { Point } from "./samples.ts";

/** How many records a page has. */
const pageRecords = 50;
/** How many of the newest records are shown. */
const newestMax = 100;
/** How many tombstones a round reads. */
const tombstonesMax = 20;
/** In the pause between two checks for erased records, a request counts as this many bytes. */
export const requestBytes = 6000;

/** Logs, and the history of their total rate. */
export interface RatedLogs {
  readonly logs: readonly RatedLog[];
  readonly points: readonly Point[];
}

/** Adds the rates since the round before. */
export function rated(listed: readonly LogDescription[], before?: RatedLogs): RatedLogs {
  const atMs = webClock.wallNow();
  const elapsedMs = atMs - (before?.points.at(-1)?.atMs ?? atMs);
  const ends = new Map(before?.logs.map(({ id, endOffset }) => [id, endOffset]));
  const logs = listed.map((log) => {
    const rate = rateOf(log.endOffset - (ends.get(log.id) ?? 0), elapsedMs);
    return { ...log, rate };
  });
  const total = rateOf(0, elapsedMs) === null ? null : sumOf(logs, ({ rate }) => rate ?? 0);
  return { logs, points: withPoint(before?.points, { atMs, values: [total] }) };
}

/** Polls the cursors of one log, or else of all. */
export function useCursors(log?: string, interval?: PollInterval): Polled<CursorDescription[]> {
  const path = log === undefined ? ["cursors"] : ["logs", log, "cursors"];
  const load = async (round: Round): Promise<CursorDescription[]> =>
    round.list(path, { withLagMs: "true" });
  return usePoll(pathOf(path), load, interval);
}

/** How often records that are on the screen are read again, so that erased ones leave it. */
export const rereadMs = 3000;

/** Records can only change in a log that has had an erasure or a compaction. */
export function rereadIn(log: LogDescription): PollInterval {
  return { everyMs: mayHaveHoles(log) ? rereadMs : Infinity };
}

/** The path of a log's records. This node answers from its own copy, even without a leader. */
export function recordsPath({ name, id }: LogDescription, parameters: Parameters): string {
  return pathOf(["logs", name, "data"], { id, ...parameters, consistency: "local" });
}

async function readPage(
  round: Round,
  log: LogDescription,
  parameters: Parameters,
): Promise<RecordPage> {
  return pageOf(await round.text(recordsPath(log, parameters)));
}

/** Fetches the records of a range of offsets, or only the first of them. */
type ReadRange = (stretch: Offsets, limit: number) => Promise<RecordPage>;

function stretchReader(round: Round, log: LogDescription): ReadRange {
  return async ({ start, end }, limit) => readPage(round, log, { from: start, to: end, limit });
}

/** How to fetch the last records before a position. */
interface Backwards {
  /** Fetches those of the last offsets. */
  readonly read: (count: number) => Promise<RecordPage>;
  /** Undefined if `read` counts records, as a read by key does. */
  readonly further: ReadRange | undefined;
  /** By default, the end of the log. */
  readonly end?: number;
}

/**
 * Fetches up to `count` records. A node cuts off the end of a page that has too many bytes. Then
 * this asks for fewer records. If holes leave room in the page, it looks further back.
 */
async function readLast(how: Backwards, count: number): Promise<RecordPage> {
  const page = await how.read(count);
  const { length } = page.records;
  const end = endOf(page, how.end);
  const isCut = length > 0 && length < count && (page.next ?? 0) < end;
  if (isCut) return readLast(how, Math.min(length, Math.floor(count / 2)));
  if (how.further === undefined) return page;
  const records = page.records.filter(({ offset }) => offset < end);
  const before = { start: page.startOffset ?? 0, end: records[0]?.offset ?? end };
  const { found, isAll } = await lastIn(before, count - records.length, how.further);
  const all = [...found, ...records];
  // A hole at the start of the log has no page of its own.
  const startOffset = isAll ? (all[0]?.offset ?? end) : before.start;
  return { ...page, records: all, startOffset, next: Math.min(page.next ?? end, end) };
}

/** The last records of a range with holes. There are fewer if they are too large for one page. */
async function lastIn(
  range: Offsets,
  count: number,
  read: ReadRange,
): Promise<{ readonly found: readonly ShownRecord[]; readonly isAll: boolean }> {
  const found: ShownRecord[] = [];
  let reached = range.end;
  await startOfLast(count, range, async (stretch, max) => {
    const { records, next } = await read(stretch, max + 1);
    if (records.length > max) return undefined;
    if ((next ?? 0) < stretch.end) return found.length > 0 ? max : undefined;
    found.unshift(...records);
    reached = stretch.start;
    return records.length;
  });
  return { found, isAll: reached <= range.start };
}

/** The offsets of the records before and after one; outside of the log if there is none. */
export function neighboursOf(log: LogDescription, offset: number): Load<[number, number]> {
  return async (round) => {
    const after = await readPage(round, log, { from: offset + 1, limit: 1 });
    const range = { start: after.startOffset ?? 0, end: offset };
    const [previous] = (await lastIn(range, 1, stretchReader(round, log))).found;
    return [previous?.offset ?? -1, after.records[0]?.offset ?? after.next ?? offset + 1];
  };
}

/** The records whose keys no tombstone among `later` has erased. */
function withoutErased(records: readonly ShownRecord[], later = records): ShownRecord[] {
  const tombstones = later.filter(erasesKey);
  const erases = (tombstone: ShownRecord, { offset, key, keyBytes }: ShownRecord): boolean =>
    offset < tombstone.offset && key === tombstone.key && keyBytes === tombstone.keyBytes;
  return records.filter((record) => !tombstones.some((tombstone) => erases(tombstone, record)));
}

/** The erasures of a log, from an offset on. Asking for them doesn't hurry them. */
export async function erasuresOf(round: Round, log: LogDescription, start = 0): Promise<Erasure[]> {
  const all: Erasure[] = [];
  for (let from: number | null = start; from !== null;) {
    const path = pathOf(["logs", log.name, "erasures"], { logId: log.id, from, isPassive: "true" });
    const page: ErasuresPage = await round.json(path);
    all.push(...page.erasures);
    from = page.next;
  }
  return all;
}

/**
 * Hides the records of the newest pending erasures after an offset. The node may serve them for
 * minutes. Without a leader or the `admin` permission, the page has to wait for that to end.
 */
export async function erasureFilter(
  round: Round,
  log: LogDescription,
  offset: number,
): Promise<RecordFilter> {
  if (log.erasing === undefined) return (records) => records;
  const found: ShownRecord[] = [];
  try {
    const rights = await round.json<{ adminReason?: unknown }>(
      pathOf(["logs", log.name, "rights"]),
    );
    const all = rights.adminReason == null ? await erasuresOf(round, log, offset) : [];
    for (const { offset } of all.filter(({ state }) => state === "pending").slice(-tombstonesMax)) {
      round.bytes += requestBytes;
      found.push(recordOf(await round.text(recordsPath(log, { offset }))));
    }
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
  }
  return (records) => withoutErased(records, found);
}

/** One record, which counts as removed as soon as its key is erased. */
export function recordAt(log: LogDescription, path: string): Load<ShownRecord> {
  return async (round) => {
    const record = recordOf(await round.text(path));
    const { offset, timestamp } = record;
    const [kept] = (await erasureFilter(round, log, offset))([record]);
    return kept ?? { offset, timestamp, message: "", form: "null", isRemoved: true };
  };
}

const endOf = ({ endOffset = 0 }: RecordPage, end = Infinity): number => Math.min(end, endOffset);

/** One page. `from` is what the node accepts, or `before:OFFSET` for the page that ends there. */
export function pageFrom(log: LogDescription, from: string, key: string): Load<RecordPage> {
  const end = Number(/^before:(\d+)$/.exec(from)?.[1]);
  const load = async (round: Round): Promise<RecordPage> => {
    if (Number.isNaN(end)) return readPage(round, log, { from, key, limit: pageRecords });
    const read = async (limit: number): Promise<RecordPage> =>
      readPage(round, log, { from: Math.max(0, end - limit), key, limit });
    const further = key === "" ? stretchReader(round, log) : undefined;
    const count = Math.max(1, Math.min(pageRecords, end - log.startOffset));
    return readLast({ read, further, end }, count);
  };
  return async (round) => {
    const page = await load(round);
    const filter = await erasureFilter(round, log, page.records[0]?.offset ?? log.endOffset);
    return { ...page, records: filter(page.records) };
  };
}

/**
 * Keeps the newest records, of one key if `key` isn't empty. It asks only for records that it
 * doesn't have, and skips ahead if there are too many. A stream would make a busy node send them
 * all.
 */
export function newestRecords(log: LogDescription, key: string): Load<RecordPage> {
  return async (round, before) => {
    const read = async (count: number): Promise<RecordPage> =>
      readPage(round, log, key === "" ? { from: -count } : { key, last: count });
    const newest = { read, further: key === "" ? stretchReader(round, log) : undefined };
    if (before?.next == null) return readLast(newest, newestMax);
    const following = { from: before.next, key, limit: newestMax };
    const page = await readPage(round, log, following).catch((error: unknown) => {
      if (error instanceof Problem && error.code === "offset-trimmed") return undefined;
      throw error;
    });
    if (page === undefined) return readLast(newest, newestMax);
    // The page is full, so it shows how many records fit into one.
    if ((page.next ?? 0) < endOf(page)) return readLast(newest, page.records.length || newestMax);
    const records = withoutErased([...before.records, ...page.records]);
    return { ...page, records: records.slice(-newestMax) };
  };
}
