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

/** Fetches a page of records. */
export async function readPage(
  round: Round,
  log: LogDescription,
  parameters: Parameters,
): Promise<RecordPage> {
  return pageOf(await round.text(recordsPath(log, parameters)));
}

/**
 * Keeps the newest records, of one key if `key` isn't empty. It asks only for records that it
 * doesn't have, and skips ahead if there are too many. A stream would make a busy node send them
 * all.
 */
export function newestRecords(log: LogDescription, key: string): Load<RecordPage> {
  const newest = key === "" ? { from: -newestMax } : { key, last: newestMax };
  return async (round, before) => {
    if (before?.next == null) return readPage(round, log, newest);
    const following = { from: before.next, key, limit: newestMax };
    const page = await readPage(round, log, following).catch((error: unknown) => {
      if (error instanceof Problem && error.code === "offset-trimmed") return undefined;
      throw error;
    });
    const left = (page?.endOffset ?? 0) - (page?.next ?? 0);
    const isBehind = left >= newestMax || (left > 0 && page?.records.length === newestMax);
    if (page === undefined || isBehind) return readPage(round, log, newest);
    return { ...page, records: [...before.records, ...page.records].slice(-newestMax) };
  };
}
