/**
 * Chooses the tenant whose job starts next, within one priority class (ADR-0119). That is the one
 * with the fewest running jobs, and tenants with equally many take turns. Turns alone wouldn't do,
 * because a tenant whose jobs hang would soon have all slots.
 *
 * Each tenant has a queue in front of `ReadyJobs`. Like a key queue, it buffers its first jobs, and
 * remembers a gap for the rest. Only in the tenant's turn do its jobs move on to their key queues,
 * until one of them is ready.
 *
 * Invariant: a job starts only after every lower offset of its tenant has moved on. So each key
 * keeps its order, and a tenant starts its oldest eligible job.
 * Tested in `test/unit/service/queues/tenants.test.ts`: "with any memory, each start follows the
 * rules, and every job runs".
 */
import { present } from "../../common/assert.ts";
import { Heap } from "../heap.ts";
import type { KeyId } from "./job-keys.ts";
import type { Gap, KeyedJob, ReadyJobs, ReadyJobsParts } from "./ready-jobs.ts";
import { bufferedJobsMax, newReadyHeap } from "./ready-jobs.ts";
import type { TenantId } from "./tenant-ids.ts";
import type { TenantLoads } from "./tenant-loads.ts";

/** The `key` of its gap is the tenant's id. */
interface TenantQueue extends Gap {
  /** The offset and the key of each buffered job, ascending, and all below `from`. */
  jobs: number[];
  from: number;
  to: number;
  /** The offset after the last parked job that was added. */
  parkedTo: number;
  /** The jobs that have moved on, and were next for their keys. */
  ready: Heap<KeyedJob> | undefined;
  /** Orders the tenants by their last start, or by their arrival. */
  serial: number;
  /** Its place among the tenants that may start a job. */
  turn: Turn | undefined;
}

interface Turn {
  readonly tenant: TenantQueue;
  readonly rank: number;
}

export interface TenantQueuesParts extends Pick<ReadyJobsParts, "room"> {
  readonly readyJobs: ReadyJobs;
  readonly loads: Pick<TenantLoads, "runningCount" | "mayStart">;
  /** Finds a gap's first jobs, and the offset after them. Undefined: call `resume` after a read. */
  readonly search: (gap: Gap) => { jobs: readonly KeyedJob[]; to: number } | undefined;
  /** False if the queue table is too large to start an open job. Call `resume` later. */
  readonly hasSpaceFor: (offset: number) => boolean;
  /** Call `resume` in a later turn of the event loop. */
  readonly postpone: () => void;
}

/** A rank has 12 bits for the number of running jobs, and 41 for the serial number. */
const ranks = { runningMax: 2 ** 12 - 1, perRunning: 2 ** 41 };
/** Other tenants don't wait longer for one whose jobs are all behind a blocked key. */
const stepsMax = 2000;
/** Shorter arrays are copied to add a job, because growing an array reserves 16 more slots. */
const shortQueueItems = 32;

