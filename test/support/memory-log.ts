/**
 * A node's log in memory, for tests of the servers. It behaves as src/service/api.ts describes.
 * Tests can delay commits and pages, set the next error, or name another leader.
 */
import type { KeyCondition } from "../../src/common/api/keys/keys.ts";
import type { Clock } from "../../src/common/clock.ts";
import { needsIndex } from "../../src/common/api/keys/keys.ts";
import { matcherOf } from "../../src/common/api/keys/record-match.ts";
import { ProglogError } from "../../src/common/errors.ts";
import type { ErrorCode, LeaderHint } from "../../src/common/errors.ts";
import {
  countRecords,
  decodeBatch,
  decodeRecord,
  encodeRecords,
  rawKeyOf,
  recordPosition,
} from "../../src/common/record.ts";
import type { LogRecord, RecordBatch, RecordContent } from "../../src/common/record.ts";
import { systemClock } from "../../src/common/system.ts";
import type {
  AppendAnswer,
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  ListPage,
  ListRequest,
  LogService,
  ProduceOptions,
  RangeStart,
  ReadOptions,
  StreamRequest,
} from "../../src/service/api.ts";
import type { PeerCalls } from "../../src/service/peer-calls.ts";
import { Producers } from "../../src/state-machine/producers.ts";
import type { ProducerSequence } from "../../src/state-machine/producers.ts";
import { onlyMatching } from "./matching.ts";

const recordBytesMax = 8 * 1024 * 1024;

export class MemoryLog implements LogService {
  /** One batch for each append. */
  readonly batches: RecordBatch[] = [];
  readonly producers = new Producers([], systemClock);
  /** All appends that were asked for so far, in order, and their options. */
  readonly requests: (AppendRequest & { readonly relay: boolean })[] = [];
  readonly terms: (ProduceOptions | undefined)[] = [];
  /** The errors of the next calls, in order. */
  readonly errors: Error[] = [];
  /** The leader, if it's another node. */
  leader: LeaderHint | undefined;
  peers: PeerCalls | undefined;
  startOffset = 0;
  endOffset = 0;
  /** The number of batches that streams have read, and the most records in one of them. */
  batchesRead = 0;
  batchCountMax = Infinity;
  /** Streams whose generator hasn't ended. */
  openStreams = 0;
  openReads = 0;
  /** Pages that are being read, and pages that were requested so far. */
  openPages = 0;
  pagesAsked = 0;
  /** The first offset at which streams fail, and the error. */
  failStreamsAt = Infinity;
  streamFailure: ErrorCode = "data-damaged";
  /** The first offset at which streams wait until their signals abort, and end without an error. */
  haltStreamsAt = Infinity;
  /** The signals of all streams so far. */
  readonly streamSignals: (AbortSignal | undefined)[] = [];
  /** Makes committed appends fail for lack of copies. */
  hasTooFewCopies = false;
  /** Whether the log keeps an index by key. */
  keepsKeys = true;
  /** Says when a stream by key reports its progress. */
  progressClock: Pick<Clock, "now"> = systemClock;
  #isHeld = false;
  #pagesPaused = false;
  readonly #nodeName: string;
  readonly #decoded: LogRecord[] = [];
  readonly #waiters = new Set<() => void>();

  constructor(nodeName = "one") {
    this.#nodeName = nodeName;
  }

