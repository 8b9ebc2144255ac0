/**
 * The checkpoint in a LevelDB database. Each checkpoint is one synced batch of rows
 * (stored-rows.ts).
 *
 * Only changed values are written. Sealed segments don't change, and neither do producers without
 * new appends, so the cost of a checkpoint doesn't depend on the length of the log. No vote or
 * acknowledgement ever waits for a checkpoint.
 *
 * Invariant: LevelDB opens the database only after all its files have been read and checked, and
 * their rows form one whole checkpoint (ADR-0120).
 */
import { basename, dirname, resolve } from "node:path";

import { Level } from "level";
import type { ChainedBatch } from "level";

import { nextTurn } from "../../common/callbacks.ts";
import type { Clock } from "../../common/clock.ts";
import type { Steps } from "../../common/work-budget.ts";
import type { Disk } from "../disk/disk.ts";
import { levelDbError, makePrivate, NodeDisk } from "../disk/node-disk.ts";
import type { Checkpoint, CheckpointStore } from "./checkpoint.ts";
import { readDatabase } from "./leveldb/database.ts";
import { RowChanges } from "./row-changes.ts";
import type { RowList } from "./row-changes.ts";
import { RowSum } from "./row-sum.ts";
import { checkedCheckpoint, decode, encode, listsOf, sumKey } from "./stored-rows.ts";
import type { Values } from "./stored-rows.ts";

/** After this many bytes of rows, reading or writing lets the node do other work. */
const bytesPerTurn = 64 * 1024;
/** Comparing a row with the stored one costs as much as writing this many bytes. */
const comparisonBytes = 32;
/** How many rows of the write-ahead logs are compared with LevelDB's at once. */
const comparedRowsMax = 1000;

type Turns = Pick<Clock, "defer">;

/** The contents of a database, as read from its files. */
interface Found {
  readonly exists: boolean;
  readonly checkpoint: Checkpoint | undefined;
  readonly values: Values;
  readonly sum: RowSum;
  /** The keys that the write-ahead logs change, each with its stored bytes or none. */
  readonly logged: Map<string, Buffer | undefined>;
}

/**
 * Reads and checks the checkpoint in a directory, without changing anything.
 *
 * @param clock Without a clock, other work runs only between files.
 * @throws DamageError, NewerFormatError, DiskError
 */
export async function readCheckpointFiles(
  disk: Disk,
  directory: string,
  clock?: Turns,
): Promise<Found> {
  const values: Values = new Map();
  const sum = new RowSum();
  const logged: Found["logged"] = new Map();
  const sequences = new Map<string, number>();
  let exists = false;
  let bytes = 0;
  for await (const { isLog, changes } of readDatabase(disk, directory)) {
    exists = true;
    for (const { key, sequence, value } of changes) {
      bytes += comparisonBytes + (value?.length ?? 0);
      if (bytes >= bytesPerTurn && clock !== undefined) bytes = await nextTurn(clock).then(() => 0);
      if (sequence < (sequences.get(key) ?? 0)) continue;
      sequences.set(key, sequence);
      if (isLog) logged.set(key, value);
      const text = value?.toString();
      if (key !== sumKey) sum.note(key, text);
      if (text === undefined) values.delete(key);
      else values.set(key, decode(directory, key, text));
    }
  }
  return { exists, values, sum, logged, checkpoint: checkedCheckpoint(directory, values, sum) };
}

export class LevelDbCheckpointStore implements CheckpointStore {
  readonly #path: string;
  readonly #clock: Turns | undefined;
  #level: Level | undefined;
  /** The contents when the database was opened, until the next save. */
  #found: Found | undefined;
  /** The lists of the last save since then. */
  #saved: readonly RowList[] = [];
  #sum = new RowSum();
  /**
   * True after a failed save. LevelDB would accept more batches and lose them, because it replays
   * its write-ahead log only up to the failed write. So the next save reopens the database, and
   * LevelDB then writes its data to new files.
   */
  #hasFailed = false;
  #isClosed = false;

  /**
   * @param clock Without a clock, a save doesn't let other work run in between.
   * @throws DamageError, and then nothing has changed; DiskError if the database is locked by
   *   another process or can't be opened.
   */
  static async open(path: string, clock?: Turns): Promise<LevelDbCheckpointStore> {
    const store = new LevelDbCheckpointStore(resolve(path), clock);
    await store.#reopen();
    return store;
  }

