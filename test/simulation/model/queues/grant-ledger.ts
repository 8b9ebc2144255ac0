/**
 * The ledger's part for leases. No entry has them, so this watches the leaders. A grant counts only
 * once an answer has it, because a deposed leader goes on granting until it tries to answer.
 */
import { optionalQueueDefaults } from "../../../../src/common/api/queues/settings.ts";
import type { QueueSettings, Taken } from "../../../../src/common/api/queues/queues.ts";
import { Dispatcher } from "../../../../src/service/queues/dispatcher.ts";
import { Holders } from "../../../../src/service/queues/holders.ts";
import type { Lease } from "../../../../src/service/queues/leases.ts";
import { Processes } from "../../../../src/service/queues/processes.ts";
import type { Simulation } from "../../../../src/testing/simulation.ts";
import { isSuspect } from "./queue-ledger.ts";
import type { QueueLedger, TrueQueue } from "./queue-ledger.ts";

export interface Grant extends Pick<Lease, "queue" | "offset" | "term" | "rewinds"> {
  /** Terms start again in a restored cluster. */
  readonly clusterId: string;
  /** Its place among all grants of the run. */
  readonly nth: number;
  readonly at: number;
  /** By the leader's monotonic clock, and by one that has the right speed. */
  readonly leaderMs: number;
  readonly trueMs: number;
  /** The settings that the leader had applied. */
  readonly limits: typeof optionalQueueDefaults & Pick<QueueSettings, "order" | "attempts">;
  /** The queue's leases at its leader, including this one. */
  readonly leaseCount: number;
  /** True if it is for the last attempt of a suspect of a crash. */
  readonly mustBeAlone: boolean;
  /** True if its process has several of the queue's leases, and one of them must be alone. */
  readonly isCrowded: boolean;
  /** True if the leader finds the table too large, although few pages have unfinished jobs. */
  readonly isSlowedByDead: boolean;
  /** The hashes of the keys that leases held. Undefined unless priorities or tenants decided. */
  readonly heldHashes: readonly number[] | undefined;
  /** The offsets of the other jobs that were running. Undefined if any is from an earlier term. */
  readonly running: readonly number[] | undefined;
  /** The step at which the leader answered with it; Infinity if it never did. */
  answeredAt: number;
}

export class GrantLedger {
  /** By the text of the lease, oldest first. */
  readonly all = new Map<string, Grant>();
  readonly #simulation: Simulation;
  readonly #queues: QueueLedger;
  /** The calls that have waited for a job, with the step at which each ended. */
  readonly #waits: { readonly process: string; endedAt: number }[] = [];

  constructor(simulation: Simulation, queues: QueueLedger) {
    this.#queues = queues;
    this.#simulation = simulation;
  }

  /** The grants of a queue that were sent to a worker, oldest first. */
  answered({ id, rewinds }: Pick<TrueQueue, "id" | "rewinds">): Grant[] {
    return [...this.all.values()].filter(
      (grant) => grant.queue === id && grant.rewinds === rewinds && grant.answeredAt < Infinity,
    );
  }

  /** Watches all leaders in this process. @returns A function that ends the watch. */
  watch(): () => void {
    const take = Reflect.get(Dispatcher.prototype, "take");
    const grant = Reflect.get(Holders.prototype, "grant");
    const dispatchers = new WeakMap<Holders, Dispatcher>();
    const noteGrant = this.#noteGrant.bind(this);
    const noteAnswer = this.#noteAnswer.bind(this);
    // An async function would delay the answer, and so change what seeds do.
    Dispatcher.prototype.take = function (request, signal) {
      dispatchers.set(this.holders, this);
      const answer = take.call(this, request, signal);
      answer.then(noteAnswer, () => undefined);
      return answer;
    };
    Holders.prototype.grant = function (worker, job, attempt) {
      const lease = grant.call(this, worker, job, attempt);
      const dispatcher = dispatchers.get(this);
      if (dispatcher !== undefined) noteGrant(dispatcher, lease);
      return lease;
    };
    const waits = Reflect.get(Processes.prototype, "waits");
    const noteWait = this.#noteWait.bind(this);
    Processes.prototype.waits = function (process, waitedMs) {
      return noteWait(process, waits.call(this, process, waitedMs));
    };
    return () => {
      Processes.prototype.waits = waits;
      Dispatcher.prototype.take = take;
      Holders.prototype.grant = grant;
    };
  }

  #noteWait(process: string, end: () => void): () => void {
    const wait = { process, endedAt: Infinity };
    this.#waits.push(wait);
    return () => {
      wait.endedAt = this.#simulation.stepCount;
      end();
    };
  }

  /** A job that waits for another one doesn't hold its process. */
  #mayHaveWaited(process: string, leases: readonly Lease[]): boolean {
    const since = Math.min(...leases.map(({ text }) => this.all.get(text)?.at ?? 0));
    return this.#waits.some((wait) => wait.process === process && wait.endedAt >= since);
  }

  #noteGrant({ queue, holders, backlog, isolation, parts }: Dispatcher, lease: Lease): void {
    const { text, offset, term, attempt, worker } = lease;
    const mustBeAlone =
      attempt >= (queue.jobs.parked(offset)?.attemptsMax ?? queue.settings.attempts) &&
      isSuspect(queue.jobs.parked(offset));
    const beside = [...holders.leases.values()].filter(
      (one) => one !== lease && one.worker.process === worker.process,
    );
    // A suspect had its turn before a process was drained, and its limited tenant waits with it.
    const isOutOfTurn = mustBeAlone || (isolation.isWaiting && backlog.limitsTenants);
    const isExcused = isOutOfTurn || backlog.isCrowded || backlog.isStalled || backlog.isSearching;
    const { priorities, tenantSeparator } = queue.settings;
    const hasRanks = priorities === true || typeof tenantSeparator === "string";
    const isRanked = hasRanks && holders.areKnown && !isExcused;
    const others = isRanked
      ? [...holders.leases.values()].filter((one) => one !== lease)
      : undefined;
    this.all.set(text, {
      queue: queue.queue,
      rewinds: lease.rewinds,
      offset,
      term,
      clusterId: parts.replica.state.clusterId,
      nth: this.all.size,
      at: this.#simulation.stepCount,
      leaderMs: parts.clock.now(),
      trueMs: this.#simulation.nowMs,
      limits: { ...optionalQueueDefaults, ...queue.settings },
      leaseCount: holders.leases.size,
      mustBeAlone,
      isCrowded:
        !this.#mayHaveWaited(worker.process, beside) &&
        beside.some(
          (one) =>
            mustBeAlone ||
            (one.term === term &&
              one.over === undefined &&
              this.all.get(one.text)?.mustBeAlone === true),
        ),
      isSlowedByDead:
        backlog.isCrowded &&
        parts.replica.appliedIndex >= this.#queues.changedIndex &&
        2 * this.#queues.busyPageCount <= (parts.limits.pagesMax ?? Infinity),
      heldHashes: others?.map(({ hash }) => hash),
      running: others?.every((one) => one.term === term && one.rewinds === lease.rewinds)
        ? others.filter(({ settling }) => !settling).map((one) => one.offset)
        : undefined,
      answeredAt: Infinity,
    });
  }

  #noteAnswer({ jobs }: Taken): void {
    for (const { lease } of jobs) {
      const grant = this.all.get(lease);
      if (grant !== undefined) grant.answeredAt = this.#simulation.stepCount;
    }
  }
}