export class TenantQueues {
  /** Once `prepare` has returned false: the job to start next. */
  first: KeyedJob | undefined;
  readonly #parts: TenantQueuesParts;
  /** The tenants that may have waiting jobs. */
  readonly #all = new Map<TenantId, TenantQueue>();
  readonly #turns = new Heap<Turn>(
    ({ rank }) => rank,
    (turn) => turn.tenant.turn === turn,
  );
  /** The tenants that wait for `resume`. The others don't wait for them. */
  readonly #postponed = new Set<TenantQueue>();
  /** The tenants that are at one of their limits. */
  readonly #limited = new Set<TenantQueue>();
  #serial = 0;
  /** The steps since a tenant last had a job ready, or ran out of jobs. */
  #stepCount = 0;

  constructor(parts: TenantQueuesParts) {
    this.#parts = parts;
  }

  /** Returns all capacity to the shared limits. */
  clear(): void {
    const { room } = this.#parts;
    for (const tenant of this.#all.values()) {
      room.jobs += tenant.jobs.splice(0).length / 2;
      tenant.turn = undefined;
    }
    room.tenants += this.#all.size;
    for (const tenants of [this.#all, this.#postponed, this.#limited]) tenants.clear();
  }

  get size(): number {
    return this.#all.size;
  }

  get hasPostponed(): boolean {
    return this.#postponed.size > 0;
  }

  /** The number of tenants whose jobs wait for the tenant's limits. */
  get limitedCount(): number {
    return this.#limited.size;
  }

  /** True if a tenant that isn't at a limit may have a job to start. */
  get hasCandidates(): boolean {
    return this.hasPostponed || this.#turns.peek() !== undefined;
  }

  resume(): void {
    const tenants = [...this.#postponed];
    this.#postponed.clear();
    for (const tenant of tenants) this.#enqueue(tenant);
  }

  /** Adds a waiting job. Adding it again does no harm. */
  add(offset: number, key: KeyId, id: TenantId, isParked: boolean): void {
    const tenant = this.#tenantOf(id);
    if (isParked) tenant.parkedTo = Math.max(tenant.parkedTo, offset + 1);
    this.#buffer(tenant, offset, key);
    this.#enqueue(tenant);
  }

  /** @returns False if the job is left in the tenant's gap. */
  #buffer(tenant: TenantQueue, offset: number, key: KeyId): boolean {
    const { room } = this.#parts;
    tenant.to = Math.max(tenant.to, offset + 1);
    if (offset >= tenant.from) return false;
    let at = tenant.jobs.length;
    while (at > 0 && (tenant.jobs[at - 2] ?? 0) > offset) at -= 2;
    if (at > 0 && tenant.jobs[at - 2] === offset) return true;
    if (tenant.jobs.length < shortQueueItems)
      tenant.jobs = tenant.jobs.toSpliced(at, 0, offset, key);
    else tenant.jobs.splice(at, 0, offset, key);
    const count = tenant.jobs.length / 2;
    if (count === 1 || (count <= bufferedJobsMax && room.jobs > 0)) room.jobs -= 1;
    else tenant.from = present(tenant.jobs.splice(-2)[0], "a full queue has a job");
    return offset < tenant.from;
  }

  /** Call this when a job is next for its key. */
  offer(job: KeyedJob): void {
    const tenant = this.#tenantOf(present(job.tenant, "a job has a tenant"));
    (tenant.ready ??= newReadyHeap()).push(job);
    this.#enqueue(tenant);
  }

  /** Call this when a tenant's running jobs or its limits have changed. */
  loadChanged(id: TenantId, hasStarted: boolean): void {
    const tenant = this.#all.get(id);
    if (tenant === undefined) return;
    if (hasStarted) tenant.serial = this.#serial += 1;
    tenant.turn = undefined;
    if (headOf(tenant) === Infinity && this.#readyOf(tenant) === undefined) this.#forget(tenant);
    else this.#enqueue(tenant);
  }

  /** Takes one step towards the next job. @returns False if `first` is known. */
  prepare(): boolean {
    const tenant = this.#turns.peek()?.tenant;
    this.first = tenant && this.#readyOf(tenant);
    if (tenant === undefined) return false;
    const head = headOf(tenant);
    const isReady = (this.first?.offset ?? Infinity) < head;
    this.#stepCount = isReady || head === Infinity ? 0 : this.#stepCount + 1;
    if (isReady) return false;
    if (head === Infinity) this.#forget(tenant);
    else if (!this.#moveOn(tenant, head)) {
      this.#stepCount = 0;
      tenant.turn = undefined;
      this.#postponed.add(tenant);
    }
    return true;
  }

  /** Moves a tenant's first job to its key queue, or refills it. @returns False if it must wait. */
  #moveOn(tenant: TenantQueue, head: number): boolean {
    const { readyJobs, room, search, hasSpaceFor, postpone } = this.#parts;
    // Only running parked jobs frees space in the table, so the jobs before those must start.
    const isNeeded = this.first !== undefined || head < tenant.parkedTo;
    if (!isNeeded && !hasSpaceFor(head)) return false;
    if (this.#stepCount > stepsMax) {
      postpone();
      return false;
    }
    if (tenant.jobs.length > 0) {
      const [, key] = tenant.jobs.splice(0, 2);
      room.jobs += 1;
      readyJobs.add(head, present(key, "a buffered job has a key"), tenant.key);
      return true;
    }
    const found = search(tenant);
    if (found === undefined) return false;
    tenant.from = found.to < tenant.to ? found.to : Infinity;
    for (const { offset, key } of found.jobs) if (!this.#buffer(tenant, offset, key)) break;
    return true;
  }

  #readyOf({ ready }: TenantQueue): KeyedJob | undefined {
    return ready && this.#parts.readyJobs.firstIn(ready);
  }

  #enqueue(tenant: TenantQueue): void {
    if (tenant.turn !== undefined) return;
    const { loads } = this.#parts;
    this.#postponed.delete(tenant);
    if (!loads.mayStart(tenant.key)) {
      this.#limited.add(tenant);
      return;
    }
    this.#limited.delete(tenant);
    const runningCount = Math.min(loads.runningCount(tenant.key), ranks.runningMax);
    tenant.turn = { tenant, rank: runningCount * ranks.perRunning + tenant.serial };
    this.#turns.push(tenant.turn);
  }

  #forget(tenant: TenantQueue): void {
    tenant.turn = undefined;
    this.#postponed.delete(tenant);
    this.#limited.delete(tenant);
    if (this.#all.delete(tenant.key)) this.#parts.room.tenants += 1;
  }

  #tenantOf(key: TenantId): TenantQueue {
    const known = this.#all.get(key);
    if (known !== undefined) return known;
    const tenant: TenantQueue = {
      key,
      jobs: [],
      from: Infinity,
      to: 0,
      parkedTo: 0,
      ready: undefined,
      serial: (this.#serial += 1),
      turn: undefined,
    };
    this.#all.set(key, tenant);
    this.#parts.room.tenants -= 1;
    return tenant;
  }
}

/** The lowest offset that may still have to move on; Infinity if there is none. */
function headOf({ jobs, from }: TenantQueue): number {
  return jobs[0] ?? from;
}