  get records(): readonly LogRecord[] {
    const decoded = this.#decoded;
    while (decoded.length < this.endOffset) {
      for (const record of decodeBatch(this.#batch(decoded.length, Infinity))) decoded.push(record);
    }
    return decoded;
  }

  /** The number of reads, appends and streams that wait. */
  get waiting(): number {
    return this.#waiters.size;
  }

  trim(startOffset: number): void {
    this.startOffset = startOffset;
  }

  /** Makes appends wait until `release()` or their timeouts, as they do without a quorum. */
  hold(): void {
    this.#isHeld = true;
  }

  release(): void {
    this.#isHeld = false;
    this.changed();
  }

  pausePages(): void {
    this.#pagesPaused = true;
  }

  resumePages(): void {
    this.#pagesPaused = false;
    this.changed();
  }

  /** Appends records directly, without a request. */
  add(...contents: readonly RecordContent[]): void {
    this.#push(encodeRecords(contents), contents.length);
  }

  async produce(request: CommittedAppend, terms?: ProduceOptions): Promise<AppendReceipt>;
  async produce(request: AppendRequest, terms?: ProduceOptions): Promise<AppendAnswer>;
  async produce(request: AppendRequest, terms?: ProduceOptions): Promise<AppendAnswer> {
    const isRelayed = terms?.relay === true;
    this.requests.push({ ...request, relay: isRelayed });
    this.terms.push(terms);
    this.#throwNextError();
    const { leader, peers } = this;
    if (leader !== undefined && peers !== undefined && isRelayed && request.forwarded !== true) {
      return await peers.produce(leader, request);
    }
    if (request.writeConcern === 1) return { isCommitted: false };
    this.refuseWrite();
    const count = countRecords(request.records, recordBytesMax);
    if (count === 0) throw new ProglogError("invalid-request", "An append needs a record.");
    const { expectedOffset, producer } = request;
    if (this.#isHeld && !(await this.until(() => !this.#isHeld, request.timeoutMs))) {
      const retryable = producer !== undefined;
      throw new ProglogError("outcome-unknown", "The commit took too long.", { retryable });
    }
    const verdict = producer === undefined ? "new" : this.producers.find(producer);
    if (verdict === "too-old") {
      throw new ProglogError("sequence-too-old", "The sequence is not remembered any more.");
    }
    if (verdict !== "new" && verdict.count === 0) {
      throw new ProglogError("sequence-too-old", "The sequence is void.");
    }
    if (verdict !== "new") {
      const { offset, count: appended, timestampMs } = verdict;
      return { offset, count: appended, timestampMs, isDuplicate: true };
    }
    if (expectedOffset !== undefined && expectedOffset !== this.endOffset) {
      throw new ProglogError("expected-offset-mismatch", "The log has moved on.", {
        fields: { actualOffset: this.endOffset },
      });
    }
    if (request.ifUnchanged !== undefined) this.#refuseChanged(request.ifUnchanged);
    const receipt = this.#push(request.records, count);
    if (producer !== undefined) {
      this.producers.note(producer.id, { ...receipt, sequence: producer.sequence });
    }
    if (this.hasTooFewCopies) {
      const { timeoutMs = 10_000 } = request;
      await this.until(() => false, timeoutMs, terms?.signal).catch(() => undefined);
      const detail = `The append is committed at offset ${String(receipt.offset)}.`;
      throw new ProglogError("write-concern-timeout", detail, { fields: { ...receipt, acks: 2 } });
    }
    return receipt;
  }

  async outcome(producer: ProducerSequence): Promise<AppendOutcome> {
    this.#throwNextError();
    this.refuseWrite();
    const settlement = this.producers.settlementOf(producer);
    if (settlement === "forgotten" || settlement === "uncertain") return { type: "unknown" };
    if (settlement === "never") return { type: "never" };
    if (settlement !== "open") return { type: "applied", ...settlement };
    const nothing = { offset: this.endOffset, count: 0, timestampMs: 0 };
    this.producers.note(producer.id, { sequence: producer.sequence, ...nothing });
    return { type: "never" };
  }

  async read(
    offset: number,
    options: ReadOptions & { readonly waitMs?: number } = {},
  ): Promise<LogRecord> {
    this.#throwNextError();
    this.#refuseTrimmed(offset);
    if (offset >= this.endOffset) {
      if (options.consistency !== "local") this.refuseUnconfirmed();
      this.openReads += 1;
      try {
        await this.until(() => offset < this.endOffset, options.waitMs ?? 0, options.signal);
      } finally {
        this.openReads -= 1;
      }
    }
    return this.at(offset);
  }

  at(offset: number): LogRecord {
    if (offset >= this.endOffset) throw this.#outOfRange(offset);
    const { records, timestampMs } = this.#batch(offset, offset + 1);
    return { ...decodeRecord(records, 0), offset, timestampMs };
  }

  async list(request: ListRequest): Promise<ListPage> {
    await this.#readPage(request.signal);
    if (request.consistency !== "local") this.refuseUnconfirmed();
    const { match } = request;
    if (match !== undefined) this.#refuseUnkept();
    const isWanted = match === undefined ? undefined : matcherOf(match);
    const records: LogRecord[] = [];
    let next = this.#resolve(request.from);
    let bytes = 0;
    for (const record of this.records.slice(next)) {
      if (records.length >= request.limit) break;
      const { key } = record;
      if (isWanted === undefined || (key !== undefined && isWanted(rawKeyOf(key)))) {
        bytes += record.value.length;
        if (bytes > request.bytesMax && records.length > 0) break;
        records.push(record);
      }
      next = record.offset + 1;
    }
    const { startOffset, endOffset } = this;
    return { records, startOffset, endOffset, next };
  }

  async *stream(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    const { match } = request;
    if (needsIndex(match)) this.#refuseUnkept();
    const scan = this.#scan(request);
    yield* match === undefined ? scan : onlyMatching(scan, match, this.progressClock);
  }

  async *#scan(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    this.streamSignals.push(request.signal);
    this.openStreams += 1;
    try {
      if (request.consistency !== "local") this.refuseUnconfirmed();
      let at = this.#resolve(request.from);
      const end = request.follow ? Infinity : this.endOffset;
      const limit = Math.min(this.failStreamsAt, this.haltStreamsAt);
      while (at < end) {
        if (at >= this.haltStreamsAt) {
          await this.until(() => false, undefined, request.signal).catch(() => undefined);
          return;
        }
        await this.until(() => at < this.endOffset, undefined, request.signal).catch(() => false);
        if (request.signal?.aborted === true) return;
        if (at >= this.failStreamsAt) {
          throw new ProglogError(this.streamFailure, `Offset ${String(at)} can't be read here.`);
        }
        const batch = this.#batch(at, Math.min(end, at + this.batchCountMax, limit));
        this.batchesRead += 1;
        yield batch;
        at += batch.count;
      }
    } finally {
      this.openStreams -= 1;
    }
  }

  bounds(): { readonly startOffset: number; readonly endOffset: number } {
    return { startOffset: this.startOffset, endOffset: this.endOffset };
  }

  position(): { readonly nodeName: string; readonly term: number; readonly endOffset: number } {
    return { nodeName: this.#nodeName, term: 1, endOffset: this.endOffset };
  }

  /** The records from `from` to `to`, or to the end of the append that has the first of them. */
  #batch(from: number, to: number): RecordBatch {
    let low = 0;
    for (let high = this.batches.length - 1; low < high;) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.batches[middle]?.offset ?? Infinity) <= from) low = middle;
      else high = middle - 1;
    }
    const batch = this.batches[low];
    if (batch === undefined) throw new Error("the log is empty");
    const rest = batch.offset + batch.count - from;
    const count = Math.min(to - from, rest);
    const tail = batch.records.subarray(recordPosition(batch.records, from - batch.offset));
    const records = count === rest ? tail : tail.subarray(0, recordPosition(tail, count));
    return { ...batch, offset: from, count, records };
  }

  #resolve(from: RangeStart): number {
    switch (from.kind) {
      case "offset":
        this.#refuseTrimmed(from.offset);
        return from.offset;
      case "earliest":
        return this.startOffset;
      case "latest":
        return this.endOffset;
      case "before-end":
        return Math.max(this.startOffset, this.endOffset - from.count);
      case "timestamp": {
        const at = this.records.findIndex((record) => record.timestampMs >= from.timestampMs);
        return at < 0 ? this.endOffset : Math.max(at, this.startOffset);
      }
    }
  }

  #refuseTrimmed(offset: number): void {
    const { startOffset } = this;
    if (offset >= startOffset) return;
    throw new ProglogError("offset-trimmed", `The log starts at ${String(startOffset)}.`, {
      fields: { startOffset },
    });
  }

  #outOfRange(offset: number): ProglogError {
    const { endOffset } = this;
    return new ProglogError(
      "offset-out-of-range",
      `Offset ${String(offset)} is not there; the log ends at ${String(endOffset)}.`,
      { fields: { endOffset } },
    );
  }

  /** Throws if the node can't take an append. */
  refuseWrite(): void {
    const { leader } = this;
    if (leader === undefined) return;
    throw new ProglogError("not-leader", `Node ${leader.name} leads.`, { fields: { leader } });
  }

  /** Throws if the node can't confirm the end of the log. A log alone always can. */
  refuseUnconfirmed(): void {
    return;
  }

  #throwNextError(): void {
    const error = this.errors.shift();
    if (error !== undefined) throw error;
  }

  #push(records: Buffer, count: number): AppendReceipt {
    const timestampMs = Math.max(this.batches.at(-1)?.timestampMs ?? 0, Date.now());
    const receipt = { offset: this.endOffset, count, timestampMs };
    this.batches.push({ ...receipt, records: Buffer.from(records) });
    this.endOffset += count;
    this.changed();
    return receipt;
  }

  /** Waits as long as reading a page takes. */
  async #readPage(signal: AbortSignal | undefined): Promise<void> {
    this.pagesAsked += 1;
    this.openPages += 1;
    try {
      await this.until(() => !this.#pagesPaused, undefined, signal);
    } finally {
      this.openPages -= 1;
    }
  }

  #refuseUnkept(): void {
    if (!this.keepsKeys) throw new ProglogError("keys-not-kept", "The log keeps no index by key.");
  }

  /** @throws ProglogError `key-changed`, `keys-not-kept` */
  #refuseChanged(conditions: readonly KeyCondition[]): void {
    this.#refuseUnkept();
    for (const { key, lastOffset: expected } of conditions) {
      const lastOffset = this.records.findLast((record) => record.key === key)?.offset ?? null;
      if (lastOffset === expected) continue;
      const fields = { key, lastOffset };
      throw new ProglogError("key-changed", `The key ${key} has changed.`, { fields });
    }
  }

  changed(): void {
    for (const wake of [...this.#waiters]) wake();
  }

  /** Waits until `holds` returns true. Returns false after `timeoutMs`. */
  async until(holds: () => boolean, timeoutMs?: number, signal?: AbortSignal): Promise<boolean> {
    if (holds()) return true;
    signal?.throwIfAborted();
    return await new Promise<boolean>((resolve, reject) => {
      const finish = (): void => {
        this.#waiters.delete(check);
        clearTimeout(timer);
        signal?.removeEventListener("abort", abort);
      };
      const check = (): void => {
        if (!holds()) return;
        finish();
        resolve(true);
      };
      const abort = (): void => {
        finish();
        reject(signal?.reason as Error);
      };
      const timer =
        timeoutMs === undefined
          ? undefined
          : setTimeout(() => {
              finish();
              resolve(false);
            }, timeoutMs);
      this.#waiters.add(check);
      signal?.addEventListener("abort", abort, { once: true });
    });
  }
}
