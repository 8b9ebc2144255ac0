/**
 * The first step of a round (dispatcher.ts): applies what workers report about their leases. The
 * attempts that end in a round share its changes.
 *
 * Invariant: a worker hears that an attempt has ended only after that is committed. If a proposal
 * fails, its leases stay valid.
 * Tested in `test/unit/service/queues/clock-and-lease-faults.test.ts`: "the next job of a key waits
 * for the entry that settles the one before".
 */
import { progressText } from "../../common/api/queues/job-options.ts";
import type * as api from "../../common/api/queues/queues.ts";
import { present } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { formatVersionNext } from "../../common/formats.ts";
import type { Random } from "../../common/random.ts";
import { jobError } from "../../replica/refusals.ts";
import type { QueueChange } from "../../state-machine/queues/table.ts";
import type { Alarm } from "./alarm.ts";
import type { Failure } from "./attempts.ts";
import { afterFailure, crash, expiry } from "./attempts.ts";
import type { Backlog, BacklogParts } from "./backlog.ts";
import { isSuspect } from "./crashes.ts";
import type { EventFacts } from "./event-facts.ts";
import { eventJobsMax } from "./event-facts.ts";
import type { Holders } from "./holders.ts";
import { readRules } from "./leased-records.ts";
import type { Lease, Worker } from "./leases.ts";
import { changeJobsMax } from "./parking.ts";
import type { Progress } from "./progress.ts";
import type { Receipt } from "./take-calls.ts";

export interface SettlementParts extends Pick<
  BacklogParts,
  "replica" | "reader" | "clock" | "queue" | "change"
> {
  readonly random: Random;
  readonly alarm: Alarm;
  readonly holders: Holders;
  readonly backlog: Pick<Backlog, "ran">;
  readonly events: EventFacts;
  readonly progress: Progress;
  /** Confirms that this node still leads. @throws ProglogError */
  readonly confirm: () => Promise<void>;
}

/** What a worker says about its leases. */
export type Report = Pick<api.SettleRequest, "done" | "failed" | "renew" | "release" | "progress">;

/** The attempts that end in one round. */
interface Batch extends PromiseWithResolvers<unknown> {
  readonly done: Lease[];
  readonly failures: Map<Lease, Failure>;
}

/** The delay before a failed proposal is retried. */
const retryMs = 1000;

export class Settlement {
  readonly #parts: SettlementParts;
  #batch: Batch | undefined;

  constructor(parts: SettlementParts) {
    this.#parts = parts;
  }

