/**
 * Fetch: the records of many partitions, after a wait until there are enough of them.
 *
 * There are no sessions, so each request names all its partitions. Invariants: a waiting request
 * holds no records. An offset counts as out of range only after the leader has confirmed its lead.
 *
 * Holes are left out. Clients only move on when they get a record, so a read always goes on to the
 * record after a hole. At the end of the log, that may be a stub (common/holes.ts).
 *
 * Evicted records are read in the background (cold-reads.ts). Until they have arrived, their
 * partition has no records in an answer.
 *
 * Versions 0 to 3 expect old formats of records, and get `UNSUPPORTED_VERSION`. Version 4 adds the
 * isolation level, 5 the start of the log, 7 sessions, 9 the leader epoch, 10 zstd and 11 the rack.
 * Version 12 is flexible, and 13 names topics by their ids. Versions 6 and 8 only change how
 * clients handle errors and throttling.
 */
import { randomInteger } from "../../common/random.ts";
import { Semaphore } from "../../common/semaphore.ts";
import type { Lane } from "../../common/work-budget.ts";
import { isHole, slicesOf } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import type { Span } from "../../observability/tracing.ts";
import type { LogService } from "../../service/api.ts";
import { api } from "../api.ts";
import type { Api, KafkaCall } from "../api.ts";
import { codes, failureOf, KafkaError } from "../wire/codes.ts";
import {
  bytes,
  fixed,
  int8,
  int16,
  int32,
  int64,
  list,
  since,
  string,
  struct,
  until,
  uuid,
} from "../wire/types.ts";
import type { ValueOf } from "../wire/types.ts";
import { BatchEncoder } from "./batch-encoder.ts";
import { convertWork, sliceCount } from "./batch-layout.ts";
import { coldBytesMax, ColdReads } from "./cold-reads.ts";
import type { ColdRead, ColdRequest } from "./cold-reads.ts";
import { batchesFrom, logOf, onLeader, traced } from "./partitions.ts";
import type { RecordParts } from "./partitions.ts";

const topic = { name: until(12, string), id: since(13, uuid) };

const wanted = struct({
  index: int32,
  leaderEpoch: fixed(since(9, int32)),
  offset: int64,
  lastFetchedEpoch: fixed(since(12, int32)),
  startOffset: fixed(since(5, int64)),
  bytesMax: int32,
});

const request = struct({
  replicaId: fixed(int32),
  waitMs: int32,
  bytesMin: int32,
  bytesMax: since(3, int32),
  // Nothing is ever aborted, so both levels read the same.
  isolation: fixed(since(4, int8)),
  sessionId: since(7, int32),
  sessionEpoch: fixed(since(7, int32)),
  topics: list(struct({ ...topic, partitions: list(wanted) })),
  forgotten: fixed(since(7, list(struct({ ...topic, partitions: list(int32) })))),
  rack: fixed(since(11, string)),
});

const result = struct({
  index: int32,
  errorCode: int16,
  endOffset: int64,
  stableOffset: since(4, int64),
  startOffset: since(5, int64),
  aborted: fixed(since(4, list(struct({ producerId: int64, offset: int64 })))),
  preferredReplica: fixed(since(11, int32), -1),
  records: bytes,
});

const response = struct({
  throttleTimeMs: fixed(since(1, int32)),
  errorCode: since(7, int16),
  sessionId: fixed(since(7, int32)),
  topics: list(struct({ ...topic, partitions: list(result) })),
});

type Request = ValueOf<typeof request>;
type Result = ValueOf<typeof result>;

const [versionMin, versionWithIds] = [4, 13];
/** The limit of an answer's records, whatever the request allows. A single record may exceed it. */
const answerBytesMax = 8 * 1024 * 1024;
const smallBatchBytes = 64 * 1024;
const waitMsMax = 300_000;
/** The work of looking at a partition, and of starting to read it, in the units of `WorkBudget`. */
const [lookWork, readWork] = [0.5, 4];
/** A read takes whole stored batches from the disk, however little its request asks for. */
const readsMax = 16;
/** A fetch that has only evicted records to send waits this long for them, even if told not to. */
const coldWaitMsMin = 500;
/** Ends a read whose records were evicted just now. The next fetch reads them as cold ones. */
const justEvicted = new Error("the records have been evicted");
const nothing = Buffer.alloc(0);

