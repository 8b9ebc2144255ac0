/**
 * The leader's work for strict order: it parks jobs behind dead ones, and hands them back to their
 * key queues when they are released (docs/internals/queues.md).
 *
 * A chain can have a million jobs, and their records may be in a slow bucket. So only one record of
 * a released chain is read, in the background, and its key queue gets only its next jobs.
 *
 * Invariant: a key waits until it has the first job of each of its released chains.
 * Tested in `test/unit/service/queues/strict-order.test.ts`: "a large release keeps its order, and
 * other keys don't wait for it (%j)".
 */
import { assert } from "../../common/assert.ts";
import { nextTurn } from "../../common/callbacks.ts";
import type { Clock } from "../../common/clock.ts";
import type { DeadJob } from "../../state-machine/queues/job-pages.ts";
import { pageOf } from "../../state-machine/queues/job-pages.ts";
import { SortedPairs } from "../../state-machine/queues/sorted-pairs.ts";
import type { BlockedJob, Queue } from "../../state-machine/queues/table.ts";
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import type { KeyId } from "./job-keys.ts";
import { noKey } from "./job-keys.ts";
import type { Parking, ParkingParts } from "./parking.ts";
import { changeJobsMax } from "./parking.ts";
import type { KeyedJob, ReadyJobs } from "./ready-jobs.ts";
import type { Tasks } from "./tasks.ts";

/** Maximum number of records whose keys are read together. */
const readJobsMax = 256;
/** The age of the released jobs is taken from this many chains. */
const sampledChainsMax = 100;

/** The blocked jobs of a queue. */
export interface Blockage {
  readonly count: number;
  /** The dead job that blocks the most. */
  readonly worst: { readonly offset: number; readonly count: number };
}

export function blockedCountOf({ settings, jobs: { chains } }: Queue): number {
  return settings.order === "strict" ? chains.jobCount - chains.releasedCount : 0;
}

/** Takes a few milliseconds for a million blocked jobs. */
export function blockageOf(queue: Queue): Blockage {
  const { jobs } = queue;
  const count = blockedCountOf(queue);
  const offset = (count > 0 ? jobs.chains.worstHead : undefined) ?? 0;
  const dead = count > 0 ? jobs.parked(offset) : undefined;
  return { count, worst: { offset, count: dead ? jobs.chains.countBehind(dead) : 0 } };
}

/** About when the oldest released job was parked; Infinity if there is none. */
export function firstReleasedAtMs({ settings, jobs }: Queue): number {
  const { chains } = jobs;
  const firsts =
    settings.order === "strict"
      ? chains.released
          .values()
          .take(sampledChainsMax)
          .flatMap((chain) => [jobs.parked(chains.firstOf(chain) ?? 0) ?? []].flat())
      : jobs
          .parkedIn(pageOf(jobs.seek(0, { state: "blocked" })))
          .filter(({ state }) => state === "behind");
  return Math.min(...Array.from(firsts, ({ atMs }) => atMs));
}

export interface BlockedJobsParts extends Pick<ParkingParts, "replica" | "queue" | "change"> {
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly parking: Pick<Parking, "roomForBlocked">;
  readonly readyJobs: ReadyJobs;
  readonly readKeys: (offsets: readonly number[], use: (job: KeyedJob) => void) => Promise<void>;
  /** Adds a job to the queue of its tenant or its key. */
  readonly add: (job: KeyedJob) => void;
}

/** A released chain whose key is known. A dead job that was retried counts as its chain's first. */
interface Release extends Pick<KeyedJob, "key" | "tenant"> {
  readonly chain: number;
}

export class BlockedJobs {
  readonly #parts: BlockedJobsParts;
  /** The released chains whose keys haven't been read, each with the hash that it holds up. */
  readonly #unread = new SortedPairs();
  /** The other released chains, by their first jobs. */
  readonly #releases = new Map<number, Release>();
  #isClosed = false;

  constructor(parts: BlockedJobsParts) {
    this.#parts = parts;
    parts.queue.onRelease = this.#onRelease;
  }

  close(): void {
    const { queue } = this.#parts;
    this.#isClosed = true;
    if (queue.onRelease === this.#onRelease) queue.onRelease = undefined;
  }

  /** Finds the chains that were released earlier. Yields the cost of each step, in jobs. */
  *load(): Generator<number, void> {
    for (const chain of this.#parts.queue.jobs.chains.released) {
      this.#release(chain);
      yield 2;
    }
  }

  readonly #onRelease = (job: DeadJob): void => {
    if (job.hash === noKey) return;
    this.#release(job.offset);
    if (job.chain !== undefined) this.#release(job.chain);
    this.#parts.readyJobs.removeDead(job);
  };

  /** A repeat does no harm. */
  #release(chain: number): void {
    const { queue, readyJobs } = this.#parts;
    const first = this.#firstOf(chain);
    const hash = first === undefined ? undefined : queue.jobs.parked(first)?.hash;
    if (hash === undefined || this.#unread.get(chain) !== undefined) return;
    this.#unread.add(chain, hash);
    readyJobs.holdHash(hash, 1);
  }