  /** Applies a report. Call `propose` in the same round. */
  apply(worker: Worker | undefined, report: Report): Receipt {
    const { holders, clock, progress, confirm } = this.#parts;
    const { done = [], failed = [], release = [], renew = [] } = report;
    const receipt: Receipt = { lost: [], cancelled: [], committed: undefined };
    for (const text of done) {
      const lease = this.#open(worker, text, receipt);
      if (lease !== undefined) waitFor(receipt, this.#end(lease, undefined));
    }
    for (const failure of failed) {
      const lease = this.#open(worker, failure.lease, receipt);
      if (lease !== undefined) waitFor(receipt, this.#end(lease, failure));
    }
    for (const text of release) {
      const lease = this.#open(worker, text, receipt);
      if (lease !== undefined) holders.release(lease);
    }
    for (const text of renew) {
      const lease = this.#open(worker, text, receipt, "running");
      if (lease === undefined) continue;
      lease.untilMs = Math.max(lease.untilMs, clock.now() + holders.leaseMsOf(worker));
      lease.wasBehindOthers = false;
    }
    for (const { lease: text, value } of report.progress ?? []) {
      const lease = holders.held(worker, text);
      if (lease && lease.over === undefined) progress.set(lease, progressText(value));
    }
    if (receipt.lost.length + renew.length + release.length > 0) waitFor(receipt, confirm());
    return receipt;
  }

  /** The lease with this text, if it can still be settled. Otherwise, the receipt says why not. */
  #open(
    worker: Worker | undefined,
    text: string,
    receipt: Receipt,
    handler: "running" | "ended" = "ended",
  ): Lease | undefined {
    const { holders } = this.#parts;
    const lease = holders.held(worker, text);
    if (lease === undefined) {
      receipt.lost.push(text);
      // Once the worker has forgotten the lease, the next leader couldn't learn that it expired.
      const expired = worker?.leases.get(text);
      if (expired !== undefined) waitFor(receipt, expired.settling ?? this.expire(expired));
    } else if (lease.settling !== undefined) waitFor(receipt, lease.settling);
    else if (lease.over === undefined) return lease;
    else {
      receipt.lost.push(text);
      if (lease.over !== "finished") receipt.cancelled.push(text);
      if (handler === "ended") holders.release(lease);
    }
    return undefined;
  }

  /** Ends a lease whose time has passed. Call `propose` in the same round. */
  expire(lease: Lease): Promise<unknown> | undefined {
    const mayBeRunning = lease.isUnsent !== true && lease.over === undefined;
    if (mayBeRunning) return this.#end(lease, lease.isLost === true ? crash : expiry);
    this.#parts.holders.release(lease);
    return undefined;
  }

  #end(lease: Lease, failure: Failure | undefined): Promise<unknown> {
    this.#batch ??= { done: [], failures: new Map(), ...Promise.withResolvers<unknown>() };
    if (failure === undefined) this.#batch.done.push(lease);
    else this.#batch.failures.set(lease, failure);
    return (lease.settling = this.#batch.promise);
  }

  /**
   * Proposes the attempts that have ended since the last call. The entry is made after the round,
   * so its commit also confirms the leases that the round gives.
   *
   * @returns The promise that those attempts' receipts have; undefined if there are none.
   */
  propose(): Promise<unknown> | undefined {
    const batch = this.#batch;
    if (batch === undefined) return undefined;
    const { events, alarm } = this.#parts;
    this.#batch = undefined;
    const { done, failures } = batch;
    const entries = [
      ...this.#proposeAll(done, (some) => this.#doneChange(some), events.isOn),
      ...this.#proposeAll([...failures.keys()], (some) => this.#failChange(some, failures), true),
    ];
    batch.resolve(entries.length === 1 ? entries[0] : allEnded(entries));
    batch.promise.catch(() => alarm.in(retryMs));
    return batch.promise;
  }

  /** @param needsRecords True if the changes need the records of leases from earlier terms. */
  #proposeAll(
    leases: readonly Lease[],
    changeOf: (some: readonly Lease[]) => QueueChange,
    needsRecords: boolean,
  ): Promise<void>[] {
    const { holders, backlog, events, change } = this.#parts;
    const unread = needsRecords ? leases.filter(({ rules }) => rules === undefined) : [];
    const reading = unread.length > 0 ? readRules(this.#parts, unread) : undefined;
    const commit = async (some: readonly Lease[]): Promise<void> => {
      try {
        if (reading !== undefined) await reading;
        await change(changeOf(some), events.weightOf(some));
        for (const lease of some) holders.end(lease);
      } catch (error) {
        for (const lease of some) lease.settling = undefined;
        throw error;
      }
    };
    const entries: Promise<void>[] = [];
    const jobsMax = events.isOn ? eventJobsMax : changeJobsMax;
    for (let at = 0; at < leases.length; at += jobsMax)
      entries.push(commit(leases.slice(at, at + jobsMax)));
    if (leases.length > 0) backlog.ran(leases);
    return entries;
  }

  #doneChange(leases: readonly Lease[]): QueueChange {
    const { queue, events } = this.#parts;
    const offsets = leases.map(({ offset }) => offset);
    return { type: "done", queue: queue.queue, offsets, ...events.ofLeases(leases) };
  }

  #failChange(leases: readonly Lease[], failures: ReadonlyMap<Lease, Failure>): QueueChange {
    const { replica, queue, events, random } = this.#parts;
    const postponed = new Set<Lease>();
    const jobs = leases.map((lease) => {
      const failure = present(failures.get(lease), "a failed lease has a failure");
      const job = afterFailure(lease, failure, {
        settings: queue.settings,
        rules: lease.rules,
        parked: queue.jobs.parked(lease.offset),
        isSuspect: isSuspect(queue, lease.offset),
        keptLease: events.isOn ? lease.text : undefined,
        storesPostponement: replica.state.format >= formatVersionNext,
        nowMs: replica.nowMs(),
        random,
      });
      if (job.attempts < lease.attempt && failure !== crash) postponed.add(lease);
      return [lease.attempt, job] as const;
    });
    const facts = events.ofLeases(leases, postponed);
    return { type: "fail", queue: queue.queue, jobs, ...facts };
  }
}

/** Makes a receipt wait for this too. */
export function waitFor(receipt: Receipt, more: Promise<unknown> | undefined): void {
  const { committed } = receipt;
  if (more === undefined || more === committed) return;
  receipt.committed = committed === undefined ? more : allEnded([committed, more]);
  // A call that waits for jobs looks at its receipt only later.
  receipt.committed.catch(() => undefined);
}

/** Like `Promise.all`, but waits for all, because an entry may be applied after another error. */
async function allEnded(promises: readonly Promise<unknown>[]): Promise<void> {
  for (const end of await Promise.allSettled(promises))
    if (end.status === "rejected") throw end.reason;
}

/** A call settles its jobs in several steps, so after an error some may be settled. */
export function unsettled(cause: unknown): ProglogError {
  const { code, message } = ProglogError.from(cause);
  if (code === "unknown-queue") return jobError(code);
  return new ProglogError("outcome-unknown", `${message} Repeat the call.`, {
    cause,
    retryable: true,
  });
}
