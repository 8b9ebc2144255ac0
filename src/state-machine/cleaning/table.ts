/**
 * Applies rewrites of segments, and tracks the progress of compactions, erasures and wipes
 * (ADR-0051). The leader decides everything (service/cleaning). This table carries out those
 * decisions, and keeps the progress for the next leader.
 *
 * Invariants: a rewrite has no effect unless its log has exactly the segments and the settings that
 * it was planned for. No row contains a record's key. A job whose record is removed is finished.
 */
import { crc32 } from "node:zlib";

import { removalDefaults } from "../../common/api/cleaning/removal.ts";
import type { Erasure } from "../../common/api/cleaning/removal.ts";
import { countBefore } from "../../common/binary-search.ts";
import { RowMap } from "../../common/row-map.ts";
import type { Checkpoint, Wipes } from "../../storage/checkpoint/checkpoint.ts";
import type { CompactionRow, ErasureRow, Rows } from "../../storage/checkpoint/rows.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { Rewrite } from "../../storage/commit-log/cleaning/segment-rewrites.ts";
import type { BucketTable } from "../bucket/table.ts";
import type { Inherit } from "../inheritance.ts";
import type { LogTable } from "../log-table.ts";
import type { QueueTable } from "../queues/table.ts";

/**
 * How many completed erasures are remembered. A wipe drops the older ones. Changing this requires a
 * new disk format.
 */
const doneCountMax = 10_000;

/** The settings of a log that decide which records may be removed. */
export interface RemovalSettings {
  readonly compact: boolean;
  readonly compactAfterMs: number;
  readonly tombstoneMs: number;
}

export interface RewriteChange extends Rewrite {
  readonly type: "rewrite";
  readonly log: number;
  /** The settings that the choice of records depends on. */
  readonly settings: Partial<RemovalSettings>;
  /**
   * Set if the rewrite removes a tombstone that is its key's newest record. It's the offset after
   * that tombstone.
   */
  readonly purgedOffset?: number | undefined;
}

export type CleaningChange =
  | { readonly type: "seal"; readonly log: number }
  | RewriteChange
  /** A pass is about to remove the records that those below `reach` replace (format 13). */
  | { readonly type: "reach"; readonly log: number; readonly reach: number }
  /** A pass of compaction has ended. */
  | ({ readonly type: "passed" } & Omit<CompactionRow, "purgedOffset" | "purgeCount">)
  /** Advances erasures to their next stage. `offsets` are the offsets of their tombstones. */
  | {
      readonly type: "removed" | "purged";
      readonly log: number;
      readonly offsets: readonly number[];
    }
  /** Tells every member to clear its disk of removed records (replica/cleaning/disk-wiper.ts). */
  | { readonly type: "wipe" }
  | { readonly type: "wiped"; readonly index: number };

/** `reach` is the end of the farthest pass that has begun to remove records (format 13). */
type Compaction = CompactionRow & { readonly reach?: number };

export interface CleaningTableParts {
  readonly logs: Pick<CommitLogs, "has" | "seal" | "rewrite">;
  readonly table: Pick<LogTable, "settingsOf">;
  readonly queues: Pick<QueueTable, "removed">;
  readonly bucket: Pick<BucketTable, "state">;
  /** The index of the entry that is being applied. */
  readonly index: () => number;
}

const untouched = { offset: 0, tombstoneOffset: 0, passes: [], purgedOffset: 0, purgeCount: 0 };
const noErasures: ReadonlyMap<number, ErasureRow> = new Map();

/**
 * A restored cluster continues its compactions and erasures. Their Raft indexes stay valid, because
 * it continues the old cluster's numbering of entries.
 */
export const inheritCleaning: Inherit = (saved) => saved;

export class CleaningTable {
  /** Called when an erasure starts or a log changes, and without `log` when a wipe is requested. */
  onChange: ((log?: number) => void) | undefined;
  /** The number of erasures that aren't done, in all logs. */
  unfinishedCount = 0;
  /** The same number by log. */
  #counts = new Map<number, number>();
  readonly #parts: CleaningTableParts;
  readonly #compactions = new Map<number, Compaction>();
  /** All erasures, by log and then by ascending tombstone offset. */
  readonly #erasures = new Map<number, RowMap<number, ErasureRow>>();
  /** A cache of all erasures, for checkpoints. */
  #captured: readonly ErasureRow[] | undefined;
  /** A cache, by log: the first erasure in each state. */
  readonly #firsts = new Map<number, Map<Erasure["state"], ErasureRow>>();
  /**
   * Caches the tombstone offset of the newest erasure that still has records to remove, by log and
   * key digest.
   */
  readonly #pending = new Map<number, Map<number | undefined, number>>();
  #wipes: Wipes | undefined;

