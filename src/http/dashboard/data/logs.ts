/**
 * Fetches logs with their rates, and follows the records of one log.
 *
 * Requests for records carry the log's id. So if the log is deleted and another one gets its name,
 * the page never mixes their records.
 */
import { webClock } from "../../../client/core/web-system.js";
import type { LogDescription } from "../../../common/api/log-description.js";
import { pathOf } from "./address.js";
import type { Parameters } from "./address.js";
import type { RatedLog } from "./attention.js";
import type { Load, Round } from "./poll.js";
import { pageOf } from "./record-text.js";
import type { RecordPage } from "./record-text.js";
import { Problem } from "./requests.js";
import { rateOf, sumOf, withPoint } from "./samples.js";
import type { Point } from "./samples.js";

/** How many records a page has. */
const pageRecords = 50;
/** How many of the newest records are shown. */
const newestMax = 100;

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

/**
 * Fetches up to `count` records that end at `end`, or else at the end of the log. A node cuts off
 * the end of a page that has too many bytes. Then this asks for fewer records.
 */
async function readLast(
  read: (count: number) => Promise<RecordPage>,
  count: number,
  end?: number,
): Promise<RecordPage> {
  const page = await read(count);
  const { length } = page.records;
  const isCut = length > 0 && length < count && (page.next ?? 0) < endOf(page, end);
  return isCut ? readLast(read, Math.min(length, Math.floor(count / 2)), end) : page;
}

const endOf = ({ endOffset = 0 }: RecordPage, end = Infinity): number => Math.min(end, endOffset);

/** One page. `from` is what the node accepts, or `before:OFFSET` for the page that ends there. */
export function pageFrom(log: LogDescription, from: string, key: string): Load<RecordPage> {
  const end = Number(/^before:(\d+)$/.exec(from)?.[1]);
  return async (round) => {
    if (Number.isNaN(end)) return readPage(round, log, { from, key, limit: pageRecords });
    const read = async (limit: number): Promise<RecordPage> =>
      readPage(round, log, { from: Math.max(0, end - limit), key, limit });
    return readLast(read, Math.max(1, Math.min(pageRecords, end - log.startOffset)), end);
  };
}

/**
 * Keeps the newest records, of one key if `key` isn't empty. It asks only for records that it
 * doesn't have, and skips ahead if there are too many. A stream would make a busy node send them
 * all.
 */
export function newestRecords(log: LogDescription, key: string): Load<RecordPage> {
  return async (round, before) => {
    const newest = async (count: number): Promise<RecordPage> =>
      readPage(round, log, key === "" ? { from: -count } : { key, last: count });
    if (before?.next == null) return readLast(newest, newestMax);
    const following = { from: before.next, key, limit: newestMax };
    const page = await readPage(round, log, following).catch((error: unknown) => {
      if (error instanceof Problem && error.code === "offset-trimmed") return undefined;
      throw error;
    });
    if (page === undefined) return readLast(newest, newestMax);
    // The page is full, so it shows how many records fit into one.
    if ((page.next ?? 0) < endOf(page)) return readLast(newest, page.records.length || newestMax);
    return { ...page, records: [...before.records, ...page.records].slice(-newestMax) };
  };
}
