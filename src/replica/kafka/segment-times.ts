/**
 * The highest record time of each sealed segment, so that Kafka's search by time reads only the
 * segment that has the answer. Producers choose these times, so they are in no order.
 *
 * A node with a Kafka port notes the times as records are appended. If it has missed some of a
 * segment's appends, because of an upgrade, a restart or a snapshot, it scans that segment in the
 * background. An uploaded segment has its time in its `SegmentRef`, so nothing is ever read from
 * the bucket.
 *
 *     times/<log, 10 digits>, big-endian
 *     for each segment: u48 base offset, u32 the segment's CRC-32, f64 highest time
 *     u32  CRC-32 of these rows
 *
 * The files are derived from the logs. Whatever is missing or doesn't fit is read again.
 */
import { crc32 } from "node:zlib";

import type { Clock } from "../../common/clock.ts";
import { latestTimeOf } from "../../storage/record-time.ts";
import { isHole } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { WorkBudget } from "../../common/work-budget.ts";
import type { Logger } from "../../observability/logger.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { noneIfTrimmed } from "../../storage/commit-log/trimmed.ts";
import { readWholeFile, removeIfThere, replaceFile } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import type { Background, Task } from "../background.ts";
import { RateLimit } from "../rate-limit.ts";

export interface SegmentTimesParts {
  readonly disk: Disk;
  readonly logs: CommitLogs;
  readonly clock: Clock;
  readonly background: Background;
  readonly budget: WorkBudget;
  readonly logger: Pick<Logger, "warn">;
}

export interface SegmentTime {
  readonly baseOffset: number;
  readonly endOffset: number;
  /** The highest record time in the segment. That record may since have been trimmed. */
  readonly latestMs: number;
}

interface Row {
  readonly checksum: number;
  readonly latestMs: number;
}

/** What is known of one log. */
interface LogTimes {
  /** By base offset. */
  readonly rows: Map<number, Row>;
  /** The newest segment, if all its records were seen. */
  active?: { readonly baseOffset: number; endOffset: number; latestMs: number } | undefined;
  loading?: Promise<void>;
  /** Resolves when the current scan of a segment has added its row. */
  reading?: Promise<void> | undefined;
  /** All sealed segments below this offset have a row. */
  knownBelow: number;
  /** The number of searches that are waiting for rows. Scans are throttled only while it's 0. */
  waitingCount: number;
  isUnsaved: boolean;
}

const directory = "times";
const rowBytes = 18;
const intervalMs = 1000;
const retryMs = 60_000;
const readBytes = 1024 * 1024;
const backgroundBytesPerSecond = 64 * 1024 * 1024;

export class SegmentTimes {
  readonly #parts: SegmentTimesParts;
  readonly #task: Task;
  readonly #logs = new Map<number, LogTimes>();
  readonly #rateLimit: RateLimit;
  readonly #closing = new AbortController();
  #running: Promise<void> | undefined;
  /** The logs that have a file. Undefined until the directory has been read. */
  #stored: Set<number> | undefined;

