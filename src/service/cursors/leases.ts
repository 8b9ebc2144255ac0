/**
 * Ends the claims and shares of consumers that have gone silent.
 *
 * The leader notes when it last heard from each consumer, but only in memory. To end a lease, it
 * appends an entry. A new leader restarts each lease, so a change of leader alone never ends one.
 * Nor does the time count in which the leader itself was stalled, and couldn't hear a renewal.
 * A claim only lapses, so its holder can resume it until another consumer claims the cursor.
 */
import { claimLeaseMs } from "../../common/api/log-description.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CursorChange } from "../../state-machine/cursors/table.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";
import { LateShares } from "./late-shares.ts";

/** How often a leader checks for expired leases. */
const checkIntervalMs = 1000;
/** What a new leader adds to a short lease, because the holder has to find the leader first. */
const findLeaderMs = 5000;

/** An exclusive claim, or a share. */
export interface Lease {
  readonly cursor: number;
  readonly epoch: number;
  readonly leaseMs?: number | undefined;
  /** Only for a share. */
  readonly consumer?: string;
}

interface LeasesParts {
  readonly replica: Replica;
  readonly clock: Clock;
  /** How long a lease lasts without a renewal, unless it has a `leaseMs`; default 30 seconds. */
  readonly claimMs?: number | undefined;
}

export class Leases {
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #defaultMs: number;
  /** When each lease ends, by `keyOf`. Only the leader fills this map. */
  readonly #deadlines = new Map<string, number>();
  /** By the number of a shared cursor. */
  #late = new Map<number, LateShares>();
  #lateCheckedMs = -Infinity;
  #leadsSinceMs: number | undefined;
  #timer: Timer | undefined;
  /** When the timer should fire, and how late it has been in all. */
  #dueMs = Infinity;
  #stalledMs = 0;
  /** Stops checking for expired leases. */
  readonly close: () => void;

  constructor({ replica, clock, claimMs = claimLeaseMs.maximum }: LeasesParts) {
    this.#replica = replica;
    this.#clock = clock;
    this.#defaultMs = claimMs;
    this.close = replica.whileLeading((_, signal) => this.#lead(signal));
  }

  /** Starts or renews a lease. */
  extend(lease: Lease, leaseMs = lease.leaseMs ?? this.#defaultMs): void {
    this.#deadlines.set(keyOf(lease), this.#now() + leaseMs);
    this.watch();
  }

  /** True if the consumer has lost its lease, even if the entry that says so isn't applied yet. */
  isExpired(lease: Lease): boolean {
    return this.#leftMs(lease) < 0;
  }

  /** True if this leader has proposed the end of the lease. */
  isEnding(lease: Lease): boolean {
    return this.#deadlines.get(keyOf(lease)) === -Infinity;
  }

  /** Never rejects. If the entry is lost in a change of leader, the next leader ends the lease. */
  async end(lease: Lease, claimEnd: "release" | "lapse" = "release"): Promise<void> {
    const { cursor, epoch, consumer } = lease;
    this.#deadlines.set(keyOf(lease), -Infinity);
    await this.#propose(
      consumer === undefined
        ? { type: claimEnd, cursor, epoch }
        : { type: "leave", cursor, epoch, consumer },
    );
  }

  /** While this node leads, watches the leases, if there are any. */
  watch(): void {
    if (this.#leadsSinceMs === undefined || this.#timer !== undefined) return;
    const leftMs = this.#all().map((lease) => this.#leftMs(lease) + 1);
    if (leftMs.length === 0) return;
    // No lease is shorter than `checkIntervalMs`, so a later one can't end before the next check.
    const nextMs = leftMs.reduce((min, ms) => (ms >= 1 && ms < min ? ms : min), checkIntervalMs);
    this.#dueMs = this.#clock.now() + nextMs;
    this.#timer = this.#clock.setTimer(nextMs, () => {
      this.#forgetTimer();
      this.#endExpired();
      this.#passOverLate();
      this.watch();
    });
  }

  #forgetTimer(): void {
    this.#stalledMs += Math.max(0, this.#clock.now() - this.#dueMs);
    this.#dueMs = Infinity;
    this.#timer = undefined;
  }

  /** The time of leases. It stands still while the timer is late, so it only prolongs a lease. */
  #now(): number {
    return Math.min(this.#clock.now(), this.#dueMs) - this.#stalledMs;
  }

  #lead(signal: AbortSignal): void {
    this.#deadlines.clear();
    this.#late.clear();
    this.#leadsSinceMs = this.#now();
    signal.addEventListener("abort", () => {
      this.#timer?.cancel();
      this.#forgetTimer();
      this.#leadsSinceMs = undefined;
    });
    this.watch();
  }

  #all(): Lease[] {
    const leasesOf = (row: CursorRow): Lease[] =>
      row.shares?.map((share) => ({ ...share, cursor: row.cursor })) ?? [row];
    return this.#replica.state.cursors.rows("held").flatMap(leasesOf);
  }

  #endExpired(): void {
    const all = this.#all();
    const keys = new Set(all.map(keyOf));
    for (const key of this.#deadlines.keys()) if (!keys.has(key)) this.#deadlines.delete(key);
    for (const lease of all) if (this.isExpired(lease)) void this.end(lease, "lapse");
  }

  /** Free shards must not wait for a consumer that hangs or has crashed. */
  #passOverLate(): void {
    const nowMs = this.#now();
    if (nowMs - this.#lateCheckedMs < checkIntervalMs) return;
    this.#lateCheckedMs = nowMs;
    const { state, logs } = this.#replica;
    const before = this.#late;
    this.#late = new Map();
    for (const row of state.cursors.rows("held")) {
      const { cursor, log, shares } = row;
      if (shares === undefined || !logs.has(log)) continue;
      const late = before.get(cursor) ?? new LateShares();
      this.#late.set(cursor, late);
      for (const { epoch, consumer } of late.check(row, logs.boundsOf(log).endOffset))
        void this.#propose({ type: "late", cursor, epoch, consumer });
    }
  }

  async #propose(change: CursorChange): Promise<void> {
    await this.#replica.change("cursors", change).catch(() => undefined);
  }

  #leftMs(lease: Lease): number {
    const nowMs = this.#now();
    const firstMs = Math.min((lease.leaseMs ?? Infinity) + findLeaderMs, this.#defaultMs);
    return (this.#deadlines.get(keyOf(lease)) ?? (this.#leadsSinceMs ?? nowMs) + firstMs) - nowMs;
  }
}

function keyOf({ cursor, epoch }: Lease): string {
  return `${cursor}/${epoch}`;
}

/** @throws ProglogError `invalid-request` */
export function checkLeaseMs(leaseMs: number | undefined): void {
  const { minimum, maximum } = claimLeaseMs;
  if (leaseMs === undefined || (leaseMs >= minimum && leaseMs <= maximum)) return;
  throw new ProglogError("invalid-request", `leaseMs must be from ${minimum} to ${maximum}.`);
}