  private constructor(path: string, clock: Turns | undefined) {
    this.#path = path;
    this.#clock = clock;
  }

  async load(): Promise<Checkpoint | undefined> {
    if (this.#found === undefined) await this.#reopen();
    return this.#found?.checkpoint;
  }

  async save(checkpoint: Checkpoint): Promise<void> {
    const level = (this.#hasFailed ? undefined : this.#level) ?? (await this.#reopen());
    this.#hasFailed = true;
    await this.#write(level, checkpoint);
    this.#hasFailed = false;
    // LevelDB starts new files as the database grows. Until now, only their directory hid them.
    await makePrivate(this.#path);
  }

  async #reopen(): Promise<Level> {
    const path = this.#path;
    await this.#level?.close();
    const disk = new NodeDisk(dirname(path), "read");
    // While a full disk keeps LevelDB from opening, the files aren't read again for each try.
    this.#found ??= await readCheckpointFiles(disk, basename(path), this.#clock);
    await disk.makeDirectory(basename(path));
    if (this.#isClosed) throw new Error("the checkpoint store is closed");
    this.#saved = [];
    this.#sum = this.#found.sum;
    const level = new Level(path, { compression: false, createIfMissing: !this.#found.exists });
    this.#level = level;
    try {
      await level.open();
      await makePrivate(path);
      // LevelDB has renamed CURRENT without a sync, and `readDatabase` relies on that rename.
      await disk.syncDirectory(basename(path));
      await complete(level, this.#found);
      return level;
    } catch (error) {
      await level.close();
      throw levelDbError("open", path, error);
    }
  }

  async #write(level: Level, checkpoint: Checkpoint): Promise<void> {
    const batch = level.batch();
    const lists = listsOf(checkpoint);
    let bytes = 0;
    for (const spent of this.#fill(batch, lists)) {
      bytes += spent;
      if (bytes < bytesPerTurn || this.#clock === undefined) continue;
      bytes = 0;
      await nextTurn(this.#clock);
    }
    try {
      await batch.write({ sync: true });
    } catch (error) {
      throw levelDbError("write", this.#path, error);
    }
    this.#saved = lists;
  }

  /** Puts the changes into a batch. Yields the cost of each step, in bytes. */
  *#fill(batch: ChainedBatch<Level, string, string>, lists: readonly RowList[]): Steps<void> {
    const changes = new RowChanges(this.#found?.values);
    this.#found = undefined;
    changes.deleted.delete(sumKey);
    for (const [at, list] of lists.entries()) {
      const before = this.#saved[at]?.rows ?? [];
      for (const count of changes.compare(before, list)) yield count * comparisonBytes;
    }
    for (const key of changes.deleted.keys()) {
      batch.del(key);
      this.#sum.note(key, undefined);
      yield 2 * comparisonBytes;
    }
    for (const [key, value] of changes.written) {
      const text = encode(value);
      batch.put(key, text);
      this.#sum.note(key, text);
      yield text.length;
    }
    batch.put(sumKey, encode({ sum: this.#sum.value }));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#level?.close();
    await makePrivate(this.#path);
  }
}

/**
 * Writes what a database lacks just after it was opened. If LevelDB has failed to read a
 * write-ahead log, it has ignored the error and deleted the log. And an older release has left no
 * sum.
 */
async function complete(level: Level, { logged, values, sum }: Found): Promise<void> {
  const batch = level.batch();
  const keys = [...logged.keys()];
  for (let at = 0; at < keys.length; at += comparedRowsMax) {
    const some = keys.slice(at, at + comparedRowsMax);
    const held = await level.getMany(some, { fillCache: false });
    for (const [nth, key] of some.entries()) {
      const text = logged.get(key)?.toString();
      if (text === held[nth]) continue;
      if (text === undefined) batch.del(key);
      else batch.put(key, text);
    }
  }
  if (values.size > 0 && !values.has(sumKey)) batch.put(sumKey, encode({ sum: sum.value }));
  await (batch.length > 0 ? batch.write({ sync: true }) : batch.close());
  logged.clear();
}
