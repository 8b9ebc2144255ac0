/**
 * The checkpoint in a LevelDB database. Each checkpoint is one synced batch.
 *
 *     meta                        JSON: format, and all of Checkpoint except the rows below
 *     segment/<base, 20 digits>   JSON: SegmentRef
 *     <prefix><key>               JSON: a row of a table (rows.ts)
 *
 * Named logs, whose numbers have 10 digits:
 *
 *     log/<number>                JSON: LogRow, and the log's startOffset and endOffset
 *     segment/<number>/<base>     JSON: SegmentRef
 *
 * Only changed values are written. Sealed segments don't change, and neither do producers without
 * new appends, so the cost of a checkpoint doesn't depend on the length of the log. Each value
 * starts with the CRC-32 of its JSON text. LevelDB may lose its newest batches after damage, so
 * `meta` has the number of segments, logs and rows, to detect missing ones.
 *
 * No vote or acknowledgement ever waits for a checkpoint.
 */
import { crc32 } from "node:zlib";

import { Level } from "level";
import type { ChainedBatch } from "level";

import type { Clock } from "../../common/clock.js";
import { formatFor } from "../../common/formats.js";
import { parseJson } from "../../common/text/parse-json.js";
import type { Steps } from "../../common/work-budget.js";
import type { SegmentRef } from "../commit-log/segment.js";
import { DamageError, NewerFormatError } from "../damage.js";
import { levelDbError } from "../disk/node-disk.js";
import { allSegments, formatOf, formatVersionMax, fromStored, storedRef } from "./checkpoint.js";
import type {
  Checkpoint,
  CheckpointStore,
  LogRow,
  NamedLogs,
  StoredCheckpoint,
} from "./checkpoint.js";
import { packed } from "../queues/job-page.js";
import { RowChanges } from "./row-changes.js";
import type { RowList } from "./row-changes.js";
import { compareProducers, digits, jobPageCodec, jsonOf, noRows, rowCodecs } from "./rows.js";
import type { Rows } from "./rows.js";

const metaKey = "meta";
const segmentPrefix = "segment/";
const logPrefix = "log/";

type Meta = Omit<StoredCheckpoint, "segments" | "named" | "format" | keyof Rows> & {
  readonly format: number;
  readonly segmentCount: number;
  readonly producerCount: number;
  readonly named?: Omit<NamedLogs, "logs"> & {
    readonly logCount: number;
    readonly cursorCount: number;
  };
  /** From format 3 on: the number of rows in all tables. */
  readonly rowCount?: number;
};

/** The value of a log's row. */
type StoredLog = LogRow & { readonly startOffset: number; readonly endOffset: number };

/** After this many bytes of changed rows, a checkpoint lets the node do other work. */
const bytesPerTurn = 64 * 1024;
/** Comparing a row with the stored one costs as much as writing this many bytes. */
const comparisonBytes = 32;
/** The database is read in pieces of this size. */
const readBytes = 512 * 1024;

/** Values by key. A damaged one is its error. Only `load` reports it. */
type Values = Map<string, object>;

export class LevelDbCheckpointStore implements CheckpointStore {
  readonly #path: string;
  readonly #clock: Pick<Clock, "defer"> | undefined;
  #level: Level;
  /** What the database had when it was opened, until the next save. */
  #found: Values | undefined;
  /** The lists of the last save since then. */
  #saved: readonly RowList[] = [];
  /**
   * True after a failed save. LevelDB would accept more batches and lose them, because it replays
   * its write-ahead log only up to the failed write. So the next save reopens the database, and
   * LevelDB then writes its data to new files.
   */
  #hasFailed = false;
  #isClosed = false;

  /**
   * @param clock Without a clock, a save doesn't let other work run in between.
   * @throws DamageError; DiskError if the database is locked by another process or can't be opened.
   */
  static async open(path: string, clock?: Pick<Clock, "defer">): Promise<LevelDbCheckpointStore> {
    const store = new LevelDbCheckpointStore(path, await openLevel(path), clock);
    try {
      store.#found = await store.#read();
      return store;
    } catch (error) {
      await store.close();
      throw faultOf("read", path, error);
    }
  }

