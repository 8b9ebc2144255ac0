/**
 * The last steps of a round (dispatcher.ts): reads the records of the leased jobs, confirms that
 * this node still leads, and answers the calls. Calls that wait for the same thing share one read
 * and one confirmation.
 *
 * Invariant: the leader confirms that it still leads after it has granted or renewed a lease, and
 * before it says so. Any later leader therefore starts after that, and waits for the whole lease.
 * Tested in `test/unit/service/queues/clock-and-lease-faults.test.ts`: "a leader that is cut off
 * neither grants nor renews a lease".
 */
import type * as api from "../../common/api/queues/queues.ts";
import { ProglogError } from "../../common/errors.ts";
import { logRecordOf } from "../../common/record.ts";
import { callWork } from "../../common/work-budget.ts";
import type { Alarm } from "./alarm.ts";
import type { Backlog, BacklogParts } from "./backlog.ts";
import type { Crashes } from "./crashes.ts";
import type { Holders } from "./holders.ts";
import { idleMsMax } from "./holders.ts";
import type { JobChoice } from "./job-choice.ts";
import { recordsOf } from "./leased-records.ts";
import type { Lease } from "./leases.ts";
import { unsettled } from "./settlement.ts";
import type { TakeCall } from "./take-calls.ts";
import type { Throttle } from "./throttle.ts";

export interface AnswersParts extends Pick<BacklogParts, "replica" | "reader" | "clock" | "queue"> {
  readonly alarm: Alarm;
  readonly holders: Holders;
  readonly backlog: Pick<Backlog, "cancel" | "unsent" | "limitsTenants">;
  readonly throttle: Throttle;
  readonly crashes: Pick<Crashes, "note">;
  readonly choice: Pick<JobChoice, "maySend">;
  /** Confirms that this node still leads. @throws ProglogError */
  readonly confirm: () => Promise<void>;
  /** @throws ProglogError if the dispatcher has closed. */
  readonly checkOpen: () => void;
}

/** The records that may be sent, in the order in which their jobs should start. */
type Records = Map<Lease, api.JobRecord>;

/** Maximum number of calls that are answered in one step. */
const groupCallsMax = 100;
/** If preparing an answer takes more than this fraction of the lease time, it renews its leases. */
const slowAnswerShare = 1 / 10;

export class Answers {
  readonly #parts: AnswersParts;

  constructor(parts: AnswersParts) {
    this.#parts = parts;
  }

  /** @param proposed The round's own entry, if it has one. */
  send(calls: readonly TakeCall[], proposed: Promise<unknown> | undefined): void {
    const { reader, queue } = this.#parts;
    // No call waits for a commit that it hasn't asked for, or for another call's download.
    const groups = Map.groupBy(calls, (call) => {
      const isCold = call.leases.some(({ offset }) => reader.isCold(queue.log, offset));
      return isCold || call.leases.length === 0 ? call : call.receipt?.committed;
    });
    for (const group of groups.values()) {
      const committed = group[0]?.receipt?.committed;
      const hasLeases = group[0]?.leases.length !== 0;
      const needsConfirming = hasLeases && (committed === undefined || committed !== proposed);
      const ready = needsConfirming ? Promise.all([committed, this.#parts.confirm()]) : committed;
      ready?.catch(() => undefined);
      for (let at = 0; at < group.length; at += groupCallsMax)
        void this.#answer(group.slice(at, at + groupCallsMax), ready);
    }
  }

  /** Never rejects. @param ready Resolves when the calls' leases and receipts may be sent. */
  async #answer(calls: readonly TakeCall[], ready: Promise<unknown> | undefined): Promise<void> {
    const { crashes, checkOpen } = this.#parts;
    let records: Records | undefined;
    try {
      records = await this.#read(calls);
      const notes = crashes.note(records.keys());
      await (notes.length === 0 ? ready : Promise.all([ready, ...notes]));
      checkOpen();
      if (calls.some((call) => this.#isSlow(call))) await this.#renew(calls);
    } catch (error) {
      // A damaged record must fail only the call that has it.
      const isShared = records === undefined && calls.length > 1;
      for (const call of calls) {
        if (isShared) void this.#answer([call], ready);
        else this.fail(call, error);
      }
      return;
    }
    const jobs = this.#jobsByWorker(records);
    for (const call of calls) {
      if (call.signal?.aborted === true) this.fail(call, call.signal.reason);
      else call.resolve(this.#takenOf(call, jobs.get(call.worker) ?? []));
    }
  }

  async #read(calls: readonly TakeCall[]): Promise<Records> {
    const { replica, choice, backlog } = this.#parts;
    const leases = calls.flatMap((call) => call.leases);
    if (leases.length === 0) return new Map();
    // A thousand workers may get their jobs at the same moment.
    const turn = replica.budget.lane("queues").take(calls.length * callWork);
    if (turn !== undefined) await turn;
    const records = await recordsOf(this.#parts, leases);
    const erased: number[] = [];
    for (const [lease, record] of records) {
      const isErased = this.#isBeingErased(record);
      if (isErased) erased.push(lease.offset);
      if (isErased || !choice.maySend(lease)) records.delete(lease);
    }
    if (erased.length > 0) backlog.cancel(erased, "erased").catch(() => undefined);
    return records;
  }

  /** An erasure removes its records later, and segment by segment. Their jobs must not start. */
  #isBeingErased(record: api.JobRecord): boolean {
    const { replica, queue } = this.#parts;
    const { cleaning } = replica.state;
    if (cleaning.unfinishedCount === 0) return false;
    const { offset, keyBytes, key = keyBytes } = logRecordOf(record);
    return key !== undefined && cleaning.isErasing(queue.log, offset, key) === "yes";
  }

  /** How long a call's leases last since they were given. The setting may have changed since. */
  #leaseMsOf({ leases, grantedMs, renewedMs = grantedMs }: TakeCall): number {
    let { leaseMs } = this.#parts.queue.settings;
    for (const { untilMs } of leases)
      leaseMs = Math.min(leaseMs, Math.floor(untilMs - renewedMs + 0.001));
    return leaseMs;
  }

  #isSlow(call: TakeCall): boolean {
    const tookMs = this.#parts.clock.now() - call.grantedMs;
    return call.leases.length > 0 && tookMs > slowAnswerShare * this.#leaseMsOf(call);
  }

  /** Renews leases whose answers were delayed, such as by a slow disk. @throws ProglogError */
  async #renew(calls: readonly TakeCall[]): Promise<void> {
    const { clock, holders, confirm } = this.#parts;
    const nowMs = clock.now();
    for (const call of calls) {
      const untilMs = nowMs + holders.leaseMsOf(call.worker);
      for (const lease of call.leases) lease.untilMs = Math.max(lease.untilMs, untilMs);
      call.renewedMs = nowMs;
    }
    await confirm();
  }

