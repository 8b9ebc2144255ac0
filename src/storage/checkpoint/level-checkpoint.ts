/**
 * The checkpoint in a LevelDB database. Each checkpoint is one synced batch.
 *
 *     meta                        JSON: format, and all of Checkpoint except the rows below
 *     segment/<base, 20 digits>   JSON: SegmentRef
 *     producer/<id>               JSON: ProducerRow
 *
 * Named logs, whose numbers have 10 digits:
 *
 *     log/<number>                JSON: LogRow, and the log's startOffset and endOffset
 *     segment/<number>/<base>     JSON: SegmentRef
 *     cursor/<number>             JSON: CursorRow
 *
 * The format is 3 if the checkpoint has `floors`, 2 if it only has `named`, and otherwise 1.
 *
 * Only changed values are written. Sealed segments don't change, and neither do producers without
 * new appends, so the cost of a checkpoint doesn't depend on the length of the log. Each value
 * starts with the CRC-32 of its JSON text. LevelDB may lose its newest batches after damage, so
 * `meta` has the number of segments, producers, logs and cursors, to detect missing rows.
 *
 * No vote or acknowledgement ever waits for a checkpoint.
 */
import { crc32 } from "node:zlib";

import { Level } from "level";

import type { Clock } from "../../common/clock.js";
import type {
  Checkpoint,
  CheckpointStore,
  CursorRow,
  LogRow,
  NamedLogs,
  ProducerRow,
  StoredCheckpoint,
} from "./checkpoint.js";
import { compareProducers, formatOf, formatVersionMax, withStart } from "./checkpoint.js";
import { DamageError, IntactDataError } from "../damage.js";
import { levelError } from "../disk/node-disk.js";
import type { SegmentRef } from "../commit-log/segment.js";

const metaKey = "meta";

const segmentPrefix = "segment/";
const producerPrefix = "producer/";
const logPrefix = "log/";
const cursorPrefix = "cursor/";
/** Keys of a named log: its row, and its segments. */
const namedKey = /^(?:log|segment)\/(\d{10})(?:$|\/)/;

type Meta = Omit<StoredCheckpoint, "segments" | "producers" | "named"> & {
  readonly format: number;
  readonly segmentCount: number;
  readonly producerCount: number;
  readonly named?: Omit<NamedLogs, "logs" | "cursors"> & {
    readonly logCount: number;
    readonly cursorCount: number;
  };
};

type NamedLog = NamedLogs["logs"][number];
/** The value of a log's row. */
type StoredLog = LogRow & { readonly startOffset: number; readonly endOffset: number };

type Batch = Pick<ReturnType<Level["batch"]>, "put" | "del">;

interface Table<Id, Row> {
  readonly stored: ReadonlyMap<Id, Row>;
  readonly idOf: (row: Row) => Id;
  readonly keyOf: (id: Id) => string;
}

/** After this many changed rows, a checkpoint lets the node do other work. */
const changesPerTurn = 500;
/** Comparing a row with the stored one costs this share of a change. */
const comparisonShare = 1 / 20;

export class LevelCheckpointStore implements CheckpointStore {
  readonly #path: string;
  readonly #clock: Pick<Clock, "defer"> | undefined;
  #level: Level;
  /** The values of `meta` and of the default log's segments in the database, by key. */
  readonly #saved = new Map<string, string>();
  /**
   * The producers in the database, by id. Rows never change in place, so references can be
   * compared.
   */
  #producers = new Map<string, ProducerRow>();
  /** The named logs in the database, by number. Their rows and states never change in place. */
  #logs = new Map<number, NamedLog>();
  /** The cursors in the database, by number. Rows never change in place. */
  #cursors = new Map<number, CursorRow>();
  /** The first damage that was found in a row of a producer, a log or a cursor. */
  #fault: DamageError | undefined;
  /**
   * True after a failed save. LevelDB would accept more batches and lose them, because it replays
   * its write-ahead log only up to the failed write. So the next save reopens the database, and
   * LevelDB then writes its data to new files.
   */
  #hasFailed = false;
  #isClosed = false;
  /** Changes since a save last let other work run. */
  #changeCount = 0;

