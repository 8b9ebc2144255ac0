/**
 * A node's log in memory, for tests of the gRPC server. It behaves as src/service/api.ts describes.
 * Tests can delay commits, set the next error, or name another leader.
 */
import { ProglogError } from "../../../src/common/errors.js";
import type { LeaderHint } from "../../../src/common/errors.js";
import {
  countRecords,
  decodeBatch,
  decodeRecord,
  recordPosition,
} from "../../../src/common/record.js";
import type { LogRecord, RecordBatch } from "../../../src/common/record.js";
import { systemClock } from "../../../src/common/system.js";
import { Producers } from "../../../src/machine/producers.js";
import type { ProducerSequence } from "../../../src/machine/producers.js";
import type {
  AppendOutcome,
  AppendReceipt,
  AppendRequest,
  CommittedAppend,
  ListPage,
  ListRequest,
  LogService,
  RangeStart,
  ProduceOptions,
  ReadOptions,
  StreamRequest,
} from "../../../src/service/api.js";
import type { PeerCalls } from "../../../src/service/peer-calls.js";

const timestampMs = 1_700_000_000_000;
const recordBytesMax = 8 * 1024 * 1024;

/** Wakes all waiting callers when something has changed. */
class Changes {
  #waiters = new Set<() => void>();

  notify(): void {
    const waiters = this.#waiters;
    this.#waiters = new Set();
    for (const wake of waiters) wake();
  }

  /** Resolves at the next change, after `waitMs`, or when the signal aborts. */
  async next(limits: { waitMs?: number; signal?: AbortSignal | undefined } = {}): Promise<void> {
    if (limits.signal?.aborted === true) return;
    await new Promise<void>((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(finish);
        limits.signal?.removeEventListener("abort", finish);
        resolve();
      };
      const timer = limits.waitMs === undefined ? undefined : setTimeout(finish, limits.waitMs);
      limits.signal?.addEventListener("abort", finish);
      this.#waiters.add(finish);
    });
  }
}

export class MemoryLog implements LogService {
  readonly batches: RecordBatch[] = [];
  readonly producers = new Producers([], systemClock);
  /** All requests so far, in order. */
  readonly requests: (AppendRequest & { readonly relay: boolean })[] = [];
  /** The signals of these requests. */
  readonly signals: (AbortSignal | undefined)[] = [];
  startOffset = 0;
  endOffset = 0;
  /** The number of streams that haven't ended. */
  openStreams = 0;
  /** The number of batches that streams have read. */
  batchesRead = 0;
  /** The errors of the next calls, in order. */
  readonly errors: Error[] = [];
  /** The leader, if it's another node. */
  leader: LeaderHint | undefined;
  peers: PeerCalls | undefined;
  #isHeld = false;
  readonly #changes = new Changes();

  /** Makes appends wait until `release()`, as they do without a quorum. */
  hold(): void {
    this.#isHeld = true;
  }

  release(): void {
    this.#isHeld = false;
    this.#changes.notify();
  }

  async outcome(producer: ProducerSequence): Promise<AppendOutcome> {
    const error = this.errors.shift();
    if (error !== undefined) throw error;
    const settlement = this.producers.settlementOf(producer);
    if (settlement === "forgotten" || settlement === "uncertain") return { type: "unknown" };
    if (settlement === "open") {
      const nothing = { offset: this.endOffset, count: 0, timestampMs: 0 };
      this.producers.note(producer.id, { sequence: producer.sequence, ...nothing });
    }
    if (settlement === "never" || settlement === "open") return { type: "never" };
    return { type: "applied", ...settlement };
  }