  /** Leaves out the jobs whose leases have ended meanwhile. */
  #jobsByWorker(records: Records): Map<Lease["worker"], api.LeasedJob[]> {
    const jobs = new Map<Lease["worker"], api.LeasedJob[]>();
    for (const [lease, record] of records) {
      const { worker, text, attempt, over } = lease;
      if (over !== undefined || this.#parts.holders.held(worker, text) !== lease) continue;
      jobs.getOrInsertComputed(worker, () => []).push({ record, attempt, lease: text });
    }
    return jobs;
  }

  #takenOf(call: TakeCall, jobs: readonly api.LeasedJob[]): api.Taken {
    const { queue, holders, throttle, backlog } = this.#parts;
    const { worker, receipt, sinceMs, grantedMs, renewedMs = grantedMs } = call;
    const { attempts, tenantSeparator, results } = queue.settings;
    const leaseMs = this.#leaseMsOf(call);
    this.#close(call, jobs);
    const cancelled = holders.tellCancelled(worker).concat(receipt?.cancelled ?? []);
    return {
      jobs,
      leaseMs,
      waitedMs: Math.floor(renewedMs - sinceMs),
      turn: call.turn,
      ...(receipt && { lost: receipt.lost }),
      ...(cancelled.length > 0 && { cancelled }),
      // A job with one attempt would be dead if it were taken ahead, and its worker died.
      ...((throttle.isOn || backlog.limitsTenants || attempts === 1) && { isLimited: true }),
      ...(typeof tenantSeparator === "string" && { hasTenants: true }),
      ...(typeof results === "string" &&
        results !== call.request.results && { lacksResults: true }),
    };
  }

  /** Ends a call with an error, and takes its leases back. */
  fail(call: TakeCall, error: unknown): void {
    this.#close(call, []);
    const isUnsure = call.request.done !== undefined && error instanceof ProglogError;
    call.reject(isUnsure ? unsettled(error) : error);
  }

  /** Marks the leases of these jobs as sent. The call's other leases cost no attempt or start. */
  #close({ worker, leases, grantedMs }: TakeCall, jobs: readonly api.LeasedJob[]): void {
    const { replica, clock, queue, alarm, holders, backlog, throttle } = this.#parts;
    worker.heardMs = clock.now();
    alarm.at(worker.heardMs + Math.min(queue.settings.leaseMs, idleMsMax));
    if (leases.length === 0) return;
    const startedAtMs = Math.floor(replica.nowMs());
    const sent = jobs.length < leases.length ? new Set(jobs.map(({ lease }) => lease)) : undefined;
    for (const lease of leases) {
      lease.isUnsent = false;
      lease.startedAtMs = startedAtMs;
      if (sent === undefined || sent.has(lease.text)) continue;
      backlog.unsent(lease);
      holders.release(lease);
    }
    if (sent !== undefined) throttle.unsent(leases.length - jobs.length, grantedMs);
  }
}
