/**
 * The cursor service on top of this node's replica: the offsets that readers have reached, and who
 * has claimed each cursor.
 *
 * A holder that doesn't renew its claim loses it. The leader notes when it last heard from each
 * holder, but only in memory. To end a claim, the leader appends an entry. A new leader restarts
 * the timeout of each claim, so a change of leader alone never ends a claim.
 */
import { claimLeaseMs } from "../../common/api/log-description.js";
import type { CursorsPage, Listing } from "../../common/api/operations.js";
import { present } from "../../common/assert.js";
import type { Clock, Timer } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import { formatFor } from "../../common/formats.js";
import { checkHolder, checkRange } from "../../common/api/queues/queues.js";
import { cursorError } from "../../replica/refusals.js";
import type { Replica } from "../../replica/replica.js";
import type { CursorAnswer, CursorChange } from "../../state-machine/cursors/table.js";
import type { CursorRow } from "../../storage/checkpoint/rows.js";
import type { CursorDescription, CursorRequest, CursorsService } from "../api.js";
import { holdingPermit, leaderHint, noLeaderError, notApplied } from "../leader.js";
import { checkName } from "../logs/replicated-logs.js";
import type { ReplicatedLogs } from "../logs/replicated-logs.js";
import { pageAfter } from "../paging.js";
import { waitForCall } from "../waiting.js";
import { committerOf, groupOf } from "../kafka/group-names.js";
import { GroupOffsets } from "../kafka/group-offsets.js";
import { unreadAt } from "./unread.js";

/** How long a claim lasts without a renewal, unless it has a `leaseMs`. */
export const claimMs = claimLeaseMs.maximum;
export const cursorCountMax = 10_000;
/** How often a leader checks for expired claims. */
const checkIntervalMs = 1000;
/** What a new leader adds to a short lease, because the holder has to find the leader first. */
const findLeaderMs = 5000;
const waitMsMax = 300_000;

export interface CursorsParts {
  readonly replica: Replica;
  readonly logs: ReplicatedLogs;
  readonly clock: Clock;
  /** How long a claim lasts without a renewal; default 30 seconds. */
  readonly claimMs?: number | undefined;
  /** Maximum number of cursors in the cluster; default 10 000. */
  readonly cursorsMax?: number | undefined;
}

export class Cursors implements CursorsService {
  /** The cursors as consumer groups use them. */
  readonly groups: GroupOffsets;
  readonly #parts: CursorsParts;
  /**
   * By the number of a cursor: when its claim ends, and the epoch of the claim. Only the leader
   * fills this map.
   */
  readonly #deadlines = new Map<number, { readonly epoch: number; readonly endMs: number }>();
  /** By the number of a cursor: the callers that wait to claim it. The first one is next. */
  readonly #waiters = new Map<number, object[]>();
  /** By log and name: how many creations are proposed, and may still be applied. */
  readonly #creating = new Map<string, number>();
  #leadsSinceMs: number | undefined;
  #timer: Timer | undefined;
  readonly #unsubscribe: () => void;

  constructor(parts: CursorsParts) {
    this.#parts = parts;
    this.groups = new GroupOffsets({ ...parts, cursorsMax: parts.cursorsMax ?? cursorCountMax });
    this.#unsubscribe = parts.replica.whileLeading((_, signal) => this.#lead(signal));
  }

  /** Stops checking for expired claims. */
  close(): void {
    this.#unsubscribe();
  }

