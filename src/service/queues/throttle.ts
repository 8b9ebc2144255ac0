/**
 * Enforces a queue's concurrency limit (`activeMax`) and rate limit (`startsMax` per period) across
 * all its workers.
 *
 * A new leader doesn't know when jobs have started. So a leader reserves starts in the table before
 * it uses them, and returns those that it doesn't need. The next leader counts the reserved starts
 * as if they had all happened at its election. It stores that time with them, because they would
 * never expire if every new leader reset it.
 *
 * Invariant: the table never has fewer starts than the last period has had.
 * Asserted in `started`.
 */
import { optionalQueueDefaults } from "../../common/api/queues/settings.ts";
import { assert, present } from "../../common/assert.ts";
import { dueNow } from "../../common/clock.ts";
import type { EarlierStarts } from "../../storage/checkpoint/rows.ts";
import type { BacklogParts } from "./backlog.ts";
import type { Holders } from "./holders.ts";

export interface ThrottleParts extends Pick<
  BacklogParts,
  "replica" | "clock" | "queue" | "change" | "tasks"
> {
  readonly holders: Pick<Holders, "leases" | "areKnown">;
}

/** Starts that are close together. They all count until a period after the last one. */
interface Burst {
  readonly firstMs: number;
  lastMs: number;
  count: number;
  /** For the starts of an earlier term: the cluster's time by which they had happened. */
  readonly atMs?: number;
}

/** A period has at most this many bursts. */
const burstsMax = 100;
/** How long unused starts stay reserved. */
const spareMs = 1000;
/** Maximum number of terms whose starts the table stores separately. */
const termsMax = 16;
/** Leaders' times may differ by this much. */
const toleranceMs = 5000;

export class Throttle {
  readonly #parts: ThrottleParts;
  /** The starts of the last period, oldest first. */
  readonly #bursts: Burst[] = [];
  #count = 0;
  /** How many of them were in earlier terms. */
  #earlierCount = 0;
  /**
   * Caps the usable starts, because a pending entry may lower the reservation to this number. It's
   * 0 at the start of a term.
   */
  #proposed = 0;
  #proposedMs = -Infinity;

  constructor(parts: ThrottleParts) {
    this.#parts = parts;
    this.#inherit();
  }

  #inherit(): void {
    const { replica, clock, queue } = this.#parts;
    const nowMs = Math.ceil(replica.nowMs());
    const terms = [...(queue.earlier ?? [])];
    const merged = terms.splice(termsMax - 1).reduce((sum, { count }) => sum + count, 0);
    terms.push({ atMs: nowMs, count: merged + (queue.reserved ?? 0) });
    for (const { atMs, count } of terms) {
      if (count === 0) continue;
      const lastMs = dueNow(clock) - Math.max(0, nowMs - atMs - toleranceMs);
      this.#bursts.push({ firstMs: -Infinity, lastMs, count, atMs: Math.min(atMs, nowMs) });
      this.#count += count;
      this.#earlierCount += count;
    }
  }

  get #ownCount(): number {
    return this.#count - this.#earlierCount;
  }

  get #limits(): typeof optionalQueueDefaults {
    return { ...optionalQueueDefaults, ...this.#parts.queue.settings };
  }

  /** True if the queue has one of the limits. */
  get isOn(): boolean {
    const { activeMax = 0, startsMax = 0 } = this.#parts.queue.settings;
    return activeMax + startsMax > 0;
  }

  /** How many of the wanted jobs may start now. If it has to reserve starts first, it returns 0. */
  allow(wanted: number): number {
    const { holders, queue } = this.#parts;
    const { activeMax, startsMax } = this.#limits;
    const free = holders.areKnown ? activeMax - holders.leases.size : 0;
    const count = Math.max(0, activeMax === 0 ? wanted : Math.min(wanted, free));
    if (startsMax === 0) return count;
    this.#forgetOld();
    const allowed = Math.max(0, Math.min(count, startsMax - this.#count));
    const needed = this.#ownCount + allowed;
    if (allowed === 0 || needed <= Math.min(queue.reserved ?? 0, this.#proposed)) return allowed;
    this.#reserve(Math.min(startsMax - this.#earlierCount, needed + Math.ceil(startsMax / 10)));
    return 0;
  }

  /** Notes that jobs have started, in the same turn in which `allow` has allowed them. */
  started(count: number): void {
    if (count === 0 || this.#limits.startsMax === 0) return;
    this.#add(count);
    assert(this.#ownCount <= (this.#parts.queue.reserved ?? 0), "only reserved starts are used");
  }

  /** Refunds starts counted at `startedMs` whose jobs were never sent to a worker. */
  unsent(count: number, startedMs: number): void {
    const sinceMs = startedMs + (this.#parts.clock.sleptMs ?? 0);
    const burst = this.#bursts.find(({ atMs, lastMs }) => atMs === undefined && lastMs >= sinceMs);
    if (burst === undefined) return;
    const taken = Math.min(count, burst.count);
    burst.count -= taken;
    this.#count -= taken;
  }

  #add(count: number): void {
    const nowMs = dueNow(this.#parts.clock);
    const last = this.#bursts.at(-1);
    this.#count += count;
    if (last !== undefined && nowMs - last.firstMs < this.#limits.startsPerMs / burstsMax) {
      last.lastMs = nowMs;
      last.count += count;
    } else this.#bursts.push({ firstMs: nowMs, lastMs: nowMs, count });
  }

  #forgetOld(): void {
    const { startsMax, startsPerMs } = this.#limits;
    const oldMs = startsMax === 0 ? Infinity : dueNow(this.#parts.clock) - startsPerMs;
    while ((this.#bursts[0]?.lastMs ?? Infinity) < oldMs) {
      const { count, atMs } = present(this.#bursts.shift(), "an old burst is in the list");
      this.#count -= count;
      if (atMs !== undefined) this.#earlierCount -= count;
    }
  }

  /** Gives back starts that aren't used. @returns When to call again, by `dueNow`. */
  tidy(): number {
    const { queue, clock } = this.#parts;
    if ((queue.reserved ?? 0) === 0 && queue.earlier === undefined) return Infinity;
    this.#forgetOld();
    const spareUntilMs = this.#proposedMs + spareMs;
    const hasSpare =
      (queue.reserved ?? 0) > this.#ownCount ||
      (queue.earlier !== undefined && this.#earlierCount === 0);
    if (hasSpare && dueNow(clock) >= spareUntilMs) this.#reserve(this.#ownCount);
    const oldMs = (this.#bursts[0]?.lastMs ?? Infinity) + this.#limits.startsPerMs + 1;
    return hasSpare && dueNow(clock) < spareUntilMs ? Math.min(oldMs, spareUntilMs) : oldMs;
  }

  #reserve(count: number): void {
    const { queue, clock, change, tasks } = this.#parts;
    tasks.start("starts", async () => {
      this.#proposed = Math.min(this.#proposed, count);
      this.#proposedMs = dueNow(clock);
      const earlier = this.#bursts.flatMap(({ atMs, count: own }): EarlierStarts[] =>
        atMs === undefined ? [] : [{ atMs, count: own }],
      );
      const more = earlier.length > 0 && { earlier };
      await change({ type: "reserve", queue: queue.queue, count, ...more }, 1 + earlier.length);
      [this.#proposed, this.#proposedMs] = [Infinity, dueNow(clock)];
    });
  }
}
