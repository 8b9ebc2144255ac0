/**
 * Tracks the workers of one queue and their leases, in the leader's memory, for one term.
 *
 * A new leader doesn't know the leases of earlier terms. It waits until each worker in the table
 * has reported its leases, or they have expired. Meanwhile it adopts the leases that workers
 * present. So an election doesn't make any job run again. The same happens after a rewind. The
 * leases of the jobs that it has reopened or skipped are adopted as cancelled, so that they only
 * hold up their keys.
 *
 * Invariants: a job has at most one lease. A lease that is being settled stays until its entry is
 * applied, so the next job of a key starts only after the one before it is durably settled.
 * Asserted in `#begin`. Tested in `test/unit/service/queues/clock-and-lease-faults.test.ts`: "the
 * next job of a key waits for the entry that settles the one before".
 */
import { assert } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { isVoidedByRewind } from "../../state-machine/queues/rewinds.ts";
import { workerCountMax } from "../../state-machine/queues/table.ts";
import type { Alarm } from "./alarm.ts";
import type { Backlog, BacklogParts } from "./backlog.ts";
import { mustRunAlone } from "./crashes.ts";
import type { Isolation } from "./isolation.ts";
import { hashOf } from "./job-keys.ts";
import type { Lease, LeaseName, Worker } from "./leases.ts";
import { isNewer, leaseTermFloor, leaseText, parseLease } from "./leases.ts";
import type { Progress } from "./progress.ts";
import type { KeyedJob } from "./ready-jobs.ts";
import type { TakeCalls } from "./take-calls.ts";

export interface HoldersParts extends Pick<BacklogParts, "replica" | "clock" | "queue" | "change"> {
  readonly alarm: Alarm;
  /** Empty at first. Only `Holders` changes it. */
  readonly leases: Map<number, Lease>;
  readonly backlog: Pick<Backlog, "hold">;
  readonly isolation: Pick<Isolation, "began" | "ended">;
  readonly progress: Pick<Progress, "delete">;
}

/**
 * A worker without jobs loses its row after this much silence, so that no election waits for it.
 */
export const idleMsMax = 10_000;

export class Holders {
  /** By the offset of their job. */
  readonly leases: Map<number, Lease>;
  /** Set if the table may have a note without a lease (crashes.ts). */
  mayHaveStaleNotes = true;
  readonly #parts: HoldersParts;
  readonly #term: number;
  readonly #workers = new Map<string, Worker>();
  /** The workers that may hold unknown leases, and until when. */
  readonly #awaited = new Map<string, number>();
  /** At most the earliest of those times. */
  #awaitedToMs = -Infinity;
  #serial = 0;

  constructor(parts: HoldersParts) {
    this.#parts = parts;
    this.leases = parts.leases;
    this.#term = leaseTermFloor(parts.replica.state) + parts.replica.term;
    for (const { worker, name, leaseMs } of parts.queue.workers.values()) {
      this.#awaited.set(worker, parts.clock.now() + leaseMs);
      this.heard(worker, name).hasRow = true;
    }
  }

  /** True if no worker can hold a lease that this leader doesn't know. */
  get areKnown(): boolean {
    return this.#awaited.size === 0;
  }

  /** True if the wait for a worker is over. Call `expire` before that worker is heard. */
  get isOverdue(): boolean {
    return !this.areKnown && this.#awaitedToMs <= this.#parts.clock.now();
  }

  /** True if a worker may have a job that it hasn't started yet. */
  get mayHaveUnstarted(): boolean {
    for (const { wasBehindOthers, settling } of this.leases.values())
      if (wasBehindOthers && !settling) return true;
    return false;
  }

