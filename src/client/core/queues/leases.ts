/**
 * The leases of one worker: renews them, settles them, and notices when they end.
 *
 * Invariants: one call settles jobs at a time, so the worker leaves only after its jobs are
 * settled. A lease stays until its settling is answered, or its time has passed. The leader hears
 * of every attempt that has started, because it would otherwise start an only attempt again.
 */
import type { InQueue, SettleRequest, Settled } from "../../../common/api/queues/queues.ts";
import { queueDefaults } from "../../../common/api/queues/settings.ts";
import { nextTurn } from "../../../common/callbacks.ts";
import type { Timer } from "../../../common/clock.ts";
import { SmallSet } from "../../../common/small-map.ts";
import type { Calls } from "../calls/calls.ts";
import { errorIn } from "../support/error-context.ts";
import type { HeldJob, Outcome } from "./job.ts";
import type { AnyJob } from "../options/append-options.ts";
import { leaseLost } from "./job.ts";
import { ProgressSender } from "./progress.ts";
import type { ProgressParts } from "./progress.ts";
import type { WorkerContext } from "../calls/worker-calls.ts";
import { retryUntilAnswered } from "../calls/worker-calls.ts";

export interface LeasesParts<Job extends AnyJob> extends WorkerContext, ProgressParts {
  readonly onError: (error: unknown, job?: Job) => void;
  /** Called after each answer, because leases have ended. */
  readonly onSettled: () => void;
  /** Called once for a job that was cancelled while its handler runs. */
  readonly onCancelled: (held: HeldJob<Job>) => void;
  /** Called with an error that a retry can't fix. */
  readonly onFatal: (error: unknown) => void;
}

type Ended = Pick<HeldJob<AnyJob>, "lease" | "outcome">;
type WorkerRef = InQueue & { readonly worker: string };

const settleMax = { count: 1000, errorChars: 100_000 };
const reasonCharsMax = 200;
/** Leases are renewed after this share of their time. */
const renewShare = 1 / 4;

export class Leases<Job extends AnyJob> {
  readonly all = new SmallSet<HeldJob<Job>>();
  readonly calls: Calls;
  readonly place: WorkerRef;
  readonly progress: ProgressSender;
  /** The queue's setting, from the last answer. */
  leaseMs = queueDefaults.leaseMs;
  readonly #parts: LeasesParts<Job>;
  /** The attempts whose leases the worker has given up, until the leader has heard of them. */
  readonly #givenUp = new SmallSet<Ended>();
  /** The finished job that a call for more jobs is settling. */
  #handedOver: HeldJob<Job> | undefined;
  #isCalling = false;
  /** The jobs that the call in flight settles. */
  #ending: readonly HeldJob<Job>[] = [];
  #isRenewingAside = false;
  #isRenewalDue = false;
  #isLeaving = false;
  /** How late the timer of the last lease check fired. */
  #lateMs = 0;
  #sending: Promise<void> | undefined;
  #nextCheck: { readonly atMs: number; readonly timer: Timer } | undefined;

  constructor(parts: LeasesParts<Job>, place: WorkerRef) {
    this.#parts = parts;
    this.calls = parts.calls;
    this.place = place;
    this.progress = new ProgressSender(parts, this);
  }

  add(held: HeldJob<Job>, untilMs: number): void {
    held.untilMs = untilMs;
    this.all.add(held);
    this.#checkAt(untilMs - this.leaseMs * (1 - renewShare));
  }

  /** Tells the queue how an attempt has ended, unless its lease is over. */
  settle(held: HeldJob<Job>, outcome: Outcome): void {
    if (!this.all.has(held)) return;
    held.outcome ??= outcome;
    this.#sending ??= this.#send();
  }

  /**
   * Gives up a lease. A new leader may still accept it, so an attempt that has ended keeps its
   * outcome.
   *
   * @returns False if the lease was already gone.
   */
  interrupt(held: HeldJob<Job>, reason: Error): boolean {
    if (!this.all.delete(held)) return false;
    const error = `The attempt was interrupted. ${reason.message.slice(0, reasonCharsMax)}`;
    const { lease, outcome = { lease, error, interrupted: true } } = held;
    this.#givenUp.add({ lease, outcome });
    this.#sending ??= this.#send();
    return true;
  }

