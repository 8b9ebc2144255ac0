/**
 * Searches a range of a log, on a node or a gateway: as a page that ends after a short time, or as
 * a stream that ends before an offset.
 *
 * A server remembers nothing about a search. The caller continues it with the offset that it got
 * (ADR-0028).
 */
import type { Clock } from "../../common/clock.ts";
import { cutOut } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Lane } from "../../common/work-budget.ts";
import type {
  ListPage,
  ListRequest,
  LogService,
  RangeStart,
  ReadOptions,
  StreamRequest,
} from "../api.ts";
import { progressTo } from "./match-reader.ts";
import { PageFill } from "../records/page-fill.ts";

/** After this time, a page ends as soon as its stream yields a match or a progress report. */
const pageMs = 400;
const latest = { kind: "latest" } as const;

export interface SearchPage extends ListPage {
  /** The requested range as offsets. `to` is exclusive, and is capped at the end of the log. */
  readonly range: { readonly from: number; readonly to: number };
  /** The end that the caller chose, if the page has reached it. */
  readonly cutAt: number | undefined;
}

/** The offset at which a read with this `from` would start. */
export async function offsetAt(
  log: LogService,
  from: RangeStart,
  { consistency = "linearizable", signal, beforeCold }: ReadOptions,
): Promise<number> {
  if (from.kind === "offset") return from.offset;
  const options = { limit: 1, bytesMax: 1, consistency, signal, beforeCold };
  const { records, next } = await log.list({ from, ...options });
  return records[0]?.offset ?? next;
}

/** Like `log.stream` without `follow` and without gaps in batches, but ends before `to`. */
export async function* streamTo(
  log: LogService,
  request: StreamRequest,
  to: number,
): AsyncGenerator<RecordBatch, void, undefined> {
  for await (const batch of log.stream(request)) {
    if (batch.offset + batch.count < to) {
      yield batch;
      continue;
    }
    const part = batch.offset < to ? cutOut(batch, batch.offset, to) : undefined;
    if (part !== undefined) yield part;
    // If `to` is before the start, the progress report must not move the reader backwards.
    const start = request.from.kind === "offset" ? request.from.offset : 0;
    if (request.match !== undefined) yield progressTo(Math.max(start, to));
    return;
  }
}

/** Like `log.list`, but returns after a short time, even if nothing has matched yet. */
export async function searchPage(
  log: LogService,
  request: ListRequest & { readonly to: RangeStart | undefined },
  { clock, lane }: { readonly clock: Pick<Clock, "now">; readonly lane: Lane },
): Promise<SearchPage> {
  const from = await offsetAt(log, request.from, request);
  const wanted = request.to === undefined ? Infinity : await offsetAt(log, request.to, request);
  const findEnd = async (): Promise<number> =>
    Math.max(from, Math.min(wanted, await offsetAt(log, latest, request)));
  let to = await findEnd();
  const page = new PageFill(request);
  const deadlineMs = clock.now() + pageMs;
  // Only `earliest` may skip records that have been trimmed in the meantime.
  const start: RangeStart =
    request.from.kind === "earliest" ? request.from : { kind: "offset", offset: from };
  // The stream reads beyond `to` if compaction has replaced records with later ones meanwhile.
  const asked = { ...request, from: start, follow: false, merges: true };
  let isStopped = false;
  for await (const batch of from < to ? streamTo(log, asked, wanted) : []) {
    await lane.run(page.add([batch]));
    isStopped = page.isFull || clock.now() >= deadlineMs;
    if (isStopped) break;
  }
  const { records, next = from } = page;
  // The stream was stopped early, so compaction may have moved keys past `to`. Recheck the end.
  if (isStopped && next >= to && next < wanted) to = await findEnd();
  const range = { from, to: Math.max(to, next) };
  return { records, next, ...log.bounds(), range, cutAt: next >= wanted ? wanted : undefined };
}
