/**
 * The key indexes of a node's logs (storage/keys/key-index.ts): which logs have an index, and when
 * each index is opened, extended and closed.
 *
 * An index is built in the background, and never delays an append. It stays open as long as its log
 * has `keys` enabled, so that no record is read twice. All indexes share limits on memory and on
 * open files.
 */
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { Semaphore } from "../../common/semaphore.ts";
import type { WorkBudget } from "../../common/work-budget.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Logger } from "../../observability/logger.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { KeyIndex } from "../../storage/keys/key-index.ts";
import { OpenRuns } from "../../storage/keys/key-run.ts";
import type { KeyWidth } from "../../storage/keys/key-width.ts";
import type { Background, Task } from "../background.ts";
import { FallbackKeyIndexes } from "./fallback-key-indexes.ts";
import { NewestRecords } from "./newest-records.ts";

export interface KeyIndexesParts {
  readonly disk: Disk;
  readonly logs: Pick<
    CommitLogs,
    | "has"
    | "at"
    | "boundsOf"
    | "stateOf"
    | "generationOf"
    | "localOffsetOf"
    | "onRecords"
    | "onRewritten"
    | "replacedCount"
  >;
  readonly clock: Clock;
  readonly background: Background;
  readonly budget: WorkBudget;
  readonly logger: Pick<Logger, "warn">;
  /** Numbers of the logs that keep an index by key; 0 is the default log. */
  readonly kept: () => readonly number[];
  readonly keeps: (log: number) => boolean;
  readonly widthOf: (log: number) => KeyWidth;
  readonly options: { readonly recentKeysMax: number; readonly newestRecordBytes: number };
}

/** The directory of all indexes. */
export const keysDirectory = "keys";

/** How often to look for indexes that have to be built, closed or deleted. */
const intervalMs = 1000;
/** How long to wait after a fault, such as a full disk. */
const retryMs = 10_000;
/** An index closes its files if it hasn't been used for this long. */
const restMs = 60_000;
/** All indexes together keep this many times `recentKeysMax` keys in memory. */
const memoryFactor = 8;
/** Maximum number of open files of all indexes, apart from those that are being read. */
const openRunsMax = 256;
/**
 * An index is reported as building once it lags by this many records, or by `#memoryMax` if that is
 * less. A smaller lag lasts only a moment.
 */
const buildingCountMin = 100_000;
/**
 * An index purges its rows for removed records once its log has had no rewrite for `pause` ms, or
 * after `most` ms at the latest.
 */
const purgeMs = { pause: 5000, most: 10 * 60_000 };

/** How many indexes may be built from the bucket at once, and how many may be purged. */
const coldMax = 4;

interface Opened {
  readonly index: KeyIndex;
  usedMs: number;
}