  async produce(request: CommittedAppend, options: ProduceOptions = {}): Promise<AppendReceipt> {
    this.requests.push({ ...request, relay: options.relay === true });
    this.signals.push(options.signal);
    const error = this.errors.shift();
    if (error !== undefined) throw error;
    const { leader, peers } = this;
    if (leader !== undefined) {
      const mayRelay = options.relay === true && request.forwarded !== true;
      if (mayRelay && peers !== undefined) return await peers.produce(leader, request);
      throw new ProglogError("not-leader", `Node ${leader.name} leads.`, { fields: { leader } });
    }
    const count = countRecords(request.records, recordBytesMax);
    if (count === 0) throw new ProglogError("invalid-request", "An append needs a record.");
    while (this.#isHeld) await this.#changes.next();
    const { expectedOffset, producer } = request;
    const verdict = producer === undefined ? "new" : this.producers.find(producer);
    if (verdict === "too-old" || (verdict !== "new" && verdict.count === 0)) {
      throw new ProglogError("sequence-too-old", "The sequence is too old.");
    }
    if (verdict !== "new") {
      const { offset, count: appended, timestampMs: takenMs } = verdict;
      return { offset, count: appended, timestampMs: takenMs, isDuplicate: true };
    }
    if (expectedOffset !== undefined && expectedOffset !== this.endOffset) {
      throw new ProglogError("expected-offset-mismatch", "The log has moved on.", {
        fields: { actualOffset: this.endOffset },
      });
    }
    const offset = this.endOffset;
    if (producer !== undefined) {
      const { id, sequence } = producer;
      this.producers.note(id, { sequence, offset, count, timestampMs });
    }
    this.batches.push({ offset, count, timestampMs, records: Buffer.from(request.records) });
    this.endOffset += count;
    this.#changes.notify();
    return { offset, count, timestampMs };
  }

  async read(
    offset: number,
    options: ReadOptions & { readonly waitMs?: number } = {},
  ): Promise<LogRecord> {
    const error = this.errors.shift();
    if (error !== undefined) throw error;
    this.#refuseTrimmed(offset);
    const { waitMs = 0, signal } = options;
    if (offset >= this.endOffset && waitMs > 0) {
      const endMs = Date.now() + waitMs;
      while (offset >= this.endOffset && Date.now() < endMs && signal?.aborted !== true) {
        await this.#changes.next({ waitMs: endMs - Date.now(), signal });
      }
      signal?.throwIfAborted();
    }
    if (offset >= this.endOffset) throw this.#outOfRange(offset);
    return this.at(offset);
  }

  at(offset: number): LogRecord {
    const batch = this.batches.findLast((candidate) => candidate.offset <= offset);
    if (batch === undefined) throw new Error(`there is no record at ${offset}`);
    const position = recordPosition(batch.records, offset - batch.offset);
    return { ...decodeRecord(batch.records, position), offset, timestampMs };
  }

  async list({ from, limit, bytesMax, signal }: ListRequest): Promise<ListPage> {
    const records: LogRecord[] = [];
    let bytes = 0;
    for await (const batch of this.stream({ from, follow: false, signal })) {
      for (const record of decodeBatch(batch)) {
        bytes += record.value.length;
        if (records.length < limit && (records.length === 0 || bytes <= bytesMax)) {
          records.push(record);
        }
      }
    }
    const last = records.at(-1);
    const next = last === undefined ? this.#startOf(from) : last.offset + 1;
    return { records, next, ...this.bounds() };
  }

  #startOf(from: RangeStart): number {
    switch (from.kind) {
      case "offset":
        return from.offset;
      case "earliest":
        return this.startOffset;
      case "latest":
        return this.endOffset;
      case "before-end":
        return Math.max(this.startOffset, this.endOffset - from.count);
      case "timestamp":
        // All records have the same time.
        return from.timestampMs <= timestampMs ? this.startOffset : this.endOffset;
    }
  }

  async *stream(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    this.openStreams += 1;
    try {
      const { from, follow, signal } = request;
      let at = this.#startOf(from);
      this.#refuseTrimmed(at);
      const end = follow ? Infinity : this.endOffset;
      while (at < end) {
        while (at >= this.endOffset) {
          if (signal?.aborted === true) return;
          await this.#changes.next({ signal });
        }
        if (signal?.aborted === true) return;
        const batch = this.#batchFrom(at);
        this.batchesRead += 1;
        yield batch;
        at = batch.offset + batch.count;
      }
    } finally {
      this.openStreams -= 1;
    }
  }

  #batchFrom(offset: number): RecordBatch {
    let low = 0;
    for (let high = this.batches.length - 1; low < high;) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.batches[middle]?.offset ?? Infinity) <= offset) low = middle;
      else high = middle - 1;
    }
    const batch = this.batches[low];
    if (batch === undefined) throw new Error("the log is empty");
    if (batch.offset === offset) return batch;
    const skipped = offset - batch.offset;
    const records = batch.records.subarray(recordPosition(batch.records, skipped));
    return { ...batch, offset, count: batch.count - skipped, records };
  }

  bounds(): { readonly startOffset: number; readonly endOffset: number } {
    return { startOffset: this.startOffset, endOffset: this.endOffset };
  }

  position(): { readonly nodeName: string; readonly term: number; readonly endOffset: number } {
    return { nodeName: "one", term: 1, endOffset: this.endOffset };
  }

  #refuseTrimmed(offset: number): void {
    const { startOffset } = this;
    if (offset >= startOffset) return;
    throw new ProglogError("offset-trimmed", `The log starts at ${startOffset}.`, {
      fields: { startOffset },
    });
  }

  #outOfRange(offset: number): ProglogError {
    const { endOffset } = this;
    return new ProglogError("offset-out-of-range", `There is no record at ${offset}.`, {
      fields: { endOffset },
    });
  }
}