  /** Undefined if the chain is blocked or empty. */
  #firstOf(chain: number): number | undefined {
    const { jobs } = this.#parts.queue;
    if (jobs.parked(chain)?.state === "waiting") return chain;
    return jobs.chains.released.has(chain) ? jobs.chains.firstOf(chain) : undefined;
  }

  /**
   * Call this when the table has changed a job.
   *
   * @param key Its key, if a lease has it.
   * @returns True if `DueTimes` must leave the job alone. So a dead job with a key never expires.
   */
  jobChanged(offset: number, job: ParkedJob | undefined, key: KeyId | undefined): boolean {
    const { readyJobs } = this.#parts;
    const release = this.#releases.get(offset);
    if (release !== undefined) {
      this.#releases.delete(offset);
      this.#feed(release);
    }
    if (job?.state === "waiting") return this.#unread.get(offset) !== undefined;
    if (job?.state !== "dead" || job.hash === noKey) return job?.state === "behind";
    const known = key ?? readyJobs.retries.get(offset);
    if (known !== undefined) readyJobs.addDead({ offset, key: known });
    return true;
  }

  /** Call this when a trim has skipped jobs. */
  trimmed(startOffset: number): void {
    for (const offset of this.#releases.keys())
      if (offset < startOffset) this.jobChanged(offset, undefined, undefined);
  }

  /** Adds a chain's first job, and its second, so that the key queue knows what waits. */
  #feed(release: Release): void {
    const { queue, add } = this.#parts;
    const { chain, key, tenant } = release;
    const first = this.#firstOf(chain);
    if (first === undefined) return;
    this.#releases.set(first, release);
    add({ offset: first, key, tenant });
    const second = queue.jobs.chains.firstOf(chain, first + 1);
    if (second !== undefined) add({ offset: second, key, tenant });
  }

  /** Starts the reads and the changes that are needed, unless they are under way. */
  resume(): void {
    const { replica, queue, tasks, readyJobs, parking } = this.#parts;
    const [lowest] = this.#unread.lowest ?? [];
    if (lowest !== undefined) {
      // A key whose records are on the disk must not wait for the bucket.
      const local = replica.logs.localOffsetOf(queue.log);
      if (lowest < local)
        tasks.start("cold-release", async () => this.#readReleased({ below: local }));
      if (this.#unread.firstFrom(local) !== undefined)
        tasks.start("release", async () => this.#readReleased({ from: local }));
    }
    if (readyJobs.unreadDead.size > 0) tasks.start("dead", async () => this.#readDead());
    if (readyJobs.hasStopped(parking.roomForBlocked))
      tasks.start("block", async () => this.#block());
  }

  async #readReleased(range: { from: number } | { below: number }): Promise<void> {
    const { clock, readyJobs, readKeys } = this.#parts;
    await nextTurn(clock);
    const chains = this.#unread.firsts({ ...range, countMax: readJobsMax });
    const firsts = chains.map((chain) => this.#firstOf(chain));
    const offsets = firsts.filter((offset) => offset !== undefined);
    const found = new Map<number | undefined, KeyedJob>();
    await readKeys(
      offsets.sort((one, other) => one - other),
      (job) => found.set(job.offset, job),
    );
    if (this.#isClosed) return;
    for (const [nth, chain] of chains.entries()) {
      const job = found.get(firsts[nth]);
      const first = this.#firstOf(chain);
      if (job !== undefined) this.#feed({ chain, key: job.key, tenant: job.tenant });
      else if (first !== undefined) {
        assert(first !== firsts[nth], "an unfinished job has its record");
        continue;
      }
      // Both tasks may have read it, if its record was evicted meanwhile.
      const hash = this.#unread.take(chain);
      if (hash !== undefined) readyJobs.holdHash(hash, -1);
    }
  }

  async #readDead(): Promise<void> {
    const { clock, readyJobs, readKeys } = this.#parts;
    await nextTurn(clock);
    const offsets = readyJobs.unreadDead.values().take(readJobsMax).toArray();
    await readKeys(
      offsets.sort((one, other) => one - other),
      (job) => {
        if (readyJobs.unreadDead.has(job.offset)) readyJobs.addDead(job);
      },
    );
    const isRead = this.#isClosed || !offsets.some((offset) => readyJobs.unreadDead.has(offset));
    assert(isRead, "a dead job has its record");
  }

  /** Parks the buffered jobs that are behind a dead one. */
  async #block(): Promise<void> {
    const { queue, readyJobs, parking, change } = this.#parts;
    await readyJobs.takeStopped(parking.roomForBlocked, async (stopped) => {
      const jobs = this.#withChains(stopped);
      await change({ type: "block", queue: queue.queue, jobs }, jobs.length);
    });
  }

  /** Adds further jobs of each released chain that its key's dead job can't take over. */
  #withChains(stopped: readonly BlockedJob[]): BlockedJob[] {
    const { replica, queue } = this.#parts;
    const { jobs } = queue;
    const all = new Map(stopped);
    for (const [offset, blocker] of stopped) {
      const chain = this.#releases.get(offset)?.chain;
      const dead = chain === undefined ? undefined : jobs.parked(blocker);
      if (chain === undefined || dead === undefined) continue;
      if (replica.state.queues.canTakeOver(queue, dead, chain)) continue;
      let next = jobs.chains.firstOf(chain, offset + 1);
      for (
        ;
        next !== undefined && all.size < changeJobsMax;
        next = jobs.chains.firstOf(chain, next + 1)
      )
        all.set(next, blocker);
    }
    return [...all];
  }
}