  private constructor(path: string, level: Level, clock: Pick<Clock, "defer"> | undefined) {
    this.#path = path;
    this.#level = level;
    this.#clock = clock;
  }

  /** Reads the current values, which must be known before a save. */
  async #read(): Promise<Values> {
    const values: Values = new Map();
    const options = { keys: true, highWaterMarkBytes: readBytes };
    for await (const [key, text] of this.#level.iterator(options)) {
      const json = text.slice(8);
      const value =
        Number.parseInt(text.slice(0, 8), 16) === crc32(json)
          ? loaded(key, parseJson(json) as object)
          : new DamageError(this.#path, 0, `the value of ${key} is damaged`);
      values.set(key, value);
    }
    return values;
  }

  async load(): Promise<Checkpoint | undefined> {
    const values = this.#found ?? (await this.#read());
    if (values.size === 0) return undefined;
    const meta = values.get(metaKey) as Meta | DamageError | undefined;
    if (meta instanceof DamageError) throw meta;
    // This comes first, because the rows of a newer format may look damaged.
    if (meta !== undefined && !(meta.format >= 1 && meta.format <= formatVersionMax)) {
      const what = `the checkpoint, which has disk format ${meta.format},`;
      throw new NewerFormatError(this.#path, 0, what);
    }
    for (const value of values.values()) if (value instanceof DamageError) throw value;
    const checkpoint = meta === undefined ? undefined : this.#checkpointOf(meta, [...values]);
    if (
      checkpoint !== undefined &&
      String(countsOf(metaOf(checkpoint))) === String(countsOf(meta))
    ) {
      return checkpoint;
    }
    throw new DamageError(this.#path, 0, "the checkpoint is incomplete");
  }

  #checkpointOf(meta: Meta, values: readonly (readonly [string, object])[]): Checkpoint {
    const valuesOf = (prefix: string): object[] =>
      values
        .filter(([key]) => key.startsWith(prefix))
        .sort(([one], [other]) => (one < other ? -1 : 1))
        .map(([, value]) => value);
    const { format, segmentCount: _1, producerCount: _2, rowCount: _3, named, ...rest } = meta;
    const fields = format >= formatFor.statedFormat ? { ...rest, format } : rest;
    const rows = { ...noRows };
    for (const [name, { prefix }] of rowCodecs) Object.assign(rows, { [name]: valuesOf(prefix) });
    const segments = new Map<number, SegmentRef[]>();
    for (const ref of valuesOf(segmentPrefix) as (SegmentRef | Omit<SegmentRef, "log">)[]) {
      const log = "log" in ref ? ref.log : 0;
      if (!segments.has(log)) segments.set(log, []);
      segments.get(log)?.push({ log, ...ref });
    }
    const producers = rows.producers.toSorted(compareProducers);
    const stored = fromStored({ ...fields, ...rows, producers, segments: segments.get(0) ?? [] });
    if (named === undefined) return stored;
    const logs = (valuesOf(logPrefix) as StoredLog[]).map(({ startOffset, endOffset, ...row }) => ({
      row,
      state: { segments: segments.get(row.log) ?? [], startOffset, endOffset },
    }));
    const { logCount: _logs, cursorCount: _cursors, ...counters } = named;
    return { ...stored, named: { ...counters, logs } };
  }

  async save(checkpoint: Checkpoint): Promise<void> {
    if (this.#hasFailed) await this.#reopen();
    this.#hasFailed = true;
    await this.#write(checkpoint);
    this.#hasFailed = false;
  }

  async #reopen(): Promise<void> {
    await this.#level.close();
    if (this.#isClosed) throw new Error("the checkpoint store is closed");
    this.#level = await openLevel(this.#path);
    this.#found = await this.#read();
    this.#saved = [];
  }

  async #write(checkpoint: Checkpoint): Promise<void> {
    const batch = this.#level.batch();
    const lists = listsOf(checkpoint);
    let bytes = 0;
    for (const spent of this.#fill(batch, lists)) {
      bytes += spent;
      if (bytes < bytesPerTurn) continue;
      bytes = 0;
      await this.#otherWork();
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
    const changes = new RowChanges(this.#found);
    this.#found = undefined;
    for (const [at, list] of lists.entries()) {
      const before = this.#saved[at]?.rows ?? [];
      for (const count of changes.compare(before, list)) yield count * comparisonBytes;
    }
    for (const key of changes.deleted.keys()) {
      batch.del(key);
      yield 2 * comparisonBytes;
    }
    for (const [key, value] of changes.written) {
      const text = encode(value);
      batch.put(key, text);
      yield text.length;
    }
  }

  async #otherWork(): Promise<void> {
    await new Promise<void>((resolve) => {
      if (this.#clock === undefined) resolve();
      else this.#clock.defer(resolve);
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#level.close();
  }
}

async function openLevel(path: string): Promise<Level> {
  const level = new Level(path, { compression: false });
  try {
    await level.open();
  } catch (error) {
    throw faultOf("open", path, error);
  }
  return level;
}

/**
 * A file that is missing or too short counts as damage. LevelDB has no error code for these cases,
 * so this function looks at the message.
 */
function faultOf(operation: string, path: string, error: unknown): Error {
  const cause = error instanceof Error && error.cause !== undefined ? error.cause : error;
  const words = cause instanceof Error ? cause.message : "";
  return /^Corruption|No such file|Invalid argument/.test(words)
    ? new DamageError(path, 0, `the checkpoint is damaged: ${words}`, error)
    : levelDbError(operation, path, error);
}

function metaOf(checkpoint: Checkpoint): Meta {
  const { segments: _, named, ...rest } = checkpoint;
  const fields = Object.entries(rest).filter(([name]) => !(name in noRows));
  const { logs = [], ...counters } = named ?? {};
  const counts = { logCount: logs.length, cursorCount: checkpoint.cursors.length };
  const format = formatOf(checkpoint);
  const rowCount = rowCodecs.reduce((sum, [name]) => sum + checkpoint[name].length, 0);
  return {
    ...Object.fromEntries(fields),
    format,
    ...(named !== undefined && { named: { ...counters, ...counts } }),
    segmentCount: allSegments(checkpoint).length,
    producerCount: checkpoint.producers.length,
    ...(format >= formatFor.floors && { rowCount }),
  } as Meta;
}

function countsOf(meta: Meta | undefined): unknown[] {
  const { segmentCount, producerCount, named, rowCount } = meta ?? {};
  return [segmentCount, producerCount, named?.logCount, named?.cursorCount, rowCount];
}

/** Everything that a checkpoint stores. The lists always have the same order. */
function listsOf(checkpoint: Checkpoint): RowList[] {
  const segments: RowList<SegmentRef> = {
    rows: allSegments(checkpoint),
    key: ({ log, baseOffset }) =>
      segmentPrefix + (log === 0 ? "" : `${digits(log)}/`) + digits(baseOffset, 20),
    value: storedRef,
  };
  const logs: RowList<NamedLogs["logs"][number]> = {
    rows: checkpoint.named?.logs ?? [],
    key: ({ row }) => logPrefix + digits(row.log),
    value: ({ row, state: { startOffset, endOffset } }): StoredLog => ({
      ...row,
      startOffset,
      endOffset,
    }),
  };
  const tables = rowCodecs.map(([name, codec]): RowList => ({
    rows: checkpoint[name],
    key: (row) => codec.prefix + codec.key(row),
  }));
  return [{ rows: [metaOf(checkpoint)], key: () => metaKey }, segments, logs, ...tables];
}

function encode(value: object): string {
  const json = jsonOf(value);
  return crc32(json).toString(16).padStart(8, "0") + json;
}

/** A value as the node keeps it. A newer format may have other rows, which `load` refuses. */
function loaded(key: string, value: object): object {
  return key.startsWith(jobPageCodec.prefix) && jobPageCodec.isRow(value) ? packed(value) : value;
}
