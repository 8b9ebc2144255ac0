/**
 * Checks at the end of a run that something explains each change of a job: a handler, a lease that
 * has ended, a call of an operator, a newer job of its key, an erasure, or retention by size. So
 * no job is lost or done twice. Each job that was skipped must be counted.
 */
import { crashError } from "../../../../src/service/queues/crashes.ts";
import { mayActAt } from "../call.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { TrueRecord } from "../ledger.ts";
import { selects } from "./chains.ts";
import type { Chains, Selection } from "./chains.ts";
import { judgeGrants } from "./grants.ts";
import { isEnd, isInterruption, isNoJob, isSuspect, skips } from "./queue-ledger.ts";
import type { JobEvent, TrueQueue } from "./queue-ledger.ts";
import { nameOf } from "./runs.ts";
import type { Run, Runs } from "./runs.ts";
import { earlierOfKey, isAlwaysStrict, isErased } from "./strict.ts";

/** A call that may delete a queue, or change its jobs. */
export interface Order extends Selection {
  readonly type: "delete" | "retryDead" | "dropDead" | "runNow" | "cancel";
  readonly handle: Handle;
  readonly name: string;
  readonly call: Call;
  /** Of a cancellation. By default, it is for delayed jobs. */
  readonly state?: "any" | undefined;
}

interface Change {
  readonly queue: TrueQueue;
  readonly record: TrueRecord;
  readonly before: JobEvent | undefined;
  readonly event: JobEvent;
  /** The runs of the job that began before the change. */
  readonly runs: readonly Run[];
}

export class JobHistory {
  readonly orders: Order[] = [];
  readonly #scene: Scene;
  readonly #runs: Runs;
  readonly #chains: Chains;
  /** The steps at which a restored or recovered cluster took over. */
  readonly #foundings: number[] = [];

