/**
 * Finds or creates the queue that a `Queue` (queue.ts) stands for, and compares the program's
 * options with the queue's stored settings.
 *
 * Invariant: the queue's id is found on first use and never changes. So nothing that was meant for
 * a deleted queue reaches a later one with the same name.
 */
import { ruleHeaders } from "../../../common/api/queues/job-options.ts";
import type {
  InQueue,
  PutQueue,
  PutQueueRequest,
  QueueStatus,
} from "../../../common/api/queues/queues.ts";
import {
  lessSafeQueueSettings,
  logNameSettings,
  optionalQueueDefaults,
  queueSettingNames,
} from "../../../common/api/queues/settings.ts";
import { present } from "../../../common/assert.ts";
import type { WithNumbers } from "../../../common/time-values.ts";
import { beforeChange, hasCode, invalid } from "../support/errors.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { Deadline } from "../servers/retries.ts";
import type { JobLog, PlainRecord } from "./job-log.ts";
import { inJob } from "./new-jobs.ts";
import type { CheckedJob } from "./new-jobs.ts";
import { checkSettings, queueStartOf } from "./queue-checks.ts";
import type { QueueOptions, Settings } from "./queue-checks.ts";

/** What one `Queue` object knows about its queue. */
export class QueueLookup {
  readonly options: WithNumbers<QueueOptions>;
  readonly #name: string;
  readonly #log: LogLookup;
  readonly #jobs: JobLog;
  /** The name of the log in the option `results`. */
  readonly #resultsName: string | undefined;
  #id: number | undefined;
  /** True once the queue exists, and the options were applied if they could be. */
  #isEnsured = false;
  #hasSeenPriority = false;
  #hasWorker = false;
  /** True once an option or a call has shown that the program wants the queue to exist. */
  #isWanted: boolean;
  /** The last answer about the queue. */
  #stored: QueueStatus | undefined;

  /** @throws ProglogError `invalid-request` */
  constructor(name: string, options: QueueOptions, log: JobLog, results?: JobLog) {
    this.options = checkSettings(options, ["from", "create"]);
    if (results?.lookup.name === log.lookup.name)
      throw invalid("Option results can't be the queue's own log: each result would be a job.");
    this.#name = name;
    this.#log = log.lookup;
    this.#jobs = log;
    this.#resultsName = results?.lookup.name;
    this.named(this.options);
    this.#isWanted = results !== undefined || hasValue(this.options);
  }

  /** The last answer about the queue; undefined until it's found. */
  get stored(): QueueStatus | undefined {
    return this.#stored;
  }

  /** From now on, a missing queue is created, unless the option `create` is false. */
  want(): void {
    this.#isWanted = true;
  }

  /** Like `want`. The worker reports unused options itself, so `prepare` no longer does. */
  noteWorker(): void {
    this.#hasWorker = this.#isWanted = true;
  }

  /** Like `findOrCreate`, but it always asks, because the settings may have changed. */
  async refresh(limits: Deadline): Promise<InQueue> {
    return this.#isEnsured ? this.find(limits) : this.findOrCreate(limits);
  }

