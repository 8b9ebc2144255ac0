/**
 * Lets a job that may crash its process run alone in one (crashes.ts).
 *
 * If no process is idle, the job is set aside, and its queue reserves the one with the fewest jobs.
 * No queue gives that process another job. All other processes go on.
 *
 * Nobody is woken. A queue that has to wait asks again, and loses its turn if it stops asking.
 */
import type { Clock } from "../../common/clock.js";
import type { Queue } from "../../machine/queues/queue-table.js";
import type { Backlog } from "./backlog.js";
import type { Lease, Worker } from "./leases.js";

/** What the queues of a leader know together, by `Worker.process`. */
export interface Processes {
  readonly leaseCounts: Map<string, number>;
  readonly reservations: Map<string, Reservation>;
}

interface Reservation {
  readonly process: string;
  readonly sinceMs: number;
  untilMs: number;
  /** The leases that keep it. A leader may take over one of an earlier term while another runs. */
  leaseCount: number;
}

export interface IsolationParts {
  readonly clock: Clock;
  readonly queue: Queue;
  readonly backlog: Pick<Backlog, "keep">;
  readonly processes: Processes;
}

/**
 * How long a job waits for others to end, and how long they then wait for it. Without a limit, a
 * job that waits for another job would stop its process forever.
 */
const waitMsMax = 300_000;
const turnMs = 1000;

export class Isolation {
  readonly #parts: IsolationParts;
  /** By offset: the function that puts the job back. */
  readonly #aside = new Map<number, () => void>();
  readonly #running = new Map<Lease, Reservation>();
  /** The process that is being emptied for this queue. */
  #next: Reservation | undefined;
  #isClosed = false;

  constructor(parts: IsolationParts) {
    this.#parts = parts;
  }

  /** True if a job waits for a process. */
  get isWaiting(): boolean {
    return this.#aside.size > 0;
  }

  /** True if the worker may get an ordinary job. */
  mayStart({ process }: Worker): boolean {
    return this.#reservationOf(process) === undefined;
  }

  /** True if the worker may get a job that must run alone. */
  mayStartAlone(worker: Worker): boolean {
    const reservation = this.#reservationOf(worker.process);
    const isIdle = this.#countOf(worker) === 0;
    if (reservation === undefined) return isIdle && this.#hasRoom;
    if (reservation !== this.#next) return false;
    return isIdle || this.#parts.clock.now() >= reservation.sinceMs + waitMsMax;
  }

  /** Lets later jobs pass one that none of these workers can run alone. */
  setAside(offset: number, asking: readonly Worker[]): void {
    this.#aside.set(offset, this.#parts.backlog.keep([offset]));
    this.#makeRoom(asking);
  }

  putBack(offset: number): void {
    this.#aside.get(offset)?.();
    this.#aside.delete(offset);
  }

  /** Call this after a trim or new settings. A job that must still wait is set aside again. */
  putAllBack(): void {
    for (const offset of this.#aside.keys()) this.putBack(offset);
  }

  /** Puts a job back if one of these workers can now run it alone. */
  review(asking: readonly Worker[]): void {
    const [offset] = this.#aside.keys();
    if (offset === undefined) return;
    this.#makeRoom(asking);
    if (asking.some((worker) => this.mayStartAlone(worker))) this.putBack(offset);
  }

  began(lease: Lease, isAlone: boolean): void {
    if (this.#isClosed) return;
    this.#count(lease.worker, 1);
    if (!isAlone) return;
    this.#free(this.#next);
    const known = this.#reservationOf(lease.worker.process);
    const isInUse = known !== undefined && known.leaseCount > 0;
    const reservation = isInUse ? known : this.#reserve(lease.worker, waitMsMax);
    reservation.leaseCount += 1;
    this.#running.set(lease, reservation);
  }

  ended(lease: Lease): void {
    if (this.#isClosed) return;
    this.#count(lease.worker, -1);
    const reservation = this.#running.get(lease);
    if (reservation === undefined) return;
    this.#running.delete(lease);
    reservation.leaseCount -= 1;
    if (reservation.leaseCount === 0) this.#free(reservation);
  }

  /** @param leases Those that the queue still has. */
  close(leases: Iterable<Lease>): void {
    for (const lease of leases) this.ended(lease);
    this.#free(this.#next);
    this.#isClosed = true;
  }

  /** One crash can leave many suspects. They get at most half of a queue's workers. */
  get #hasRoom(): boolean {
    const { clock, queue } = this.#parts;
    for (const [lease, reservation] of this.#running) {
      if (reservation.untilMs > clock.now()) break;
      this.#free(reservation);
      this.#running.delete(lease);
    }
    return this.#running.size < Math.max(1, Math.floor(queue.workers.size / 2));
  }

  #makeRoom(asking: readonly Worker[]): void {
    const next = this.#next;
    if (next !== undefined && this.#reservationOf(next.process) === next) {
      if (asking.some(({ process }) => process === next.process))
        next.untilMs = this.#parts.clock.now() + turnMs;
      return;
    }
    this.#free(next);
    if (!this.#hasRoom) return;
    const [emptiest] = asking
      .filter((worker) => this.mayStart(worker))
      .sort((one, other) => this.#countOf(one) - this.#countOf(other));
    this.#next = emptiest && this.#reserve(emptiest, turnMs);
  }

  #reservationOf(process: string): Reservation | undefined {
    const { processes, clock } = this.#parts;
    const reservation = processes.reservations.get(process);
    return reservation !== undefined && reservation.untilMs > clock.now() ? reservation : undefined;
  }

  #reserve({ process }: Worker, forMs: number): Reservation {
    const sinceMs = this.#parts.clock.now();
    const reservation = { process, sinceMs, untilMs: sinceMs + forMs, leaseCount: 0 };
    this.#parts.processes.reservations.set(process, reservation);
    return reservation;
  }

  #free(reservation: Reservation | undefined): void {
    const { reservations } = this.#parts.processes;
    if (reservation !== undefined && reservations.get(reservation.process) === reservation)
      reservations.delete(reservation.process);
  }

  #countOf({ process }: Worker): number {
    return this.#parts.processes.leaseCounts.get(process) ?? 0;
  }

  #count(worker: Worker, change: 1 | -1): void {
    const { leaseCounts } = this.#parts.processes;
    const count = this.#countOf(worker) + change;
    if (count > 0) leaseCounts.set(worker.process, count);
    else leaseCounts.delete(worker.process);
  }
}
