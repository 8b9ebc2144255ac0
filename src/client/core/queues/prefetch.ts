/**
 * Decides how many jobs a worker asks for, from how its handlers have behaved.
 *
 * Quick handlers would mostly wait for calls, so the worker prefetches some jobs for them. Handlers
 * that block the event loop add up if they start together, and meanwhile no lease is renewed. So a
 * worker starts with one job, and takes larger batches only while they don't block.
 *
 * With tenants, a worker never takes a job ahead, not even while it settles the slot's last one.
 * The leader would count both jobs as running, and so give the slot to another tenant.
 */
import type { Taken } from "../../../common/api/queues/queues.ts";
import { queueRanges } from "../../../common/api/queues/queues.ts";

/** A handler that ends within this time is quick. */
const quickMs = 5;
/** After this many quick handlers in a row, the next job is unlikely to keep another waiting. */
const quickRunMin = 20;
/** The most jobs that are prefetched for each free slot. */
const aheadPerSlot = 4;
/** A batch may be this many times as large as one that didn't block. */
const growth = 4;
/** How long the handlers of a batch may block. The minimum exceeds the wait for a slot. */
const blocking = { leaseShare: 1 / 10, leastMs: 50, mostMs: 250 };

/** How long the handlers of one batch may block the event loop. */
export function blockMsMax(leaseMs: number): number {
  return Math.min(blocking.mostMs, Math.max(blocking.leastMs, leaseMs * blocking.leaseShare));
}

export class Prefetch {
  /**
   * True if a job has failed since the last answer, and no prefetched job may overtake its retry.
   */
  hasRetry = false;
  /** First attempts that were quick since the last answer. A later one may kill its process. */
  #quickCount = 0;
  /** Handlers that were quick since the last slow one. */
  #quickRun = 0;
  #batchMax = 1;
  /** True if prefetched jobs would use up the queue's limits, or risk their only attempt. */
  #isLimited = false;
  /** From the last answer, because the setting can change at any time. */
  #hasTenants = false;

  /** How many jobs to ask for, with this many free slots. */
  wanted(freeSlots: number): number {
    const ahead =
      this.#isLimited || this.hasRetry
        ? 0
        : Math.min(2 * this.#quickCount, aheadPerSlot * freeSlots);
    return Math.min(freeSlots + ahead, this.#batchMax, queueRanges.max.maximum);
  }

  /** An answer has arrived. */
  answered({
    isLimited = false,
    hasTenants = false,
  }: Pick<Taken, "isLimited" | "hasTenants">): void {
    this.#hasTenants = hasTenants;
    this.#isLimited = isLimited;
    this.#quickCount = 0;
    this.hasRetry = false;
  }

  /**
   * A handler has ended.
   *
   * @param mayFreeUrgent True if an urgent job may wait for this one's key.
   * @returns True if its slot must wait until the job is settled. Otherwise, a slow job of a low
   *   priority would take the slot just before the urgent one may start.
   */
  ran({ attempt }: { readonly attempt: number }, tookMs: number, mayFreeUrgent = false): boolean {
    this.#quickRun = tookMs <= quickMs ? this.#quickRun + 1 : 0;
    if (this.#hasTenants || (mayFreeUrgent && this.#quickRun < quickRunMin)) return true;
    if (attempt === 1 && tookMs <= quickMs) this.#quickCount += 1;
    return false;
  }

  /** @param overrun How long the event loop was blocked, as a multiple of `blockMsMax`. */
  started({ count, overrun }: { readonly count: number; readonly overrun: number }): void {
    this.#batchMax =
      overrun < 1
        ? Math.max(this.#batchMax, growth * count)
        : Math.max(1, Math.floor(count / overrun));
  }
}
