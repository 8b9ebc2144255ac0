/**
 * The service for work queues, on top of this node's replica. Only the leader answers, because only
 * it knows who holds which job (ADR-0031).
 *
 * Invariant: while this node leads and has applied an entry of its term, each queue has or
 * soon gets a dispatcher of that term. Otherwise, no queue has one.
 */
import type * as api from "../../common/api/queues.js";
import { checkRange, queueDefaults } from "../../common/api/queues.js";
import { ProglogError } from "../../common/errors.js";
import { recordBytes } from "../../common/record.js";
import type { JobStep, Queue } from "../../machine/queues/queue-table.js";
import { queueCountMax } from "../../machine/queues/queue-table.js";
import { jobError, refusalError, stopping, unknownLog } from "../../replica/refusals.js";
import type { ParkedJob } from "../../storage/checkpoint/rows.js";
import { noLeaderError, notApplied } from "../leader.js";
import type { ReplicatedLogs } from "../logs/replicated-logs.js";
import { checkName } from "../logs/replicated-logs.js";
import { pageAfter } from "../paging.js";
import { waitFor, waitForCall } from "../waiting.js";
import { checkPut, checkSelection, checkSettle, checkTake } from "./checks.js";
import type { DispatcherParts } from "./dispatcher.js";
import { Dispatcher } from "./dispatcher.js";
import { countJobs } from "./counts.js";
import { JobIndex } from "./job-index.js";
import { hashOf, keyIdOf } from "./job-keys.js";
import { JobReader } from "./job-reader.js";
import { answerBytesMax } from "./job-records.js";
import { parseLease } from "./leases.js";
import type { QueueLimits } from "./parking.js";
import { changeJobsMax } from "./parking.js";

export interface QueuesParts extends Pick<
  DispatcherParts,
  "replica" | "clock" | "random" | "logger"
> {
  readonly logs: ReplicatedLogs;
  readonly queueLimits?: QueueLimits | undefined;
}

/** What findings need to know about a queue. */
export interface QueueTrouble extends Pick<api.QueueStatus, "log" | "name" | "skipped"> {
  /** True while the queue can't read on, because the cluster has too many parked jobs. */
  readonly isStalled: boolean;
  /** True if the log's oldest record is an open job, so the next trim would skip it. */
  readonly isAtStart: boolean;
}

const queueLimits: QueueLimits = { aheadMax: 1_000_000, parkedMax: 2_000_000 };
/** How long a status waits for delayed jobs to be found. Until then, they count as waiting. */
const scanWaitMs = 1000;
const startsPerTurn = 250;
/** Well below the second after which a worker gives up on a silent node. */
const electionWaitMs = 400;

export class Queues {
  readonly #parts: QueuesParts;
  /** What the dispatchers of this term share; undefined if there are none. */
  #shared: DispatcherParts | undefined;
  readonly #dispatchers = new Map<number, Dispatcher>();
  /** The term of the dispatchers; 0 if there are none. */
  #term = 0;
  /** Defined while some queues still wait for their dispatchers. */
  #starting: Promise<void> | undefined;
  #isClosed = false;
  readonly #unsubscribe: () => void;