  /**
   * @param clock Without a clock, a save doesn't let other work run in between.
   * @throws DamageError; DiskError if the database is locked by another process or can't be opened.
   */
  static async open(path: string, clock?: Pick<Clock, "defer">): Promise<LevelCheckpointStore> {
    const store = new LevelCheckpointStore(path, await openLevel(path), clock);
    try {
      await store.#read();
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
  async #read(): Promise<void> {
    this.#saved.clear();
    this.#producers.clear();
    this.#cursors.clear();
    const named = new Map<string, string>();
    for await (const [key, text] of this.#level.iterator()) {
      if (key.startsWith(producerPrefix)) this.#addProducer(key, text);
      else if (key.startsWith(cursorPrefix)) this.#addCursor(key, text);
      else if (namedKey.test(key)) named.set(key, text);
      else this.#saved.set(key, text);
    }
    this.#logs = this.#decodeLogs(named);
  }

  /** Puts the rows of named logs and their segments together. The keys are sorted. */
  #decodeLogs(texts: ReadonlyMap<string, string>): Map<number, NamedLog> {
    const logs = new Map<number, NamedLog>();
    try {
      const segments = new Map<number, SegmentRef[]>();
      for (const [key, text] of texts) {
        if (key.startsWith(logPrefix)) continue;
        const ref = this.#decode(key, text) as SegmentRef & { readonly log: number };
        const refs = segments.get(ref.log) ?? [];
        refs.push(ref);
        segments.set(ref.log, refs);
      }
      for (const [key, text] of texts) {
        if (!key.startsWith(logPrefix)) continue;
        const { startOffset, endOffset, ...row } = this.#decode(key, text) as StoredLog;
        const state = { segments: segments.get(row.log) ?? [], startOffset, endOffset };
        logs.set(row.log, { row, state });
      }
    } catch (error) {
      // Reported by `load`, because only it needs the rows to be valid.
      this.#fault ??= error as DamageError;
    }
    return logs;
  }

