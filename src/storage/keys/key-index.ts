/**
 * One log's index by key, which maps each key to the offsets of its records.
 *
 * The keys of the newest records are in memory. When there are enough keys, they are written to a
 * sorted file, called a run. Runs are merged, so that there are never many runs.
 * The index is derived from the log: whatever is missing or damaged is read from the log again.
 * Rows of removed records stay until `purge`, so a row only says where to look.
 *
 * Invariant: the runs and the keys in memory cover consecutive offsets, up to `to`.
 */
import type { KeyMatch } from "../../common/api/keys/keys.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Semaphore } from "../../common/semaphore.ts";
import type { WorkBudget } from "../../common/work-budget.ts";
import { eachKeySpan, isHole, rawKeyOf, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { DamageError } from "../damage.ts";
import { DiskError, removeIfThere } from "../disk/disk.ts";
import { EvictedKeys } from "./evicted-keys.ts";
import { mergedRows } from "./key-rows.ts";
import type { KeyRow, KeyRows, KeyWalk } from "./key-rows.ts";
import { KeyRun } from "./key-run.ts";
import type { RunFiles } from "./key-run.ts";
import { mergeable, nextSequence, openRuns, runName } from "./key-runs.ts";
import type { IndexedLog } from "./key-runs.ts";
import { firstKeys, hashedKeys } from "./key-walks.ts";
import type { WalkedParts } from "./key-walks.ts";
import type { KeyWidth } from "./key-width.ts";
import { holesIn, liveRows, logReplaced, rewrittenSince } from "./live-rows.ts";
import type { Covered } from "./live-rows.ts";
import { RecentKeys } from "./recent-keys.ts";
import type { MarkedRange } from "./run-file.ts";

export interface KeyIndexParts extends RunFiles {
  readonly directory: string;
  readonly log: IndexedLog;
  /** Called for damage and failed writes. These faults only cost time: no data is lost. */
  readonly onFault: (error: Error) => void;
  /** Maximum number of records whose keys are in memory only. */
  readonly recentMax: number;
  readonly budget: WorkBudget;
  /** Shared by all indexes of a node. */
  readonly merges: Pick<Semaphore, "run">;
}

/** Matching records in a range of offsets. */
export interface KeyMatches {
  /**
   * Ascending, including offsets that have been trimmed. Undefined if the whole range must be read:
   * because that is faster, or because the index has dropped the range after a trim.
   */
  readonly offsets: readonly number[] | undefined;
  /** Everything before this offset was looked at. */
  readonly to: number;
}

/**
 * Even if few records have keys, the keys in memory are written once they cover
 * `sparseFactor * recentMax` records.
 */
const sparseFactor = 32;
const readBytes = 256 * 1024;
/**
 * A merge reads this much of all its runs together. Each read takes a turn of the event loop, so
 * with small ones, merges would fall behind on a busy node.
 */
const mergeBytes = 8 * 1024 * 1024;
/** Maximum number of keys whose last offset is cached after a look-up on disk. */
const learntMax = 16 * 1024;
/** Maximum number of offsets that `find` returns. */
const matchesMax = 4096;
/** Maximum number of records that are indexed at once. */
const sliceCount = 4096;
/** The cost of adding or sorting a row, in the units of `WorkBudget`. */
const rowWork = 1 / 8;
/** The cost of hashing a long key. */
const hashWork = 1 / 2;
/** The cost of merging and writing a byte of rows. */
const byteWork = 1 / 1024;
/** The cost of reading a page of a run. */
const pageWork = 10;
/** Reading a record from the log costs about as much as comparing this many keys in memory. */
const keysPerRecord = 64;

function addWork({ count, records }: RecordBatch, width: KeyWidth): number {
  let work = count * rowWork;
  eachKeySpan(records, (start, end) => {
    if (end - start > width.wholeBytesMax) work += hashWork;
  });
  return work;
}

export class KeyIndex {
  readonly width: KeyWidth;
  readonly #parts: KeyIndexParts;
  /** Oldest first. Never changed in place. */
  #runs: readonly KeyRun[];
  #sequence: number;
  /** Keys that are being written as a run. */
  #leaving: RecentKeys | undefined;
  #recent: RecentKeys;
  /** The last offset of each key that `learnLast` has looked up on disk. */
  readonly #learnt = new Map<string, number | null>();
  #writing: Promise<void> | undefined;
  #merging: Promise<void> | undefined;
  #catchingUp: Promise<void> | undefined;
  /** The last call of `purge`. It never rejects. No merge starts meanwhile. */
  #purging: Promise<void> | undefined;
  /** Callers of `reach`, with the offsets that they wait for. */
  readonly #reaching = new Map<() => void, number>();
  readonly #closing = new AbortController();
  readonly #evictedKeys: EvictedKeys;
  /** The offset at which `catchUp` has last failed to read the log. */
  #stuckOffset: number | undefined;

  /**
   * Opens the index, or starts a new one. `catchUp` then adds the records that aren't indexed yet.
   *
   * @throws DiskError; DamageError if the log is damaged where a run ends.
   */
  static async open(parts: KeyIndexParts): Promise<KeyIndex> {
    const index = new KeyIndex(parts, await openRuns(parts, parts.directory, parts.log));
    // A stop may have interrupted the merges.
    index.merge();
    return index;
  }

  private constructor(parts: KeyIndexParts, runs: readonly KeyRun[]) {
    this.#parts = parts;
    this.width = parts.width;
    this.#evictedKeys = new EvictedKeys(parts, this.#closing.signal);
    this.#runs = runs;
    this.#sequence = nextSequence(runs);
    this.#recent = new RecentKeys(runs.at(-1)?.to ?? parts.log.startOffset, this.width);
  }

  /** All records before this offset are indexed. */
  get to(): number {
    return this.#recent.to;
  }

  /** True if the next records were damaged at the last try, or their object couldn't be read. */
  get isStuck(): boolean {
    return this.#stuckOffset === this.to && !this.#closing.signal.aborted;
  }

  /** Size of the files, except for those that are still being written. */
  get bytes(): number {
    return this.#runs.reduce((sum, run) => sum + run.fileBytes, 0);
  }

  /** Number of keys in memory, as `RecentKeys` counts them. */
  get memoryCount(): number {
    return this.#recent.memoryCount + (this.#leaving?.memoryCount ?? 0) + this.#learnt.size;
  }

  /** Closes the files until they are needed, and deletes those of trimmed records. */
  async rest(): Promise<void> {
    this.#learnt.clear();
    await this.removeTrimmed();
    for (const run of this.#runs) await run.release();
  }

  /** Frees most of the memory. @throws DiskError */
  async shrink(): Promise<void> {
    this.#learnt.clear();
    await this.write();
  }

  /**
   * Adds records that were appended just now. If earlier records are missing, or if the work would
   * make this turn of the event loop too long, it adds nothing, and `catchUp` adds them all.
   */
  add(batch: RecordBatch): void {
    const isNext = batch.offset === this.to && batch.count <= sliceCount;
    const lane = this.#parts.budget.lane("key-indexes");
    if (isNext && lane.takeNow(addWork(batch, this.width))) this.#add(batch);
  }

  #add(batch: RecordBatch): void {
    this.#extend(batch.offset, (recent) => recent.add(batch));
  }

  /** Adds keys if they come next, and if there is room. */
  #extend(from: number, add: (recent: RecentKeys) => void): void {
    if (from !== this.to || this.#isFull) return;
    if (this.#recent.from === this.to) this.#recent.generation = this.#parts.log.generation;
    add(this.#recent);
    for (const [reached, offset] of this.#reaching) if (offset <= this.to) reached();
    if (this.#isFull) this.write().catch((error: unknown) => this.#report(error));
  }

  get #isFull(): boolean {
    const { from, to, memoryCount } = this.#recent;
    const { recentMax } = this.#parts;
    return memoryCount >= recentMax || to - from >= sparseFactor * recentMax;
  }

  /** Indexes everything up to the end of the log. @throws DiskError, DamageError */
  async catchUp(): Promise<void> {
    this.#catchingUp ??= this.#indexToEnd().finally(() => {
      this.#catchingUp = undefined;
    });
    await this.#catchingUp;
  }

  /**
   * Like `catchUp`, but it ends at an offset, even if the log keeps growing. It may end too early,
   * so the caller must check `to`.
   *
   * @throws ProglogError `unavailable` if the log doesn't reach the offset any more, or if the
   *   disk is full.
   */
  async reach(offset: number): Promise<void> {
    if (offset > this.#parts.log.endOffset) throw logReplaced();
    let reached = (): void => undefined;
    try {
      await new Promise<void>((resolve, reject) => {
        reached = resolve;
        this.#reaching.set(reached, offset);
        this.catchUp().then(resolve, reject);
      });
    } catch (cause) {
      if (!(cause instanceof DiskError) || cause.fault !== "full") throw cause;
      const detail =
        "This node's disk is full, so it can't update the log's key index. Free some disk space.";
      throw new ProglogError("unavailable", detail, { cause });
    } finally {
      this.#reaching.delete(reached);
    }
  }

  async #indexToEnd(): Promise<void> {
    const { log } = this.#parts;
    while (this.to < log.endOffset) {
      this.#refuseClosed();
      if (this.to < log.startOffset) await this.#startAgain(log.startOffset);
      else if (this.#isFull) await this.write();
      else await this.#addFromLog();
    }
  }

  async #addFromLog(): Promise<void> {
    try {
      if (!(await this.#addEvictedKeys())) await this.#addNext();
    } catch (error) {
      const isOfBucket =
        error instanceof ProglogError && this.#parts.log.evicted?.at(this.to) !== undefined;
      if (isOfBucket || error instanceof DamageError) this.#stuckOffset = this.to;
      throw error;
    }
  }

  /** Adds the rest of an evicted segment from its stored keys. @returns False if it has none. */
  async #addEvictedKeys(): Promise<boolean> {
    const { log, budget } = this.#parts;
    const [{ generation }, start] = [log, this.to];
    let from = start;
    for await (const keys of this.#evictedKeys.keysFrom(start)) {
      await budget.lane("key-indexes").take((1 + keys.rows.length) * 2 * rowWork);
      this.#refuseClosed();
      if (this.#isFull) await this.write();
      if (log.generation !== generation || this.to !== from) return true;
      this.#extend(from, (recent) => recent.addNoted(keys));
      from = keys.to;
    }
    // The log may have been trimmed, rewritten or deleted meanwhile.
    const isHeld = start >= log.startOffset && start < log.endOffset;
    return from > start || log.generation !== generation || !isHeld;
  }

  async #addNext(): Promise<void> {
    const { log, budget } = this.#parts;
    const { generation } = log;
    for (const batch of await this.#evictedKeys.read(this.to, readBytes)) {
      for (const slice of slicesOf(batch, sliceCount)) {
        const turn = budget
          .lane("key-indexes")
          .take(isHole(slice) ? rowWork : addWork(slice, this.width));
        if (turn !== undefined) await turn;
        this.#refuseClosed();
        if (this.#isFull) await this.write();
        // Some of these records may have been removed since they were read.
        if (log.generation !== generation) return;
        this.#add(slice);
      }
    }
  }

  #refuseClosed(): void {
    this.#closing.signal.throwIfAborted();
  }

  /** Passes rows on, a few in each turn. @param sortedCount Rows to sort before the first part. */
  async *#inTurns(rows: KeyRows, sortedCount: number): AsyncGenerator<Buffer> {
    // In a lane of its own, so that new records needn't wait.
    const lane = this.#parts.budget.lane("key-merges");
    await lane.take(sortedCount * rowWork);
    for await (const part of rows) {
      await lane.take(part.length * byteWork);
      this.#refuseClosed();
      yield part;
    }
  }

  /** Drops what is indexed from an offset on. */
  async #startAgain(from: number): Promise<void> {
    this.#stuckOffset = undefined;
    await this.#writing?.catch(() => undefined);
    const { startOffset } = this.#parts.log;
    const kept = this.#runs.filter(({ to }) => to <= from && from > startOffset);
    const dropped = this.#runs.filter((run) => !kept.includes(run));
    this.#runs = kept;
    this.#leaving = undefined;
    this.#recent = new RecentKeys(kept.at(-1)?.to ?? startOffset, this.width);
    await this.#remove(dropped);
  }

  async #remove(runs: readonly KeyRun[]): Promise<void> {
    for (const run of runs) {
      await run.close();
      await removeIfThere(this.#parts.disk, run.path);
    }
  }

  /** Writes the keys in memory as a run. @throws DiskError */
  async write(): Promise<void> {
    this.#writing ??= this.#write().finally(() => {
      this.#writing = undefined;
    });
    await this.#writing;
  }

  async #write(): Promise<void> {
    if (this.#leaving === undefined) {
      if (this.#recent.to === this.#recent.from) return;
      this.#leaving = this.#recent;
      this.#recent = new RecentKeys(this.#leaving.to, this.width);
    }
    const leaving = this.#leaving;
    const run = await this.#makeRun(leaving, this.#inTurns(leaving.rows(), leaving.rowCount));
    // The index has started again from an earlier offset, so this run doesn't come next.
    if (this.#leaving !== leaving) return this.#remove([run]);
    for (const key of this.#learnt.keys()) {
      const last = leaving.offsetsOf(key).at(-1);
      if (last !== undefined) this.#learnt.set(key, last);
    }
    this.#runs = [...this.#runs, run];
    this.#leaving = undefined;
    await this.removeTrimmed();
    this.merge();
  }

  /** Deletes the files that have only trimmed records. @throws DiskError */
  async removeTrimmed(): Promise<void> {
    const { startOffset } = this.#parts.log;
    const trimmed = this.#runs.filter(({ to }) => to <= startOffset);
    if (trimmed.length === 0) return;
    this.#runs = this.#runs.slice(trimmed.length);
    await this.#remove(trimmed);
  }

  /** Merges runs in the background, as long as that is worth it. New runs are written meanwhile. */
  merge(): void {
    if ((this.#merging ?? this.#purging) !== undefined || mergeable(this.#runs).length === 0)
      return;
    const { signal } = this.#closing;
    const mergeSome = async (): Promise<void> => {
      await this.#reading(async (runs) => this.#merge(mergeable(runs)));
    };
    this.#merging = this.#parts.merges.run(signal, mergeSome).then(
      () => {
        this.#merging = undefined;
        this.merge();
      },
      (error: unknown) => {
        this.#merging = undefined;
        this.#report(error);
      },
    );
  }

  #report(error: unknown): void {
    if (!this.#closing.signal.aborted) this.#parts.onFault(error as Error);
  }

  /**
   * Drops the rows of removed records.
   *
   * @param isThorough True to drop those of trimmed records too, so that no file has their keys.
   * @throws DiskError, DamageError, ProglogError
   */
  async purge(isThorough = false): Promise<void> {
    const purging = Promise.resolve(this.#purging).then(async () => this.#purge(isThorough));
    const ending = purging.catch(() => undefined);
    this.#purging = ending;
    await ending;
    if (this.#purging === ending) this.#purging = undefined;
    if (!this.#closing.signal.aborted) this.merge();
    return purging;
  }

  async #purge(isThorough: boolean): Promise<void> {
    // Later rewrites and trims must not keep this call from ending, and must not hide a rewrite.
    const { generation, startOffset, endOffset, segments } = this.#parts.log;
    if (endOffset === 0 && this.to > 0) throw logReplaced();
    const log = { generation, segments: [...segments] };
    const from = isThorough ? startOffset : 0;
    const isStale = (part: Covered): boolean =>
      (part.from < from && part.from < part.to) ||
      (part.generation < generation && rewrittenSince(log, part).length > 0);
    while ([this.#leaving, this.#recent].some((keys) => keys && isStale(keys))) await this.write();
    await this.#merging;
    await this.removeTrimmed();
    this.#learnt.clear();
    for (let run = this.#runs.find(isStale); run !== undefined; run = this.#runs.find(isStale)) {
      const stale = run;
      await this.#reading(async (runs) => runs.includes(stale) && this.#filter(stale));
    }
  }

  async #filter(run: KeyRun): Promise<void> {
    const { log, budget } = this.#parts;
    const lane = budget.lane("key-merges");
    const { bounds, generation } = await holesIn(log, this.#evictedKeys, run, async (work) => {
      await lane.take(work);
      this.#refuseClosed();
    });
    // The holes in what has been trimmed meanwhile are unknown, so all rows there must go.
    const from = Math.max(run.from, log.startOffset);
    await this.removeTrimmed();
    if (!this.#runs.includes(run)) return;
    const rows = this.#inTurns(liveRows(run.allBytes(readBytes), { from, bounds }, lane), 0);
    await this.#replace(
      [run],
      await this.#makeRun({ from, to: run.to, mark: run.mark, generation }, rows),
    );
  }

  async #makeRun(range: MarkedRange & Covered, rows: KeyRows): Promise<KeyRun> {
    const { disk, directory } = this.#parts;
    await disk.makeDirectory(directory);
    const path = `${directory}/${runName(this.#sequence, range.generation)}`;
    this.#sequence += 1;
    try {
      return await KeyRun.write(this.#parts, path, range, rows);
    } catch (error) {
      await removeIfThere(disk, path);
      throw error;
    }
  }

  async #merge(old: readonly KeyRun[]): Promise<void> {
    const [first] = old;
    const last = old.at(-1);
    if (first === undefined || last === undefined) return;
    const { log } = this.#parts;
    const stale = old.filter((run) => rewrittenSince(log, run).length > 0);
    const generation = Math.min(log.generation, ...stale.map((run) => run.generation));
    const merged = await this.#makeRun(
      { from: first.from, to: last.to, mark: last.mark, generation },
      this.#inTurns(mergedRows(old.map((run) => run.allBytes(mergeBytes / old.length))), 0),
    );
    await this.#replace(old, merged);
  }

  async #replace(old: readonly KeyRun[], merged: KeyRun): Promise<void> {
    const [first] = old;
    // Some of the old runs may have been dropped meanwhile.
    const isStillUsed = old.every((run) => this.#runs.includes(run));
    if (isStillUsed) {
      this.#runs = this.#runs.flatMap((run) =>
        run === first ? [merged] : old.includes(run) ? [] : [run],
      );
    }
    await this.#remove(isStillUsed ? old : [merged]);
  }

  /**
   * Finds matching records from the offset `from` on. `from` must be below `to`. For a long prefix,
   * the result may include records that don't match.
   *
   * @throws DiskError
   */
  async find(match: KeyMatch, from: number): Promise<KeyMatches> {
    const found = await this.#reading(async (runs) => {
      // The index can't say that a range has no matches if it no longer covers the range.
      const start = (runs[0] ?? this.#leaving ?? this.#recent).from;
      if (from < start) return { offsets: undefined, to: start };
      return "key" in match
        ? this.#withKey(this.width.indexedKey(rawKeyOf(match.key)), from, runs)
        : this.#withPrefix(rawKeyOf(match.keyPrefix).slice(0, this.width.startBytes), from, runs);
    });
    return found ?? { offsets: [], to: from };
  }

  /**
   * The first offset of a key from `from` on, or Infinity if the index has none.
   *
   * @returns undefined if the index doesn't cover `from`, or was damaged.
   * @throws DiskError
   */
  async firstFrom(rawKey: string, from: number): Promise<number | undefined> {
    await this.#parts.budget.lane("key-merges").take(1 + this.#runs.length * pageWork);
    return this.#reading(async (runs) => {
      if (from < (runs[0] ?? this.#leaving ?? this.#recent).from) return undefined;
      return (
        (await this.#withKey(this.width.indexedKey(rawKey), from, runs)).offsets?.[0] ?? Infinity
      );
    });
  }

  async #withKey(key: string, from: number, runs: readonly KeyRun[]): Promise<KeyMatches> {
    const to = this.to;
    const inMemory = [this.#leaving, this.#recent].flatMap((keys) => {
      const all = keys?.offsetsOf(key) ?? [];
      const first = all.findLastIndex((offset) => offset < from) + 1;
      return all.slice(first, first + matchesMax + 1);
    });
    const onDisk = await Promise.all(
      runs
        .filter((run) => run.to > from)
        .map(async (run) => run.oldest({ key, offset: from }, matchesMax)),
    );
    const offsets = [...onDisk.flat(), ...inMemory];
    return offsets.length <= matchesMax
      ? { offsets, to }
      : { offsets: offsets.slice(0, matchesMax), to: offsets[matchesMax] ?? to };
  }

  /**
   * Searches only the part of the index that covers `from`. That part is sorted by key, so all its
   * matches must be read before they can be sorted by offset.
   */
  async #withPrefix(prefix: string, from: number, runs: readonly KeyRun[]): Promise<KeyMatches> {
    const run = runs.find(({ to }) => to > from);
    if (run === undefined) return this.#withPrefixInMemory(prefix, from);
    const offsets: number[] = [];
    for await (const rows of run.rowsFrom({ key: prefix, offset: 0 })) {
      for (const { key, offset } of rows) if (key.startsWith(prefix)) offsets.push(offset);
      if (offsets.length > matchesMax) return { offsets: undefined, to: run.to };
      const last = rows.at(-1)?.key ?? "";
      if (last > prefix && !last.startsWith(prefix)) break;
    }
    return { offsets: rising(offsets, from), to: run.to };
  }

  #withPrefixInMemory(prefix: string, from: number): KeyMatches {
    const { to } = this;
    // A reader that follows the log asks after every append, so it must not pay for all keys.
    const isShort = (to - from) * keysPerRecord < this.memoryCount;
    if (isShort && from >= this.#parts.log.startOffset) return { offsets: undefined, to };
    const offsets = [this.#leaving, this.#recent]
      .flatMap((keys) => keys?.offsetsWith(prefix) ?? [])
      .filter((offset) => offset >= from);
    return { offsets: offsets.length > matchesMax ? undefined : rising(offsets, from), to };
  }

  /**
   * The offsets of the key's last `count` records in a range, in ascending order.
   *
   * @returns undefined if the index doesn't reach the end of the range, for example after damage.
   * @throws DiskError
   */
  async newest(
    wanted: string,
    count: number,
    { from, to }: { readonly from: number; readonly to: number },
  ): Promise<number[] | undefined> {
    const key = this.width.indexedKey(rawKeyOf(wanted));
    await this.#parts.budget.lane("reads").take(1 + count * rowWork + this.#runs.length * pageWork);
    return this.#reading(async (runs) => {
      if (this.to < to) return undefined;
      let found = [this.#leaving, this.#recent].flatMap((keys) => {
        const all = keys?.offsetsOf(key) ?? [];
        const end = all.findLastIndex((offset) => offset < to) + 1;
        return all.slice(Math.max(0, end - count), end);
      });
      for (const run of runs.toReversed()) {
        if (found.length >= count || run.to <= from) break;
        if (run.from >= to) continue;
        found = [...(await run.newest({ key, offset: to - 1 }, count - found.length)), ...found];
      }
      return found.filter((offset) => offset >= from).slice(-count);
    });
  }

  /**
   * The first `count` keys of a walk, each with its newest offset, which may have been trimmed.
   *
   * @returns undefined as `newest` does.
   * @throws DiskError
   */
  async firstKeys(walk: KeyWalk, count: number): Promise<KeyRow[] | undefined> {
    return this.#walking(walk.to, async (parts) => firstKeys(parts, walk, count));
  }

  /**
   * Like `firstKeys`, for the hashed keys that have these first `width.startBytes` bytes. They are
   * in no order. It stops once it has more than `count` whose newest offsets are in the range.
   */
  async hashedKeys(
    start: string,
    count: number,
    range: Readonly<Record<"from" | "to", number>>,
  ): Promise<KeyRow[] | undefined> {
    return this.#walking(range.to, async (parts) => hashedKeys(parts, { start, ...range }, count));
  }

  async #walking<T>(to: number, walk: (parts: WalkedParts) => Promise<T>): Promise<T | undefined> {
    return this.#reading(async (runs) => {
      if (this.to < to) return undefined;
      const inMemory = [this.#leaving ?? [], this.#recent].flat();
      return walk({ runs, inMemory, width: this.width, lane: this.#parts.budget.lane("reads") });
    });
  }

  /**
   * The offset of the newest record with the key, among those before `to`. null if there is none;
   * undefined if `learnLast` has to be called first.
   */
  lastOffset(rawKey: string): number | null | undefined {
    const key = this.width.indexedKey(rawKey);
    const inMemory = this.#recent.offsetsOf(key).at(-1) ?? this.#leaving?.offsetsOf(key).at(-1);
    const last = inMemory ?? this.#learnt.get(key);
    return typeof last === "number" && last < this.#parts.log.startOffset ? null : last;
  }

  /**
   * Looks up the key's last offset on disk, and caches it for `lastOffset`. If the index turns out
   * to be damaged, `to` is lowered, and `lastOffset` may still return undefined.
   *
   * @throws DiskError
   */
  async learnLast(rawKey: string): Promise<void> {
    const key = this.width.indexedKey(rawKey);
    // Without runs, nothing below waits for the disk.
    await this.#parts.budget
      .lane("conditions")
      .take(1 + rawKey.length / 256 + this.#runs.length * pageWork);
    for (;;) {
      const last = await this.#reading(async (runs) => {
        const row = { key, offset: Number.MAX_SAFE_INTEGER };
        const all = await Promise.all(runs.map(async (run) => run.newest(row, 1)));
        return { runs, offset: all.flat().at(-1) ?? null };
      });
      if (last === undefined) return;
      // Newer records may have been written to another run meanwhile.
      if (last.runs !== this.#runs) continue;
      this.#learnt.delete(key);
      this.#learnt.set(key, last.offset);
      const [oldest] = this.#learnt.keys();
      if (this.#learnt.size > learntMax && oldest !== undefined) this.#learnt.delete(oldest);
      return;
    }
  }

  /**
   * Reads from the runs. If their files disappear meanwhile, because runs are merged or removed,
   * the read starts again.
   *
   * @returns undefined if a run was damaged. That run and all later runs are dropped, which lowers
   *   `to`.
   */
  async #reading<T>(read: (runs: readonly KeyRun[]) => Promise<T>): Promise<T | undefined> {
    for (;;) {
      const runs = this.#runs;
      try {
        return await read(runs);
      } catch (error) {
        const file = fileOf(error);
        const run = runs.find(({ path }) => path === file);
        if (run === undefined) throw error;
        if (!this.#runs.includes(run)) continue;
        this.#parts.onFault(error as Error);
        await this.#startAgain(run.from);
        return undefined;
      }
    }
  }

  /** Stops all work. What is only in memory is read from the log again after the next start. */
  async close(): Promise<void> {
    this.#closing.abort(new ProglogError("unavailable", "The key index is closed."));
    await this.#catchingUp?.catch(() => undefined);
    await this.#writing?.catch(() => undefined);
    await this.#purging;
    while (this.#merging !== undefined) await this.#merging;
    for (const run of this.#runs) await run.close();
  }
}

/** The file that an error is about. */
function fileOf(error: unknown): string | undefined {
  if (error instanceof DamageError) return error.file;
  return error instanceof DiskError ? error.path : undefined;
}

function rising(offsets: readonly number[], from: number): number[] {
  return offsets.filter((offset) => offset >= from).sort((one, other) => one - other);
}
