/**
 * Counts the jobs that wait behind dead ones in a queue with strict order, and hands them back to
 * their key queues when they are released (docs/internals/queues.md).
 *
 * A key can have a million released jobs, and their records may be in a slow bucket. So they are
 * added in the background, and only released keys wait.
 *
 * Invariant: no job of a released key starts before all of its released jobs have been added.
 * Tested in `test/unit/service/queues/strict-order.test.ts`: "a large release keeps its order, and
 * other keys don't wait for it (%j)".
 */
import { nextTurn } from "../../common/callbacks.ts";
import type { Clock } from "../../common/clock.ts";
import { pageOf } from "../../state-machine/queues/job-pages.ts";
import type { Queue } from "../../state-machine/queues/table.ts";
import { isBlocked } from "../../state-machine/queues/table.ts";
import type { ParkingParts } from "./parking.ts";
import type { KeyedJob, ReadyJobs } from "./ready-jobs.ts";
import type { Tasks } from "./tasks.ts";

/** The blocked jobs of a queue. */
export interface Blockage {
  readonly count: number;
  /** The dead job that blocks the most. */
  readonly worst: { readonly offset: number; readonly count: number };
}

export function blockageOf({ settings, jobs }: Queue): Blockage {
  let count = 0;
  let worst = { offset: 0, count: 0 };
  for (const [offset, behind] of settings.order === "strict" ? jobs.behind : []) {
    if (!jobs.isDead(offset)) continue;
    count += behind;
    if (behind > worst.count) worst = { offset, count: behind };
  }
  return { count, worst };
}

/** The offsets of the jobs that no longer block those that are parked behind them. */
export function formerBlockers({ settings, jobs }: Queue): number[] {
  return [...jobs.behind.keys()].filter(
    (offset) => settings.order !== "strict" || !jobs.isDead(offset),
  );
}

/** When the first released jobs were parked; Infinity without any. It unpacks one page. */
export function firstReleasedAtMs(queue: Queue): number {
  let first = Infinity;
  for (const offset of formerBlockers(queue))
    first = Math.min(first, queue.jobs.pagesBehind(offset).next().value ?? Infinity);
  const released = queue.jobs
    .parkedIn(first)
    .filter((job) => job.state === "behind" && !isBlocked(queue, job));
  return Math.min(...released.map(({ atMs }) => atMs));
}

export interface ReleasesParts extends Pick<ParkingParts, "queue"> {
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly readyJobs: Pick<ReadyJobs, "holdHash">;
  /** Makes a page due. */
  readonly recheck: (page: number) => void;
  readonly readKeys: (offsets: readonly number[], use: (job: KeyedJob) => void) => Promise<void>;
  /** Adds a job to the queue of its tenant or its key. */
  readonly add: (job: KeyedJob) => void;
}

export class Releases {
  isClosed = false;
  readonly #parts: ReleasesParts;
  /** Each key that waits for its jobs to be added, by its former dead job. */
  readonly #pending = new Map<number, { readonly hash: number }>();

  constructor(parts: ReleasesParts) {
    this.#parts = parts;
  }

  /**
   * Call this when a job no longer blocks those behind it. With strict order, this also adds the
   * job itself, if it's waiting. A repeat does no harm.
   */
  release(offset: number): void {
    const { queue, readyJobs, recheck } = this.#parts;
    const { jobs, settings } = queue;
    if (settings.order !== "strict") {
      for (const page of jobs.pagesBehind(offset)) recheck(page);
      return;
    }
    const own = jobs.parked(offset);
    const hash = own?.state === "waiting" ? own.hash : jobs.hashBehind(offset);
    if (hash === undefined) return;
    if (!this.#pending.has(offset)) readyJobs.holdHash(hash, 1);
    // A new object makes `#addAll` start again, because it may have passed jobs that were blocked.
    this.#pending.set(offset, { hash });
  }

  /** Starts to add the jobs of the keys that wait, unless that is under way. */
  resume(): void {
    if (this.#pending.size > 0) this.#parts.tasks.start("release", async () => this.#addAll());
  }

  async #addAll(): Promise<void> {
    const { clock, queue, readyJobs, readKeys, add } = this.#parts;
    const batch = new Map(this.#pending);
    const pages = new Set(
      batch.keys().flatMap((offset) => [pageOf(offset), ...queue.jobs.pagesBehind(offset)]),
    );
    // The jobs behind one dead job have the same key, so most of their records needn't be read.
    const samples = new Map<number, KeyedJob>();
    for (const page of Float64Array.from(pages).sort()) {
      // A page takes half a millisecond. More in one turn would delay the jobs of other keys.
      await nextTurn(clock);
      if (this.isClosed) return;
      const unread = new Map<number, number>();
      for (const { offset, state, after = offset } of queue.jobs.parkedIn(page)) {
        if (state !== "behind" && state !== "waiting") continue;
        const sample = samples.get(after);
        if (sample !== undefined) add({ ...sample, offset });
        else if (batch.has(after)) unread.set(offset, after);
      }
      await readKeys([...unread.keys()], (job) => {
        samples.set(unread.get(job.offset) ?? NaN, job);
        add(job);
      });
    }
    for (const [offset, key] of batch) {
      if (this.#pending.get(offset) !== key) continue;
      this.#pending.delete(offset);
      readyJobs.holdHash(key.hash, -1);
    }
  }
}