  constructor(parts: SegmentTimesParts) {
    this.#parts = parts;
    this.#task = parts.background.task({
      name: "indexing by time",
      signal: this.#closing.signal,
      onFailure: ({ message }) => parts.logger.warn({ error: message }, "time-index-fault"),
    });
    this.#rateLimit = new RateLimit({ ...parts, bytesPerSecond: backgroundBytesPerSecond });
  }

  /** Keeps the times current from now on. Without this, they are read when a search needs them. */
  start(): void {
    this.#parts.logs.onRecords((log, batch) => this.#added(log, batch));
    this.#parts.logs.onRewritten(({ log, baseOffset }) => {
      const times = this.#timesOf(log);
      times.knownBelow = Math.min(times.knownBelow, baseOffset);
    });
    this.#running = this.#task.periodic({ intervalMs }, async () => this.#check());
  }

  /** The sealed segments of a log, in order. @throws DamageError, DiskError */
  async of(log: number): Promise<SegmentTime[]> {
    const { logs } = this.#parts;
    const times = this.#timesOf(log);
    times.waitingCount += 1;
    try {
      for (;;) {
        const sealed = logs.has(log) ? logs.sealedFrom(log, 0) : [];
        const missing = sealed.filter((ref) => rowOf(times, ref) === undefined);
        if (missing.length === 0) {
          return sealed.map((ref) => {
            const { baseOffset, endOffset } = ref;
            return { baseOffset, endOffset, latestMs: rowOf(times, ref)?.latestMs ?? Infinity };
          });
        }
        for (const ref of missing) await this.#learn(times, ref);
      }
    } finally {
      times.waitingCount -= 1;
    }
  }

  #timesOf(log: number): LogTimes {
    const known = this.#logs.get(log);
    if (known !== undefined) return known;
    const rows = new Map<number, Row>();
    const times = { rows, knownBelow: 0, waitingCount: 0, isUnsaved: false };
    this.#logs.set(log, times);
    return times;
  }

  #added(log: number, batch: RecordBatch): void {
    const { logs } = this.#parts;
    const times = this.#timesOf(log);
    const { offset } = batch;
    const before = times.active?.endOffset === offset ? times.active : undefined;
    times.active = before;
    if (logs.at(log).activeSegment()?.baseOffset === offset) {
      const [sealed] = logs.sealedFrom(log, before?.baseOffset ?? offset);
      if (sealed !== undefined && before?.baseOffset === sealed.baseOffset) {
        note(times, sealed, before.latestMs);
      }
      times.active = { baseOffset: offset, endOffset: offset, latestMs: -Infinity };
    }
    if (times.active === undefined) return;
    times.active.endOffset = offset + batch.count;
    times.active.latestMs = Math.max(times.active.latestMs, latestTimeOf(batch));
  }

  /** Scans a segment and stores its highest time, unless its log is deleted meanwhile. */
  async #learn(times: LogTimes, ref: SegmentRef): Promise<void> {
    await (times.loading ??= this.#load(ref.log, times));
    while (times.reading !== undefined) await times.reading;
    if (rowOf(times, ref) !== undefined) return;
    times.reading = this.#read(times, ref).finally(() => {
      times.reading = undefined;
    });
    await times.reading;
  }

  async #read(times: LogTimes, ref: SegmentRef): Promise<void> {
    const { logs, budget } = this.#parts;
    const { signal } = this.#closing;
    let latestMs = -Infinity;
    for (let offset = ref.baseOffset; ;) {
      signal.throwIfAborted();
      if (!logs.has(ref.log)) return;
      offset = Math.max(offset, logs.boundsOf(ref.log).startOffset);
      if (offset >= ref.endOffset) break;
      if (logs.at(ref.log).evicted.at(offset) !== undefined) return;
      let bytes = 0;
      for (const batch of await logs.at(ref.log).read(offset, readBytes).catch(noneIfTrimmed)) {
        if (batch.offset >= ref.endOffset) break;
        await budget.lane("background").take(isHole(batch) ? 0 : 1 + batch.count / 200);
        latestMs = Math.max(latestMs, latestTimeOf(batch));
        offset = batch.offset + batch.count;
        bytes += batch.records.length;
      }
      if (times.waitingCount === 0) await this.#rateLimit.spend(bytes, signal);
    }
    note(times, ref, latestMs);
  }

  async #load(log: number, { rows }: LogTimes): Promise<void> {
    const file = await readWholeFile(this.#parts.disk, pathOf(log)).catch(() => undefined);
    if (file === undefined || file.length % rowBytes !== 4) return;
    if (crc32(file.subarray(0, -4)) !== file.readUInt32BE(file.length - 4)) return;
    for (let at = 0; at < file.length - 4; at += rowBytes) {
      const baseOffset = file.readUIntBE(at, 6);
      const row = { checksum: file.readUInt32BE(at + 6), latestMs: file.readDoubleBE(at + 10) };
      if (!rows.has(baseOffset)) rows.set(baseOffset, row);
    }
  }

  async #check(): Promise<void> {
    const { logs, disk } = this.#parts;
    this.#stored ??= new Set((await disk.list(directory)).map(Number).filter(Number.isInteger));
    for (const log of [...this.#stored, ...this.#logs.keys()]) {
      if (logs.has(log)) continue;
      this.#logs.delete(log);
      if (this.#stored.delete(log)) await removeIfThere(disk, pathOf(log));
    }
    this.#task.forget((log) => !logs.has(Number(log)));
    for (const log of logs.all()) {
      const known = this.#logs.get(log);
      const sealed = logs.has(log) ? logs.sealedFrom(log, known?.knownBelow ?? 0) : [];
      if (sealed.length === 0 && known?.isUnsaved !== true) {
        this.#task.succeeded(log);
        continue;
      }
      const times = this.#timesOf(log);
      if (this.#task.hasFailedWithin(retryMs, log)) continue;
      try {
        for (const ref of sealed) {
          await this.#learn(times, ref);
          times.knownBelow = ref.endOffset;
        }
        await this.#save(log, times);
        this.#task.succeeded(log);
      } catch (error) {
        this.#task.failed(error, log);
      }
    }
  }

  async #save(log: number, times: LogTimes): Promise<void> {
    const { logs, disk } = this.#parts;
    if (!times.isUnsaved) return;
    await (times.loading ??= this.#load(log, times));
    if (!logs.has(log)) return;
    const held = new Set(logs.sealedFrom(log, 0).map(({ baseOffset }) => baseOffset));
    for (const baseOffset of times.rows.keys())
      if (!held.has(baseOffset)) times.rows.delete(baseOffset);
    const file = Buffer.alloc(times.rows.size * rowBytes + 4);
    let at = 0;
    for (const [baseOffset, { checksum, latestMs }] of times.rows) {
      at = file.writeUIntBE(baseOffset, at, 6);
      at = file.writeUInt32BE(checksum, at);
      at = file.writeDoubleBE(latestMs, at);
    }
    file.writeUInt32BE(crc32(file.subarray(0, at)), at);
    times.isUnsaved = false;
    this.#stored?.add(log);
    try {
      await disk.makeDirectory(directory);
      await replaceFile(disk, pathOf(log), file);
    } catch (error) {
      times.isUnsaved = true;
      throw error;
    }
  }

  /** Stops reading, and saves what is known. */
  async close(): Promise<void> {
    this.#closing.abort(new Error("the node is stopping"));
    await this.#running;
    for (const [log, times] of this.#logs) {
      if (!this.#parts.logs.isHurried) await this.#save(log, times).catch(() => undefined);
    }
  }
}

function rowOf({ rows }: LogTimes, ref: SegmentRef): Row | undefined {
  if (ref.stored) return { checksum: ref.checksum, latestMs: ref.stored.latestMs ?? -Infinity };
  const row = rows.get(ref.baseOffset);
  return row?.checksum === ref.checksum ? row : undefined;
}

function note(times: LogTimes, { baseOffset, checksum }: SegmentRef, latestMs: number): void {
  times.rows.set(baseOffset, { checksum, latestMs });
  times.isUnsaved = true;
}

function pathOf(log: number): string {
  return `${directory}/${String(log).padStart(10, "0")}`;
}