  /** Remembers the id and the settings in an answer, and returns it. */
  noted(queue: QueueStatus): QueueStatus {
    // A late answer may be about another queue with this name.
    if ((this.#id ??= queue.id) === queue.id) this.#stored = { ...optionalQueueDefaults, ...queue };
    return queue;
  }

  /** Asks the leader for the queue, and returns the fields that name it in a request. */
  async find(limits: Deadline): Promise<InQueue> {
    const named = { ...(await this.#log.place(limits)), name: this.#name };
    const queue = await this.#log.calls.ask("findQueue", { ...named, id: this.#id }, limits);
    this.noted(queue);
    return { ...named, id: this.#id };
  }

  /** Like `find`, but it asks only once, and creates a missing queue if the program wants it. */
  async findOrCreate(limits: Deadline, from = this.options.from): Promise<InQueue> {
    const logId = await this.#log.find(limits);
    const named = { log: this.#log.name, logId, name: this.#name };
    if (this.#isEnsured) return { ...named, id: this.#id };
    const { from: _, create, ...settings } = this.options;
    const put = async (id?: number): Promise<void> => {
      const stored = await this.storable(settings, limits);
      const first = from === undefined ? from : queueStartOf(from);
      const ask = async (log?: string): Promise<PutQueue> => {
        const request = { ...named, id, settings: { ...stored, results: log }, from: first };
        return this.#log.calls.ask("putQueue", { ...request, ifNew: true }, limits);
      };
      const results = this.#resultsName;
      const answer = results === undefined ? results : await ask(results).catch(unlessRefused);
      this.noted((answer ?? (await ask())).queue);
    };
    const wasFound = this.#id !== undefined;
    // Look it up first, because that needs no permission to create or configure the queue.
    await this.find(limits).catch(async (error: unknown) => {
      if (!(create ?? this.#isWanted) || wasFound || !hasCode(error, "unknown-queue")) throw error;
      await put();
    });
    if (hasValue({ from, ...settings }) && this.#stored?.provisional === true) {
      await put(this.#id).catch((error: unknown) => {
        if (!hasCode(error, "permission-denied") && !hasCode(error, "unauthenticated")) throw error;
      });
    }
    this.#isEnsured = true;
    return { ...named, id: this.#id };
  }

  /** True if a job can be appended without `prepare`. */
  isReady({ hasPriority }: CheckedJob): boolean {
    return this.#isEnsured && (!hasPriority || this.#stored?.priorities === true);
  }

  /** Makes sure that the queue exists, and can take these jobs. @throws ProglogError */
  async prepare(jobs: readonly CheckedJob[], limits: Deadline): Promise<void> {
    const isFirst = !this.#isEnsured;
    this.#isWanted = true;
    if (isFirst || !jobs.every((job) => this.isReady(job))) {
      // A program may make a new queue object for each job.
      const hasPriority = jobs.some((job) => job.hasPriority);
      const options = { ...this.options, ...this.#declared };
      const question = JSON.stringify([this.#name, this.#id, isFirst, options, hasPriority]);
      const ask = async (one: Deadline): Promise<QueueStatus> => this.#lookUp(jobs, one);
      this.noted(await this.#log.lookups.share(question, limits, ask));
      this.#isEnsured = true;
    }
    const unused = isFirst && !this.#hasWorker ? this.unusedOptions() : undefined;
    if (unused !== undefined) this.#log.warn(unused);
    const nth = jobs.findIndex((job) => !this.isReady(job));
    if (nth < 0) return;
    const error = invalid(
      "Option priority needs a queue with priorities. Call set({ priorities: true }) first.",
    );
    throw jobs.length === 1 ? error : inJob(error, nth);
  }

  async #lookUp(jobs: readonly CheckedJob[], limits: Deadline): Promise<QueueStatus> {
    await this.#log.findForAppend(limits);
    const place = await this.findOrCreate(limits);
    await this.declareResults(place, this.#resultsName, limits);
    // Somebody may have changed the setting.
    if (!jobs.every((job) => this.isReady(job))) await this.find(limits);
    return present(this.#stored, "a placed queue has an answer");
  }

  /** The settings, with the names of their logs. @throws ProglogError `invalid-request` */
  named(settings: WithNumbers<Settings>): PutQueueRequest["settings"] {
    const named: Record<string, unknown> = { ...settings };
    for (const setting of logNameSettings) {
      const log = settings[setting];
      if (log === undefined || log === null) continue;
      const name = typeof log === "string" ? log : this.#jobs.lookupOf(log)?.name;
      if (name === undefined || name === "") {
        const wanted = "a log from log(name) of this client, a name, or null";
        throw invalid(`Option ${setting} must be ${wanted}.`);
      }
      named[setting] = name;
    }
    const { events, results = this.#resultsName } = named;
    if (typeof events === "string" && events === results)
      throw invalid("The events and the results of a queue need different logs.");
    return named;
  }

  /** Creates the log of events first, if it has the option `create`. */
  async storable(
    settings: WithNumbers<Settings>,
    limits: Deadline,
  ): Promise<PutQueueRequest["settings"]> {
    const events = this.#jobs.lookupOf(settings.events);
    const finding = events?.find(limits).catch((error: unknown) => {
      // The leader says which log is missing.
      if (!hasCode(error, "unknown-log")) throw error;
    });
    if (finding !== undefined) await beforeChange(finding);
    return this.named(settings);
  }

  /** Warns once if a job has a priority that its queue ignores. */
  warnOfUnusedPriority({ headers }: PlainRecord): void {
    if (this.#hasSeenPriority || (headers?.[ruleHeaders.priority] ?? "normal") === "normal") return;
    if (this.#stored?.priorities === true) return;
    this.#hasSeenPriority = true;
    const tell = async (limits: Deadline): Promise<void> => {
      await this.find(limits);
      if (this.#stored?.priorities === true) return;
      const queue = `The queue ${this.#title}`;
      this.#log.warn(
        `${queue} ignores the priorities of its jobs. Set priorities: true on the queue.`,
      );
    };
    // The worker's own calls report an outage.
    this.#log.calls.within({}, tell).catch(() => undefined);
  }

  /** The settings in the options. */
  get #declared(): PutQueueRequest["settings"] {
    return { ...this.named(this.options), results: this.#resultsName };
  }

  /** A handler may rely on its options, for example to run only once, or alone. */
  refuseLessSafeSettings(): void {
    const stored = present(this.#stored, "a placed queue has an answer");
    const lessSafe = lessSafeQueueSettings(stored, this.#declared);
    if (lessSafe === undefined) return;
    const options = lessSafe.declared;
    throw invalid(
      `The worker has the option ${options}, but the queue ${this.#title} has ` +
        `${lessSafe.stored}, which is less safe. Call set({ ${options} }) or ` +
        "client.apply() first, or remove the option.",
    );
  }

  /** Gives the name of a log of results to a queue that has none. */
  async declareResults(
    place: InQueue,
    results: string | undefined,
    limits: Deadline,
  ): Promise<void> {
    if (results === undefined || this.#stored?.results !== null) return;
    const request = { ...place, settings: { results }, ifNew: true };
    const answer = await this.#log.calls.ask("putQueue", request, limits).catch(unlessRefused);
    if (answer !== undefined) this.noted(answer.queue);
  }

  /** @param results The name of the program's log of results. @throws ProglogError */
  refuseOtherResults(results: string | undefined, subject: string): void {
    const stored = this.#stored?.results;
    if (typeof stored !== "string" || stored === results) return;
    const has = results === undefined ? "lacks the option" : `has the log ${results} as its option`;
    throw invalid(
      `${subject} ${has} results, but the queue ${this.#title} keeps its results in the log ` +
        `${stored}. Pass that log, or change the queue with set({ results }) or client.apply().`,
    );
  }

  /**
   * Describes the options that differ from the stored settings. A program that changes its options
   * would otherwise run with the old ones and never know.
   */
  unusedOptions(): string | undefined {
    // Ignore `paused`, because queues are paused and resumed without changing their programs.
    const declared = this.named(this.options);
    const differences = queueSettingNames.flatMap((name) => {
      const given = declared[name];
      const stored = this.#stored?.[name];
      const isUsed = name === "paused" || given === undefined || given === stored;
      return isUsed ? [] : `${name} is ${stored}, not ${given}`;
    });
    if (differences.length === 0) return undefined;
    const what = `The settings of the queue ${this.#title} differ from its options`;
    const remedy = "The queue keeps the stored ones. To change them, call set() or client.apply().";
    return `${what}: ${differences.join("; ")}. ${remedy}`;
  }

  get #title(): string {
    return `${JSON.stringify(this.#name)} of the log ${this.#log.name}`;
  }
}

function hasValue(options: object): boolean {
  return Object.values(options).some((value) => value !== undefined);
}

/**
 * A program works without the stored name of its log of results. Its token may not cover that log,
 * and a server of 0.13.0 doesn't know the setting.
 */
function unlessRefused(error: unknown): undefined {
  const codes = ["permission-denied", "unauthenticated", "invalid-request"] as const;
  if (!codes.some((code) => hasCode(error, code))) throw error;
}
