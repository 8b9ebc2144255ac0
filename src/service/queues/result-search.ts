/**
 * Finds a job's result in a log, so that no client downloads the results of other jobs.
 *
 * Only a header says whose result a record is, so a search reads the key's records one by one.
 * Collecting the results of a batch would then take quadratic time. So searches cache the lowest
 * and the highest job of each range that they have read, and later searches skip ranges that can't
 * have their job.
 *
 * Invariant: a search never skips its result, because a range of a log can only lose records.
 * Tested in `test/unit/service/queues/result-search.test.ts`: "finds results in any order".
 */
import { eventIn } from "../../common/api/queues/job-events.ts";
import { resultHeader } from "../../common/api/queues/job-results.ts";
import type { FoundResult, ResultRequest } from "../../common/api/queues/job-results.ts";
import type { Clock } from "../../common/clock.ts";
import { batchWork, decodeBatch } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Lane } from "../../common/work-budget.ts";
import { isTrimmedError } from "../../storage/commit-log/trimmed.ts";
import type { LogService, RangeStart, ReadOptions } from "../api.ts";
import type { ReaderMemory } from "../readers/reader-memory.ts";
import { batchesOf } from "../records/tails.ts";

/** The caller of a search: its abort signal, and the memory limit for its reads. */
export interface Searcher {
  readonly signal?: AbortSignal | undefined;
  readonly readers?: ReaderMemory | undefined;
}

/** A job's events have the same key and header as its result. */
interface Search extends ResultRequest {
  /** The queue's name, only if the log may hold its events. Otherwise, values don't matter. */
  readonly eventsOf?: string | undefined;
  readonly wantsEvent?: true;
}

/** Summarizes the records that a search has read in one block. Its next record is at `to`. */
interface SearchedRange {
  readonly from: number;
  to: number;
  lowestJob: number;
  highestJob: number;
}

const blockOffsets = 64;
/** These limit the memory to about 15 MB. */
const remembered = { stretchesMax: 20_000, keyLengthMax: 256 };
/** After this time, a call returns the offset at which to continue. */
const callMs = 500;

export class ResultSearch {
  readonly #clock: Pick<Clock, "now">;
  readonly #lane: Pick<Lane, "take">;
  /** By `nameOf`. */
  readonly #searchedRanges = new Map<string, SearchedRange>();

  constructor(clock: Pick<Clock, "now">, lane: Pick<Lane, "take">) {
    this.#clock = clock;
    this.#lane = lane;
  }

  /**
   * Searches the records that this node has.
   *
   * @param request It must have `logId`.
   * @throws the errors of `LogService.stream`; the signal's reason.
   */
  async find(log: LogService, request: Search, searcher: Searcher): Promise<FoundResult> {
    const untilMs = this.#clock.now() + callMs;
    for (let { from } = request; ;) {
      const batches = read(log, { ...request, from }, searcher);
      const found = await this.#scan(batches, request, untilMs).catch((error: unknown) => {
        if (!isTrimmedError(error)) throw error;
        return { offset: null, next: log.bounds().startOffset };
      });
      if (found.next === null || this.#clock.now() >= untilMs) return found;
      from = found.next;
    }
  }

  /** Reads until it has the result, can skip records, or its time is over. */
  async #scan(
    batches: AsyncIterable<RecordBatch>,
    request: Search,
    untilMs: number,
  ): Promise<FoundResult> {
    const prefix = `${request.queueId}/`;
    const wanted = `${prefix}${request.job}`;
    let searched: SearchedRange | undefined;
    for await (const batch of batches) {
      if (batch.records.length > 0) await this.#lane.take(batchWork(batch));
      for (const { offset, headers, value } of decodeBatch(batch)) {
        if (searched === undefined || blockOf(offset) > blockOf(searched.from)) {
          if (searched !== undefined) this.#remember(request, { ...searched, to: offset });
          const next = this.#skip(request, offset);
          if (next > offset) return { offset: null, next };
          searched = { from: offset, to: offset, lowestJob: Infinity, highestJob: -Infinity };
        }
        const name = headers?.[resultHeader];
        if (name === wanted && isWanted(request, value)) return { offset, next: null };
        const job = name?.startsWith(prefix) === true ? Number(name.slice(prefix.length)) : NaN;
        if (job < searched.lowestJob) searched.lowestJob = job;
        if (job > searched.highestJob) searched.highestJob = job;
      }
      if (this.#clock.now() >= untilMs) return { offset: null, next: batch.offset + batch.count };
    }
    return { offset: null, next: null };
  }

  #remember(request: ResultRequest, searched: SearchedRange): void {
    if ((request.key?.length ?? 0) > remembered.keyLengthMax) return;
    if (this.#searchedRanges.size >= remembered.stretchesMax) this.#searchedRanges.clear();
    this.#searchedRanges.set(nameOf(request, searched.from), searched);
  }

  /** The first offset from here on at which the result may be. */
  #skip(request: ResultRequest, from: number): number {
    for (let offset = from; ;) {
      const known = this.#searchedRanges.get(nameOf(request, offset));
      if (known === undefined || offset < known.from) return offset;
      if (known.lowestJob <= request.job && request.job <= known.highestJob) return offset;
      offset = known.to;
    }
  }
}

function isWanted({ job, eventsOf, wantsEvent }: Search, value: Buffer): boolean {
  if (wantsEvent === true || eventsOf === undefined) return true;
  return eventIn(value.toString(), { offset: job, queue: eventsOf }) === undefined;
}

function blockOf(offset: number): number {
  return Math.floor(offset / blockOffsets);
}

function nameOf({ logId, queueId, key }: ResultRequest, offset: number): string {
  return JSON.stringify([logId, queueId, key, blockOf(offset)]);
}

async function* read(
  log: LogService,
  { key, from: offset, fromMs: timestampMs = 0 }: ResultRequest,
  { signal, readers }: Searcher,
): AsyncGenerator<RecordBatch, void> {
  const from: RangeStart =
    offset === undefined ? { kind: "timestamp", timestampMs } : { kind: "offset", offset };
  const match = key === undefined ? undefined : { key };
  const range = { from, follow: false, consistency: "local", match, signal } as const;
  const open = (beforeCold?: ReadOptions["beforeCold"]) => log.stream({ beforeCold, ...range });
  const metered = signal && readers?.stream({ log, signal, cut: () => undefined }, range, open);
  for await (const delivery of metered ?? open()) yield* batchesOf(delivery);
  // An aborted stream ends early, without an error.
  signal?.throwIfAborted();
}
