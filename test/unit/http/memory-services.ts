/**
 * A log in memory and the cluster service of the same node, for tests of the gateway. The log
 * behaves as src/service/api.ts describes. Tests set the state of both, such as no leader, no
 * quorum or a full disk.
 */
import { randomUUID } from "node:crypto";

import type { Clock } from "../../../src/common/clock.js";
import { ProglogError } from "../../../src/common/errors.js";
import type { ErrorCode, LeaderHint } from "../../../src/common/errors.js";
import type { KeyCondition } from "../../../src/common/api/keys.js";
import { countRecords, decodeBatch, encodeRecords, rawKeyOf } from "../../../src/common/record.js";
import type { LogRecord, RecordBatch, RecordContent } from "../../../src/common/record.js";
import { systemClock } from "../../../src/common/system.js";
import { Producers } from "../../../src/machine/producers.js";
import type { ProducerSequence } from "../../../src/machine/producers.js";
import { cursorError, unknownLog } from "../../../src/replica/refusals.js";
import type {
  AppendOutcome,
  AppendAnswer,
  AppendReceipt,
  CommittedAppend,
  CursorDescription,
  CursorRequest,
  CursorsService,
  WriteConcern,
  AppendRequest,
  ListPage,
  ListRequest,
  LogDescription,
  LogService,
  ProduceOptions,
  RangeStart,
  ReadOptions,
  StreamRequest,
} from "../../../src/service/api.js";
import { matcherOf } from "../../../src/service/records/match-reader.js";
import { servicesOf } from "../service/calls.js";
import { ClusterWorld } from "../service/cluster-world.js";
import { onlyMatching } from "./matching.js";

export type MemoryState = "leading" | "following" | "no-leader" | "no-quorum" | "disk-full";

const batchCountMax = 500;

/** The state of both services. At first, the node is the only member of its cluster. */
export class MemoryNode {
  readonly self: LeaderHint & { httpAddr: string };
  /** The node's cluster service, and what it sees of the cluster. */
  readonly world: ClusterWorld;
  readonly records: LogRecord[] = [];
  readonly producers = new Producers([], systemClock);
  startOffset = 0;
  /** Streams whose generator hasn't ended. */
  openStreams = 0;
  openReads = 0;
  /** Pages that are being read, and pages that were requested so far. */
  openPages = 0;
  pagesAsked = 0;
  /** Named logs that were looked up so far. */
  logsAsked = 0;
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
  #commitsPaused = false;
  #pagesPaused = false;
  #lookupsPaused = false;
  readonly #waiters = new Set<() => void>();
  #state: MemoryState = "leading";
  #leader: LeaderHint;

  constructor(name = "one") {
    this.self = { id: randomUUID(), name, rpcAddr: "127.0.0.1:1", httpAddr: "" };
    this.#leader = this.self;
    this.world = new ClusterWorld({ self: this.self, clock: systemClock, log: this });
    this.world.voters = [this.self];
  }

  /** What each append asked for. */
  readonly writeConcerns: (WriteConcern | undefined)[] = [];
  readonly terms: (ProduceOptions | undefined)[] = [];
  /** The changes of cursors that were asked for. */
  readonly cursorRequests: CursorRequest[] = [];

  get endOffset(): number {
    return this.records.length;
  }

  get state(): MemoryState {
    return this.#state;
  }

  set state(state: MemoryState) {
    this.#state = state;
    const hasLeader = state !== "no-leader" && state !== "no-quorum";
    this.world.leaderId = hasLeader ? this.#leader.id : null;
    this.world.hasQuorum = state !== "no-quorum";
    this.world.isDiskLow = state === "disk-full";
  }

  /** The leader, or the last one if there is none now. */
  get leader(): LeaderHint {
    return this.#leader;
  }

  follow(leader: LeaderHint): void {
    this.#leader = leader;
    this.world.voters = [this.self, leader];
    this.state = "following";
  }

  lead(): LeaderHint {
    this.#leader = this.self;
    this.state = "leading";
    return this.self;
  }

  trim(startOffset: number): void {
    this.startOffset = startOffset;
  }