  /** The leases that the leader must not release. */
  get holding(): string[] {
    return [...this.all, ...this.#givenUp].map(({ lease }) => lease);
  }

  /** If the worker's only job is done, lets the caller settle it. Then call `takeBack`. */
  handOver(): HeldJob<Job> | undefined {
    const [held] = this.all;
    const isFree = this.all.size === 1 && !this.#isCalling && this.#handedOver === undefined;
    return isFree && held?.outcome === "done" ? (this.#handedOver = held) : undefined;
  }

  /** Ends a handover. Without an answer, the job is settled in the usual way. */
  takeBack(held: HeldJob<Job>, answer: Settled | undefined): void {
    this.#handedOver = undefined;
    if (answer === undefined) this.settle(held, "done");
    else this.#note({ ended: [held], running: [], leave: false }, answer, 0);
  }

  /**
   * Marks jobs as cancelled. Their leases stay, so their keys are blocked until the handlers end.
   */
  cancel(leases: readonly string[] = []): void {
    if (leases.length === 0) return;
    const cancelled = new Set(leases);
    for (const held of this.all) {
      if (held.isCancelled || !cancelled.has(held.lease)) continue;
      held.isCancelled = true;
      if (held.outcome === undefined) this.#parts.onCancelled(held);
    }
  }

  /** Settles the jobs that have ended, and renews all others. Never rejects. */
  async renew(): Promise<void> {
    if (this.all.size === 0) return;
    this.#isRenewalDue = true;
    await (this.#sending ??= this.#send());
  }

  /** Settles the jobs that have ended, and gives back all others. Never rejects. */
  async leave(): Promise<void> {
    this.#isLeaving = true;
    await (this.#sending ??= this.#send());
  }

  /** Gives up all leases, without telling the queue. */
  end(): void {
    this.#nextCheck?.timer.cancel();
    for (const held of this.all) if (held.outcome !== undefined) this.#lose(held);
    this.all.clear();
    this.#givenUp.clear();
  }

  #lose(held: HeldJob<Job>): void {
    held.onSettled?.("unknown");
    const blockedMs = Math.round(this.#lateMs);
    const remedy = "Lower concurrency, or raise leaseMs.";
    const why = `The event loop was blocked for at least ${blockedMs} ms. ${remedy}`;
    const lost = leaseLost(blockedMs > this.leaseMs * renewShare ? why : "");
    if (!this.interrupt(held, lost) || held.isCancelled) return;
    const error = errorIn(lost, held.context);
    if (held.outcome === undefined) held.abort(error);
    this.#parts.onError(error, held.job);
  }

  #checkAt(atMs: number): void {
    if (atMs >= (this.#nextCheck?.atMs ?? Infinity)) return;
    const { clock } = this.calls.parts;
    this.#nextCheck?.timer.cancel();
    const dueMs = Math.max(atMs, clock.now());
    const timer = clock.setTimer(Math.max(1, Math.floor(atMs - clock.now())), () => {
      this.#nextCheck = undefined;
      const nowMs = clock.now();
      this.#lateMs = nowMs - dueMs;
      let nextMs = nowMs + this.leaseMs * renewShare;
      for (const held of this.all) {
        // Timers count whole milliseconds, so the next one would be too late.
        if (held.untilMs < nowMs + 1) this.#lose(held);
        else nextMs = Math.min(nextMs, held.untilMs);
      }
      this.#parts.onSettled();
      if (this.all.size > 0) this.#checkAt(nextMs);
      if (this.#ending.length + this.#givenUp.size > 0) void this.#renewAside();
      void this.renew();
    });
    this.#nextCheck = { atMs, timer };
  }

  /**
   * Renews the other leases separately, so they don't expire while a settle call waits for the
   * disk.
   */
  async #renewAside(): Promise<void> {
    if (this.#isRenewingAside) return;
    this.#isRenewingAside = true;
    let others: HeldJob<Job>[] = [];
    const context = { ...this.#parts, onError: () => undefined };
    const options = { name: "settleJobs", leaseMs: this.leaseMs } as const;
    try {
      const { answer, sentMs } = await retryUntilAnswered(context, options, () => {
        const ending = new Set([...this.#ending, this.#handedOver]);
        others = [...this.all].filter((held) => !ending.has(held));
        return { ...this.place, renew: others.map(({ lease }) => lease) };
      });
      const lost = new Set(answer.lost);
      // Another call may have settled a lease first, so only that call can tell if it's lost.
      const running = others.filter(({ lease }) => !lost.has(lease));
      this.#note({ ended: [], running, leave: false }, answer, sentMs);
    } catch {
      // The call that settles jobs meets the same error, and reports it.
    }
    this.#isRenewingAside = false;
  }

  async #send(): Promise<void> {
    // Jobs that end in the same turn share a call.
    await nextTurn(this.calls.parts.clock);
    const isDue = (held: HeldJob<Job>): boolean =>
      held.outcome !== undefined && held !== this.#handedOver;
    const hasNews = (): boolean =>
      this.#isLeaving || this.#isRenewalDue || this.#givenUp.size > 0 || [...this.all].some(isDue);
    this.#isCalling = true;
    try {
      while (hasNews()) {
        await this.#call();
        this.#parts.onSettled();
      }
    } catch (error) {
      this.#parts.onFatal(error);
    }
    this.#isCalling = false;
    this.#sending = undefined;
  }

  async #call(): Promise<void> {
    let sent: Sent<Job> = { ended: [], running: [], leave: false };
    let givenUp: Ended[] = [];
    const options = { name: "settleJobs", leaseMs: this.leaseMs } as const;
    const { answer, sentMs } = await retryUntilAnswered(this.#parts, options, () => {
      for (const held of sent.ended) held.mayBeOver = true;
      // This call names that job too, and either of the two may come first.
      if (this.#handedOver !== undefined) this.#handedOver.mayBeOver = true;
      sent = this.#choose(sent.running.length > 0);
      this.#ending = sent.ended;
      givenUp = firstToSettle([...this.#givenUp]);
      // Leaving would release the others, and their attempts could start again.
      if (givenUp.length < this.#givenUp.size) sent = { ...sent, leave: false };
      return Object.assign(fieldsOf(sent, givenUp), this.place);
    });
    for (const one of givenUp) this.#givenUp.delete(one);
    this.#ending = [];
    if (sent.leave) this.#isLeaving = false;
    this.#note(sent, answer, sentMs);
  }

  #choose(wasRenewal: boolean): Sent<Job> {
    const all = [...this.all];
    const waiting = all.filter(({ outcome }) => outcome !== undefined);
    const ended = firstToSettle(waiting);
    const isRenewal = wasRenewal || this.#isRenewalDue;
    this.#isRenewalDue = false;
    const named = new Set(isRenewal ? ended : []);
    const running = isRenewal ? all.filter((held) => !named.has(held)) : [];
    return { ended, running, leave: this.#isLeaving && ended.length === waiting.length };
  }

  #note({ ended, running }: Sent<Job>, answer: Settled, sentMs: number): void {
    const lost = new Set(answer.lost);
    this.leaseMs = answer.leaseMs;
    this.cancel(answer.cancelled);
    for (const held of ended) {
      const isLost = lost.has(held.lease);
      // An unanswered try may have finished the job, which also ends its lease.
      const loss = held.mayBeOver && !held.isCancelled ? "unknown" : "lost";
      if (held.onSettled !== undefined) held.onSettled(isLost ? loss : "done");
      else if (isLost && !held.mayBeOver) this.#lose(held);
      if (!this.all.delete(held) || held.isCancelled || held.refusal === undefined) continue;
      this.#parts.onError(held.refusal, held.job);
    }
    for (const held of running) {
      if (!lost.has(held.lease)) held.untilMs = Math.max(held.untilMs, sentMs + answer.leaseMs);
      // An append that is in flight may have finished the job.
      else if (!held.isCancelled && !held.isStoring && (held.appends?.size ?? 0) === 0)
        this.#lose(held);
    }
  }
}

/** As many of these attempts as fit into one call. */
function firstToSettle<One extends Ended>(all: readonly One[]): One[] {
  let chars = 0;
  return all.slice(0, settleMax.count).filter(({ outcome }) => {
    chars += typeof outcome === "object" ? (outcome.error?.length ?? 0) : 0;
    return chars <= settleMax.errorChars;
  });
}

/** What one try settles and renews. */
interface Sent<Job extends AnyJob> {
  readonly ended: readonly HeldJob<Job>[];
  readonly running: readonly HeldJob<Job>[];
  readonly leave: boolean;
}

function fieldsOf(
  sent: Sent<AnyJob>,
  givenUp: readonly Ended[],
): Omit<SettleRequest, keyof WorkerRef> {
  const { running, leave } = sent;
  const ended: Ended[] = [...sent.ended, ...givenUp];
  return {
    done: ended.filter(({ outcome }) => outcome === "done").map(({ lease }) => lease),
    failed: ended.map(({ outcome }) => outcome).filter((outcome) => typeof outcome === "object"),
    release: ended.filter(({ outcome }) => outcome === "cancelled").map(({ lease }) => lease),
    renew: running.map(({ lease }) => lease),
    leave,
  };
}