  constructor(scene: Scene, runs: Runs, chains: Chains) {
    this.#chains = chains;
    this.#scene = scene;
    this.#runs = runs;
    scene.ledger.clusterWatchers.push(() => void this.#foundings.push(scene.ledger.now));
  }

  judge(): void {
    const { ledger, world, writes } = this.#scene;
    for (const queue of ledger.queues.all.values()) {
      for (const record of queue.log.records.slice(queue.from)) this.#judgeJob(queue, record);
      this.#judgeQueue(queue);
      judgeGrants(this.#scene, queue);
    }
    for (const order of this.orders) if (order.state === "any") this.#chains.judgeStop(order);
    for (const erasure of this.#scene.erasures.calls) this.#chains.judgeStop(erasure);
    for (const run of this.#runs.all) {
      const [copy] = run.result === undefined ? [] : writes.copiesOf(run.result);
      const last = run.queue.eventsOf(run.record.offset).at(-1);
      if (copy === undefined || (last?.cause === "result" && last.index === copy.index)) continue;
      world.violate("exactly-once", `${nameOf(run)}, and its result didn't finish the job`);
    }
  }

  #judgeQueue(queue: TrueQueue): void {
    const { world } = this.#scene;
    // All workers and operators of the model have options.
    const uses = queue.uses.join(" ");
    if (!/^(look|(look adopt|create)( set| join)*)$/.test(uses))
      world.violate("first-options", `${String(queue)} has had these changes: ${uses}`);
    if (queue.uses.includes("adopt")) world.count("queues-adopted");
    const { done, skipped, erased = 0, jobs } = queue.row;
    const counted = [done, skipped, erased, jobs.parkedCount, jobs.deadCount].join();
    const parked = queue.parked();
    const dead = parked.filter(({ state }) => state === "dead");
    const truth = [
      queue.count(["done", "result"]),
      queue.count(skips),
      queue.count(["erase"]),
      parked.length,
      dead.length,
    ].join();
    if (queue.isLive && counted !== truth) {
      const what = `counts ${counted} done, skipped, erased, parked and dead jobs`;
      world.violate("job-count", `${String(queue)} ${what}, but has ${truth}`);
    }
    const ends = this.ordersFor(queue, "delete", queue.deletedAt);
    if (queue.deletedAt === Infinity || queue.isRewound || ends.length > 0) return;
    world.violate(
      "unasked",
      `no call explains that ${String(queue)} went at step ${queue.deletedAt}`,
    );
  }

  #judgeJob(queue: TrueQueue, record: TrueRecord): void {
    const events = queue.eventsOf(record.offset);
    const all = this.#runs.of(queue, record);
    const violate = (promise: string, what: string): never =>
      this.#scene.world.violate(promise, `job ${record.offset} of ${String(queue)} ${what}`);
    for (const [nth, event] of events.entries()) {
      if (event.rewinds !== queue.rewinds) continue;
      const before = events[nth - 1];
      const runs = all.filter(({ beganAt }) => beganAt <= event.at);
      const isGone = before !== undefined && before.parked === undefined;
      if (isGone || !this.#isExplained({ queue, record, before, event, runs })) {
        violate(
          "unasked",
          `has a change that nothing explains: ${JSON.stringify([before, event])}`,
        );
      }
      if (!this.#hasTrueOutcome({ queue, record, before, event, runs }))
        violate("job-outcome", `has a wrong outcome: ${JSON.stringify([before, event])}`);
      const isWorked = ["done", "result", "fail"].includes(event.cause);
      const overtaken = isWorked ? this.#runs.overtaken(queue, record, event.at) : undefined;
      if (overtaken !== undefined) violate("job-order", `was settled before job ${overtaken}`);
    }
    if (all.filter((run) => this.#runs.hasResult(run)).length > 1)
      violate("exactly-once", "has two results");
  }

  #hasTrueOutcome(change: Change): boolean {
    const { record, before, event } = change;
    const { cause, outcome } = event;
    if (outcome === undefined) return true;
    // A trim leaves no outcomes.
    if (outcome === "unknown") return cause === "skip";
    if (cause === "done" || cause === "result") return outcome === "done";
    if (isEnd(before) && cause !== "pass") return outcome === "failed";
    if (cause !== "cancel") return outcome === (cause === "drop" ? "cancelled" : "skipped");
    if (isNoJob(record, event.at)) return outcome !== "done";
    if (outcome === "replaced") return this.#isReplaced(change);
    return outcome === "cancelled" && this.#isCancelled(change);
  }

  #isExplained(change: Change): boolean {
    const { queue, record, before, event, runs } = change;
    const wasDead = isEnd(before);
    const isOrdered = (type: Order["type"]): boolean =>
      this.ordersFor(queue, type, event.at).some((order) => selects(order, record));
    switch (event.cause) {
      case "done":
        return (
          !wasDead &&
          runs.some((run) => run.ending?.type === "return" && run.hasReturnedResult !== true)
        );
      case "result":
        return !wasDead && runs.some((run) => this.#runs.hasResult(run));
      case "park":
        if (before !== undefined) return false;
        if (this.#runs.dueMs(record) < Infinity) return !isEnd(event);
        return (
          isEnd(event) && this.#isBetween(event.parked?.atMs, record.timestampMs, event.wallMs)
        );
      case "block": {
        // The same entry may let that job die, or retry it.
        const isDead = ({ offset }: TrueRecord): boolean => {
          const events = queue.eventsOf(offset).filter(({ index }) => index <= event.index);
          const earlier = events.findLastIndex(({ index }) => index < event.index);
          return events.slice(Math.max(0, earlier)).some(({ parked }) => parked?.state === "dead");
        };
        this.#scene.world.count("jobs-blocked");
        return event.parked?.state === "behind" && earlierOfKey(record).some(isDead);
      }
      case "fail":
        return !wasDead && this.#isFailure(change);
      case "run":
        return isOrdered(wasDead ? "retryDead" : "runNow");
      case "drop": {
        if (!wasDead) return isOrdered("cancel");
        const dropMs = (before?.parked?.atMs ?? 0) + queue.settingsAt(event.at).deadMs;
        // With strict order, a cancellation drops the dead jobs last.
        if (isOrdered("dropDead") || this.#isCancelled(change)) return true;
        const mayExpire = record.key === undefined || !isAlwaysStrict(queue);
        return mayExpire && this.#isBetween(event.wallMs, dropMs, Infinity);
      }
      case "cancel":
        return isNoJob(record, event.at) || this.#isCancelled(change) || this.#isReplaced(change);
      case "pass":
        return record.at <= queue.createdAt;
      case "rewind":
        // rewinds.ts checks which jobs a rewind skips.
        return event.parked === undefined;
      case "skip":
        return (
          queue.log.hasHadSizeLimit ||
          queue.log.trims.some(({ index, isAsked }) => isAsked === true && index === event.index)
        );
      case "erase":
        return (
          record.removed?.index === event.index ||
          this.#chains
            .lineOf(queue, record, { key: record.key })
            .some((one) => isErased(queue, one, event.at + 1))
        );
    }
  }

  /**
   * Even a request that arrives late spares the jobs that came after its call was over, except for
   * the successors of those that it selects.
   */
  #isCancelled({ queue, record, event }: Change): boolean {
    return this.ordersFor(queue, "cancel", event.at).some(
      (order) =>
        order.state === "any" &&
        this.#chains.lineOf(queue, record, order).some(({ at }) => at <= order.call.endedAt),
    );
  }

  /**
   * The newest job of a key is never dropped, and neither is one that runs or waits for a retry.
   */
  #isReplaced({ queue, record, before, event, runs }: Change): boolean {
    const { key, offset } = record;
    const { haveRightSpeed } = this.#scene.world.wallClocks;
    if (!queue.settings.some(({ only, at }) => only === "newest" && at <= event.at)) return false;
    // The leader may find a job's delay invalid and replace it, before either change is applied.
    // Such a job has never run, and docs/reference/queues.md allows this.
    const hasFailed = isEnd(before) && before?.cause !== "park";
    if (hasFailed || before?.parked?.state === "retry") return false;
    if (haveRightSpeed && runs.some((run) => this.#holds(run, event.at))) return false;
    const newer = key === undefined ? undefined : queue.log.next({ key }, offset + 1);
    return newer !== undefined && newer.index < event.index;
  }

  /** A lease may expire at any time, but not while its handler believes that it holds. */
  #isFailure({ queue, record, before, event, runs }: Change): boolean {
    const { parked, at, wallMs } = event;
    const { haveRightSpeed } = this.#scene.world.wallClocks;
    if (parked === undefined) return false;
    if (haveRightSpeed && runs.some((run) => this.#holds(run, at))) return false;
    const attempt = (before?.parked?.attempts ?? 0) + 1;
    const tries = runs.filter((run) => run.attempt === attempt);
    const { attempts, backoffMs, backoffMsMax } = queue.settingsAt(at);
    const attemptsMax = this.#runs.attemptsOf(record, { attempts });
    const isLast = attempt >= attemptsMax;
    if (attemptsMax > 1 && isInterruption(before?.parked, parked)) {
      this.#scene.world.count("jobs-interrupted");
      const isDue = parked.state === "retry" && this.#isBetween(parked.atMs, record.wallMs, wallMs);
      if (isDue && parked.attempts === attempt - 1 && tries.some((run) => run.wasInterrupted))
        return true;
      if (!isSuspect(parked)) return false;
    }
    if (parked.error === crashError) {
      this.#scene.world.count(`jobs-crashed-${parked.state}`);
      // Only a suspect has run alone. Any other job keeps its last attempt, unless it has no other.
      if (isLast && attemptsMax > 1 && !isSuspect(before?.parked))
        return parked.state === "retry" && parked.attempts === attempt - 1;
    }
    if (parked.attempts === attempt - 1) {
      return tries.some(
        ({ ending }) =>
          ending?.type === "retry" &&
          this.#isBetween(parked.atMs, ending.dueMs, wallMs + ending.delayMs),
      );
    }
    if (parked.attempts !== attempt) return false;
    if (parked.state === "dead") {
      const mayDie = isLast || tries.some(({ ending }) => ending?.type === "give-up");
      return mayDie && this.#isBetween(parked.atMs, record.wallMs, wallMs);
    }
    if (isLast) return false;
    const pauseMs = Math.min(backoffMs * 2 ** (attempt - 1), backoffMsMax);
    // A job that is in the way may be parked between its failure and that failure's entry.
    const sinceMs = before?.cause === "park" ? before.parked?.atMs : before?.wallMs;
    return this.#isBetween(
      parked.atMs,
      (sinceMs ?? record.wallMs) + pauseMs,
      wallMs + backoffMsMax,
    );
  }

  /** A restored or recovered cluster knows of no older lease, whatever its handler believes. */
  #holds({ heldUntil, grant }: Run, at: number): boolean {
    return heldUntil > at && !this.#foundings.some((step) => grant.at < step && step <= at);
  }

  /** Returns true if a time lies in this range, or if nothing about time is promised. */
  #isBetween(ms: number | undefined, fromMs: number, toMs: number): boolean {
    const { areTrusted, slackMs } = this.#scene.world.wallClocks;
    return !areTrusted || (ms !== undefined && fromMs - slackMs <= ms && ms <= toMs + slackMs);
  }

  ordersFor(queue: TrueQueue, type: Order["type"], at: number): Order[] {
    return this.orders.filter(
      (order) =>
        order.type === type &&
        order.name === queue.name &&
        order.handle.mayUse(queue.log) &&
        mayActAt(order.call, at),
    );
  }
}