  pauseCommits(): void {
    this.#commitsPaused = true;
  }

  resumeCommits(): void {
    this.#commitsPaused = false;
    this.changed();
  }

  pausePages(): void {
    this.#pagesPaused = true;
  }

  resumePages(): void {
    this.#pagesPaused = false;
    this.changed();
  }

  pauseLookups(): void {
    this.#lookupsPaused = true;
  }

  resumeLookups(): void {
    this.#lookupsPaused = false;
    this.changed();
  }

  /** Waits as long as it takes to find a named log. */
  async lookUp(): Promise<void> {
    this.logsAsked += 1;
    await this.until(() => !this.#lookupsPaused);
  }

  /** Waits as long as reading a page takes. */
  async readPage(signal: AbortSignal | undefined): Promise<void> {
    this.pagesAsked += 1;
    this.openPages += 1;
    try {
      await this.until(() => !this.#pagesPaused, undefined, signal);
    } finally {
      this.openPages -= 1;
    }
  }

  /** Appends records directly, without a request. */
  add(...contents: readonly RecordContent[]): void {
    this.push(encodeRecords(contents), contents.length);
  }

  push(records: Buffer, count: number): AppendReceipt {
    const last = this.records.at(-1)?.timestampMs ?? 0;
    const batch = {
      offset: this.endOffset,
      count,
      records,
      timestampMs: Math.max(last, Date.now()),
    };
    this.records.push(...decodeBatch(batch));
    this.changed();
    return { offset: batch.offset, count, timestampMs: batch.timestampMs };
  }

  refuseUnkept(): void {
    if (!this.keepsKeys) throw new ProglogError("keys-not-kept", "The log keeps no index by key.");
  }

  /** @throws ProglogError `key-changed`, `keys-not-kept` */
  refuseChanged(conditions: readonly KeyCondition[]): void {
    this.refuseUnkept();
    for (const { key, lastOffset: expected } of conditions) {
      const lastOffset = this.records.findLast((record) => record.key === key)?.offset ?? null;
      if (lastOffset === expected) continue;
      const fields = { key, lastOffset };
      throw new ProglogError("key-changed", `The key ${key} has changed.`, { fields });
    }
  }

  get commitsPaused(): boolean {
    return this.#commitsPaused;
  }

  /** The number of reads, appends and streams that wait. */
  get waiting(): number {
    return this.#waiters.size;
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

export class MemoryLog implements LogService {
  readonly #node: MemoryNode;

  constructor(node: MemoryNode) {
    this.#node = node;
  }

  async produce(request: CommittedAppend, terms?: ProduceOptions): Promise<AppendReceipt>;
  async produce(request: AppendRequest, terms?: ProduceOptions): Promise<AppendAnswer>;
  async produce(request: AppendRequest, terms?: ProduceOptions): Promise<AppendAnswer> {
    const node = this.#node;
    node.writeConcerns.push(request.writeConcern);
    node.terms.push(terms);
    if (request.writeConcern === 1) return { isCommitted: false };
    const count = countRecords(request.records, 8 * 1024 * 1024);
    if (count === 0) throw new ProglogError("invalid-request", "An append needs a record.");
    const { expectedOffset, producer } = request;
    refuseWrite(node);
    if (node.commitsPaused) {
      const committed = await node.until(() => !node.commitsPaused, request.timeoutMs ?? 10_000);
      if (!committed) {
        const retryable = producer !== undefined;
        throw new ProglogError("outcome-unknown", "The commit took too long.", { retryable });
      }
    }
    const verdict = producer === undefined ? "new" : node.producers.find(producer);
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
    if (expectedOffset !== undefined && expectedOffset !== node.endOffset) {
      throw new ProglogError("expected-offset-mismatch", "The log has moved on.", {
        fields: { actualOffset: node.endOffset },
      });
    }
    if (request.ifUnchanged !== undefined) node.refuseChanged(request.ifUnchanged);
    const receipt = node.push(request.records, count);
    if (producer !== undefined) {
      node.producers.note(producer.id, { ...receipt, sequence: producer.sequence });
    }
    if (node.hasTooFewCopies) {
      const { timeoutMs = 10_000 } = request;
      await node.until(() => false, timeoutMs, terms?.signal).catch(() => undefined);
      const detail = `The append is committed at offset ${String(receipt.offset)}.`;
      throw new ProglogError("write-concern-timeout", detail, { fields: { ...receipt, acks: 2 } });
    }
    return receipt;
  }

  async outcome(producer: ProducerSequence): Promise<AppendOutcome> {
    const node = this.#node;
    refuseWrite(node);
    const settlement = node.producers.settlementOf(producer);
    if (settlement === "forgotten" || settlement === "uncertain") return { type: "unknown" };
    if (settlement === "never") return { type: "never" };
    if (settlement !== "open") return { type: "applied", ...settlement };
    const nothing = { offset: node.endOffset, count: 0, timestampMs: 0 };
    node.producers.note(producer.id, { sequence: producer.sequence, ...nothing });
    return { type: "never" };
  }

  async read(
    offset: number,
    options: ReadOptions & { readonly waitMs?: number } = {},
  ): Promise<LogRecord> {
    const node = this.#node;
    this.#refuseTrimmed(offset);
    if (offset >= node.endOffset) {
      if (options.consistency !== "local") refuseUnconfirmed(node);
      node.openReads += 1;
      try {
        await node.until(() => offset < node.endOffset, options.waitMs ?? 0, options.signal);
      } finally {
        node.openReads -= 1;
      }
    }
    const record = node.records[offset];
    if (record === undefined) throw this.#outOfRange(offset);
    return record;
  }

  async list(request: ListRequest): Promise<ListPage> {
    const node = this.#node;
    await node.readPage(request.signal);
    if (request.consistency !== "local") refuseUnconfirmed(node);
    const { match } = request;
    if (match !== undefined) node.refuseUnkept();
    const isWanted = match === undefined ? undefined : matcherOf(match);
    const records: LogRecord[] = [];
    let next = this.#resolve(request.from);
    let bytes = 0;
    for (const record of node.records.slice(next)) {
      if (records.length >= request.limit) break;
      const { key } = record;
      if (isWanted === undefined || (key !== undefined && isWanted(rawKeyOf(key)))) {
        bytes += record.value.length;
        if (bytes > request.bytesMax && records.length > 0) break;
        records.push(record);
      }
      next = record.offset + 1;
    }
    const { startOffset, endOffset } = node;
    return { records, startOffset, endOffset, next };
  }

  async *stream(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    const { match } = request;
    if (match !== undefined) this.#node.refuseUnkept();
    const scan = this.#scan(request);
    yield* match === undefined ? scan : onlyMatching(scan, match, this.#node.progressClock);
  }

  async *#scan(request: StreamRequest): AsyncGenerator<RecordBatch, void, undefined> {
    const node = this.#node;
    node.streamSignals.push(request.signal);
    node.openStreams += 1;
    try {
      if (request.consistency !== "local") refuseUnconfirmed(node);
      let at = this.#resolve(request.from);
      const end = request.follow ? Infinity : node.endOffset;
      const limit = Math.min(node.failStreamsAt, node.haltStreamsAt);
      while (at < end) {
        if (at >= node.haltStreamsAt) {
          await node.until(() => false, undefined, request.signal).catch(() => undefined);
          return;
        }
        await node.until(() => at < node.endOffset, undefined, request.signal).catch(() => false);
        if (request.signal?.aborted === true) return;
        if (at >= node.failStreamsAt) {
          throw new ProglogError(node.streamFailure, `Offset ${String(at)} can't be read here.`);
        }
        const batch = this.#batch(at, Math.min(end, at + batchCountMax, limit));
        yield batch;
        at += batch.count;
      }
    } finally {
      node.openStreams -= 1;
    }
  }

  bounds(): { readonly startOffset: number; readonly endOffset: number } {
    return this.#node;
  }

  position(): { readonly nodeName: string; readonly term: number; readonly endOffset: number } {
    return { nodeName: this.#node.self.name, term: 1, endOffset: this.#node.endOffset };
  }

  #batch(from: number, to: number): RecordBatch {
    const records = this.#node.records.slice(from, to);
    const timestampMs = records[0]?.timestampMs ?? 0;
    return { offset: from, count: records.length, timestampMs, records: encodeRecords(records) };
  }

  #resolve(from: RangeStart): number {
    const node = this.#node;
    switch (from.kind) {
      case "offset":
        this.#refuseTrimmed(from.offset);
        return from.offset;
      case "earliest":
        return node.startOffset;
      case "latest":
        return node.endOffset;
      case "before-end":
        return Math.max(node.startOffset, node.endOffset - from.count);
      case "timestamp": {
        const at = node.records.findIndex((record) => record.timestampMs >= from.timestampMs);
        return at < 0 ? node.endOffset : Math.max(at, node.startOffset);
      }
    }
  }

  #refuseTrimmed(offset: number): void {
    const { startOffset } = this.#node;
    if (offset >= startOffset) return;
    throw new ProglogError("offset-trimmed", `The log starts at ${String(startOffset)}.`, {
      fields: { startOffset },
    });
  }

  #outOfRange(offset: number): ProglogError {
    const { endOffset } = this.#node;
    return new ProglogError(
      "offset-out-of-range",
      `Offset ${String(offset)} is not there; the log ends at ${String(endOffset)}.`,
      { fields: { endOffset } },
    );
  }
}

/** What the node gives its REST gateway. */
export function memoryServices(node: MemoryNode) {
  return servicesOf(node.world, { logs: memoryLogs(node), cursors: memoryCursors(node) });
}

/**
 * The logs `default` and `orders`, which share their records. Finding one fails while there is no
 * leader. The answer to a request that creates a log is always lost.
 */
function memoryLogs(node: MemoryNode) {
  const log = new MemoryLog(node);
  const find = async (name: string): Promise<LogDescription> => {
    await node.lookUp();
    refuseUnconfirmed(node);
    if (name !== "default" && name !== "orders") throw unknownLog(`There is no log ${name}.`);
    const { startOffset, endOffset } = node;
    const kept = { bytes: 0, retentionBytes: 0, retentionMs: 0 };
    return Promise.resolve({
      name,
      id: name === "orders" ? 1 : 0,
      startOffset,
      endOffset,
      ...kept,
    });
  };
  const put = async (): Promise<never> =>
    Promise.reject(new ProglogError("outcome-unknown", "The leader didn't answer in time."));
  return { find, put, records: () => log };
}

/** The cursor `till`, at the start of each log. Requests to change it are only noted. */
function memoryCursors(node: MemoryNode): CursorsService {
  const find = async (log: string, name: string): Promise<CursorDescription> => {
    refuseUnconfirmed(node);
    if (name !== "till") throw cursorError({ row: undefined, fault: "unknown" });
    const free = { holder: null, epoch: 0, movedAt: new Date(0).toISOString() };
    return Promise.resolve({ log, name, id: 1, offset: 0, lag: node.endOffset, ...free });
  };
  const list = async (log: string): Promise<CursorDescription[]> => [await find(log, "till")];
  const change = async (request: CursorRequest): Promise<CursorDescription> => {
    node.cursorRequests.push(request);
    return find(request.log, request.name);
  };
  const listAll = async () => ({ cursors: await list("default"), next: null });
  return { find, list, listAll, change };
}

function refuseUnconfirmed(node: MemoryNode): void {
  if (node.state !== "no-leader") return;
  throw new ProglogError("cannot-confirm", "There is no leader to confirm the end of the log.");
}

function refuseWrite(node: MemoryNode): void {
  switch (node.state) {
    case "leading":
      return;
    case "following":
      throw new ProglogError("not-leader", `Node ${node.leader.name} leads.`, {
        fields: { leader: node.leader },
      });
    case "no-leader":
      throw new ProglogError("no-leader", "An election is under way.");
    case "no-quorum":
      throw new ProglogError("no-quorum", "Fewer than half of the voters can be reached.");
    case "disk-full":
      throw new ProglogError("disk-full", "The disk of the leader is full.");
  }
}
