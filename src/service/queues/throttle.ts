/**
 * The limits of one queue for all its workers: how many jobs run at once, and how many start in a
 * period.
 *
 * A new leader doesn't know when jobs have started. So a leader reserves its starts in the table
 * before it uses them, and gives back what it doesn't need. The next leader counts the reserved
 * starts as if they had all happened at its election.
 *
 * Invariant: the table never has fewer reserved starts than the last period has had.
 */
import { newerQueueDefaults } from "../../common/api/queues.js";
import type { BacklogParts } from "./backlog.js";
import type { Holders } from "./holders.js";

export interface ThrottleParts extends Pick<BacklogParts, "clock" | "queue" | "change" | "tasks"> {
  readonly holders: Pick<Holders, "leases" | "areKnown">;
}

/** Starts that are close together. They all count until a period after the last one. */
interface Burst {
  readonly firstMs: number;
  lastMs: number;
  count: number;
}

/** A period has at most this many bursts. */
const burstsMax = 100;
/** How long unused starts stay reserved. */
const spareMs = 1000;

export class Throttle {
  readonly #parts: ThrottleParts;
  /** The starts of the last period, oldest first. */
  readonly #bursts: Burst[] = [];
  #count = 0;
  /** The lowest number that an entry may still reserve. */
  #proposed = Infinity;
  #proposedMs = -Infinity;

  constructor(parts: ThrottleParts) {
    this.#parts = parts;
    this.#add(parts.queue.reserved ?? 0);
  }

  get #limits(): typeof newerQueueDefaults {
    return { ...newerQueueDefaults, ...this.#parts.queue.settings };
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
    const needed = this.#count + allowed;
    if (allowed === 0 || needed <= Math.min(queue.reserved ?? 0, this.#proposed)) return allowed;
    this.#reserve(Math.min(startsMax, needed + Math.ceil(startsMax / 10)));
    return 0;
  }

  /** Notes that jobs have started. */
  started(count: number): void {
    if (this.#limits.startsMax > 0) this.#add(count);
  }

  #add(count: number): void {
    if (count === 0) return;
    const nowMs = this.#parts.clock.now();
    const last = this.#bursts.at(-1);
    this.#count += count;
    if (last !== undefined && nowMs - last.firstMs < this.#limits.startsPerMs / burstsMax) {
      last.lastMs = nowMs;
      last.count += count;
    } else this.#bursts.push({ firstMs: nowMs, lastMs: nowMs, count });
  }

  #forgetOld(): void {
    const { startsMax, startsPerMs } = this.#limits;
    const oldMs = startsMax === 0 ? Infinity : this.#parts.clock.now() - startsPerMs;
    while ((this.#bursts[0]?.lastMs ?? Infinity) < oldMs)
      this.#count -= this.#bursts.shift()?.count ?? 0;
  }

  /** Gives back starts that aren't used. @returns When to call again, by the monotonic clock. */
  tidy(): number {
    const { queue, clock } = this.#parts;
    if ((queue.reserved ?? 0) === 0) return Infinity;
    this.#forgetOld();
    const spareUntilMs = this.#proposedMs + spareMs;
    const hasSpare = (queue.reserved ?? 0) > this.#count;
    if (hasSpare && clock.now() >= spareUntilMs) this.#reserve(this.#count);
    const oldMs = (this.#bursts[0]?.lastMs ?? Infinity) + this.#limits.startsPerMs + 1;
    return hasSpare && clock.now() < spareUntilMs ? Math.min(oldMs, spareUntilMs) : oldMs;
  }

  #reserve(count: number): void {
    const { queue, clock, change, tasks } = this.#parts;
    tasks.start("starts", async () => {
      this.#proposed = Math.min(this.#proposed, count);
      this.#proposedMs = clock.now();
      await change({ type: "reserve", queue: queue.queue, count }, 1);
      [this.#proposed, this.#proposedMs] = [Infinity, clock.now()];
    });
  }
}