export class KeyIndexes {
  readonly later: FallbackKeyIndexes;
  readonly newest: NewestRecords;
  readonly #parts: KeyIndexesParts;
  /**
   * Tracks failures: by log number for an index that is catching up, and by name for other work.
   */
  readonly #task: Task;
  readonly #opened = new Map<number, Opened>();
  readonly #openRuns = new OpenRuns(openRunsMax);
  /** Allows two merges at once, so that a long one doesn't block the short ones of other logs. */
  readonly #merges = new Semaphore({ placesMax: 2, waitingMax: Infinity });
  /** About how many keys all indexes have in memory. */
  #memoryCount = 0;
  #shrinking: Promise<void> | undefined;
  readonly #opening = new Map<number, Promise<KeyIndex>>();
  /** Logs whose index had all records after their last append. */
  readonly #complete = new Set<number>();
  /** Logs whose index may have files. Undefined until the directory has been read. */
  #stored: Set<number> | undefined;
  /** For each log whose index may have rows of removed records: since when, and when to purge. */
  readonly #stale = new Map<number, { readonly sinceMs: number; readonly dueMs: number }>();
  #replacedCount = 0;
  #purging: Promise<void> | undefined;
  /**
   * Work that may be waiting for the bucket, by log. It blocks no other work, and never rejects.
   */
  readonly #cold = {
    follows: new Map<number, Promise<void>>(),
    purges: new Map<number, Promise<void>>(),
  };
  /** The last call of `#dropUnkept`. */
  #dropping: Promise<unknown> | undefined;
  /** The index that is being closed or deleted. Its log may want a new one meanwhile. */
  #removal: { readonly log: number; readonly done: Promise<void> } | undefined;
  #running: Promise<void> | undefined;
  readonly #closing = new AbortController();

  constructor(parts: KeyIndexesParts) {
    this.#parts = parts;
    this.#task = parts.background.task({
      name: "indexing by key",
      signal: this.#closing.signal,
      onFailure: ({ message }) => parts.logger.warn({ error: message }, "key-index-fault"),
    });
    const { disk, logs } = parts;
    this.newest = new NewestRecords(logs, parts.options.newestRecordBytes);
    this.later = new FallbackKeyIndexes({
      disk,
      segmentsOf: (log) => (logs.has(log) ? logs.stateOf(log).segments : []),
      open: async (...asked) => this.#openIn(...asked),
    });
  }

  start(): void {
    this.#parts.logs.onRecords((log, batch) => {
      this.#added(log, batch);
      if (this.#parts.keeps(log)) this.newest.add(log, batch);
    });
    this.#parts.logs.onRewritten(({ log }) => this.#purgeLater(log));
    this.#running = this.#task.periodic({ intervalMs }, async () => this.#check());
  }

  #purgeLater(log: number): void {
    if (!this.#parts.keeps(log)) return;
    const nowMs = this.#parts.clock.now();
    const { sinceMs = nowMs } = this.#stale.get(log) ?? {};
    this.#stale.set(log, {
      sinceMs,
      dueMs: Math.min(nowMs + purgeMs.pause, sinceMs + purgeMs.most),
    });
  }

  /** Never rejects. */
  async #purgeDue(): Promise<void> {
    const { logs, clock } = this.#parts;
    // A snapshot may have brought rewritten segments.
    if (this.#replacedCount !== logs.replacedCount) {
      for (const log of this.#opened.keys()) if (this.#isRewritten(log)) this.#purgeLater(log);
    }
    this.#replacedCount = logs.replacedCount;
    for (const [log, { dueMs }] of [...this.#stale]) {
      if (dueMs > clock.now()) continue;
      if (this.#isEvicted(log, 0)) startAside(this.#cold.purges, log, async () => this.#purge(log));
      else await this.#purge(log);
    }
  }

  /** Never rejects. */
  async #purge(log: number): Promise<void> {
    this.#stale.delete(log);
    try {
      if (this.#parts.keeps(log)) await (await this.open(log)).purge();
      this.#task.succeeded(`purge ${log}`);
    } catch (error) {
      this.#task.failed(error, `purge ${log}`);
      this.#purgeLater(log);
    }
  }

  /** True if the log has evicted records from this offset on. */
  #isEvicted(log: number, offset: number): boolean {
    const { logs } = this.#parts;
    if (!logs.has(log)) return false;
    return Math.max(offset, logs.boundsOf(log).startOffset) < logs.localOffsetOf(log);
  }

  #isRewritten(log: number): boolean {
    const { logs } = this.#parts;
    return logs.has(log) && logs.generationOf(log) > 0;
  }

  /**
   * Durably deletes the indexes that are no longer needed, and purges removed records from the
   * indexes of `erasedLogs`.
   *
   * @throws DiskError, DamageError, ProglogError
   */
  async wipe(erasedLogs: readonly number[]): Promise<void> {
    const { disk, keeps } = this.#parts;
    this.newest.clear();
    for (const log of erasedLogs) if (keeps(log)) await (await this.open(log)).purge(true);
    await this.later.clearUnless((log) => keeps(log) && !erasedLogs.includes(log));
    await this.#dropUnkept();
    const stored = new Set((await disk.list(keysDirectory)).map(Number));
    for (const log of erasedLogs) if (stored.has(log)) await disk.syncDirectory(directoryOf(log));
    if ((await disk.list("")).includes(keysDirectory)) await disk.syncDirectory(keysDirectory);
  }

  /** Closes and deletes the indexes that no log keeps any more. @returns The other stored ones. */
  async #dropUnkept(): Promise<Set<number>> {
    const { disk, keeps } = this.#parts;
    const removing = async (log: number, done: Promise<void>): Promise<void> => {
      this.#removal = { log, done };
      await done.finally(() => (this.#removal = undefined));
    };
    const drop = async (): Promise<Set<number>> => {
      const stored = (this.#stored ??= new Set((await disk.list(keysDirectory)).map(Number)));
      for (const [log, opening] of this.#opening) {
        if (!keeps(log)) await opening.catch(() => undefined);
      }
      for (const [log, { index }] of this.#opened) {
        // The width changes if `keys` is turned off and on again. The index is then built again.
        if (keeps(log) && index.width === this.#parts.widthOf(log)) continue;
        this.#opened.delete(log);
        await removing(log, index.close());
        stored.add(log);
      }
      for (const log of stored) {
        if (keeps(log) || this.#opened.has(log)) continue;
        await removing(log, disk.removeTree(directoryOf(log)));
        stored.delete(log);
        this.#complete.delete(log);
      }
      return stored;
    };
    const dropping = Promise.resolve(this.#dropping).then(drop, drop);
    this.#dropping = dropping;
    return dropping;
  }

  /**
   * Completes the indexes that lack records, one after the other, closes the files of idle ones,
   * and deletes those whose log no longer keeps an index.
   */
  async #check(): Promise<void> {
    // An index doesn't report when it recovers, so forget the failures that haven't recurred.
    this.#task.forget((part) =>
      typeof part === "number"
        ? !this.#parts.keeps(part) || !this.#isLacking(part)
        : !this.#task.hasFailedWithin(2 * restMs, part),
    );
    const stored = await this.#dropUnkept();
    await this.later.clearUnless((log) => this.#opened.get(log)?.index.isStuck === true);
    const nowMs = this.#parts.clock.now();
    for (const opened of this.#opened.values()) {
      if (opened.index.bytes > 0) await opened.index.removeTrimmed();
      if (nowMs - opened.usedMs < restMs) continue;
      opened.usedMs = nowMs;
      // A merge that has failed is tried again.
      opened.index.merge();
      await opened.index.rest();
    }
    this.#purging ??= this.#purgeDue().finally(() => {
      this.#purging = undefined;
    });
    // After startup, an index must be opened to find out how far behind it is.
    for (const log of stored) {
      const isDue = !this.#opened.has(log) && !this.#task.hasFailedWithin(retryMs, log);
      if (isDue) await this.open(log).catch((error: unknown) => this.#task.failed(error, log));
    }
    await this.#shrink();
    // The short ones first, so that they don't wait for an index that takes minutes.
    const lacking = this.#parts.kept().filter((log) => this.#isLacking(log));
    const lags = new Map(lacking.map((log) => [log, this.#lagOf(log)]));
    for (const [log, lag] of [...lags].sort(([, one], [, other]) => one - other)) {
      if (this.#task.isStopped || this.#memoryCount > 2 * this.#memoryMax) return;
      if (this.#task.hasFailedWithin(retryMs, log)) continue;
      const complete = async (): Promise<void> => {
        await this.#catchUpLog(log);
        this.#memoryCount += Math.min(lag, this.#parts.options.recentKeysMax);
        if (this.#memoryCount > this.#memoryMax) await this.#shrink();
      };
      const { follows } = this.#cold;
      const isCold = follows.has(log) || this.#isEvicted(log, this.#opened.get(log)?.index.to ?? 0);
      if (isCold) startAside(follows, log, complete);
      else await complete();
    }
  }

  #isLacking(log: number): boolean {
    return !this.#complete.has(log) || this.#lagOf(log) > 0;
  }

  get #memoryMax(): number {
    return memoryFactor * this.#parts.options.recentKeysMax;
  }

  /** If the indexes have too many keys in memory, the largest ones write theirs. Never rejects. */
  async #shrink(): Promise<void> {
    if (this.#task.hasFailedWithin(retryMs, "memory")) return;
    this.#shrinking ??= this.#writeLargest()
      .then(
        () => this.#task.succeeded("memory"),
        (error: unknown) => this.#task.failed(error, "memory"),
      )
      .finally(() => {
        this.#shrinking = undefined;
      });
    await this.#shrinking;
  }

  async #writeLargest(): Promise<void> {
    const indexes = Array.from(this.#opened.values(), ({ index }) => index);
    const count = (): number => indexes.reduce((sum, index) => sum + index.memoryCount, 0);
    this.#memoryCount = count();
    const wanted = this.#memoryMax * 0.75;
    if (this.#memoryCount <= wanted) return;
    for (const index of indexes.sort((one, other) => other.memoryCount - one.memoryCount)) {
      if (this.#memoryCount <= wanted || this.#task.isStopped) break;
      const { memoryCount } = index;
      await index.shrink();
      this.#memoryCount -= memoryCount;
    }
    this.#memoryCount = count();
  }

  /** The number of records that a log's index lacks. May overestimate until the index is open. */
  #lagOf(log: number): number {
    const { logs } = this.#parts;
    if (!logs.has(log)) return 0;
    const { startOffset, endOffset } = logs.boundsOf(log);
    return endOffset - Math.max(startOffset, this.#opened.get(log)?.index.to ?? 0);
  }

  /** Size of the files of a log's index. After a start, it's 0 until the index has been opened. */
  bytesOf(log: number): number {
    return this.#opened.get(log)?.index.bytes ?? 0;
  }

  /** How far a log's index has come, if it is still being built. */
  indexedOffset(log: number): number | undefined {
    // Just after a start, nobody knows yet what the files of an index cover.
    const isUnknown = !this.#opened.has(log) && this.#stored?.has(log) !== false;
    const lag = isUnknown || !this.#parts.keeps(log) ? 0 : this.#lagOf(log);
    const countMin = Math.min(buildingCountMin, this.#memoryMax);
    return lag < countMin ? undefined : this.#parts.logs.boundsOf(log).endOffset - lag;
  }

  /** The indexes that are still being built, and how many records each lacks. */
  building(): { readonly log: number; readonly lag: number }[] {
    const logs = this.#parts.kept().filter((log) => this.indexedOffset(log) !== undefined);
    return logs.map((log) => ({ log, lag: this.#lagOf(log) }));
  }

  async #catchUpLog(log: number): Promise<void> {
    try {
      await (await this.open(log)).catchUp();
      this.#complete.add(log);
      this.#task.succeeded(log);
    } catch (error) {
      this.#task.failed(error, log);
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
    if (this.#task.isStopped) throw new ProglogError("unavailable", "The node is stopping.");
    try {
      if (this.#removal?.log === log) await this.#removal.done;
      const index = await this.#openIn(log, directoryOf(log), () => 0);
      this.#opened.set(log, { index, usedMs: this.#parts.clock.now() });
      if (this.#isRewritten(log)) this.#purgeLater(log);
      return index;
    } finally {
      this.#opening.delete(log);
    }
  }

  async #openIn(log: number, directory: string, from: () => number): Promise<KeyIndex> {
    const { disk, logs } = this.#parts;
    return KeyIndex.open({
      disk,
      open: this.#openRuns,
      merges: this.#merges,
      directory,
      width: this.#parts.widthOf(log),
      log: {
        get startOffset() {
          return logs.has(log) ? Math.max(from(), logs.boundsOf(log).startOffset) : 0;
        },
        get endOffset() {
          return logs.has(log) ? logs.boundsOf(log).endOffset : 0;
        },
        get generation() {
          return logs.has(log) ? logs.generationOf(log) : 0;
        },
        get segments() {
          return logs.has(log) ? logs.stateOf(log).segments : [];
        },
        read: async (offset, bytesMax) => logs.at(log).read(offset, bytesMax),
        evicted: {
          at: (offset) =>
            this.#isEvicted(log, offset) ? logs.at(log).evicted.at(offset) : undefined,
          readKeys: async (ref, range) =>
            logs.has(log) ? logs.at(log).evicted.readKeys(ref, range) : undefined,
        },
      },
      recentMax: this.#parts.options.recentKeysMax,
      budget: this.#parts.budget,
      onFault: (error) => this.#task.failed(error, `files ${log}`),
    });
  }

  /** Called for all records that are appended to any log. */
  #added(log: number, batch: RecordBatch): void {
    const opened = this.#opened.get(log);
    if (opened === undefined) {
      // The index of a new log starts at once, while the records are still in memory.
      if (batch.offset === 0 && this.#parts.keeps(log)) void this.#catchUpLog(log);
      return;
    }
    const { index } = opened;
    opened.usedMs = this.#parts.clock.now();
    // If the disk can't keep up, the records are indexed later.
    if (this.#memoryCount > 2 * this.#memoryMax) return;
    index.add(batch);
    // An index that was incomplete before is already catching up, or waits after a fault.
    if (index.to < batch.offset + batch.count && this.#complete.delete(log))
      void this.#catchUpLog(log);
    this.#memoryCount += batch.count;
    if (this.#memoryCount > this.#memoryMax) void this.#shrink();
  }

  async close(): Promise<void> {
    this.#closing.abort(new Error("the node is stopping"));
    await Promise.allSettled(this.#opening.values());
    await Promise.all(Array.from(this.#opened.values(), async ({ index }) => index.close()));
    await this.#running;
    await this.later.close();
    await this.#shrinking;
    await this.#purging;
    await Promise.all([...this.#cold.follows.values(), ...this.#cold.purges.values()]);
  }
}

/**
 * Starts background work for a log, unless it's already running or the concurrency limit is
 * reached. In that case, the next check tries again.
 */
function startAside(running: Map<number, Promise<void>>, log: number, work: () => Promise<void>) {
  if (running.has(log) || running.size >= coldMax) return;
  running.set(
    log,
    work().finally(() => running.delete(log)),
  );
}

function directoryOf(log: number): string {
  return `${keysDirectory}/${String(log).padStart(10, "0")}`;
}
