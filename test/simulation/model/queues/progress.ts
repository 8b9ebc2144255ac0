/**
 * Checks that a free worker gets a job that may start, and not much later than it is due. It
 * watches a queue while a quorum is healthy and a worker with enough slots is there.
 */
import { hashOf, keyIdOf } from "../../../../src/service/queues/job-keys.ts";
import { leaseTermFloor } from "../../../../src/service/queues/leases.ts";
import type { Scene } from "../feature.ts";
import type { TrueRecord } from "../ledger.ts";
import { isSuspect } from "./queue-ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";
import type { Run, Runs } from "./runs.ts";
import { deadBefore } from "./strict.ts";

/**
 * Enough for an election, for the leases of dead workers, and for a client to give up on broken
 * nodes. It is less than the time after which an idle worker asks again, so a leader that forgets
 * to wake a worker is found out.
 */
export const lateMsMax = 15_000;

export class Progress {
  readonly #scene: Scene;
  readonly #runs: Runs;
  readonly #queue: TrueQueue;
  /** The jobs that may start, and since when. */
  #sinceMs = new Map<TrueRecord, number>();
  #lastRun: Run | undefined;

  constructor(scene: Scene, runs: Runs, queue: TrueQueue) {
    this.#scene = scene;
    this.#runs = runs;
    this.#queue = queue;
  }

  /**
   * Call this regularly.
   *
   * @param heldKey The key of a job that the worker holds on to.
   * @returns True if there is a job that may start, now or when it is due.
   */
  look(heldKey: string | undefined): boolean {
    const { ledger, world } = this.#scene;
    const queue = this.#queue;
    const next = this.#next().filter(({ key }) => !this.#isHeldUp(key, heldKey));
    const due = this.#mayRest() ? [] : next.filter((record) => this.#isDue(record));
    const before = this.#hasUsedLimit() ? new Map<TrueRecord, number>() : this.#sinceMs;
    this.#sinceMs = new Map(due.map((record) => [record, before.get(record) ?? ledger.wallMs]));
    for (const [{ offset, key = "none" }, sinceMs] of this.#sinceMs) {
      if (ledger.wallMs - sinceMs <= lateMsMax) continue;
      const job = `job ${offset} (key ${key}) of ${String(queue)}`;
      const held = heldKey === undefined ? "" : `, while a job of ${heldKey} runs`;
      world.violate("job-late", `a free worker hasn't got ${job} for ${lateMsMax} ms${held}`);
    }
    return next.length > 0 && !this.#mayRest();
  }

  /** Of a lease from an earlier term, a leader knows only the key's hash (ADR-0031). */
  #isHeldUp(key: string | undefined, heldKey: string | undefined): boolean {
    if (key === undefined || heldKey === undefined) return false;
    if (key === heldKey) return true;
    if (hashOf(keyIdOf({ key })) !== hashOf(keyIdOf({ key: heldKey }))) return false;
    const replica = this.#scene.world.leader()?.life?.core.replica;
    const term = replica === undefined ? 0 : leaseTermFloor(replica.state) + replica.term;
    return this.#runs.all.some(
      ({ queue, record, heldUntil, grant }) =>
        queue === this.#queue &&
        record.key === heldKey &&
        heldUntil === Infinity &&
        grant.term < term,
    );
  }

  /** True if another job has started since the last look, and a limit may make the rest wait. */
  #hasUsedLimit(): boolean {
    const settings = this.#queue.settings.at(-1);
    const {
      activeMax = 0,
      startsMax = 0,
      tenantActiveMax = 0,
      tenantIntervalMs = 0,
    } = settings ?? {};
    const before = this.#lastRun;
    this.#lastRun = this.#runs.all.findLast(({ queue }) => queue === this.#queue);
    return (
      activeMax + startsMax + tenantActiveMax + tenantIntervalMs > 0 && this.#lastRun !== before
    );
  }

  /** The unfinished jobs that wait for no other job of their key. */
  #next(): TrueRecord[] {
    const queue = this.#queue;
    const isStrict = queue.settings.at(-1)?.order === "strict";
    const jobs = queue
      .unfinished()
      .flatMap((offset) => queue.log.records[offset] ?? [])
      .filter((job) => !isStrict || deadBefore(queue, job) === undefined);
    if (queue.settings.at(-1)?.order === "none") return jobs;
    const isRetry = ({ offset }: TrueRecord): boolean =>
      queue.eventsOf(offset).at(-1)?.parked?.state === "retry";
    // Without trusted clocks, any job may be due.
    const isInLine = (job: TrueRecord): boolean =>
      !this.#scene.world.wallClocks.areTrusted || this.#isDue(job);
    const waitsFor = (job: TrueRecord, other: TrueRecord): boolean =>
      isRetry(other) === isRetry(job)
        ? other.offset < job.offset && (isRetry(other) || isInLine(other))
        : isRetry(other);
    return jobs.filter(
      (job) =>
        job.key === undefined ||
        !jobs.some((other) => other.key === job.key && waitsFor(job, other)),
    );
  }

  /** By what its producer has asked for. job-history.ts checks the times of retries. */
  #isDue(record: TrueRecord): boolean {
    const { ledger, world } = this.#scene;
    const { parked, cause } = this.#queue.eventsOf(record.offset).at(-1) ?? {};
    if (!world.wallClocks.areTrusted)
      return parked === undefined && !this.#runs.delays.has(record.value);
    if (cause === "run" || parked?.state === "behind") return true;
    const dueMs = parked?.state === "retry" ? parked.atMs : this.#runs.dueMs(record, record.wallMs);
    return dueMs <= ledger.wallMs;
  }

  /** A queue may rest in a pause, at the limit of parked jobs, and for a job to run alone. */
  #mayRest(): boolean {
    const { ledger, world } = this.#scene;
    return (
      this.#queue.settings.at(-1)?.paused === true ||
      ledger.queues
        .live()
        .some((queue) =>
          queue
            .parked()
            .some(
              (job) =>
                job.state === "retry" &&
                isSuspect(job) &&
                job.attempts + 1 >= (job.attemptsMax ?? queue.row.settings.attempts),
            ),
        ) ||
      ledger.queues.parkedCount >= (world.plan.limits.queues?.parkedMax ?? Infinity)
    );
  }
}
