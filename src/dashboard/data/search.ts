/**
 * Searches the partitions of a topic, or one log. The node does the work, a page at a time.
 *
 * The partitions take turns, and only one request is in flight, so a search costs the node little.
 * A page counts only when it has arrived. So after a stop or a failure, the search goes on without
 * losing or repeating a record. It doesn't touch the page.
 */
import { partitionOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { mayHaveHoles } from "../../common/api/record-count.ts";
import { pageOf, recordTextsIn } from "./record-text.ts";
import type { RecordFilter, ShownRecord } from "./record-text.ts";
import { sumOf } from "./samples.ts";

/** A search rests when it holds this much. */
const heldMax = { records: 10_000, characters: 32 * 2 ** 20 };
/** One request checks several matches if they are at most this many offsets apart. */
const gapMax = 1000;

/** What a search looks for. An empty text doesn't narrow it. The times are in RFC 3339. */
export type Criteria = Readonly<Record<"contains" | "key" | "since" | "until", string>>;

/** A record that matches. */
export interface Match {
  readonly log: LogDescription;
  readonly record: ShownRecord;
  /** Its JSON as the node sent it. */
  readonly text: string;
}

/** Fetches the text of a page. */
type Read = (
  log: LogDescription,
  parameters: Readonly<Record<string, string | number>>,
  signal?: AbortSignal,
) => Promise<string>;

/** The part of a log that is left. Its ends are offsets, once the node has answered. */
interface RemainingRange {
  readonly log: LogDescription;
  readonly from: string | number;
  readonly to: string | number;
}

/** One search, from its start to its end. */
export class RecordSearch {
  readonly logCount: number;
  /** True if `searched` and `total` count offsets, of which some have no record. */
  readonly hasHoles: boolean;
  /** The number of records that the node has looked at. */
  searched = 0;
  /** The number of matches, with those that were dropped. */
  matchCount = 0;
  /** True if compaction may have replaced matches with records after the range. */
  mayLackKeys = false;
  /** By the time of their append. */
  matches: readonly Match[] = [];
  #characters = 0;
  /** The `purgeCount` of each log when its matches were last checked. */
  readonly #purgeCounts: Map<LogDescription, number | undefined>;
  readonly #rests: RemainingRange[];
  readonly #filters: Readonly<Record<string, string>>;
  readonly #read: Read;

  constructor(logs: readonly LogDescription[], criteria: Criteria, read: Read) {
    const { contains, key, since, until } = criteria;
    const from = since === "" ? "earliest" : `timestamp:${since}`;
    const to = until === "" ? "" : `timestamp:${until}`;
    this.logCount = logs.length;
    this.hasHoles = logs.some(mayHaveHoles);
    this.#rests = logs.map((log) => ({ log, from, to }));
    this.#filters = { contains, key, scan: "true" };
    this.#read = read;
    this.#purgeCounts = new Map(logs.map((log) => [log, log.purgeCount]));
  }

  get isDone(): boolean {
    return this.#rests.length === 0;
  }

  /** True if the matches have to be dropped before the search can go on. */
  get isFull(): boolean {
    return this.matches.length >= heldMax.records || this.#characters >= heldMax.characters;
  }

  /** The number of all records to search. For a log that hasn't had its turn, this is its size. */
  get total(): number {
    const leftIn = ({ log, from, to }: RemainingRange): number =>
      (typeof to === "number" ? to : log.endOffset) -
      (typeof from === "number" ? from : log.startOffset);
    return this.searched + sumOf(this.#rests, (rest) => Math.max(0, leftIn(rest)));
  }

  dropMatches(): void {
    this.matches = [];
    this.#characters = 0;
  }

  /** Searches until it is done, full or aborted. @throws what `read` throws. */
  async run(signal: AbortSignal, onProgress: () => void): Promise<void> {
    for (let [rest] = this.#rests; rest !== undefined && !this.isFull; [rest] = this.#rests) {
      const text = await this.#page(rest, async (log, range) => this.#read(log, range, signal));
      if (signal.aborted) return;
      this.#take(rest, text);
      onProgress();
    }
  }

  /**
   * Drops the matches that are erased or removed, in each log that may have had an erasure since.
   * Only records with a key can be erased.
   *
   * @param describe Fetches a log's current description.
   */
  async dropErased(
    describe: (log: LogDescription) => Promise<LogDescription>,
    read: Read,
    erasureFilter: (log: LogDescription, offset: number) => Promise<RecordFilter>,
  ): Promise<void> {
    const keyed = this.matches.filter(
      ({ record }) => (record.key ?? record.keyBytes) !== undefined,
    );
    for (const log of new Set(keyed.map((match) => match.log))) {
      const current = await describe(log);
      const { erasing, purgeCount } = current;
      if (erasing === undefined && purgeCount === this.#purgeCounts.get(log)) continue;
      const own = keyed.filter((match) => match.log === log);
      const gone = new Map(own.map((match) => [match.record.offset, match]));
      const filter = await erasureFilter(current, own[0]?.record.offset ?? 0);
      for (const { start, end } of stretchesOf([...gone.keys()])) {
        for (let from = start; from < end;) {
          const { records, next } = pageOf(await this.#page({ log, from, to: end }, read));
          for (const { offset } of filter(records)) gone.delete(offset);
          from = next ?? end;
        }
      }
      const dropped = new Set(gone.values());
      const kept = this.matches.filter((match) => !dropped.has(match));
      this.matchCount -= this.matches.length - kept.length;
      this.matches = kept;
      this.#characters = sumOf(kept, ({ text }) => text.length);
      this.#purgeCounts.set(log, purgeCount);
    }
  }

  async #page({ log, from, to }: RemainingRange, read: Read): Promise<string> {
    try {
      return await read(log, { ...this.#filters, from, to });
    } catch (error) {
      // Retention has overtaken the search.
      if ((error as { code?: string }).code !== "offset-trimmed") throw error;
      return read(log, { ...this.#filters, from: "earliest", to });
    }
  }

  #take({ log, to: asked }: RemainingRange, text: string): void {
    const { records, next, from, to, keysMayBeMissing } = pageOf(text);
    if (next === null || from === undefined || to === undefined) {
      throw new Error("it doesn't report the search's progress");
    }
    const texts = recordTextsIn(text);
    const found = records.map((record, at) => ({ log, record, text: texts[at] ?? "" }));
    if (found.length > 0) this.matches = [...this.matches, ...found].sort(byAppend);
    this.matchCount += found.length;
    this.#characters += sumOf(texts, ({ length }) => length);
    this.searched += Math.min(next, to) - from;
    this.mayLackKeys ||= keysMayBeMissing === true;
    this.#rests.shift();
    // Compaction may replace a record with one beyond the end that the first page has found.
    if (next < to) this.#rests.push({ log, from: next, to: log.compact === true ? asked : to });
  }

  /** The matches as the JSON Lines that `proglog produce --records` reads. */
  lines(): string[] {
    return this.matches.map(({ log, text }) => {
      const partition = this.logCount > 1 ? `"partition":${partitionOf(log.name)},` : "";
      return `{${partition}${text.slice(1)}\n`;
    });
  }
}

/** Ranges that cover these offsets, without the long gaps between them. */
function stretchesOf(offsets: readonly number[]): { start: number; end: number }[] {
  const stretches: { start: number; end: number }[] = [];
  for (const offset of offsets.toSorted((one, other) => one - other)) {
    const last = stretches.at(-1);
    if (last !== undefined && offset - last.end < gapMax) last.end = offset + 1;
    else stretches.push({ start: offset, end: offset + 1 });
  }
  return stretches;
}

/** The records of one log keep their order, even if they have the same time. */
function byAppend(one: Match, other: Match): number {
  if (one.log === other.log) return one.record.offset - other.record.offset;
  const earlierMs = Date.parse(one.record.timestamp) - Date.parse(other.record.timestamp);
  return earlierMs || partitionOf(one.log.name) - partitionOf(other.log.name);
}