  constructor(parts: QueuesParts) {
    const { replica, logs, queueLimits: limits = queueLimits } = parts;
    const confirmLead = async (): Promise<void> => logs.confirmLead();
    this.#parts = parts;
    this.#unsubscribe = replica.whileLeading((term, signal) => {
      const reader = new JobReader(replica);
      const [index, room] = [new JobIndex(replica, reader), { jobs: limits.aheadMax }];
      this.#shared = { ...parts, limits, confirmLead, reader, index, room };
      this.#term = term;
      signal.addEventListener("abort", () => this.#end());
      this.#start(replica.queues.all(), term);
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
  }

  #end(): void {
    const error = this.#isClosed ? stopping() : refusalError("not-leader");
    for (const dispatcher of this.#dispatchers.values()) dispatcher.close(error);
    [this.#term, this.#shared, this.#starting] = [0, undefined, undefined];
  }

  /** Gives the queues their dispatchers, some in each turn. A call needn't wait for its queue's. */
  #start(queues: Queue[], term: number): void {
    if (term !== this.#term) return;
    for (const { queue } of queues.splice(0, startsPerTurn)) this.#dispatcherOf(queue);
    this.#starting =
      queues.length === 0
        ? undefined
        : new Promise<void>((resolve) => this.#parts.clock.defer(resolve)).then(() =>
            this.#start(queues, term),
          );
  }

  #dispatcherOf(number: number | undefined): Dispatcher | undefined {
    const queue = this.#parts.replica.queues.get(number ?? 0);
    if (queue === undefined || this.#shared === undefined) return undefined;
    const known = this.#dispatchers.get(queue.queue);
    if (known !== undefined) return known;
    const onClose = (): void => void this.#dispatchers.delete(queue.queue);
    const dispatcher = new Dispatcher(this.#shared, queue, onClose);
    this.#dispatchers.set(queue.queue, dispatcher);
    return dispatcher;
  }

  /** Waits until this leader has dispatchers. @throws ProglogError */
  async #lead(): Promise<void> {
    const { replica, logs } = this.#parts;
    if (replica.isLeader) await logs.catchUp();
    if (this.#term === 0) throw this.#isClosed ? stopping() : noLeaderError(replica);
  }

  /** The queue that a request names. A leader confirms that it still leads before it denies one. */
  async #find({ log, logId, name, id }: api.InQueue): Promise<Dispatcher> {
    const { replica, logs } = this.#parts;
    for (let isConfirmed = false; ; isConfirmed = true) {
      await this.#lead();
      const number = replica.logTable.find(log) ?? -1;
      const queue = number === (logId ?? number) ? replica.queues.find(number, name) : undefined;
      const found =
        queue?.queue === (id ?? queue?.queue) ? this.#dispatcherOf(queue?.queue) : undefined;
      if (found !== undefined) return found;
      if (isConfirmed && this.#term !== 0) {
        await logs.find(log, logId).catch(notApplied);
        throw jobError("unknown-queue");
      }
      await logs.confirmLead();
    }
  }

  async put(request: api.PutQueueRequest): Promise<api.PutQueue> {
    const { replica, logs } = this.#parts;
    const { name, from = "earliest" } = request;
    checkName(name, "queue");
    const given = checkPut(request);
    await this.#lead();
    await logs.confirmLead();
    const { id: log, endOffset } = await logs.find(request.log, request.logId).catch(notApplied);
    let isNew = false;
    if (request.id === undefined && replica.queues.find(log, name) === undefined) {
      const first = from === "earliest" ? 0 : from === "latest" ? endOffset : from;
      if (first > endOffset)
        throw new ProglogError("invalid-request", "from is beyond the end of the log.");
      await replica.formats.raise();
      const settings = { ...queueDefaults, ...given };
      const change = { type: "create", log, name, settings, from: first } as const;
      const made = await replica.change("queues", change);
      if (made.queue === undefined)
        throw replica.logs.has(log) ? tooMany() : unknownLog("The log was deleted.");
      isNew = made.count > 0;
    }
    const isChange = !isNew && request.ifNew !== true && Object.keys(given).length > 0;
    const dispatcher = await this.#find({ ...request, logId: log }).catch((cause: unknown) => {
      throw isNew ? afterChange(cause) : cause;
    });
    if (isChange) {
      const change = { type: "set", queue: dispatcher.queue.queue, settings: given } as const;
      const { queue } = await replica.change("queues", change);
      if (queue === undefined) throw jobError("unknown-queue");
      if (given.paused === true) await dispatcher.whenStarted();
    }
    await this.#scan([dispatcher]);
    return { queue: await this.#status(dispatcher, request.log), isNew };
  }

  async delete(request: api.InQueue): Promise<undefined> {
    const { queue } = (await this.#find(request)).queue;
    await this.#parts.replica.change("queues", { type: "delete", queue });
  }

  async status(request: api.InQueue): Promise<api.QueueStatus> {
    await this.#lead();
    await this.#parts.logs.confirmLead();
    const dispatcher = await this.#find(request);
    await this.#scan([dispatcher]);
    return this.#status(dispatcher, request.log);
  }

  /** @param isVisible Says whether the caller may see the queues of a log. */
  async list(
    request: api.QueuesRequest,
    isVisible: (log: string) => boolean,
  ): Promise<api.QueuesPage> {
    const { log: wanted, after = "", limit = 1000 } = request;
    checkRange("limit", limit);
    await this.#lead();
    await this.#parts.logs.confirmLead();
    if (wanted !== undefined) await this.#parts.logs.find(wanted, request.logId);
    while (this.#starting !== undefined) await this.#starting;
    await this.#lead();
    const all = this.#all().filter(({ log }) => log === (wanted ?? log) && isVisible(log));
    const { page, next } = pageAfter(all, after, limit);
    await this.#scan(page.map(({ dispatcher }) => dispatcher));
    const queues: api.QueueStatus[] = [];
    for (const { dispatcher, log } of page) queues.push(await this.#status(dispatcher, log));
    return { queues, next };
  }

  #all(): { readonly dispatcher: Dispatcher; readonly log: string; readonly name: string }[] {
    const { queues, logTable } = this.#parts.replica;
    const dispatchers =
      this.#starting === undefined
        ? queues.all().map(({ queue }) => this.#dispatcherOf(queue))
        : [...this.#dispatchers.values()];
    return dispatchers.flatMap((dispatcher) => {
      if (dispatcher === undefined) return [];
      const { log, name } = dispatcher.queue;
      return { dispatcher, log: logTable.nameOf(log) ?? "", name };
    });
  }

  /** The queues that are stalled or have skipped jobs; none unless this node leads. */
  troubles(): QueueTrouble[] {
    return this.#all().flatMap(({ dispatcher: { queue, backlog }, log }) => {
      const { name, skipped, jobs } = queue;
      if (skipped === 0 && !backlog.isStalled) return [];
      const { startOffset, endOffset } = this.#parts.replica.logs.stateOf(queue.log);
      const isAtStart = startOffset < endOffset && jobs.isOpen(startOffset);
      return [{ log, name, skipped, isAtStart, isStalled: backlog.isStalled }];
    });
  }

  /**
   * The queues with the most due and dead jobs, as this node sees them now, without a confirmation;
   * none unless it leads.
   */
  async readings(countMax: number): Promise<api.QueueStatus[]> {
    while (this.#starting !== undefined) await this.#starting;
    const nowMs = this.#parts.replica.nowMs();
    const sized = this.#all().map(({ dispatcher, log }) => {
      const { jobs, log: id } = dispatcher.queue;
      const open = this.#parts.replica.logs.stateOf(id).endOffset - jobs.floor - jobs.closedCount;
      let size = open + jobs.deadCount;
      jobs.eachDue(nowMs, () => (size += 1));
      return { dispatcher, log, size };
    });
    const all = sized.sort((one, other) => other.size - one.size).slice(0, countMax);
    await this.#scan(all.map(({ dispatcher }) => dispatcher));
    const readings: api.QueueStatus[] = [];
    for (const { dispatcher, log } of all) readings.push(await this.#status(dispatcher, log));
    return readings;
  }

  async #scan(dispatchers: readonly Dispatcher[]): Promise<void> {
    const scanning = (async () => {
      for (const { backlog } of dispatchers) await backlog.scan().catch(() => undefined);
    })();
    await waitFor(this.#parts.clock, scanning, { timeoutMs: scanWaitMs });
  }

  async #status({ queue, holders, reader }: Dispatcher, log: string): Promise<api.QueueStatus> {
    const counts = await countJobs({ replica: this.#parts.replica, reader }, queue, holders.leases);
    const workers = Array.from(queue.workers.values(), ({ worker, name }) => ({
      name,
      active: holders.countOf(worker),
    }));
    return { log, name: queue.name, id: queue.queue, ...queue.settings, ...counts, workers };
  }

  async take(request: api.TakeRequest, signal?: AbortSignal): Promise<api.Taken> {
    checkTake(request);
    return (await this.#find(request)).take(request, signal);
  }

  async settle(request: api.SettleRequest): Promise<api.Settled> {
    checkSettle(request);
    return (await this.#find(request)).settle(request);
  }

  /**
   * Holds back the error of a worker's call until there is a new leader, or for a moment. So
   * workers come back at once, and don't slow down the election with their retries.
   */
  async holdBack(signal: AbortSignal | undefined): Promise<void> {
    const { replica, clock } = this.#parts;
    const { term } = replica;
    const before = replica.contact().leaderId;
    const subscribe = (end: () => void): (() => void) =>
      replica.onChange(() => {
        const { leaderId } = replica.contact();
        if (leaderId !== null && (leaderId !== before || replica.term !== term)) end();
      });
    if (replica.isLeader || this.#isClosed) return;
    await waitForCall(clock, subscribe, { timeoutMs: electionWaitMs, signal });
  }

  async listJobs(request: api.ListJobsRequest): Promise<api.JobsPage> {
    const { from = 0, limit = 100 } = request;
    checkRange("limit", limit);
    checkSelection({ ...request, offsets: [from] });
    const dispatcher = await this.#selecting(request);
    const jobs: api.ListedJob[] = [];
    let bytes = 0;
    for await (const some of this.#select(dispatcher, request, from)) {
      const byOffset = new Map(some.map((job) => [job.offset, job]));
      const offsets = [...byOffset.keys()];
      for await (const records of dispatcher.reader.records(dispatcher.queue.log, offsets)) {
        for (const record of records) {
          if (jobs.length === limit || bytes > answerBytesMax) return { jobs, next: record.offset };
          const { attempts = 0, atMs = 0, error = null } = byOffset.get(record.offset) ?? {};
          jobs.push({ record, attempt: attempts, atMs, error });
          bytes += recordBytes(record);
        }
      }
    }
    return { jobs, next: null };
  }

  /**
   * @param endOffset Jobs from here on came after the call was made, and stay as they are.
   * @returns The number of jobs that were changed.
   */
  async changeJobs(
    request: api.ChangeJobsRequest,
    endOffset = Infinity,
  ): Promise<{ readonly count: number }> {
    const dispatcher = await this.#selecting(request);
    const isDead = request.state === "dead";
    let count = 0;
    try {
      for await (const some of this.#select(dispatcher, request, 0)) {
        // A job may have changed while its key was read.
        const nowMs = this.#parts.replica.nowMs();
        const jobs = some.filter((job) => isIn(dispatcher, request, job, nowMs));
        const offsets = jobs.map(({ offset }) => offset).filter((offset) => offset < endOffset);
        count += await dispatcher.backlog.changeParked(request.action, isDead, offsets);
      }
    } catch (error) {
      throw count > 0 ? afterChange(error) : error;
    }
    return { count };
  }

  /** The queue, once it knows all of its delayed and dead jobs. */
  async #selecting(selection: api.JobSelection): Promise<Dispatcher> {
    checkSelection(selection);
    await this.#lead();
    await this.#parts.logs.confirmLead();
    const dispatcher = await this.#find(selection);
    await dispatcher.backlog.scan().catch((cause: unknown) => {
      const { code, message } = ProglogError.from(cause);
      throw code === "outcome-unknown"
        ? new ProglogError("unavailable", message, { cause })
        : cause;
    });
    return dispatcher;
  }

  /** The selected jobs by offset, in groups that fit into a change. */
  async *#select(
    dispatcher: Dispatcher,
    selection: api.JobSelection,
    from: number,
  ): AsyncGenerator<ParkedJob[], void> {
    const { key } = selection;
    const hash = hashOf(keyIdOf(key === undefined ? {} : { key }));
    const offsets = selection.offsets && new Set(selection.offsets);
    const withKey = async (jobs: ParkedJob[]): Promise<ParkedJob[]> => {
      if (key === undefined) return jobs;
      const found = new Set<number>();
      const wanted = jobs.map(({ offset }) => offset);
      for await (const records of dispatcher.reader.records(dispatcher.queue.log, wanted)) {
        for (const record of records) if (record.key === key) found.add(record.offset);
      }
      return jobs.filter(({ offset }) => found.has(offset));
    };
    const group: ParkedJob[] = [];
    for await (const page of dispatcher.backlog.parkedFrom(from)) {
      const named = page.filter(
        (job) => (key === undefined || job.hash === hash) && offsets?.has(job.offset) !== false,
      );
      const nowMs = this.#parts.replica.nowMs();
      group.push(...named.filter((job) => isIn(dispatcher, selection, job, nowMs)));
      if (group.length >= changeJobsMax) yield await withKey(group.splice(0, changeJobsMax));
    }
    yield await withKey(group);
  }

  /** What an append's entry needs to finish a job, or why it can't. The answer may be outdated. */
  stepOf({ log, queue: name, lease }: api.JobFinish): JobStep | ProglogError {
    const { queues, logTable } = this.#parts.replica;
    const dispatcher = this.#dispatcherOf(queues.find(logTable.find(log) ?? -1, name)?.queue);
    if (dispatcher === undefined) return jobError("unknown-queue");
    const step = parseLease(lease);
    if (step?.queue !== dispatcher.queue.queue) return jobError("lease-lost");
    const fault =
      queues.faultOf(step) ?? (dispatcher.holders.isInForce(lease) ? undefined : "lease-lost");
    return fault === undefined ? step : jobError(fault);
  }

  /**
   * Keeps a job from starting again while an append may still finish it, even if its lease ends.
   *
   * @returns A function to call when the append has its answer.
   */
  keep({ queue, offset }: JobStep): (isOpen: boolean) => void {
    const { replica } = this.#parts;
    const free = this.#dispatchers.get(queue)?.backlog.keep([offset]);
    return (isOpen) => {
      const index = isOpen ? replica.status().lastIndex : 0;
      const look = (): void => {
        if (replica.appliedIndex < index) return;
        end();
        free?.();
      };
      const end = replica.onApplied(look);
      look();
    };
  }
}

function isIn(
  dispatcher: Dispatcher,
  { state }: api.JobSelection,
  job: ParkedJob,
  nowMs: number,
): boolean {
  const { queue, holders } = dispatcher;
  const now = queue.jobs.parked(job.offset);
  // A job is delayed only once, and the table keeps no object for it.
  if (job.state === "delayed" ? now?.state !== "delayed" : now !== job) return false;
  return state === "dead"
    ? job.state === "dead"
    : job.state !== "dead" &&
        job.state !== "waiting" &&
        job.atMs > nowMs &&
        !holders.leases.has(job.offset);
}

/** The error of a call that has already changed something. */
function afterChange(cause: unknown): ProglogError {
  const detail = `A part of the change was made. ${ProglogError.from(cause).message}`;
  return new ProglogError("outcome-unknown", detail, { cause });
}

function tooMany(): ProglogError {
  const detail = `The cluster has reached its limit of ${queueCountMax} queues. Delete some first.`;
  return new ProglogError("overloaded", detail, { retryable: false });
}
