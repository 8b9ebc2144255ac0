/**
 * Counts the running jobs of a queue's tenants, and enforces `tenantActiveMax` and
 * `tenantIntervalMs` across all workers and priorities (ADR-0119).
 *
 * A job counts until its end is reported, not until that is committed. Its worker fills the free
 * slot before the commit, and the tenant would otherwise always lose that slot.
 *
 * Invariant: while the queue has `tenantActiveMax`, no job starts unless the tenant of every
 * running job is known.
 * Tested in `test/unit/service/queues/tenants.test.ts`: "tenantActiveMax holds across workers,
 * priorities and elections".
 */
import { setDueTimer } from "../../common/clock.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import { Heap } from "../heap.ts";
import { noKey } from "./job-keys.ts";
import { changeJobsMax } from "./parking.ts";
import type { ParkingParts } from "./parking.ts";
import type { Tasks } from "./tasks.ts";
import type { TenantId } from "./tenant-ids.ts";
import { tenantOf } from "./tenant-ids.ts";

export interface TenantLoadsParts extends Pick<ParkingParts, "queue" | "reader"> {
  readonly clock: Clock;
  readonly tasks: Tasks;
  /** Called when jobs may have become ready. */
  readonly onChange: () => void;
  readonly separator: string;
  /** An earlier leader may have started any tenant's job until then, by the monotonic clock. */
  readonly inheritedMs: number;
  /** Called when a tenant's load has changed. */
  readonly onLoad: (tenant: TenantId, hasStarted: boolean) => void;
}

interface Start {
  readonly tenant: TenantId;
  readonly offset: number;
  readonly atMs: number;
}

export class TenantLoads {
  readonly separator: string;
  readonly #parts: TenantLoadsParts;
  /** The tenant of each running job, by its offset. */
  readonly #running = new Map<number, TenantId>();
  readonly #runningCounts = new Map<TenantId, number>();
  /** The running jobs whose tenants must be read from their records. */
  readonly #unread = new Set<number>();
  /** The tenants whose interval hasn't passed, and their last starts, oldest first. */
  readonly #resting = new Map<TenantId, Start>();
  readonly #starts = new Heap<Start>(
    ({ atMs }) => atMs,
    (start) => this.#resting.get(start.tenant) === start,
  );
  /** See `reserve`. */
  readonly #reservedCounts = new Map<TenantId, number>();
  #inheritedMs: number;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(parts: TenantLoadsParts) {
    this.separator = parts.separator;
    this.#parts = parts;
    this.#inheritedMs = parts.inheritedMs;
    this.#endIntervals();
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  get #activeMax(): number {
    const { tenantActiveMax = 0 } = this.#parts.queue.settings;
    return tenantActiveMax === 0 ? Infinity : tenantActiveMax;
  }

  get #intervalMs(): number {
    return this.#parts.queue.settings.tenantIntervalMs ?? 0;
  }

  get hasLimits(): boolean {
    return this.#activeMax < Infinity || this.#intervalMs > 0;
  }

  runningCount(tenant: TenantId): number {
    return this.#runningCounts.get(tenant) ?? 0;
  }

  /** False while a tenant is at one of its limits. */
  mayStart(tenant: TenantId): boolean {
    const reservedCount = this.#reservedCounts.get(tenant) ?? 0;
    if (reservedCount > 0 && this.#intervalMs > 0) return false;
    const count = this.runningCount(tenant) + reservedCount;
    return count < this.#activeMax && !this.#resting.has(tenant);
  }

  /** Keeps one start within a tenant's limits free, until the returned function is called. */
  reserve(tenant: TenantId): () => void {
    const change = (by: 1 | -1): void => {
      const count = (this.#reservedCounts.get(tenant) ?? 0) + by;
      if (count > 0) this.#reservedCounts.set(tenant, count);
      else this.#reservedCounts.delete(tenant);
      this.#parts.onLoad(tenant, false);
    };
    change(1);
    return () => change(-1);
  }

  /** False while any start might break a limit. If records have to be read first, starts that. */
  checkKnown(): boolean {
    if (this.#unread.size > 0) this.#parts.tasks.start("leased", async () => this.#readTenants());
    if (this.#unread.size > 0 && this.#activeMax < Infinity) return false;
    return this.#inheritedMs === -Infinity;
  }

  /** Notes a job that starts now. */
  started(offset: number, tenant: TenantId): void {
    if (this.#intervalMs > 0) {
      const start = { tenant, offset, atMs: this.#parts.clock.now() };
      this.#resting.set(tenant, start);
      this.#starts.push(start);
      if (this.#timer === undefined) this.#endIntervals();
    }
    this.#count(offset, tenant);
    this.#parts.onLoad(tenant, true);
  }

  /** Refunds the interval of a job that was never sent to a worker. */
  unsent(offset: number, tenant: TenantId): void {
    if (this.#resting.get(tenant)?.offset !== offset) return;
    this.#resting.delete(tenant);
    this.#parts.onLoad(tenant, false);
  }

  /** Notes a job that has started in an earlier term, or with other settings. */
  adopted(offset: number): void {
    this.#unread.add(offset);
  }

  /** Notes that a job has stopped running. It's safe to call this twice. */
  ended(offset: number): void {
    const tenant = this.#running.get(offset);
    this.#unread.delete(offset);
    if (tenant === undefined) return;
    this.#running.delete(offset);
    const count = this.runningCount(tenant) - 1;
    if (count > 0) this.#runningCounts.set(tenant, count);
    else this.#runningCounts.delete(tenant);
    this.#parts.onLoad(tenant, false);
  }

  /** Call this when the queue's limits may have changed. */
  limitsChanged(): void {
    for (const tenant of this.#runningCounts.keys()) this.#parts.onLoad(tenant, false);
    this.#endIntervals();
  }

  #count(offset: number, tenant: TenantId): void {
    this.#running.set(offset, tenant);
    this.#runningCounts.set(tenant, this.runningCount(tenant) + 1);
  }

  /** A job whose record is gone counts as one without a key. */
  async #readTenants(): Promise<void> {
    const { reader, queue, onLoad } = this.#parts;
    const offsets = [...this.#unread].sort((one, other) => one - other).slice(0, changeJobsMax);
    const found = new Map<number, TenantId>();
    for await (const records of reader.records(queue.log, offsets))
      for (const record of records) found.set(record.offset, tenantOf(record, this.separator));
    for (const offset of offsets) {
      if (this.#isClosed || !this.#unread.delete(offset)) continue;
      const tenant = found.get(offset) ?? noKey;
      this.#count(offset, tenant);
      onLoad(tenant, false);
    }
  }

  /** Frees the tenants whose intervals have passed, and sets a timer for the next one. */
  #endIntervals(): void {
    const { clock, onLoad, onChange } = this.#parts;
    const passedMs = clock.now() - this.#intervalMs;
    if (this.#inheritedMs <= passedMs) this.#inheritedMs = -Infinity;
    let first = this.#starts.peek();
    for (; first !== undefined && first.atMs <= passedMs; first = this.#starts.peek()) {
      this.#starts.pop();
      this.#resting.delete(first.tenant);
      onLoad(first.tenant, false);
    }
    const nextMs = this.#inheritedMs > -Infinity ? this.#inheritedMs : first?.atMs;
    this.#timer?.cancel();
    this.#timer = undefined;
    if (nextMs === undefined) return;
    const fire = (): void => {
      this.#endIntervals();
      onChange();
    };
    // An interval is short, so a test skips no time while one lasts.
    this.#timer = setDueTimer(clock, Math.ceil(nextMs - passedMs), fire, () => -Infinity);
  }
}