  async load(): Promise<Checkpoint | undefined> {
    if (this.#fault !== undefined) throw this.#fault;
    let meta: Meta | undefined;
    const segments: SegmentRef[] = [];
    for (const [key, text] of this.#saved) {
      const value = this.#decode(key, text);
      if (key === metaKey) meta = value as Meta;
      else segments.push(value as SegmentRef);
    }
    if (meta === undefined && segments.length === 0) return undefined;
    const logs = [...this.#logs.values()];
    const isWhole =
      meta?.segmentCount === segments.length + segmentCountOf(logs) &&
      meta.producerCount === this.#producers.size &&
      (meta.named?.logCount ?? 0) === logs.length &&
      (meta.named?.cursorCount ?? 0) === this.#cursors.size;
    if (meta !== undefined && !(meta.format >= 1 && meta.format <= formatVersionMax)) {
      const what = "the checkpoint was written by a newer version of proglog";
      throw new IntactDataError(this.#path, 0, what);
    }
    if (meta === undefined || !isWhole) {
      throw new DamageError(this.#path, 0, "the checkpoint is incomplete");
    }
    const { format: _format, segmentCount: _segments, producerCount: _producers, ...rest } = meta;
    segments.sort((a, b) => a.baseOffset - b.baseOffset);
    const producers = [...this.#producers.values()].sort(compareProducers);
    const { named: found, ...fields } = rest;
    const stored = withStart({ ...fields, producers, segments });
    if (found === undefined) return stored;
    const { logCount: _logs, cursorCount: _cursors, ...named } = found;
    return { ...stored, named: { ...named, logs, cursors: [...this.#cursors.values()] } };
  }

  #addProducer(key: string, text: string): void {
    try {
      const row = this.#decode(key, text) as ProducerRow;
      this.#producers.set(row.id, row);
    } catch (error) {
      // Reported by `load`, because only it needs the rows to be valid.
      this.#fault ??= error as DamageError;
    }
  }

  #addCursor(key: string, text: string): void {
    try {
      const row = this.#decode(key, text) as CursorRow;
      this.#cursors.set(row.cursor, row);
    } catch (error) {
      this.#fault ??= error as DamageError;
    }
  }

  #decode(key: string, text: string): unknown {
    const crc = Number.parseInt(text.slice(0, 8), 16);
    const json = text.slice(8);
    if (crc !== crc32(json)) throw new DamageError(this.#path, 0, `the value of ${key} is damaged`);
    return JSON.parse(json);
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
    await this.#read();
  }

  async #write(checkpoint: Checkpoint): Promise<void> {
    const { segments, producers, named, ...rest } = checkpoint;
    const values = new Map<string, string>();
    const logs = named?.logs ?? [];
    const segmentCount = segments.length + segmentCountOf(logs);
    const counts = { segmentCount, producerCount: producers.length };
    const format = formatOf(checkpoint);
    values.set(metaKey, encode({ ...rest, format, ...metaOf(named), ...counts } satisfies Meta));
    for (const ref of segments) values.set(segmentKey(ref.baseOffset), encode(ref));
    const batch = this.#level.batch();
    for (const [key, text] of values) {
      if (this.#saved.get(key) !== text) batch.put(key, text);
    }
    for (const key of this.#saved.keys()) if (!values.has(key)) batch.del(key);
    const changed = await this.#changeLogs(batch, logs);
    const cursors = await this.#changeRows(batch, named?.cursors ?? [], {
      stored: this.#cursors,
      idOf: ({ cursor }) => cursor,
      keyOf: cursorKey,
    });
    const rows = await this.#changeRows(batch, producers, {
      stored: this.#producers,
      idOf: ({ id }) => id,
      keyOf: (id) => `${producerPrefix}${id}`,
    });
    try {
      await batch.write({ sync: true });
    } catch (error) {
      throw levelError("write", this.#path, error);
    }
    this.#producers = rows;
    this.#logs = changed;
    this.#cursors = cursors;
    this.#saved.clear();
    for (const [key, text] of values) this.#saved.set(key, text);
  }

  /** Adds the changes of named logs to the batch. An unchanged log has the same row and state. */
  async #changeLogs(batch: Batch, logs: readonly NamedLog[]): Promise<Map<number, NamedLog>> {
    const next = new Map(logs.map((log) => [log.row.log, log]));
    for (const log of logs) {
      const before = this.#logs.get(log.row.log);
      if (before?.row === log.row && before.state === log.state) continue;
      if (this.#isTurnOver(true)) await this.#otherWork();
      const known = before === undefined ? new Map<string, string>() : valuesOf(before);
      const values = valuesOf(log);
      for (const [key, text] of values) if (known.get(key) !== text) batch.put(key, text);
      for (const key of known.keys()) if (!values.has(key)) batch.del(key);
    }
    for (const [number, log] of this.#logs) {
      if (next.has(number)) continue;
      for (const key of valuesOf(log).keys()) batch.del(key);
      if (this.#isTurnOver(true)) await this.#otherWork();
    }
    return next;
  }

  /** Adds the changes of a table to the batch. @returns The rows by id. */
  async #changeRows<Id, Row extends object>(
    batch: Batch,
    rows: readonly Row[],
    { stored, idOf, keyOf }: Table<Id, Row>,
  ): Promise<Map<Id, Row>> {
    const next = new Map<Id, Row>();
    for (const row of rows) {
      const id = idOf(row);
      next.set(id, row);
      const isChanged = stored.get(id) !== row;
      if (isChanged) batch.put(keyOf(id), encode(row));
      if (this.#isTurnOver(isChanged)) await this.#otherWork();
    }
    for (const id of stored.keys()) {
      const isGone = !next.has(id);
      if (isGone) batch.del(keyOf(id));
      if (this.#isTurnOver(isGone)) await this.#otherWork();
    }
    return next;
  }

  /** Counts the work on a row. @returns True if it's time to let other work run. */
  #isTurnOver(isChanged: boolean): boolean {
    this.#changeCount += isChanged ? 1 : comparisonShare;
    if (this.#changeCount < changesPerTurn) return false;
    this.#changeCount = 0;
    return true;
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
    : levelError(operation, path, error);
}

function segmentKey(baseOffset: number): string {
  return `${segmentPrefix}${String(baseOffset).padStart(20, "0")}`;
}

function cursorKey(cursor: number): string {
  return `${cursorPrefix}${String(cursor).padStart(10, "0")}`;
}

function metaOf(named: NamedLogs | undefined): Pick<Meta, "named"> {
  if (named === undefined) return {};
  const { logs, cursors, ...rest } = named;
  const counts = { logCount: logs.length, cursorCount: cursors.length };
  return { named: { ...rest, ...counts } };
}

function segmentCountOf(logs: readonly NamedLog[]): number {
  return logs.reduce((sum, { state }) => sum + state.segments.length, 0);
}

/** The keys and values of a named log. */
function valuesOf({ row, state }: NamedLog): Map<string, string> {
  const { segments, startOffset, endOffset } = state;
  const number = String(row.log).padStart(10, "0");
  const stored: StoredLog = { ...row, startOffset, endOffset };
  const values = new Map([[logPrefix + number, encode(stored)]]);
  for (const ref of segments) {
    const base = String(ref.baseOffset).padStart(20, "0");
    values.set(`${segmentPrefix}${number}/${base}`, encode(ref));
  }
  return values;
}

function encode(value: object): string {
  const json = JSON.stringify(value);
  return crc32(json).toString(16).padStart(8, "0") + json;
}