  /** Notes that a worker is alive. */
  heard(id: string, name = id): Worker {
    const heardMs = this.#parts.clock.now();
    const worker = this.#workers.get(id) ?? {
      id,
      process: /@(.+)/.exec(id)?.[1] ?? name,
      leases: new Map(),
      joined: undefined,
      hasRow: false,
      heardMs,
      leaseMsMax: Infinity,
      turn: this.#nextTurn(),
    };
    worker.heardMs = heardMs;
    this.#workers.set(id, worker);
    return worker;
  }

  /** The worker with this id, if it has asked for jobs and hasn't left. */
  find(id: string): Worker | undefined {
    return this.#workers.has(id) ? this.heard(id) : undefined;
  }

  /** False once the worker has left. */
  has(worker: Worker): boolean {
    return this.#workers.get(worker.id) === worker;
  }

  /** The number of leases that a worker holds. */
  countOf(id: string): number {
    return this.#workers.get(id)?.leases.size ?? 0;
  }

  #nextTurn(): string {
    this.#serial += 1;
    const { rewound } = this.#parts.queue;
    return `${this.#term}.${this.#serial}${rewound ? `.${rewound.count}` : ""}`;
  }

  /** Adds a worker without a row to the queue table. @throws ProglogError */
  async join(worker: Worker, name: string): Promise<void> {
    const { queue, change } = this.#parts;
    worker.joined ??= change({ type: "join", queue: queue.queue, worker: worker.id, name }, 1).then(
      (count) => {
        if (count > 0) return;
        const detail = `The queue has reached its limit of ${workerCountMax} workers.`;
        throw new ProglogError("overloaded", detail);
      },
    );
    try {
      await worker.joined;
      worker.hasRow = true;
    } catch (error) {
      // If the entry is applied after all, the next leader removes the row.
      this.#forget(worker);
      throw error;
    }
  }

  /** Releases a worker's jobs, and removes its row. @throws ProglogError */
  async leave(worker: Worker): Promise<void> {
    const { queue, change } = this.#parts;
    this.report(worker, []);
    this.#forget(worker);
    await change({ type: "leave", queue: queue.queue, worker: worker.id }, 1);
  }

  #forget(worker: Worker): void {
    if (this.has(worker)) this.#workers.delete(worker.id);
  }

  /** Takes over the listed leases of earlier terms, and releases the worker's other leases. */
  report(worker: Worker, holding: readonly string[]): void {
    const texts = new Set(holding);
    for (const lease of worker.leases.values()) {
      lease.wasBehindOthers = false;
      if (!texts.has(lease.text)) this.release(lease);
    }
    if (!this.#isAwaited(worker)) return;
    for (const text of holding) this.held(worker, text);
    this.#awaited.delete(worker.id);
  }

  #isAwaited({ id }: Worker): boolean {
    return (this.#awaited.get(id) ?? -Infinity) > this.#parts.clock.now();
  }

  /** Gives up on a silent worker. Adopts its noted leases (crashes.ts) as already expired. */
  #giveUp(id: string, untilMs: number): void {
    const { queue } = this.#parts;
    const worker = this.#workers.get(id);
    for (const [offset, note] of queue.noted) {
      const name = note.worker === id ? parseLease(note.lease) : undefined;
      if (worker === undefined || name === undefined) continue;
      if (this.leases.has(offset) || !this.#mayBeUnknown(name)) continue;
      Object.assign(this.#begin(worker, name), { untilMs, isLost: true });
    }
    this.#awaited.delete(id);
  }

  /** How long a lease lasts that this worker gets or renews now. */
  leaseMsOf(worker: Worker | undefined): number {
    return Math.min(this.#parts.queue.settings.leaseMs, worker?.leaseMsMax ?? Infinity);
  }

  grant(worker: Worker, job: KeyedJob, attempt: number): Lease {
    const { offset, key } = job;
    const hash = hashOf(key);
    worker.turn = this.#nextTurn();
    const { queue, rewound } = this.#parts.queue;
    const rewinds = rewound?.count;
    const name = { queue, offset, attempt, hash, term: this.#term, serial: this.#serial, rewinds };
    return this.#begin(worker, name, job);
  }

  #begin(worker: Worker, name: LeaseName, job?: KeyedJob): Lease {
    const { key, tenant } = job ?? {};
    const { clock, alarm, backlog, isolation } = this.#parts;
    const leaseMs = this.leaseMsOf(worker);
    const { queue, offset, attempt, hash, term, serial, rewinds } = name;
    // A lease of an earlier term may be longer than the queue's setting is now.
    const untilMs = Math.max(clock.now() + leaseMs, this.#awaited.get(worker.id) ?? 0);
    const text = leaseText(name);
    const over = key === undefined ? this.#overOf(name) : undefined;
    const lease = {
      queue,
      offset,
      attempt,
      hash,
      key,
      tenant,
      term,
      serial,
      rewinds,
      text,
      worker,
      untilMs,
      over,
    };
    assert(!this.leases.has(offset), "a job has at most one lease");
    this.leases.set(offset, lease);
    worker.leases.set(text, lease);
    isolation.began(lease, mustRunAlone(this.#parts.queue, offset, attempt));
    backlog.hold(lease, 1);
    alarm.at(untilMs);
    return lease;
  }

  /** Why an adopted lease only holds up its key. */
  #overOf(name: LeaseName): Lease["over"] {
    const { replica, queue } = this.#parts;
    if (isVoidedByRewind(queue, name)) return "cancelled";
    if (!this.#isFinished(name.offset)) return undefined;
    const isDone = replica.state.queues.outcomeOf(queue, name.offset) === "done";
    return this.#isRewound(name) && !isDone ? "cancelled" : "finished";
  }

  /** True if the queue was rewound after this lease was given. */
  #isRewound({ rewinds = 0 }: LeaseName): boolean {
    return rewinds < (this.#parts.queue.rewound?.count ?? 0);
  }

  /** The lease with this text, if this worker still holds it. */
  held(worker: Worker | undefined, text: string): Lease | undefined {
    if (worker === undefined) return undefined;
    const own = worker.leases.get(text);
    if (own !== undefined) return this.#isUnexpired(own) ? own : undefined;
    const name = parseLease(text);
    if (name === undefined || !this.#isAwaited(worker) || !this.#mayBeUnknown(name))
      return undefined;
    const known = this.leases.get(name.offset);
    if (known !== undefined) this.end(known);
    return this.#begin(worker, name);
  }

  /** True if some worker may still hold the lease with this text. */
  isInForce(text: string): boolean {
    const name = parseLease(text);
    if (name === undefined) return false;
    const known = this.leases.get(name.offset);
    if (known?.text === text) return this.#isUnexpired(known) && known.settling === undefined;
    return !this.areKnown && this.#mayBeUnknown(name);
  }

  #isUnexpired({ untilMs }: Lease): boolean {
    return untilMs > this.#parts.clock.now();
  }

  #mayBeUnknown(name: LeaseName): boolean {
    const { replica, queue } = this.#parts;
    const known = this.leases.get(name.offset);
    if (name.queue !== queue.queue) return false;
    if (name.term >= this.#term && !this.#isRewound(name)) return false;
    // A lost cluster may have had another job at this offset.
    if (name.term < leaseTermFloor(replica.state)) return false;
    if (known !== undefined && (known.settling !== undefined || !isNewer(name, known)))
      return false;
    if (isVoidedByRewind(queue, name)) return true;
    const ended = parseLease(queue.jobs.parked(name.offset)?.lease ?? "");
    if (ended !== undefined && !isNewer(name, ended)) return false;
    const { startOffset, endOffset } = replica.logs.boundsOf(queue.log);
    // A job that was skipped or cancelled while it ran holds up its key until it ends.
    if (name.offset < startOffset || this.#isFinished(name.offset)) return true;
    return name.offset < endOffset && replica.state.queues.faultOf(name) === undefined;
  }

  /** True for a job that is finished, and wasn't skipped. */
  #isFinished(offset: number): boolean {
    const { replica, queue } = this.#parts;
    const isKept = offset >= replica.logs.boundsOf(queue.log).startOffset;
    return isKept && !queue.jobs.isOpen(offset) && queue.jobs.parked(offset) === undefined;
  }

  hasUntoldCancellation(worker: Worker): boolean {
    for (const { over } of worker.leases.values()) if (over === "cancelled") return true;
    return false;
  }

  /** Returns a worker's leases whose jobs were cancelled, and marks them as reported to it. */
  tellCancelled(worker: Worker): string[] {
    const texts: string[] = [];
    for (const lease of worker.leases.values()) {
      if (lease.over !== "cancelled" && lease.over !== "told") continue;
      lease.over = "told";
      texts.push(lease.text);
    }
    return texts;
  }

  /** Ends a lease without an entry, unless an entry is about to end it. */
  release(lease: Lease): void {
    if (lease.settling === undefined) this.end(lease);
  }

  end(lease: Lease): void {
    if (this.leases.get(lease.offset) !== lease) return;
    this.leases.delete(lease.offset);
    lease.worker.leases.delete(lease.text);
    const { queue, alarm, backlog, isolation, progress } = this.#parts;
    if (queue.noted.has(lease.offset)) this.mayHaveStaleNotes = true;
    isolation.ended(lease);
    backlog.hold(lease, -1);
    progress.delete(lease);
    // Its worker may be idle now, and its key's next job may start.
    alarm.in(idleMsMax);
    alarm.soon();
  }

  /**
   * Gives up on silent workers. If the queue's `leaseMs` was lowered, also lowers it in the other
   * workers' rows once that is safe.
   *
   * @returns The leases that have expired, whether a worker of an earlier term has failed to say
   *   what it holds, and when to call again.
   */
  expire(calls: Pick<TakeCalls, "get">): {
    expired: Lease[];
    hasLostWorker: boolean;
    nextMs: number;
  } {
    const { clock, queue } = this.#parts;
    const nowMs = clock.now();
    let nextMs = Infinity;
    const hasPassed = (ms: number): boolean => {
      if (ms > nowMs) nextMs = Math.min(nextMs, ms);
      return ms <= nowMs;
    };
    const awaitedCount = this.#awaited.size;
    for (const [id, untilMs] of this.#awaited) if (hasPassed(untilMs)) this.#giveUp(id, untilMs);
    this.#awaitedToMs = nextMs;
    const hasLostWorker = this.#awaited.size < awaitedCount;
    for (const worker of this.#workers.values()) {
      const leaseMs = queue.workers.get(worker.id)?.leaseMs ?? 0;
      const awaitedMs = this.#awaited.get(worker.id) ?? 0;
      const goneMs = Math.max(
        worker.heardMs + Math.min(queue.settings.leaseMs, idleMsMax),
        awaitedMs,
      );
      if (worker.leases.size === 0 && calls.get(worker) === undefined && hasPassed(goneMs)) {
        this.leave(worker).catch(() => undefined);
      } else if (leaseMs > queue.settings.leaseMs) {
        let lastMs = awaitedMs;
        for (const { untilMs } of worker.leases.values()) lastMs = Math.max(lastMs, untilMs);
        const isShort = lastMs <= nowMs + queue.settings.leaseMs;
        if (isShort) void this.#lowerLease(worker);
        nextMs = Math.min(nextMs, nowMs + Math.min(queue.settings.leaseMs, idleMsMax));
      }
    }
    const expired = [...this.leases.values()].filter(
      (lease) => hasPassed(lease.untilMs) && !lease.settling,
    );
    return { expired, hasLostWorker, nextMs };
  }

  /**
   * Replaces the worker's row with one that has the queue's current `leaseMs`. If that fails, the
   * old row stays.
   */
  async #lowerLease(worker: Worker): Promise<void> {
    const { queue, change } = this.#parts;
    const row = queue.workers.get(worker.id);
    if (row === undefined || worker.leaseMsMax < Infinity) return;
    const who = { queue: queue.queue, worker: worker.id };
    worker.leaseMsMax = queue.settings.leaseMs;
    // The leave deletes the worker's notes, even those that are still under way.
    const notes = new Map<number, string>();
    for (const [offset, { worker: id, lease }] of queue.noted) {
      const isCurrent = (this.leases.get(offset)?.text ?? lease) === lease;
      if (id === worker.id && isCurrent) notes.set(offset, lease);
    }
    for (const { offset, text, isNoted } of worker.leases.values())
      if (isNoted) notes.set(offset, text);
    const noted = [...notes];
    // With weight 0, these share the leave's entry, so no leader sees the row or its notes missing.
    await Promise.allSettled([
      change({ type: "leave", ...who }, 1),
      change({ type: "join", ...who, name: row.name }, 0),
      noted.length > 0 && change({ type: "note", ...who, noted }, 0),
    ]);
    this.mayHaveStaleNotes = true;
    worker.leaseMsMax = Infinity;
  }
}