  async list(log: string, logId?: number): Promise<readonly CursorDescription[]> {
    const { replica, logs } = this.#parts;
    // Without a leader, no cursor moves, and operators still want to see them.
    if (leaderHint(replica) !== undefined) await logs.confirm();
    const { id } = await logs.find(log, logId);
    const rows = replica.state.cursors.rows({ log: id });
    return rows.map((row) => this.#describe(log, row));
  }

  async listAll(request: Listing, isVisible: (log: string) => boolean): Promise<CursorsPage> {
    const { replica, logs } = this.#parts;
    const { after = "", limit = 1000 } = request;
    checkRange("limit", limit);
    if (leaderHint(replica) !== undefined) await logs.confirm();
    const all = replica.state.cursors
      .rows()
      .map((row) => ({ row, name: row.name, log: replica.state.logTable.nameOf(row.log) ?? "" }))
      .filter(({ log }) => isVisible(log));
    const { page, next } = pageAfter(all, after, limit);
    return { cursors: page.map(({ log, row }) => this.#describe(log, row)), next };
  }

  async find(log: string, name: string, logId?: number): Promise<CursorDescription> {
    const { replica, logs } = this.#parts;
    checkName(log);
    // Cursors move, and the name may belong to another log by now.
    await logs.confirm();
    const { id } = await logs.find(log, logId);
    const row = replica.state.cursors.find(id, name);
    if (row === undefined) throw cursorError({ row, fault: "unknown" });
    return this.#describe(log, row);
  }

  #describe(log: string, row: CursorRow): CursorDescription {
    const { logs } = this.#parts.replica;
    const { name, offset, epoch, holder, movedMs } = row;
    const unread = logs.has(row.log) ? unreadAt(offset, logs.boundsOf(row.log)) : { lag: 0 };
    const movedAt = new Date(movedMs).toISOString();
    const group = committerOf(row);
    return {
      log,
      name,
      id: row.cursor,
      offset,
      ...unread,
      holder: holder === "" ? null : holder,
      epoch,
      movedAt,
      ...(group !== undefined && { group }),
    };
  }

  async change(request: CursorRequest, signal?: AbortSignal): Promise<CursorDescription> {
    const { replica, logs } = this.#parts;
    if (request.type === "claim") checkClaim(request);
    if (!replica.isLeader) throw noLeaderError(replica);
    await logs.catchUp();
    await replica.formats.raise();
    return this.#describe(request.log, await this.#change(request, signal));
  }

  async #change(request: CursorRequest, signal: AbortSignal | undefined): Promise<CursorRow> {
    const { log, known } = await this.#resolve(request);
    if (request.type === "put" && request.id === undefined) return this.#put(log, request, known);
    if (known === undefined) throw cursorError({ row: known, fault: "unknown" });
    const { cursor } = known;
    switch (request.type) {
      case "put":
        return this.#put(log, request, known);
      case "delete":
        return this.#apply({ type: "delete", cursor });
      case "release":
        return this.#apply({ type: "release", cursor, epoch: request.epoch });
      case "claim":
        if (request.epoch === undefined) {
          const held = await this.#claim(cursor, request, signal);
          // If the caller has gone meanwhile, release the claim, because nobody would renew it.
          if (signal?.aborted === true) await this.#release(held);
          signal?.throwIfAborted();
          return held;
        }
        return this.#renew(cursor, request.epoch, request.leaseMs);
    }
  }

  /**
   * Resolves a request's log, and its cursor if that exists. If it doesn't, this confirms
   * leadership. Otherwise that is left to the caller, which proposes an entry or confirms later.
   */
  async #resolve(
    request: CursorRequest,
  ): Promise<{ readonly log: number; readonly known: CursorRow | undefined }> {
    const { replica, logs } = this.#parts;
    for (let isConfirmed = false; ; isConfirmed = true) {
      // `find` describes the whole log, which costs too much for each commit.
      let log = logs.idOf(request.log);
      if (log === undefined || log !== (request.logId ?? log))
        log = (await logs.find(request.log, request.logId).catch(notApplied)).id;
      const row = replica.state.cursors.find(log, request.name);
      const known = request.id === undefined || row?.cursor === request.id ? row : undefined;
      if (known !== undefined || isConfirmed) return { log, known };
      await logs.confirmLead();
    }
  }

  /**
   * A renewal writes no entry, so it confirms leadership. If a deposed leader granted it, the
   * holder would continue while the new leader gives the cursor to somebody else.
   */
  async #renew(cursor: number, epoch: number, leaseMs: number | undefined): Promise<CursorRow> {
    const { replica, logs } = this.#parts;
    await logs.confirmLead();
    const row = replica.state.cursors.row(cursor);
    if (row === undefined) throw cursorError({ row, fault: "unknown" });
    if (!isHeldWith(epoch, row) || this.#isExpired(row)) throw cursorError({ row, fault: "taken" });
    // The next leader knows only the stored lease.
    if ((leaseMs ?? 0) > (row.leaseMs ?? Infinity)) {
      throw new ProglogError(
        "invalid-request",
        "A renewal can't have a longer lease than the original claim.",
      );
    }
    this.#extendClaim(row, leaseMs ?? row.leaseMs);
    return row;
  }

