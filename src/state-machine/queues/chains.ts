/**
 * Indexes a queue's dead jobs by their keys' hashes, and the jobs that are parked behind them.
 *
 * The jobs with the same `after` are a **chain**, which is named by that offset. Its **head** is
 * the dead job that has taken it over, or else the job at that offset. A chain is blocked while its
 * head is dead, and **released** otherwise. Its jobs have the head's key, and higher offsets.
 */
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import { SortedPairs } from "./sorted-pairs.ts";

/** Up to this many jobs are removed one by one. For more, a pass over all jobs is faster. */
export const fewJobs = 5000;

export class Chains {
  /** The number of jobs in all chains. */
  jobCount = 0;
  /** The number of jobs in released chains. */
  releasedCount = 0;
  readonly #isDead: (offset: number) => boolean;
  /** The chain and the offset of each job. */
  readonly #jobs = new SortedPairs();
  readonly #released = new Set<number>();
  /** The heads that have taken over a chain, by chain. */
  readonly #heads = new Map<number, number>();
  /** The hash and the offset of each dead job with a key. */
  readonly #dead = new SortedPairs();

  constructor(isDead: (offset: number) => boolean) {
    this.#isDead = isDead;
  }

  /** The released chains that have jobs. Their order differs between nodes. */
  get released(): ReadonlySet<number> {
    return this.#released;
  }

  headOf(chain: number): number {
    return this.#heads.get(chain) ?? chain;
  }

  /** The first job of a chain, from an offset on. */
  firstOf(chain: number, from = 0): number | undefined {
    return this.#jobs.get(chain, from);
  }

  /** The number of jobs behind a dead one. */
  countBehind({ offset, chain }: Pick<ParkedJob, "offset" | "chain">): number {
    return this.#jobs.count(offset) + (chain === undefined ? 0 : this.#jobs.count(chain));
  }

  /** The head of the longest blocked chain, if there is one. */
  get worstHead(): number | undefined {
    let worst: number | undefined;
    let most = 0;
    this.#jobs.eachFirst((chain, count) => {
      if (count <= most || this.#released.has(chain)) return;
      worst = chain;
      most = count;
    });
    return worst === undefined ? undefined : this.headOf(worst);
  }

  /** The first dead job whose key has this hash, from an offset on. */
  firstDead(hash: number, from = 0): number | undefined {
    return this.#dead.get(hash, from);
  }

  /** Call this when a job has joined (1) or left (-1) a chain. */
  trackBehind(offset: number, chain: number, sign: number): void {
    if (sign > 0 && !this.#isDead(this.headOf(chain)) && this.firstOf(chain) === undefined)
      this.#released.add(chain);
    if (sign > 0) this.#jobs.add(chain, offset);
    else this.#jobs.delete(chain, offset);
    this.jobCount += sign;
    if (!this.#released.has(chain)) return;
    this.releasedCount += sign;
    if (this.firstOf(chain) === undefined) this.#released.delete(chain);
  }

  /** Call this after a dead job was added to its page (1), or removed from it (-1). */
  trackDead(job: Pick<ParkedJob, "offset" | "hash" | "chain">, sign: number): void {
    const { offset, hash, chain } = job;
    if (hash !== 0 && sign > 0) this.#dead.add(hash, offset);
    else if (hash !== 0) this.#dead.delete(hash, offset);
    this.#review(offset);
    if (chain === undefined) return;
    if (sign > 0) this.#heads.set(chain, offset);
    else this.#heads.delete(chain);
    this.#review(chain);
  }

  #review(chain: number): void {
    if (this.firstOf(chain) === undefined) return;
    const isReleased = !this.#isDead(this.headOf(chain));
    if (isReleased === this.#released.has(chain)) return;
    this.releasedCount += (isReleased ? 1 : -1) * this.#jobs.count(chain);
    if (isReleased) this.#released.add(chain);
    else this.#released.delete(chain);
  }

  /** Forgets all jobs from an offset on, in one pass. */
  forgetFrom(from: number): void {
    this.#dead.cut(from);
    for (const [chain, head] of this.#heads) if (head >= from) this.#heads.delete(chain);
    const shortened = new Set<number>();
    const onCut = (chain: number): void => {
      if (!this.#released.has(chain)) return;
      this.releasedCount -= 1;
      shortened.add(chain);
    };
    this.#jobs.cut(from, this.releasedCount > 0 ? onCut : undefined);
    this.jobCount = this.#jobs.size;
    for (const chain of shortened)
      if (this.firstOf(chain) === undefined) this.#released.delete(chain);
  }

  /** Takes jobs out of their chains, and visits each. */
  take(which: "released" | "all", visit: (offset: number) => void): void {
    const isAll = which === "all" || this.releasedCount === this.jobCount;
    if (isAll || this.releasedCount > fewJobs) {
      const fromOf = (chain: number): number => (this.#released.has(chain) ? 0 : Infinity);
      this.#jobs.cut(isAll ? 0 : fromOf, (_, offset) => visit(offset));
    } else {
      for (const chain of this.#released)
        for (let job = this.#jobs.take(chain); job !== undefined; job = this.#jobs.take(chain))
          visit(job);
    }
    this.jobCount = isAll ? 0 : this.jobCount - this.releasedCount;
    this.releasedCount = 0;
    this.#released.clear();
  }
}
