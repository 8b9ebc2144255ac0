/**
 * Each call of a handler, and the checks at its start: the job is due and unfinished, it is the
 * next of its key, and no other handler holds it or its key. The queue has capacity for it. An only
 * attempt doesn't start twice.
 */
import type { JobRules } from "../../../../src/common/api/queues/job-options.ts";
import { priorities } from "../../../../src/common/api/queues/queues.ts";
import { crashError } from "../../../../src/service/queues/crashes.ts";
import type { Scene } from "../feature.ts";
import type { TrueRecord } from "../ledger.ts";
import type { Write } from "../writes.ts";
import type { Grant } from "./grant-ledger.ts";
import { isEnd, isNoJob, skips } from "./queue-ledger.ts";
import type { JobEvent, TrueQueue } from "./queue-ledger.ts";
import { deadBefore, isAlwaysStrict, isErased } from "./strict.ts";
import { isGone, tenantIn } from "./tenants.ts";

export type Ending =
  | { readonly type: "return" | "throw" | "give-up" }
  | { readonly type: "retry"; readonly delayMs: number; readonly dueMs: number };

export interface Run {
  readonly worker: { readonly name: string; readonly beganAt: number; isDead: boolean };
  readonly queue: TrueQueue;
  readonly record: TrueRecord;
  readonly attempt: number;
  readonly grant: Grant;
  readonly beganAt: number;
  /** The step at which the handler ended, its signal aborted, or its process died. */
  heldUntil: number;
  /** True if its process has died while it held the job. */
  hasCrashed?: boolean;
  /** True if its worker has given the attempt up, because it closes or has lost the lease. */
  wasInterrupted?: boolean;
  ending?: Ending;
  /** Its append with `after`. */
  result?: Write;
  /** True if the handler has returned its result, so the worker must append it. */
  hasReturnedResult?: boolean;
}

/** What a producer has asked for. With `unreadable`, the job must die without a run. */
export type Delay = { readonly delayMs: number } | { readonly runAtMs: number } | "unreadable";

export class Runs {
  readonly all: Run[] = [];
  /** By the value of the record. */
  readonly delays = new Map<string, Delay>();
  readonly rules = new Map<string, JobRules>();
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** The runs of a job since it was last new. */
  of(queue: TrueQueue, record: TrueRecord): Run[] {
    const home = queue.homeOf(record.offset);
    return this.all.filter(
      (run) => run.record === record && run.queue.homeOf(record.offset) === home,
    );
  }

  attemptsOf({ value }: TrueRecord, { attempts }: { readonly attempts: number }): number {
    return this.rules.get(value)?.attempts ?? attempts;
  }

