/**
 * Reads the records of jobs, for all queues of the node. Long reads share the turns of the event
 * loop with all other readers.
 *
 * To get one record, the log reads a piece of its batch, or all of it in an old segment. So
 * concurrent reads are limited, and recent batches are cached, because they often contain the next
 * job. Reads of evicted records have separate permits, so that a slow bucket delays no other job.
 */
import { lossAdvice } from "../../common/api/damage.ts";
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import { cutOut, decodeFrom, isHole, nextRecordPosition, slicesOf } from "../../common/record.ts";
import { Semaphore } from "../../common/semaphore.ts";
import type { Logger } from "../../observability/logger.ts";
import { unknownLog } from "../../replica/refusals.ts";
import type { Replica } from "../../replica/replica.ts";
import { pieceBytes } from "../../storage/record-cuts.ts";
import { isTrimmedError } from "../../storage/commit-log/trimmed.ts";
import { DamageError } from "../../storage/damage.ts";
import { ColdReadPermits } from "../records/read-permits.ts";

const readBytes = 256 * 1024;
/** Limits for the cache of batches. */
const cacheLimits = { countMax: 16, bytesMax: 8 * 1024 * 1024 };

/** A log, and its generation. What was read before a rewrite may have been removed. */
interface Version {
  readonly log: number;
  readonly generation: number;
}

export interface JobReaderParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "error">;
}

export class JobReader {
  readonly #replica: Replica;
  /** Waiters need no limit here: each call or task waits at most once, and those are limited. */
  readonly #limit = new Semaphore({ placesMax: 8, waitingMax: Infinity });
  readonly #coldPermits: ColdReadPermits;
  readonly #logger: JobReaderParts["logger"];
  /** The objects whose damage has been logged. Queues try again every second. */
  readonly #damaged = new Set<string>();
  /** Oldest first. */
  readonly #cached: (Version & { readonly batch: RecordBatch })[] = [];
  #cachedBytes = 0;

  constructor({ replica, clock, logger }: JobReaderParts) {
    this.#replica = replica;
    this.#logger = logger;
    this.#coldPermits = new ColdReadPermits(clock, { placesMax: 8, waitingMax: Infinity });
  }

  /** True if reading from this offset may wait for the bucket. */
  isCold(log: number, offset: number): boolean {
    const { logs } = this.#replica;
    if (!logs.has(log)) return false;
    return Math.max(offset, logs.boundsOf(log).startOffset) < logs.localOffsetOf(log);
  }

  /**
   * Reads batches from an offset on, or from the start of the log if that is later. Returns none if
   * they are trimmed during the read.
   *
   * @throws ProglogError `data-damaged`, `unknown-log`, `unavailable`
   */
  async batches(log: number, offset: number, bytesMax: number): Promise<RecordBatch[]> {
    const { logs } = this.#replica;
    const isCold = this.isCold(log, offset);
    return (isCold ? this.#coldPermits : this.#limit).run(undefined, async () => {
      if (!logs.has(log)) throw unknownLog("The log was deleted.");
      const commitLog = logs.at(log);
      const from = Math.max(offset, commitLog.startOffset);
      const version = { log, generation: commitLog.generation };
      const known = bytesMax === 1 ? this.#find(version, from) : undefined;
      const batches =
        known ??
        (await commitLog.read(from, bytesMax).catch((cause: unknown) => {
          if (isTrimmedError(cause) || !logs.has(log)) return [];
          if (!(cause instanceof DamageError)) throw cause;
          if (isCold) this.#logDamage(cause);
          const where = isCold ? "in the bucket" : "on the leader";
          const detail = `A job's record is damaged ${where}. Retry. ${lossAdvice}`;
          throw new ProglogError("data-damaged", detail, { cause });
        }));
      if (known === undefined && bytesMax === 1 && batches[0]) this.#cache(version, batches[0]);
      return batches;
    });
  }

  /** Logs a damaged object in the bucket, once. Damage in a local file is logged by its repair. */
  #logDamage({ file, position, what }: DamageError): void {
    if (this.#damaged.has(file)) return;
    this.#damaged.add(file);
    this.#logger.error({ file, position, what }, "data-damaged");
  }

  #find({ log, generation }: Version, offset: number): RecordBatch[] | undefined {
    for (const one of this.#cached) {
      const isSame = one.log === log && one.generation === generation;
      const found = isSame ? cutOut(one.batch, offset, offset + 1) : undefined;
      if (found !== undefined) return [found];
    }
    return undefined;
  }

  #cache(version: Version, batch: RecordBatch): void {
    this.#cached.push({ ...version, batch });
    this.#cachedBytes += batch.records.buffer.byteLength;
    while (this.#cached.length > cacheLimits.countMax || this.#cachedBytes > cacheLimits.bytesMax) {
      const oldest = present(this.#cached.shift(), "kept bytes belong to a batch");
      this.#cachedBytes -= oldest.batch.records.buffer.byteLength;
    }
  }

  /**
   * Reads the records at these ascending offsets, a few at a time. Trimmed and removed records are
   * left out.
   *
   * @throws ProglogError `data-damaged`, `unknown-log`
   */
  async *records(log: number, offsets: readonly number[]): AsyncGenerator<LogRecord[], void> {
    const { logs, budget } = this.#replica;
    let at = 0;
    const next = (): number => offsets[at] ?? Infinity;
    while (at < offsets.length) {
      if (!logs.has(log)) throw unknownLog("The log was deleted.");
      const { startOffset, endOffset } = logs.at(log);
      while (next() < startOffset) at += 1;
      if (next() >= endOffset) return;
      const isAlone = (offsets[at + 1] ?? Infinity) > next() + 64;
      const areFew = (offsets[at + 16] ?? Infinity) > next() + 1024;
      const bytesMax = areFew ? pieceBytes : readBytes;
      let records: LogRecord[] = [];
      for (const batch of await this.batches(log, next(), isAlone ? 1 : bytesMax)) {
        if (isHole(batch)) {
          while (next() < batch.offset + batch.count) at += 1;
          continue;
        }
        for (const slice of slicesOf(batch, 1000)) {
          while (next() < slice.offset) at += 1;
          if (next() >= batch.offset + batch.count) break;
          if (next() >= slice.offset + slice.count) continue;
          const turn = budget
            .lane("queues")
            .take(1 + slice.count / 8 + slice.records.length / 1024);
          if (turn !== undefined || records.length >= 500) {
            yield records;
            records = [];
            await turn;
          }
          for (let nth = 0, position = 0; nth < slice.count && at < offsets.length; nth += 1) {
            if (slice.offset + nth === next()) records.push(decodeFrom(slice, nth, position));
            while (next() <= slice.offset + nth) at += 1;
            position = nextRecordPosition(slice.records, position);
          }
        }
      }
      yield records;
    }
  }
}