  constructor({ compactions, erasures, wipes }: Checkpoint, parts: CleaningTableParts) {
    this.#parts = parts;
    this.#wipes = wipes;
    for (const row of compactions) this.#compactions.set(row.log, row);
    for (const row of erasures) this.#put(row);
    this.count();
  }

  /** Counts the erasures again, after something has changed their states. */
  count(): void {
    this.#firsts.clear();
    this.#counts = new Map(this.erasedLogs().map((log) => [log, this.unfinishedOf(log).length]));
    this.unfinishedCount = this.#counts.values().reduce((sum, count) => sum + count, 0);
  }

  get wipes(): Wipes {
    return this.#wipes ?? { index: 0, doneIndex: 0 };
  }

  settingsOf(log: number): RemovalSettings {
    const {
      compact = false,
      compactAfterMs = removalDefaults.compactAfterMs,
      tombstoneMs = removalDefaults.tombstoneMs,
    } = this.#parts.table.settingsOf(log) ?? {};
    return { compact, compactAfterMs, tombstoneMs };
  }

  /** True if a log has these settings. */
  hasSettings(log: number, settings: Partial<RemovalSettings>): boolean {
    const own = this.settingsOf(log);
    return Object.entries(settings).every(([name, value]) => Reflect.get(own, name) === value);
  }

  compactionOf(log: number): Compaction {
    return this.#compactions.get(log) ?? { log, ...untouched };
  }

  /** Returns a log's erasures, keyed and sorted by the offsets of their tombstones. */
  erasuresOf(log: number): ReadonlyMap<number, ErasureRow> {
    return this.#erasures.get(log) ?? noErasures;
  }

  /** A log's first erasures whose tombstones are at or after an offset. */
  erasuresFrom(log: number, from: number, countMax: number): ErasureRow[] {
    const rows = this.#erasures.get(log)?.list() ?? [];
    const at = countBefore(rows, ({ offset }) => offset < from);
    return rows.slice(at, at + countMax);
  }

  /** A log's first erasure in each state. */
  firstsOf(log: number): ReadonlyMap<Erasure["state"], ErasureRow> {
    const known = this.#firsts.get(log);
    if (known !== undefined) return known;
    const rows = [...this.erasuresOf(log).values()].reverse();
    const firsts = new Map(rows.map((row) => [this.stateOf(row), row]));
    this.#firsts.set(log, firsts);
    return firsts;
  }

  /** The erasures of a log that aren't done. */
  unfinishedOf(log: number): ErasureRow[] {
    return [...this.erasuresOf(log).values()].filter((row) => this.stateOf(row) !== "done");
  }

  unfinishedCountOf(log: number): number {
    return this.#counts.get(log) ?? 0;
  }

  /** The logs that have erasures, even if all of them are done. */
  erasedLogs(): number[] {
    return [...this.#erasures.keys()];
  }

  stateOf({ removed, purged }: ErasureRow): Erasure["state"] {
    const { doneIndex } = this.wipes;
    const { cleanIndex = Infinity } = this.#parts.bucket.state ?? {};
    if (purged && purged.index < doneIndex && purged.index <= cleanIndex) return "done";
    return removed !== undefined && removed.index < doneIndex ? "values-removed" : "pending";
  }

  /**
   * Whether an erasure is about to remove a record with this key. Returns `perhaps` if a pending
   * erasure was started without recording its key's digest.
   */
  isErasing(log: number, offset: number, key: string | Uint8Array): "yes" | "no" | "perhaps" {
    let pending = this.#pending.get(log);
    if (pending === undefined) {
      const rows = [...this.erasuresOf(log).values()].filter(({ removed }) => !removed);
      pending = new Map(rows.map((row) => [row.digest, row.offset]));
      this.#pending.set(log, pending);
    }
    if (pending.size === 0) return "no";
    if ((pending.get(digestOf(key)) ?? 0) > offset) return "yes";
    return (pending.get(undefined) ?? 0) > offset ? "perhaps" : "no";
  }

  /**
   * Starts an erasure, whose tombstone gets this offset.
   *
   * @param key The erased key, whose digest `isErasing` needs.
   */
  begin(log: number, offset: number, atMs: number, key?: string | Uint8Array): void {
    const known = key === undefined ? undefined : { digest: digestOf(key) };
    this.#put({ log, offset, index: this.#parts.index(), atMs, ...known });
    this.#pending.get(log)?.set(known?.digest, offset);
    this.unfinishedCount += 1;
    this.#counts.set(log, this.unfinishedCountOf(log) + 1);
    this.onChange?.(log);
  }

  #put(row: ErasureRow): void {
    const rows = this.#erasures.get(row.log) ?? new RowMap<number, ErasureRow>();
    this.#captured = undefined;
    const firsts = this.#firsts.get(row.log);
    if (rows.has(row.offset)) this.#firsts.delete(row.log);
    else if (firsts?.has("pending") === false) firsts.set("pending", row);
    this.#erasures.set(row.log, rows.set(row.offset, row));
  }

