/**
 * Decides which records an erasure covers in the logs where its log's queues store their results.
 *
 * Unlike a log of events, a log of results may have other writers, for whom the same key can mean
 * somebody else. A tombstone removes all records of its key.
 *
 * Invariant: a key that has any other record there is left alone, and the erasure says so.
 * Tested in `test/unit/service/cleaning/erased-results.test.ts`: "leaves a key that has other
 * records there, and says so".
 */
import type { Replica } from "../../replica/replica.ts";
import { eventLogsIn } from "../../state-machine/queues/events.ts";
import { jobNameAt } from "./erased-events.ts";

type State = Replica["state"];

/** The logs of results of a log's queues. Those that also get their events are erased as such. */
export function resultLogsOf(state: State, log: number): number[] {
  const named = state.queues
    .all(log)
    .flatMap(({ settings }) => settings.results ?? [])
    .flatMap((name) => state.logTable.find(name) ?? []);
  if (named.length === 0) return [];
  const others = new Set([log, ...eventLogsIn(state, log)]);
  return [...new Set(named)].filter((one) => !others.has(one));
}

/** The logs whose queues store their results in a log. */
export function sourcesOfResults({ queues, logTable }: State, results: number): number[] {
  // A topic's first partition has two names.
  const isIt = (name: unknown): boolean =>
    typeof name === "string" && logTable.find(name) === results;
  const writers = queues.all().filter(({ settings }) => isIt(settings.results));
  return [...new Set(writers.map(({ log }) => log))];
}

/** A log of results, as the erasures of one topic see it. */
export class ResultLog {
  readonly log: number;
  /** True if the queues of another topic store their results there too. */
  readonly isShared: boolean;
  readonly #state: State;
  readonly #topic: number;

  constructor(state: State, logs: Readonly<Record<"jobs" | "results", number>>) {
    this.log = logs.results;
    this.#state = state;
    this.#topic = state.logTable.firstPartitionOf(logs.jobs);
    this.isShared = sourcesOfResults(state, this.log).some((log) => !this.#isOwn(log));
  }

  #isOwn(log: number): boolean {
    return this.#state.logTable.firstPartitionOf(log) === this.#topic;
  }

  /**
   * If a record is the result of one of the topic's jobs with this key, returns its offset. It's
   * `unknown` if the queue was deleted, because nothing says which log that queue had.
   */
  jobOf(rawKey: string, records: Buffer, position: number): number | "unknown" | undefined {
    const name = jobNameAt(records, position);
    const [, id, offset] = /^(\d+)\/(\d+)$/.exec(name) ?? [];
    // A job without a key lends its name to its result.
    if (id === undefined || name === rawKey) return undefined;
    const queue = this.#state.queues.get(Number(id));
    if (queue === undefined) return "unknown";
    return this.#isOwn(queue.log) ? Number(offset) : undefined;
  }
}

/** What an erasure's `remains` says about results that it has left alone. */
export function resultsLeftIn({ logTable }: State, results: number): string {
  const name = logTable.nameOf(results) ?? "";
  return `results in the log ${name} whose key may have other records too (erase it there)`;
}