  /** The runs whose leases still hold. A restored or recovered cluster knows of no older lease. */
  #heldBeside({ queue, grant }: Run): Run[] {
    return this.all.filter(
      (each) =>
        each.heldUntil === Infinity &&
        each.queue.id === queue.id &&
        each.grant.clusterId === grant.clusterId &&
        // A handler may go on after its own result has finished the job.
        !this.hasResult(each),
    );
  }

  /**
   * When a record's job is due, as its producer meant it; 0 without a delay.
   *
   * @param fromMs When a delay begins.
   */
  dueMs({ value, timestampMs }: TrueRecord, fromMs = timestampMs): number {
    const delay = this.delays.get(value);
    if (delay === undefined) return 0;
    if (delay === "unreadable") return Infinity;
    return "delayMs" in delay ? fromMs + delay.delayMs : delay.runAtMs;
  }

  /** 0 is the highest priority. */
  rankOf({ value }: TrueRecord): number {
    return priorities.indexOf(this.rules.get(value)?.priority ?? "normal");
  }

  begin(run: Run): void {
    const { queue, record, worker } = run;
    const overtaken = this.overtaken(queue, record, Infinity);
    if (overtaken !== undefined) this.#violate("job-order", run, `before job ${overtaken}`);
    if (run.grant.limits.order === "strict") this.#checkStrict(run);
    if (record.offset < queue.from) this.#violate("job-state", run, "before its first job");
    if (isNoJob(record, run.grant.at - 1)) this.#violate("job-state", run, "but it is no job");
    const paused = [
      queue.settingsAt(worker.beganAt - 1),
      ...queue.settings.filter(({ at }) => at >= worker.beganAt),
    ];
    if (paused.every((settings) => settings.paused)) this.#violate("job-state", run, "in a pause");
    const { haveRightSpeed, areTrusted } = this.#scene.world.wallClocks;
    if (haveRightSpeed) {
      this.#checkState(run);
      this.#checkAlone(run);
      this.#checkRoom(run);
    }
    if (areTrusted) this.#checkDue(run);
    this.#checkOnlyAttempt(run);
    this.all.push(run);
  }

  /** A leader takes a lease away before its time only if the job is over, or new. */
  checkRevoked(run: Run): void {
    const { ledger, world } = this.#scene;
    const { queue, record, grant } = run;
    if (!world.wallClocks.haveRightSpeed || ledger.replacedAt >= grant.at) return;
    if (queue.hasUnfinished(record.offset, ledger.queues.all.get(queue.id)))
      this.#violate("job-revoked", run, "and loses its lease early, although nothing has ended it");
  }

  /** Only `RetryAfter` and `retryDead` let it start again. A restored cluster doesn't know of it. */
  #checkOnlyAttempt(run: Run): void {
    const { queue, record, grant } = run;
    if (this.attemptsOf(record, grant.limits) !== 1) return;
    const last = this.of(queue, record).at(-1);
    if (last?.grant.clusterId !== grant.clusterId || last.ending?.type === "retry") return;
    const since = Math.min(last.grant.at, grant.at);
    const events = queue.eventsOf(record.offset);
    if (
      events.some(({ cause, at }, nth) => cause === "run" && at >= since && isEnd(events[nth - 1]))
    )
      return;
    this.#violate("job-repeated", run, `although its only attempt began at step ${last.beganAt}`);
  }

  /** Returns an earlier job of the record's key that wasn't finished at a step, but had to be. */
  overtaken(queue: TrueQueue, record: TrueRecord, at: number): number | undefined {
    // With strict order, a job that has died still comes first, until it's done or dropped.
    const isOver = isAlwaysStrict(queue) ? ({ parked }: JobEvent) => parked === undefined : isEnd;
    const hasEnded = ({ offset }: TrueRecord): boolean =>
      queue.eventsOf(offset).some((event) => event.at <= at && isOver(event));
    if (!isOrdered(queue) || record.key === undefined) return;
    const hasLevels = queue.settings.some((settings) => settings.priorities);
    return queue.log.records
      .slice(queue.from, record.offset)
      .filter((other) => !isNoJob(other, at))
      .filter((other) => !hasLevels || this.rankOf(other) === this.rankOf(record))
      .find(
        (other) => other.key === record.key && !this.delays.has(other.value) && !hasEnded(other),
      )?.offset;
  }

  /** Unlike `overtaken`, this also covers delayed jobs, and queues whose order has changed. */
  #checkStrict(run: Run): void {
    const { queue, record, grant } = run;
    const dead = deadBefore(queue, record, grant.at);
    if (dead !== undefined) this.#violate("job-order", run, `while job ${dead} is dead`);
    if (isAlwaysStrict(queue) && isErased(queue, record, grant.at))
      this.#violate("job-state", run, "although its key is being erased");
  }

  #checkState(run: Run): void {
    const { queue, record, attempt } = run;
    // A job may be skipped or cancelled on its way to the handler.
    const events = queue
      .eventsOf(record.offset)
      .filter(({ cause }) => !skips.includes(cause) && cause !== "cancel");
    const last = events.at(-1);
    if (isEnd(last)) this.#violate("job-state", run, `although it ended at step ${last?.at ?? 0}`);
    const failures = last?.parked?.attempts ?? 0;
    if (attempt !== failures + 1) this.#violate("job-state", run, `after ${failures} failures`);
    // A worker whose lease is shortened gets a new row, without notes.
    if (
      last?.parked?.error !== crashError ||
      new Set(queue.settings.map(({ leaseMs }) => leaseMs)).size > 1
    )
      return;
    const before = this.of(queue, record).at(-1);
    if (before?.hasCrashed !== true || before.grant.clusterId !== run.grant.clusterId) return;
    if (before.grant.at > last.at) this.#violate("job-crash", run, "but its crash wasn't counted");
  }

  #checkDue(run: Run): void {
    const { queue, record } = run;
    const { ledger, world } = this.#scene;
    const events = queue.eventsOf(record.offset).filter(({ cause }) => !skips.includes(cause));
    const last = events.at(-1);
    const isHurried = events.some(({ cause }) => cause === "run");
    const retryMs = last?.cause === "fail" ? (last.parked?.atMs ?? 0) : 0;
    const earlyMs = Math.max(isHurried ? 0 : this.dueMs(record), retryMs) - ledger.wallMs;
    if (earlyMs > world.wallClocks.slackMs)
      this.#violate("job-early", run, `${earlyMs} ms before it is due`);
  }

  #checkAlone(run: Run): void {
    const { queue, record } = run;
    const isKeyed = isOrdered(queue) && record.key !== undefined;
    const other = this.#heldBeside(run).find(
      (each) => each.record === record || (isKeyed && each.record.key === record.key),
    );
    if (other !== undefined) this.#violate("job-overlap", run, `while ${nameOf(other)}`);
  }

  /**
   * A lease that still holds was in force at each later grant, and counted for that one's limit.
   */
  #checkRoom(run: Run): void {
    const held = [...this.#heldBeside(run), run].sort(
      (one, other) => one.grant.nth - other.grant.nth,
    );
    for (const [nth, each] of held.entries()) {
      const { activeMax } = each.grant.limits;
      if (activeMax > 0 && nth >= activeMax)
        this.#violate("active-max", each, `beside ${nth} others, but the limit is ${activeMax}`);
      const { tenantActiveMax: limit } = each.grant.limits;
      const isSame = ({ queue, record }: Run): boolean =>
        !isGone(queue, record) &&
        tenantIn(each.grant, record) === tenantIn(each.grant, each.record);
      const count = held.slice(0, nth).filter(isSame).length;
      if (limit > 0 && count >= limit)
        this.#violate("tenant-active-max", each, `beside ${count} of its tenant's ${limit}`);
    }
  }

  hasResult({ result }: Run): boolean {
    return result !== undefined && this.#scene.writes.copiesOf(result).length > 0;
  }

  #violate(promise: string, run: Run, what: string): never {
    return this.#scene.world.violate(promise, `${nameOf(run)} ${what}`);
  }
}

/** Jobs that were given out without an order may end at any later time. */
function isOrdered({ settings }: TrueQueue): boolean {
  return settings.every(({ order }) => order !== "none");
}

export function nameOf({ worker, queue, record, attempt, beganAt }: Run): string {
  const job = `job ${record.offset} (key ${record.key ?? "none"}) of ${String(queue)}`;
  return `${worker.name} runs attempt ${attempt} of ${job} from step ${beganAt}`;
}