  /** Requests a wipe, because data that was removed from the logs may remain in other files. */
  wantWipe(atMs: number): void {
    this.#wipes = { wantedMs: atMs, ...this.wipes };
    this.onChange?.();
  }

  /** @returns False if the change has no effect. */
  apply(change: CleaningChange, atMs: number): boolean {
    const { logs } = this.#parts;
    if ("log" in change && !logs.has(change.log)) return false;
    switch (change.type) {
      case "seal":
        logs.seal(change.log);
        return true;
      case "rewrite":
        return this.#rewrite(change);
      case "reach":
      case "passed": {
        const { type: _, ...fields } = change;
        this.#compactions.set(change.log, { ...this.compactionOf(change.log), ...fields });
        return true;
      }
      case "removed":
      case "purged":
        for (const offset of change.offsets) {
          const known = this.erasuresOf(change.log).get(offset);
          if (known === undefined) continue;
          const { digest: _, ...row } = known;
          this.#put({ [change.type]: { index: this.#parts.index(), atMs }, ...row });
        }
        this.#pending.delete(change.log);
        this.wantWipe(atMs);
        return true;
      case "wipe":
        this.#wipes = { index: this.#parts.index(), doneIndex: this.wipes.doneIndex };
        return true;
      case "wiped":
        this.#forgetOldest();
        this.#wipes = { ...this.wipes, doneIndex: Math.max(this.wipes.doneIndex, change.index) };
        this.count();
        return true;
    }
  }

  #rewrite(change: RewriteChange): boolean {
    const { logs, queues } = this.#parts;
    const { log, inputs, runs, settings, purgedOffset } = change;
    const rewrite = { ...change, index: this.#parts.index() };
    if (!this.hasSettings(log, settings) || !logs.rewrite(log, rewrite)) return false;
    const baseOffset = inputs[0]?.[0] ?? 0;
    queues.removed(log, { baseOffset, runs, areJobs: purgedOffset === undefined });
    if (purgedOffset === undefined) return true;
    const row = this.compactionOf(log);
    this.#compactions.set(log, {
      ...row,
      purgedOffset: Math.max(row.purgedOffset, purgedOffset),
      purgeCount: row.purgeCount + 1,
    });
    return true;
  }

  #forgetOldest(): void {
    const done = this.capture().erasures.filter((row) => this.stateOf(row) === "done");
    done.sort((one, other) => one.index - other.index);
    for (const { log, offset } of done.slice(0, -doneCountMax)) {
      this.#captured = undefined;
      this.#erasures.get(log)?.delete(offset);
      if (this.erasuresOf(log).size === 0) this.#erasures.delete(log);
    }
  }

  capture(): Pick<Rows, "compactions" | "erasures"> & Pick<Checkpoint, "wipes"> {
    const logs = this.erasedLogs().sort((one, other) => one - other);
    return {
      compactions: [...this.#compactions.values()].sort((one, other) => one.log - other.log),
      erasures: (this.#captured ??= logs.flatMap((log) => this.#erasures.get(log)?.list() ?? [])),
      ...(this.#wipes && { wipes: this.#wipes }),
    };
  }

  dropLog(log: number): void {
    this.#compactions.delete(log);
    this.#pending.delete(log);
    this.unfinishedCount -= this.unfinishedCountOf(log);
    this.#counts.delete(log);
    this.#firsts.delete(log);
    if (this.#erasures.delete(log)) this.#captured = undefined;
    this.onChange?.(log);
  }
}

/** Hashes a key to 52 bits. A CRC-32 would probably have a collision among 100 000 keys. */
function digestOf(key: string | Uint8Array): number {
  return crc32(key) * 2 ** 20 + (crc32(Buffer.from(key).reverse()) >>> 12);
}