/** What all requests share. */
interface Shared {
  readonly lane: Lane;
  readonly reads: Semaphore;
  readonly coldReads: ColdReads;
}

export function fetchApi(parts: RecordParts): Api {
  // Each connection waits for at most one read.
  const reads = new Semaphore({ placesMax: readsMax, waitingMax: Infinity });
  const coldReads = new ColdReads(parts.clock);
  const shared = { lane: parts.budget.lane("kafka-fetch"), reads, coldReads };
  return api({
    key: 1,
    name: "Fetch",
    versions: [0, 13],
    flexibleFrom: 12,
    request,
    response,
    async handle(asked, call) {
      if (asked.sessionId !== 0) return { errorCode: codes.fetchSessionIdNotFound, topics: [] };
      const topics = await new FetchCall(parts, shared, asked, call).answer();
      return { errorCode: codes.none, topics };
    },
  });
}

/** A partition of a request. */
interface FetchPartition {
  readonly topic: Pick<Request["topics"][number], "name" | "id">;
  readonly index: number;
  readonly offset: number;
  readonly bytesMax: number;
  /** Undefined if the partition has an error. */
  found: { readonly log: number; readonly service: LogService } | undefined;
  errorCode: number;
  /** The records before this offset have been counted towards `bytesMin`. */
  countedTo: number;
  records: Buffer;
  /** Set if the offset is evicted. It has no read while other partitions fill the answer. */
  cold?: { read: ColdRead | undefined };
}

