/**
 * Starts an erasure for each key with a prefix: in each partition that has the key, and in the logs
 * with the results of its jobs. The prefix itself is never stored, and neither is the progress. A
 * repeat finds the tombstones, and so erases only what is left.
 *
 * Invariants: every record with the prefix from before the call, and whatever its jobs have added,
 * is below a tombstone of its key. The last tombstone is in the first log, so that its erasure can
 * stand for all of them (erasure-states.ts).
 * Tested in `test/unit/service/cleaning/prefix-erasure.test.ts`: "ends the jobs of its keys, and
 * the successors that they add meanwhile" and "covers a topic's partitions, and its last erasure
 * stands for all".
 */
import { present } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { eventLogsIn } from "../../state-machine/queues/events.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import { jobNameAt } from "./erased-events.ts";
import type { ResultLog } from "./erased-results.ts";
import type { Eraser } from "./eraser.ts";
import type { ErasureCall } from "./erasure-call.ts";
import { allowedCount, unfinishedMax } from "./erasure-quota.ts";
import { has } from "./key-scan.ts";
import type { FoundKey, KeyScan } from "./key-scan.ts";

/** This many tombstones share an entry, which every member applies in one turn. */
const batch = { countMax: 500, bytesMax: 256 * 1024 };
/** The cost of proposing a tombstone, and of checking a key, in the units of `WorkBudget`. */
const work = { tombstone: 2, key: 1 / 16 };

/** How an erasure has come to a log of results. */
interface Source {
  readonly results: ResultLog;
  /** False for a key that it has left alone on the way. The results of that key stay too. */
  readonly covers: (rawKey: string) => boolean;
}

export class PrefixErasure {
  readonly #call: ErasureCall;
  readonly #eraser: Pick<Eraser, "hold">;
  readonly #match: { readonly keyPrefix: string };
  /** The raw keys that have a tombstone, even one from an earlier call. */
  readonly #keys = new Set<string>();
  /** The newest of their erasures in the first log, and in any log. */
  #newestInFirst: ErasureRow | undefined;
  #newest: { readonly row: ErasureRow; readonly rawKey: string } | undefined;
  /** By the path of logs that has led to each. */
  readonly #scans = new Map<string, KeyScan>();
  #first = 0;
  #startedCount = 0;
  readonly #releases: (() => void)[] = [];

  constructor(call: ErasureCall, eraser: Pick<Eraser, "hold">, keyPrefix: string) {
    this.#call = call;
    this.#eraser = eraser;
    this.#match = { keyPrefix };
  }

