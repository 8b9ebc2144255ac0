/**
 * The key indexes of a node's logs (storage/keys/key-index.ts): which logs have an index, and when
 * each index is opened, extended and closed.
 *
 * An index is built in the background, and never delays an append. An index that nobody uses takes
 * no memory.
 */
import { setRoutineTimer } from "../common/clock.js";
import type { Clock, Timer } from "../common/clock.js";
import { ProglogError } from "../common/errors.js";
import type { WorkBudget } from "../common/work-budget.js";
import type { RecordBatch } from "../common/record.js";
import type { Logger } from "../observability/logger.js";
import type { CommitLogs } from "../storage/commit-log/commit-logs.js";
import type { Disk } from "../storage/disk/disk.js";
import { KeyIndex } from "../storage/keys/key-index.js";

export interface KeyIndexesParts {
  readonly disk: Disk;
  readonly logs: Pick<CommitLogs, "has" | "at" | "default" | "onRecords">;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  readonly logger: Pick<Logger, "warn">;
  /** Numbers of the logs that keep an index by key; 0 is the default log. */
  readonly kept: () => readonly number[];
  readonly options: { readonly recentKeysMax: number };
}

/** The directory of all indexes. */
export const keysDirectory = "keys";

/** How often to look for indexes that have to be built, closed or deleted. */
const lookMs = 1000;
/** How long to wait after a fault, such as a full disk. */
const retryMs = 10_000;
/** An index is closed if it hasn't been used for this long. */
const restMs = 60_000;
/** Maximum number of keys that all indexes keep in memory before they write some to disk. */
const memoryMax = 256 * 1024;

/** Maximum number of indexes that stay open, each with a few files. */
const openedMax = 100;

interface Opened {
  readonly index: KeyIndex;
  usedMs: number;
}

export class KeyIndexes {
  readonly #parts: KeyIndexesParts;
  readonly #opened = new Map<number, Opened>();
  readonly #opening = new Map<number, Promise<KeyIndex>>();
  /** Logs whose index is known to have all records, whether it's open or closed. */
  readonly #complete = new Set<number>();
  /** Logs whose index may have files. Undefined until the directory has been read. */
  #stored: Set<number> | undefined;
  /** When to try again to complete an index, after a fault. */
  readonly #retryMs = new Map<number, number>();
  #timer: Timer | undefined;
  #looking: Promise<void> | undefined;
  #isClosed = false;

  constructor(parts: KeyIndexesParts) {
    this.#parts = parts;
  }

  start(): void {
    this.#parts.logs.onRecords((log, batch) => {
      this.#added(log, batch);
    });
    this.#lookLater();
  }

  #lookLater(): void {
    if (this.#isClosed) return;
    this.#timer = setRoutineTimer(this.#parts.clock, lookMs, () => {
      this.#looking = this.#look()
        .catch((error: unknown) => {
          this.#warn(error);
        })
        .finally(() => {
          this.#lookLater();
        });
    });
  }

  #warn(error: unknown): void {
    if (!this.#isClosed)
      this.#parts.logger.warn({ error: (error as Error).message }, "key-index-fault");
  }

  /**
   * Completes the indexes that lack records, one after the other, closes unused ones, and deletes
   * those whose log no longer keeps an index.
   */
  async #look(): Promise<void> {
    const { disk } = this.#parts;
    this.#stored ??= new Set((await disk.list(keysDirectory)).map(Number));
    const stored = this.#stored;
    const kept = new Set(this.#parts.kept());
    const nowMs = this.#parts.clock.now();
    for (const [log, { index, usedMs }] of this.#opened) {
      const isUsed = kept.has(log) && nowMs - usedMs < restMs && this.#opened.size <= openedMax;
      if (isUsed) continue;
      this.#opened.delete(log);
      await index.close();
      stored.add(log);
    }
    for (const log of stored) {
      if (kept.has(log) || this.#opened.has(log)) continue;
      await disk.removeTree(directoryOf(log));
      stored.delete(log);
      this.#complete.delete(log);
    }
    for (const log of kept) {
      if (this.#isClosed) return;
      const isDue = !this.#complete.has(log) && nowMs >= (this.#retryMs.get(log) ?? 0);
      if (isDue) await this.#follow(log);
    }
  }

  async #follow(log: number): Promise<void> {
    try {
      await (await this.open(log)).follow();
      this.#complete.add(log);
      this.#retryMs.delete(log);
    } catch (error) {
      this.#warn(error);
      this.#retryMs.set(log, this.#parts.clock.now() + retryMs);
    }
  }

  /**
   * The index of a log that keeps one. It may still lack the newest records.
   *
   * @throws DiskError, DamageError
   */
  async open(log: number): Promise<KeyIndex> {
    const opened = this.#opened.get(log);
    if (opened !== undefined) {
      opened.usedMs = this.#parts.clock.now();
      return opened.index;
    }
    const opening = this.#opening.get(log) ?? this.#open(log);
    this.#opening.set(log, opening);
    return opening;
  }

  /** The index of a log, if it's open. */
  find(log: number): KeyIndex | undefined {
    const opened = this.#opened.get(log);
    if (opened !== undefined) opened.usedMs = this.#parts.clock.now();
    return opened?.index;
  }

  async #open(log: number): Promise<KeyIndex> {
    if (this.#isClosed) throw new ProglogError("unavailable", "The node is stopping.");
    const { disk, logs } = this.#parts;
    try {
      const index = await KeyIndex.open({
        disk,
        directory: directoryOf(log),
        log: {
          get startOffset() {
            return logs.has(log) ? logs.at(log).startOffset : 0;
          },
          get endOffset() {
            return logs.has(log) ? logs.at(log).endOffset : 0;
          },
          read: async (offset, bytesMax) => logs.at(log).read(offset, bytesMax),
        },
        recentMax: this.#parts.options.recentKeysMax,
        lane: this.#parts.budget.lane("key-indexes"),
        onFault: (error) => {
          this.#warn(error);
        },
      });
      this.#opened.set(log, { index, usedMs: this.#parts.clock.now() });
      return index;
    } finally {
      this.#opening.delete(log);
    }
  }

  /** Called for all records that are appended to any log. */
  #added(log: number, batch: RecordBatch): void {
    const opened = this.#opened.get(log);
    if (opened === undefined) {
      this.#complete.delete(log);
      return;
    }
    const { index } = opened;
    opened.usedMs = this.#parts.clock.now();
    index.add(batch);
    // An index that was incomplete before is already catching up, or waits after a fault.
    if (index.to < batch.offset + batch.count && this.#complete.delete(log)) void this.#follow(log);
    if (index.memoryCount > memoryMax / this.#opened.size) {
      index.shrink().catch((error: unknown) => {
        this.#warn(error);
      });
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    await Promise.allSettled(this.#opening.values());
    await Promise.all(Array.from(this.#opened.values(), async ({ index }) => index.close()));
    await this.#looking;
  }
}

function directoryOf(log: number): string {
  return `${keysDirectory}/${String(log).padStart(10, "0")}`;
}