  async #put(
    log: number,
    request: CursorRequest & { readonly type: "put" },
    known: CursorRow | undefined,
  ): Promise<CursorRow> {
    const { name, offset, epoch = 0, reset = false, from } = request;
    const row = known ?? (await this.#create({ type: "create", log, name, offset }));
    // Somebody else may have created the cursor at the same time, and claimed or moved it already.
    if (known === undefined && (reset ? row.offset === offset : row.offset >= offset)) return row;
    const { cursor } = row;
    if (reset) return this.#apply({ type: "set", cursor, offset, epoch });
    if (from === undefined || this.#parts.replica.formats.applied >= formatFor.cursorTerms) {
      return this.#apply({ type: "move", cursor, offset, epoch, from });
    }
    // Older members would ignore `from`, so the leader checks it alone.
    if (row.offset >= from) return this.#apply({ type: "move", cursor, offset, epoch });
    await this.#parts.logs.confirmLead();
    throw cursorError({ row, fault: "moved" });
  }

  async #create(change: CursorChange & { readonly type: "create" }): Promise<CursorRow> {
    const { replica, cursorsMax = cursorCountMax } = this.#parts;
    if (groupOf(change.name) === undefined) checkName(change.name, "cursor");
    const key = `${String(change.log)}/${change.name}`;
    const others = this.#creating.get(key) ?? 0;
    const creatingCount = this.#creating.size + this.groups.creatingCount;
    if (others === 0 && replica.state.cursors.size + creatingCount >= cursorsMax) {
      const detail = `The cluster has reached its limit of ${String(cursorsMax)} cursors.`;
      const retryable = replica.state.cursors.size < cursorsMax;
      throw new ProglogError("overloaded", `${detail} Delete some first.`, { retryable });
    }
    this.#creating.set(key, others + 1);
    return holdingPermit(replica, this.#apply(change), () => {
      const left = (this.#creating.get(key) ?? 0) - 1;
      if (left > 0) this.#creating.set(key, left);
      else this.#creating.delete(key);
    });
  }

  /** Claims a cursor as soon as nobody else holds it, in the order of the calls. */
  async #claim(
    cursor: number,
    { holder, waitMs = 0, leaseMs }: CursorRequest & { readonly type: "claim" },
    signal: AbortSignal | undefined,
  ): Promise<CursorRow> {
    const { replica, clock } = this.#parts;
    const deadline = clock.now() + Math.min(waitMs, waitMsMax);
    const waiter = {};
    const waiters = this.#waiters.get(cursor) ?? [];
    this.#waiters.set(cursor, waiters);
    waiters.push(waiter);
    try {
      for (;;) {
        const row = replica.state.cursors.row(cursor);
        if (row === undefined) throw cursorError({ row, fault: "unknown" });
        if (row.holder === "" && waiters[0] === waiter) {
          const claim = { type: "claim", cursor, holder, epoch: row.epoch } as const;
          // Older members wouldn't store the lease.
          const isStored = replica.formats.applied >= formatFor.cursorTerms;
          const claimed = await this.#tryApply(isStored ? { ...claim, leaseMs } : claim);
          if (claimed.fault === undefined) {
            const held = present(claimed.row, "a claimed cursor exists");
            this.#extendClaim(held, leaseMs);
            return held;
          }
          continue;
        }
        this.#watch();
        const timeoutMs = deadline - clock.now();
        const isFree = (): boolean => {
          const now = replica.state.cursors.row(cursor);
          return now === undefined || (now.holder === "" && waiters[0] === waiter);
        };
        const subscribe = (listener: () => void): (() => void) => {
          const ends = [
            replica.onApplied(() => {
              if (isFree()) listener();
            }),
            replica.onChange(() => {
              if (!replica.isLeader) listener();
            }),
          ];
          return () => {
            for (const end of ends) end();
          };
        };
        const end =
          timeoutMs <= 0 ? "timeout" : await waitForCall(clock, subscribe, { timeoutMs, signal });
        signal?.throwIfAborted();
        if (!replica.isLeader) throw noLeaderError(replica);
        if (end === "timeout") {
          await this.#parts.logs.confirmLead();
          if (isFree()) continue;
          throw cursorError({ row: replica.state.cursors.row(cursor), fault: "taken" });
        }
      }
    } finally {
      waiters.splice(waiters.indexOf(waiter), 1);
      if (waiters.length === 0) this.#waiters.delete(cursor);
    }
  }

  /** @throws ProglogError if the change has no effect. */
  async #apply(change: CursorChange): Promise<CursorRow> {
    const { row, fault } = await this.#tryApply(change);
    if (row === undefined || fault !== undefined) throw cursorError({ row, fault });
    return row;
  }

  #tryApply(change: CursorChange): Promise<CursorAnswer> {
    return this.#parts.replica.change("cursors", change);
  }

  #extendClaim({ cursor, epoch }: CursorRow, leaseMs = this.#parts.claimMs ?? claimMs): void {
    this.#deadlines.set(cursor, { epoch, endMs: this.#parts.clock.now() + leaseMs });
    this.#watch();
  }

  #lead(signal: AbortSignal): void {
    this.#deadlines.clear();
    this.#leadsSinceMs = this.#parts.clock.now();
    signal.addEventListener("abort", () => {
      this.#timer?.cancel();
      [this.#timer, this.#leadsSinceMs] = [undefined, undefined];
    });
    this.#watch();
  }

  /** While this node leads, watches the holders, if there are any. */
  #watch(): void {
    const { clock } = this.#parts;
    if (this.#leadsSinceMs === undefined || this.#timer !== undefined) return;
    const leftMs = this.#held().map((row) => this.#leftMs(row) + 1);
    if (leftMs.length === 0) return;
    // No lease is shorter than `checkIntervalMs`, so a later claim can't end before the next check.
    const nextMs = Math.min(checkIntervalMs, ...leftMs.filter((ms) => ms >= 1));
    this.#timer = clock.setTimer(nextMs, () => {
      this.#timer = undefined;
      this.#releaseExpired();
      this.#watch();
    });
  }

  #held(): CursorRow[] {
    return this.#parts.replica.state.cursors.rows("held");
  }

  #releaseExpired(): void {
    const { cursors } = this.#parts.replica.state;
    for (const cursor of this.#deadlines.keys()) {
      if ((cursors.row(cursor)?.holder ?? "") === "") this.#deadlines.delete(cursor);
    }
    for (const row of this.#held()) {
      if (!this.#isExpired(row)) continue;
      // If the entry is lost in a change of leader, the next leader releases the claim.
      void this.#release(row);
    }
  }

  async #release({ cursor, epoch }: CursorRow): Promise<void> {
    await this.#tryApply({ type: "release", cursor, epoch }).catch(() => undefined);
  }

  /** True if the holder has lost its claim, even if the entry that says so isn't applied yet. */
  #isExpired(row: CursorRow): boolean {
    return this.#leftMs(row) < 0;
  }

  #leftMs({ cursor, epoch, leaseMs = Infinity }: CursorRow): number {
    const nowMs = this.#parts.clock.now();
    const deadline = this.#deadlines.get(cursor);
    if (deadline?.epoch === epoch) return deadline.endMs - nowMs;
    const firstMs = Math.min(leaseMs + findLeaderMs, this.#parts.claimMs ?? claimMs);
    return (this.#leadsSinceMs ?? nowMs) + firstMs - nowMs;
  }
}

function checkClaim({
  holder,
  leaseMs = claimMs,
}: CursorRequest & { readonly type: "claim" }): void {
  checkHolder(holder, "The holder");
  const { minimum, maximum } = claimLeaseMs;
  if (leaseMs >= minimum && leaseMs <= maximum) return;
  throw new ProglogError("invalid-request", `leaseMs must be from ${minimum} to ${maximum}.`);
}

function isHeldWith(epoch: number, row: CursorRow): boolean {
  return row.holder !== "" && row.epoch === epoch;
}