class FetchCall {
  readonly #parts: RecordParts;
  readonly #lane: Lane;
  readonly #reads: Semaphore;
  readonly #coldReads: ColdReads;
  readonly #request: Request;
  readonly #call: KafkaCall;
  readonly #topics: readonly (FetchPartition["topic"] & {
    readonly places: readonly FetchPartition[];
  })[];
  readonly #partitions: readonly FetchPartition[];
  #countedBytes = 0;

  constructor(parts: RecordParts, shared: Shared, asked: Request, call: KafkaCall) {
    this.#parts = parts;
    this.#lane = shared.lane;
    this.#reads = shared.reads;
    this.#coldReads = shared.coldReads;
    this.#request = asked;
    this.#call = call;
    this.#topics = asked.topics.map(({ partitions, ...named }) => ({
      ...named,
      places: partitions.map(({ index, offset, bytesMax }): FetchPartition => {
        const state = { found: undefined, errorCode: 0, countedTo: offset, records: nothing };
        return { topic: named, index, offset, bytesMax: Math.max(0, bytesMax), ...state };
      }),
    }));
    this.#partitions = this.#topics.flatMap(({ places }) => places);
  }

  async answer(): Promise<ValueOf<typeof response>["topics"]> {
    const { logs } = this.#parts.services;
    // A new leader's logs may end before what its predecessor has shown.
    const isSound = await this.#look(async () => logs.catchUp());
    this.#startColdReads();
    if (isSound) await this.#wait();
    else await this.#look(async () => logs.confirmLead());
    await this.#fill();
    return this.#topics.map(({ places, ...named }) => ({
      ...named,
      partitions: places.map(resultOf),
    }));
  }

  /** Finds the logs and checks the offsets, after a step. @returns True if nothing is wrong. */
  async #look(step: () => Promise<void>): Promise<boolean> {
    const checkLeader = await onLeader(this.#parts, step);
    for (const target of this.#partitions) {
      const turn = this.#lane.take(lookWork);
      if (turn !== undefined) await turn;
      try {
        if (this.#call.version < versionMin) throw new KafkaError("unsupportedVersion");
        checkLeader();
        const log = logOf(this.#parts, this.#call, "read", {
          topic: this.#nameOf(target),
          index: target.index,
        });
        const service = this.#parts.services.logs.records(log);
        const { startOffset, endOffset } = service.bounds();
        const isInside = target.offset >= startOffset && target.offset <= endOffset;
        if (!isInside) throw new KafkaError("offsetOutOfRange");
        target.found = { log, service };
        target.errorCode = codes.none;
      } catch (error) {
        fail(target, error);
        await this.#lane.take(readWork);
      }
    }
    return this.#partitions.every(({ found }) => found !== undefined);
  }

  #nameOf({ topic: { name, id } }: FetchPartition): string {
    if (this.#call.version < versionWithIds) return name;
    const found = this.#parts.services.topics.nameOf(id);
    if (found === undefined) throw new KafkaError("unknownTopicId");
    return found;
  }

  /** Starts to read evicted records, for as many partitions as an answer has room for. */
  #startColdReads(): void {
    const { logs } = this.#parts.services.replica;
    const { signal } = this.#call;
    const unread: [NonNullable<FetchPartition["cold"]>, ColdRequest][] = [];
    let bytesLeft = Math.max(1, Math.min(this.#request.bytesMax, answerBytesMax));
    for (const target of this.#partitions) {
      const { found, offset } = target;
      if (!found || !logs.has(found.log) || offset >= logs.localOffsetOf(found.log)) continue;
      const bytesMax = Math.max(smallBatchBytes, Math.min(target.bytesMax, coldBytesMax));
      const asked = { ...found, generation: logs.generationOf(found.log), offset, bytesMax };
      target.cold = { read: this.#coldReads.find(signal, asked) };
      if (target.cold.read === undefined) unread.push([target.cold, asked]);
      else bytesLeft -= bytesMax;
    }
    if (unread.length === 0 || signal.aborted) return;
    const first = randomInteger(this.#parts.random, unread.length);
    for (const [cold, asked] of [...unread.slice(first), ...unread.slice(0, first)]) {
      if (bytesLeft <= 0) return;
      cold.read = this.#coldReads.start(signal, asked);
      bytesLeft -= asked.bytesMax;
    }
  }

  /** Waits as the request says, but only until a read of evicted records has ended. */
  async #wait(): Promise<void> {
    const { signal } = this.#call;
    const reads = this.#partitions.flatMap(({ cold }) => cold?.read ?? []);
    if (reads.length === 0) return this.#waitForBytes(this.#request, signal);
    if (signal.aborted || reads.some(({ result }) => result !== undefined)) return;
    const waiting = new AbortController();
    const end = (): void => waiting.abort();
    for (const read of reads) read.onResult = end;
    signal.addEventListener("abort", end);
    const { waitMs, bytesMin } = this.#request;
    const isEmpty = this.#partitions.every(
      (target) => target.cold ?? target.offset >= endOf(target),
    );
    const longer = { waitMs: Math.max(waitMs, coldWaitMsMin), bytesMin: Math.max(bytesMin, 1) };
    try {
      await this.#waitForBytes(isEmpty ? longer : this.#request, waiting.signal);
    } finally {
      signal.removeEventListener("abort", end);
      for (const read of reads) read.onResult = undefined;
    }
  }

  /** Waits until there are enough bytes, the time is up, or a partition has an error. */
  async #waitForBytes(
    asked: Pick<Request, "waitMs" | "bytesMin">,
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, services, brokers } = this.#parts;
    const deadlineMs = clock.now() + Math.min(asked.waitMs, waitMsMax);
    const bytesMin = Math.min(asked.bytesMin, this.#request.bytesMax, answerBytesMax);
    const logs = this.#partitions.flatMap(({ found }) => found?.log ?? []);
    while (this.#countedBytes < bytesMin && clock.now() < deadlineMs) {
      const isGone = logs.some((log) => services.topics.partitionOf(log) === undefined);
      if (isGone || !brokers.isLeader()) {
        await this.#look(async () => services.logs.catchUp());
        return;
      }
      // No record can arrive between this check and the start of the wait.
      const grown = this.#partitions.filter(
        (target) => !target.cold && target.countedTo < endOf(target),
      );
      const limits = { timeoutMs: deadlineMs - clock.now(), signal };
      if (grown.length === 0 && (await services.waits.forChange(logs, limits)) !== "done") return;
      await this.#lane.take(lookWork * logs.length);
      // Any record is enough for most requests.
      if (grown.length > 0 && bytesMin === 1) return;
      for (const target of grown) if (!(await this.#count(target, bytesMin))) return;
    }
  }

  /** Counts a partition's new bytes, up to what is needed. @returns False if it has an error. */
  async #count(target: FetchPartition, bytesMin: number): Promise<boolean> {
    const { found } = target;
    if (found === undefined || this.#countedBytes >= bytesMin) return true;
    try {
      await this.#reads.run(this.#call.signal, async () => {
        for await (const batch of batchesFrom(found.service, target.countedTo, { beforeCold })) {
          await this.#lane.take(1 + batch.records.length / 8192);
          target.countedTo = batch.offset + batch.count;
          this.#countedBytes += batch.records.length;
          if (this.#countedBytes >= bytesMin) break;
        }
      });
      return true;
    } catch (error) {
      if (error !== justEvicted) fail(target, error);
      return false;
    }
  }

  /** Reads the records of the partitions in turn, until the answer is full. */
  async #fill(): Promise<void> {
    const places = this.#partitions.filter(
      (target) => target.offset < endOf(target) && (!target.cold || target.cold.read?.result),
    );
    if (places.length === 0) return;
    const allowed = places.reduce((sum, { bytesMax }) => sum + bytesMax, 0);
    const askedBytes = Math.max(0, Math.min(allowed, this.#request.bytesMax));
    const bytesMax = Math.min(askedBytes, answerBytesMax, this.#call.shareBytes());
    await this.#call.reserve(bytesMax);
    // A client doesn't expect our limit, so it may always name the same partitions first.
    const first = bytesMax < askedBytes ? randomInteger(this.#parts.random, places.length) : 0;
    let filled = 0;
    for (const target of [...places.slice(first), ...places.slice(0, first)]) {
      if (filled > 0 && filled >= bytesMax) break;
      const limit = {
        bytesMax: Math.min(target.bytesMax, bytesMax - filled),
        takesFirst: filled === 0,
      };
      const isCut = await this.#read(target, new BatchEncoder(limit));
      // Otherwise, each further partition would be read only to find that nothing fits.
      if (isCut && limit.bytesMax === bytesMax - filled) break;
      filled += target.records.length;
    }
  }

  /** @returns True if records were left behind because of the size limit. */
  async #read(target: FetchPartition, encoder: BatchEncoder): Promise<boolean> {
    const { found, offset } = target;
    const { signal } = this.#call;
    if (found === undefined || signal.aborted) return false;
    const coldRead = target.cold?.read;
    let isCut = false;
    const read = async (span: Span | undefined): Promise<void> => {
      await this.#lane.take(readWork);
      const batches = coldRead
        ? this.#batchesOf(coldRead)
        : batchesFrom(found.service, offset, { span, beforeCold });
      for await (const batch of batches) {
        const hasEnough = !(await this.#add(batch, encoder));
        isCut = hasEnough && encoder.endOffset < endOf(target);
        if (hasEnough || signal.aborted) break;
      }
      span?.set({ "messaging.batch.message_count": encoder.count });
    };
    try {
      await this.#reads.run(signal, async () => traced(this.#parts, "Fetch", read));
    } catch (error) {
      // After some records, the next request finds the error.
      if (encoder.count === 0 && error !== justEvicted) fail(target, error);
    }
    // Records that didn't fit stay for the next fetch.
    if (encoder.count > 0 || !isCut) coldRead?.end();
    // An empty view would keep the encoder's memory.
    if (encoder.count > 0) target.records = encoder.finish();
    return isCut;
  }

  /** @throws The error of the read. */
  #batchesOf({ request: { log, generation }, result }: ColdRead): readonly RecordBatch[] {
    const { logs } = this.#parts.services.replica;
    if (result !== undefined && "error" in result) throw result.error;
    return logs.has(log) && logs.generationOf(log) === generation ? (result?.batches ?? []) : [];
  }

  /** @returns False if the partition has enough. */
  async #add(batch: RecordBatch, encoder: BatchEncoder): Promise<boolean> {
    if (isHole(batch)) return true;
    encoder.expect(batch);
    for (const slice of slicesOf(batch, sliceCount)) {
      const turn = this.#lane.take(convertWork(slice.count, slice.records.length));
      if (turn !== undefined) await turn;
      if (!encoder.add(slice)) return false;
    }
    // A batch is read from the disk as a whole. If the next one is as large and gets cut, the next
    // request has to read it again.
    return batch.records.length <= Math.max(encoder.bytesLeft, smallBatchBytes);
  }
}

async function beforeCold(): Promise<void> {
  return Promise.reject(justEvicted);
}

function fail(target: FetchPartition, error: unknown): void {
  target.found = undefined;
  target.errorCode = failureOf(error, "partition").errorCode;
}

function endOf({ found }: FetchPartition): number {
  return found === undefined ? -Infinity : found.service.bounds().endOffset;
}

function resultOf({ index, errorCode, found, records }: FetchPartition): Result {
  const { startOffset, endOffset } = found?.service.bounds() ?? { startOffset: -1, endOffset: -1 };
  return { index, errorCode, endOffset, stableOffset: endOffset, startOffset, records };
}
