/**
 * Lets a job that may crash its process run alone (crashes.ts). The leader can't tell which workers
 * share a process. So all queues take part that have lost a worker together with a leader.
 *
 * Nobody is woken. A queue that has to wait asks again, and loses its turn if it stops asking.
 */
import type { Clock } from "../../common/clock.js";
import type { Lease } from "./leases.js";

/** The leases of a queue, by offset. */
type Leases = ReadonlyMap<number, Lease>;

/**
 * How long a job waits for others to end, and how long they then wait for it. Without a limit, a
 * job that waits for another job would stop its queues for good.
 */
const waitMsMax = 300_000;
const turnMs = 1000;

export class Isolation {
  /** The queues that take part. */
  readonly queues = new Set<Leases>();
  readonly #clock: Clock;
  #next: { readonly queue: Leases; readonly untilMs: number; askedMs: number } | undefined;
  #running: { readonly queue: Leases; readonly untilMs: number; readonly lease: Lease } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if the queue may start an ordinary job. */
  mayStart(queue: Leases): boolean {
    if (!this.queues.has(queue)) return true;
    this.#forgetOld();
    return this.#running === undefined && this.#next === undefined;
  }

  /** True if the queue may start a job that must run alone. Otherwise, makes room for it. */
  mayStartAlone(queue: Leases): boolean {
    const nowMs = this.#clock.now();
    this.queues.add(queue);
    if (this.mayStart(queue)) this.#next = { queue, untilMs: nowMs + waitMsMax, askedMs: nowMs };
    if (this.#next?.queue !== queue) return false;
    this.#next.askedMs = nowMs;
    return nowMs >= this.#next.untilMs || [...this.queues].every(({ size }) => size === 0);
  }

  startedAlone(queue: Leases, lease: Lease): void {
    this.#next = undefined;
    this.#running = { queue, lease, untilMs: this.#clock.now() + waitMsMax };
  }

  #forgetOld(): void {
    const nowMs = this.#clock.now();
    if (this.#next !== undefined && nowMs > this.#next.askedMs + turnMs) this.#next = undefined;
    if (this.#running === undefined) return;
    const { queue, lease, untilMs } = this.#running;
    const isHeld = this.queues.has(queue) && queue.get(lease.offset) === lease;
    if (!isHeld || nowMs >= untilMs) this.#running = undefined;
  }
}
