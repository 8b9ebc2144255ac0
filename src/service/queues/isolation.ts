/**
 * Runs a job that is suspected of crashing workers alone in a worker process (crashes.ts).
 *
 * If no process is idle, the job is set aside, and its queue reserves the process with the fewest
 * jobs. No queue gives that process another job. All other processes continue. Jobs that wait for
 * other jobs don't keep a process reserved (processes.ts).
 *
 * There are no notifications. A waiting queue polls, and its reservation expires if it stops.
 */
import type { Clock } from "../../common/clock.ts";
import type { Queue } from "../../state-machine/queues/table.ts";
import type { Backlog } from "./backlog.ts";
import type { Lease, Worker } from "./leases.ts";
import type { Processes, Reservation } from "./processes.ts";
import type { KeyedJob } from "./ready-jobs.ts";

/** A process that is reserved for the job at `offset`, and gets no other jobs. */
export interface HeldProcess {
  readonly process: string;
  readonly offset: number;
  /** False while the job waits for the process's other jobs to end. */
  readonly isRunning: boolean;
  readonly heldMs: number;
}

export interface IsolationParts {
  readonly clock: Clock;
  readonly queue: Queue;
  readonly backlog: Pick<Backlog, "setAside" | "prefer">;
  readonly processes: Processes;
}

/**
 * How long a job waits for others to end, and how long they then wait for it. Without a limit, a
 * job that waits for another job, without the leader knowing, would stop its process forever.
 */
const waitMsMax = 300_000;
const reservationMs = 1000;

export class Isolation {
  readonly #parts: IsolationParts;
  readonly #processes: Processes;
  /** By offset: the job, and the function that puts it back. */
  readonly #aside = new Map<number, { readonly job: KeyedJob; readonly free: () => void }>();
  readonly #running = new Map<Lease, Reservation>();
  /** The process that is being drained for this queue. */
  #next: Reservation | undefined;
  /** The number of calls that wait for a job of this queue, and may come from job handlers. */
  #waitCount = 0;
  #isClosed = false;

  constructor(parts: IsolationParts) {
    this.#parts = parts;
    this.#processes = parts.processes;
  }

  /** True if a job waits for a process. */
  get isWaiting(): boolean {
    return this.#aside.size > 0;
  }

  /** The processes that this queue's jobs hold now. */
  get held(): HeldProcess[] {
    const all = [...this.#running].map(([{ offset }, reservation]) => ({ offset, reservation }));
    const [first] = this.#aside.keys();
    if (first !== undefined && this.#next !== undefined)
      all.push({ offset: first, reservation: this.#next });
    const nowMs = this.#parts.clock.now();
    return all
      .filter(({ reservation }) => this.#processes.isInForce(reservation))
      .map(({ offset, reservation: { process, leaseCount, sinceMs } }) => {
        return { process, offset, isRunning: leaseCount > 0, heldMs: nowMs - sinceMs };
      });
  }

  /** Notes that a process waits for a job of this queue. @returns A function that ends the wait. */
  awaitedBy(process: string, waitedMs: number): () => void {
    const end = this.#processes.waits(process, waitedMs);
    const count = Math.min(1, this.#processes.countOf(process));
    this.#waitCount += count;
    return () => {
      this.#waitCount -= count;
      end();
    };
  }

  /** True if the worker may get an ordinary job. */
  mayStart({ process }: Worker): boolean {
    return this.#processes.reservationOf(process) === undefined;
  }

  /** True if the worker may get a job that must run alone. */
  mayStartAlone(worker: Worker): boolean {
    const reservation = this.#processes.reservationOf(worker.process);
    const isIdle = this.#processes.countOf(worker.process) === 0;
    if (reservation === undefined) return isIdle && this.#hasCapacity;
    if (reservation !== this.#next) return false;
    const isOverdue = this.#parts.clock.now() >= reservation.sinceMs + waitMsMax;
    return isOverdue || this.#processes.isAtRest(worker.process);
  }

  /** Sets aside a job that none of these workers can run alone, so that later jobs can start. */
  setAside(job: KeyedJob, asking: readonly Worker[]): void {
    this.#aside.set(job.offset, { job, free: this.#parts.backlog.setAside(job) });
    this.#reserveProcess(asking);
  }

  putBack(offset: number): void {
    this.#aside.get(offset)?.free();
    this.#aside.delete(offset);
  }

  /** Call this after a trim or new settings. A job that must still wait is set aside again. */
  putAllBack(): void {
    for (const offset of this.#aside.keys()) this.putBack(offset);
  }

  /** Puts a job back if one of these workers can now run it alone. */
  review(asking: readonly Worker[]): void {
    const [first] = this.#aside.values();
    if (first === undefined) return;
    this.#reserveProcess(asking);
    if (!asking.some((worker) => this.mayStartAlone(worker))) return;
    this.putBack(first.job.offset);
    // If it had to wait for another turn, the drained process would be busy again by then.
    this.#parts.backlog.prefer(first.job);
  }

  began(lease: Lease, isAlone: boolean): void {
    if (this.#isClosed) return;
    this.#processes.began(lease);
    if (!isAlone) return;
    this.#processes.free(this.#next);
    const known = this.#processes.reservationOf(lease.worker.process);
    const isInUse = known !== undefined && known.leaseCount > 0;
    const reservation = isInUse ? known : this.#processes.reserve(lease.worker.process, waitMsMax);
    reservation.leaseCount += 1;
    this.#running.set(lease, reservation);
  }

  ended(lease: Lease): void {
    if (this.#isClosed) return;
    this.#processes.ended(lease);
    const reservation = this.#running.get(lease);
    if (reservation === undefined) return;
    this.#running.delete(lease);
    reservation.leaseCount -= 1;
    if (reservation.leaseCount === 0) this.#processes.free(reservation);
  }

  /** @param leases Those that the queue still has. */
  close(leases: Iterable<Lease>): void {
    for (const lease of leases) this.ended(lease);
    this.#processes.free(this.#next);
    this.#isClosed = true;
  }

  /**
   * True if another suspect may run alone. One crash can leave many suspects, so they get at most
   * half of a queue's workers.
   */
  get #hasCapacity(): boolean {
    const { clock, queue } = this.#parts;
    for (const [lease, reservation] of this.#running) {
      if (reservation.untilMs > clock.now()) break;
      this.#processes.free(reservation);
      this.#running.delete(lease);
    }
    // A suspect that waits may need one of those that are set aside.
    const count =
      this.#waitCount === 0
        ? this.#running.size
        : [...this.#running.values()].filter((one) => this.#processes.isInForce(one)).length;
    return count < Math.max(1, Math.floor(queue.workers.size / 2));
  }

  #reserveProcess(asking: readonly Worker[]): void {
    const next = this.#next;
    if (next !== undefined && this.#processes.isInForce(next)) {
      if (asking.some(({ process }) => process === next.process))
        next.untilMs = this.#parts.clock.now() + reservationMs;
      return;
    }
    this.#processes.free(next);
    if (!this.#hasCapacity) return;
    const [emptiest] = asking
      .filter((worker) => this.mayStart(worker))
      .sort(
        (one, other) =>
          this.#processes.countOf(one.process) - this.#processes.countOf(other.process),
      );
    this.#next = emptiest && this.#processes.reserve(emptiest.process, reservationMs);
  }
}