  /**
   * @param logs The log that the caller has named, and then the other partitions of its topic.
   * @returns The number of keys, and the last erasure if there are any.
   */
  async run([first, ...others]: readonly [number, ...number[]]): Promise<{
    keys: number;
    row: ErasureRow | undefined;
  }> {
    this.#first = first;
    try {
      for (const log of [...others, first]) {
        await this.#eraseIn(log, []);
        this.#scans.clear();
      }
      const newest = this.#newest;
      if (newest !== undefined && newest.row.index > (this.#newestInFirst?.index ?? -1))
        await this.#start(first, newest.rawKey);
      if (this.#startedCount === 0) await this.#wantWipe();
      return { keys: this.#keys.size, row: this.#newestInFirst };
    } finally {
      for (const release of this.#releases) release();
    }
  }

  /** Records that were trimmed or compacted have no key to find, but may be in the Raft log. */
  async #wantWipe(): Promise<void> {
    const change = { type: "removed", log: this.#first, offsets: [] } as const;
    await this.#call.parts.replica.change("cleaning", change, Infinity);
  }

  /** @param source Set if the erasure has come here through the logs of jobs in `path`. */
  async #eraseIn(log: number, path: readonly number[], source?: Source): Promise<void> {
    const next = [...path, log];
    const { found } = await this.#scanOf(next, source?.results);
    const covers = (rawKey: string): boolean => {
      if (source === undefined) return true;
      const key = found.get(rawKey);
      // In a shared log, the records that are gone may have been anybody's.
      const isOwn =
        !source.results.isShared || (key !== undefined && Math.max(key.own, key.tombstone) >= 0);
      return isOwn && !has(key, "other") && source.covers(rawKey);
    };
    const eraseResults = async (): Promise<void> => {
      for (const results of this.#call.resultLogsOf(log, next))
        await this.#eraseIn(results.log, next, { results, covers });
    };
    // The results come first, because an erasure waits only for earlier ones.
    await eraseResults();
    await this.#eraseFound(log, await this.#scanOf(next, source?.results), source);
    if (this.#call.parts.replica.state.queues.countOf(log) === 0) return;
    // The jobs have ended now, but may have added successors or results first.
    await this.#eraseFound(log, await this.#scanOf(next, source?.results), source);
    await eraseResults();
  }

  /** Scans the last log of a path up to its end. A second visit reads only the new records. */
  async #scanOf(path: readonly number[], results: ResultLog | undefined): Promise<KeyScan> {
    const log = present(path.at(-1), "a path has a log");
    const known = this.#scans.get(path.join());
    const isOwn = (...record: Parameters<ResultLog["jobOf"]>): boolean | "unknown" => {
      const job = results?.jobOf(...record);
      return job === "unknown" ? job : job !== undefined;
    };
    const scan = known ?? this.#call.scan(log, this.#match, results && { isOwn });
    await scan.readOn();
    if (known !== undefined) return known;
    this.#scans.set(path.join(), scan);
    await scan.readTrimmed();
    const eventLogs = eventLogsIn(this.#call.parts.replica.state, log);
    for (const events of eventLogs) await this.#addEvents(scan, events, results);
    for (const held of [log, ...eventLogs]) this.#releases.push(this.#eraser.hold(held));
    return scan;
  }

  /** Adds the keys of events that have outlived their jobs. A tombstone is copied to the events. */
  async #addEvents(jobs: KeyScan, log: number, results: ResultLog | undefined): Promise<void> {
    // Without its record, a job in a log of results could have come from anywhere.
    if (results?.isShared === true) return;
    // A job without a key lends its name to its events.
    const isOwn = (rawKey: string, records: Buffer, position: number): boolean =>
      jobNameAt(records, position) !== rawKey;
    const events = this.#call.scan(log, this.#match, { isOwn });
    await events.readOn();
    await events.readTrimmed();
    jobs.isCut ||= events.isCut;
    for await (const some of this.#inTurns(events)) {
      for (const [rawKey, key] of some) {
        if (!has(key, "own") || (jobs.isCut && !jobs.found.has(rawKey))) continue;
        const known = jobs.found.getOrInsert(rawKey, { own: -1, other: -1, tombstone: -1 });
        known.own = Math.max(known.own, known.tombstone + 1);
      }
    }
  }

  /** Appends the tombstones that are missing, and ends the jobs below them. */
  async #eraseFound(log: number, scan: KeyScan, source: Source | undefined): Promise<void> {
    const { replica, queues } = this.#call.parts;
    const results = source?.results;
    const due: [string, FoundKey][] = [];
    let hasOthers = false;
    for await (const some of this.#inTurns(scan)) {
      for (const [rawKey, key] of some) {
        const isCovered = source?.covers(rawKey) !== false;
        hasOthers ||= !isCovered || has(key, "other");
        if (!isCovered) continue;
        if (!has(key, "own"))
          this.#note(replica.state.cleaning.erasuresOf(log).get(key.tombstone), rawKey);
        else if (!has(key, "other")) due.push([rawKey, key]);
        else if (results !== undefined) this.#call.leaveResultsIn(results);
      }
    }
    const { to } = scan;
    await this.#startAll(log, due, results && scan);
    if (scan.isCut) throw this.#tooMany();
    const erased = due.filter(([, key]) => !has(key, "other"));
    if (results !== undefined && erased.length < due.length) this.#call.leaveResultsIn(results);
    if (!hasOthers && erased.length === due.length)
      await queues.endErasedJobs(log, this.#match, to);
    else if (replica.state.queues.countOf(log) > 0) {
      for (const [rawKey, { tombstone }] of erased)
        await queues.endErasedJobs(log, Buffer.from(rawKey, "latin1"), tombstone);
    }
  }

  async *#inTurns({ found }: KeyScan): AsyncGenerator<[string, FoundKey][], void> {
    const lane = this.#call.parts.replica.budget.lane("searches");
    const entries = found.entries();
    for (let left = found.size; left > 0; left -= batch.countMax) {
      await lane.take(batch.countMax * work.key);
      yield entries.take(batch.countMax).toArray();
    }
  }

  /** @param results The scan of a log of results, where a key may get other records meanwhile. */
  async #startAll(
    log: number,
    due: readonly [string, FoundKey][],
    results?: KeyScan,
  ): Promise<void> {
    const { state, budget } = this.#call.parts.replica;
    for (let from = 0; from < due.length;) {
      let bytes = 0;
      const wanted = due
        .slice(from, from + batch.countMax)
        .filter(([rawKey]) => (bytes += rawKey.length) <= batch.bytesMax);
      await budget.lane("searches").take(wanted.length * work.tombstone);
      const some = wanted.slice(0, allowedCount(state, log, wanted.length));
      if (some.length === 0) throw this.#tooMany();
      const start = async ([rawKey, key]: [string, FoundKey]): Promise<void> => {
        key.tombstone = (await this.#start(log, rawKey, results))?.offset ?? key.tombstone;
      };
      await Promise.all(some.map(start));
      from += some.length;
    }
  }

  async #start(log: number, rawKey: string, results?: KeyScan): Promise<ErasureRow | undefined> {
    const call = this.#call;
    const key = Buffer.from(rawKey, "latin1");
    const row = await (results ? call.startIfOwn(log, key, results) : call.start(log, key));
    if (row !== undefined) this.#startedCount += 1;
    this.#note(row, rawKey);
    return row;
  }

  #note(row: ErasureRow | undefined, rawKey: string): void {
    if (row === undefined) return;
    this.#keys.add(rawKey);
    if (row.index > (this.#newest?.row.index ?? -1)) this.#newest = { row, rawKey };
    if (row.log === this.#first && row.offset > (this.#newestInFirst?.offset ?? -1))
      this.#newestInFirst = row;
  }

  /** The erasures take a day by default, so a retry within the call would be in vain. */
  #tooMany(): ProglogError {
    const detail =
      `${this.#keys.size} keys with this prefix are being erased, but more are left. A topic ` +
      `can have at most ${unfinishedMax} unfinished erasures, and fewer if their keys are long ` +
      "or other topics have many. Repeat the call when they are done. A lower tombstoneMs ends " +
      "them sooner.";
    const outcome = this.#startedCount === 0 ? "not_applied" : "unknown";
    return new ProglogError("overloaded", detail, { outcome, retryable: false });
  }
}
