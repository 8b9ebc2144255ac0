/**
 * Finds the job that crashes its process, even if the leader dies with it (ADR-0067).
 *
 * 1. A worker of an earlier term stays silent. Nobody knows what it held, so this leader notes the
 *    older jobs in the table before it gives them out.
 * 2. If that happens again, the next leader lets the noted leases expire (holders.ts). Their jobs
 *    lose an attempt, but never their last one, and are suspects.
 * 3. A suspect's last attempt runs alone (isolation.ts). If it's lost too, the job is dead.
 *
 * Invariant: a queue without a lost worker and without suspects proposes nothing here.
 * Tested in `test/unit/service/queues/crashes.test.ts`: "a healthy queue writes no notes".
 */
import { formatFor } from "../../common/formats.js";
import type { NotedJob } from "../../storage/checkpoint/rows.js";
import type { BacklogParts } from "./backlog.js";
import type { Holders } from "./holders.js";
import type { Isolation } from "./isolation.js";
import type { Lease, Worker } from "./leases.js";
import { changeJobsMax } from "./parking.js";

export interface CrashesParts extends Pick<BacklogParts, "replica" | "queue" | "change" | "tasks"> {
  readonly holders: Pick<Holders, "leases" | "areKnown">;
  readonly isolation: Isolation;
}

/** The stored error that makes a job a suspect. */
export const crashError =
  "The worker was lost together with the leader. Its process may have crashed.";
/** The jobs that a lost worker held are the oldest, so a long backlog needn't be noted whole. */
const notesMax = 10_000;

export class Crashes {
  readonly #parts: CrashesParts;
  /** A lost worker may have held the jobs below this offset. */
  #doubtfulTo = 0;
  #notesLeft = 0;

  constructor(parts: CrashesParts) {
    this.#parts = parts;
  }

  /** Call this if a worker of an earlier term hasn't said in time what it holds. */
  workerLost(): void {
    const { replica, queue, isolation, holders } = this.#parts;
    if (replica.formats.applied < formatFor.notedJobs) return;
    this.#doubtfulTo = replica.logs.boundsOf(queue.log).endOffset;
    this.#notesLeft = notesMax;
    isolation.queues.add(holders.leases);
  }

  isSuspect(offset: number): boolean {
    const { replica, queue } = this.#parts;
    // A backup in an older format keeps the errors of its jobs.
    return (
      queue.jobs.parked(offset)?.error === crashError &&
      replica.formats.applied >= formatFor.notedJobs
    );
  }

  /** Notes those of a worker's new leases that need it. @returns Undefined if none does. */
  note(worker: Worker, leases: readonly Lease[]): Promise<unknown> | undefined {
    const { queue, change } = this.#parts;
    const to = this.#notesLeft > 0 ? this.#doubtfulTo : 0;
    if (to === 0 && queue.jobs.parkedCount === 0) return undefined;
    const noted = leases
      .filter(({ offset }) => offset < to || this.isSuspect(offset))
      .map(({ offset, text }): NotedJob => [offset, text]);
    if (noted.length === 0) return undefined;
    this.#notesLeft -= noted.length;
    return change({ type: "note", queue: queue.queue, worker: worker.id, noted }, noted.length);
  }

  /** Takes back the notes of jobs that were given back, so that a crash costs them no attempt. */
  tidy(): void {
    const { queue, holders, tasks, change } = this.#parts;
    if (queue.noted.size === 0 || !holders.areKnown || tasks.has("notes")) return;
    const noted: NotedJob[] = [];
    for (const [offset, { lease }] of queue.noted) {
      if (holders.leases.get(offset)?.text === lease) continue;
      if (noted.push([offset, lease]) === changeJobsMax) break;
    }
    if (noted.length === 0) return;
    tasks.start("notes", async () =>
      change({ type: "unnote", queue: queue.queue, noted }, noted.length),
    );
  }
}
