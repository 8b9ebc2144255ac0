/**
 * Fake nodes for tests of the client: gRPC servers in this process that share one log in memory.
 * Tests can switch on every fault that a client must handle.
 *
 * The log detects duplicates with the real code (src/state-machine/producers.ts), so its content
 * shows whether each record was appended once.
 */
import { Metadata, Server, ServerCredentials } from "@grpc/grpc-js";
import type {
  sendUnaryData,
  ServerDuplexStream,
  ServerUnaryCall,
  ServerWritableStream,
} from "@grpc/grpc-js";
import { onTestFinished } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { ErrorCode, ProglogErrorOptions } from "../../../../src/common/errors.ts";
import { countRecords, decodeBatch } from "../../../../src/common/record.ts";
import type { LogRecord, RecordBatch } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { ClusterStatus } from "../../../../src/common/api/cluster-status.ts";
import type { ServerInfo } from "../../../../src/client/core/servers/servers.ts";
import { ClusterServiceService } from "../../../../src/gen/cluster/v1/cluster.ts";
import type {
  GetStatusRequest,
  GetStatusResponse,
} from "../../../../src/gen/cluster/v1/cluster.ts";
import { LogService } from "../../../../src/gen/log/v1/log.ts";
import type {
  ConsumeBatchesRequest,
  ConsumeBatchesResponse,
  ConsumeRequest,
  ConsumeResponse,
  GetLogRequest,
  GetLogResponse,
  ProduceBatchRequest,
  ProduceBatchResponse,
} from "../../../../src/gen/log/v1/log.ts";
import { produceErrorFrom, statusFrom } from "../../../../src/rpc/server/grpc-errors.ts";
import { spansIn } from "../../../../src/common/api/keys/record-match.ts";
import { finish } from "../../../../src/common/work-budget.ts";
import { matchesIn, progressTo } from "../../../../src/service/keys/match-reader.ts";
import { Producers } from "../../../../src/state-machine/producers.ts";
import { logToWire } from "../../../../src/wire/logs.ts";

const timestampMs = 1_700_000_000_000;

type ProduceCall = ServerDuplexStream<ProduceBatchRequest, ProduceBatchResponse>;
type ConsumeCall = ServerWritableStream<ConsumeBatchesRequest, ConsumeBatchesResponse>;

/** How a node handles the next append. */
export type Fault =
  /** Applies it and breaks the stream without an answer. */
  | "lose-answer"
  /** Applies it and doesn't answer. */
  | "keep-answer"
  /** Applies it, and answers at the append's timeout that too few members have the record. */
  | "too-few-copies"
  /** Doesn't apply it and doesn't answer. */
  | "lose-request-quietly"
  /** Breaks the stream without applying it. */
  | "lose-request"
  | ProglogError;

export function refusal(code: ErrorCode, options: ProglogErrorOptions = {}): ProglogError {
  return new ProglogError(code, `It is ${code}.`, options);
}

export class FakeNode {
  readonly id: string;
  readonly cluster: FakeCluster;
  readonly #server = new Server({ "grpc.max_receive_message_length": 64 * 1024 * 1024 });
  address = "";
  /** Faults for the next appends, in order. */
  readonly faults: Fault[] = [];
  /** Every append that was received, in order. */
  readonly requests: ProduceBatchRequest[] = [];
  /** If set, every read fails with this. */
  readError: ProglogError | undefined;
  /** True: the node neither answers nor applies anything, like a stopped process. */
  isHanging = false;
  /** False: the node can't confirm where the log ends, as without a quorum. */
  canConfirm = true;
  /** True: reads of single records get no answer. */
  ignoresReads = false;
  /** The node lacks records from this offset on, as if it were cut off from the others. */
  sees = Infinity;
  reads = 0;
  /** Number of batches written to readers. */
  written = 0;
  readonly #calls = new Set<ProduceCall | ConsumeCall>();

  constructor(cluster: FakeCluster, id: string) {
    this.cluster = cluster;
    this.id = id;
  }

  async listen(port = 0): Promise<void> {
    this.#server.addService(LogService, {
      consume: this.#consume.bind(this),
      consumeBatches: this.#consumeBatches.bind(this),
      getLog: this.#getLog.bind(this),
      produceBatch: this.#produceBatch.bind(this),
    });
    this.#server.addService(ClusterServiceService, { getStatus: this.#getStatus.bind(this) });
    const bound = await new Promise<number>((resolve, reject) => {
      const credentials = ServerCredentials.createInsecure();
      this.#server.bindAsync(`127.0.0.1:${port}`, credentials, (error, at) => {
        if (error === null) resolve(at);
        else reject(error);
      });
    });
    this.address = `127.0.0.1:${bound}`;
  }

  /** Number of open streams. */
  get openStreams(): number {
    return this.#calls.size;
  }

  /** Closes all connections and stops listening. */
  kill(): void {
    this.#server.forceShutdown();
    this.cluster.nodes.delete(this.id);
  }

  /** Ends all open streams with an error that a node reports. */
  endStreams(error: ProglogError): void {
    for (const call of this.#calls) call.emit("error", statusFrom(error));
  }

  /** Ends all open streams normally. */
  finishStreams(): void {
    for (const call of this.#calls) call.end();
  }

  /** Breaks all open streams, as if their connections were lost. */
  breakStreams(): void {
    for (const call of this.#calls) this.#break(call);
  }

  #break(call: ProduceCall | ConsumeCall): void {
    call.emit("error", { code: 14, details: "broken", metadata: new Metadata() });
  }

  #getStatus(
    _call: ServerUnaryCall<GetStatusRequest, GetStatusResponse>,
    answer: sendUnaryData<GetStatusResponse>,
  ): void {
    if (this.isHanging) return;
    answer(null, { json: JSON.stringify(this.cluster.status()) });
  }

  #getLog(
    { request: { name } }: ServerUnaryCall<GetLogRequest, GetLogResponse>,
    answer: sendUnaryData<GetLogResponse>,
  ): void {
    const { keys, startOffset, endOffset } = this.cluster;
    const places = { startOffset, endOffset, bytes: 0, retentionBytes: 0, retentionMs: 0 };
    answer(null, { log: logToWire({ name, id: 0, ...places, ...(keys ? { keys } : {}) }) });
  }

  #consume(
    call: ServerUnaryCall<ConsumeRequest, ConsumeResponse>,
    answer: sendUnaryData<ConsumeResponse>,
  ): void {
    this.reads += 1;
    if (this.isHanging || this.ignoresReads) return;
    if (this.readError !== undefined) {
      answer(statusFrom(this.readError));
      return;
    }
    const { sinceMs = Infinity } = call.request;
    const first = this.cluster.batches.find((batch) => batch.timestampMs >= sinceMs);
    const offset = first?.offset ?? Number(call.request.offset);
    const endOffset = Math.min(this.sees, this.cluster.endOffset);
    const record = offset < endOffset ? this.cluster.at(offset) : undefined;
    if (record === undefined && !this.canConfirm) {
      answer(statusFrom(refusal("cannot-confirm")));
      return;
    }
    if (record === undefined) {
      answer(statusFrom(refusal("offset-out-of-range", { fields: { endOffset } })));
      return;
    }
    const { value, key = "", headers = {}, json = false } = record;
    const wire = { value, key, headers, json, offset: BigInt(offset) };
    answer(null, { record: { ...wire, timestampMs: BigInt(record.timestampMs) } });
  }

  #consumeBatches(call: ConsumeCall): void {
    this.#track(call);
    if (this.isHanging) return;
    const { readError, cluster } = this;
    if (readError !== undefined) {
      call.emit("error", statusFrom(readError));
      return;
    }
    const { startOffset } = cluster;
    const { key, keyPrefix = "" } = call.request;
    const isFiltered = (key ?? call.request.keyPrefix) !== undefined;
    if (isFiltered && !cluster.keys) {
      call.emit("error", statusFrom(refusal("keys-not-kept")));
      return;
    }
    const match = key === undefined ? { keyPrefix } : { key };
    let next = Number(call.request.offset);
    if (next < startOffset) {
      call.emit("error", statusFrom(refusal("offset-trimmed", { fields: { startOffset } })));
      return;
    }
    const go = (): void => {
      while (!call.cancelled && this.#calls.has(call)) {
        const batch = next < this.sees ? cluster.batchFrom(next) : undefined;
        if (batch === undefined) {
          if (call.request.follow) cluster.onAppend(go);
          else if (!this.canConfirm) call.emit("error", statusFrom(refusal("cannot-confirm")));
          else {
            if (isFiltered) call.write(wireOf(progressTo(next)));
            call.end();
          }
          return;
        }
        next = batch.offset + batch.count;
        this.written += 1;
        const found = isFiltered
          ? matchesIn(batch, finish(spansIn(batch.records, match)))
          : [batch];
        if (found.length === 0) found.push(progressTo(next));
        if (found.map((part) => call.write(wireOf(part))).every(Boolean)) continue;
        call.once("drain", go);
        return;
      }
    };
    go();
  }

  #produceBatch(call: ProduceCall): void {
    this.#track(call);
    if (this.isHanging) return;
    call.sendMetadata(new Metadata());
    const receive = (request: ProduceBatchRequest): void => {
      if (request.together !== undefined) {
        for (const each of request.together.batches) receive(each);
        return;
      }
      this.requests.push(request);
      if (this.isHanging) return;
      const fault = this.faults.shift();
      if (fault === "lose-request-quietly") return;
      if (fault === "lose-request") this.#break(call);
      else if (fault instanceof ProglogError) {
        const error = produceErrorFrom(fault);
        call.write({ ...empty, id: request.id, error });
      } else {
        const response = this.cluster.append(request);
        if (fault === "too-few-copies") {
          const fields = { offset: Number(response.offset), acks: 2 };
          const error = produceErrorFrom(refusal("write-concern-timeout", { fields }));
          setTimeout(() => call.write({ ...empty, id: request.id, error }), request.timeoutMs);
        } else if (fault === "lose-answer") this.#break(call);
        else if (fault !== "keep-answer") this.cluster.answer(() => call.write(response));
      }
    };
    call.on("data", receive);
    call.on("end", () => call.end());
  }

  #track(call: ProduceCall | ConsumeCall): void {
    this.#calls.add(call);
    const forget = (): void => {
      this.#calls.delete(call);
    };
    call.on("cancelled", forget);
    call.on("error", forget);
    call.on("finish", forget);
  }
}

function wireOf({
  offset,
  count,
  timestampMs: atMs,
  records,
}: RecordBatch): ConsumeBatchesResponse {
  return { offset: BigInt(offset), count, timestampMs: BigInt(atMs), records };
}

const empty = { offset: 0n, count: 0, timestampMs: 0n, error: undefined, duplicate: false };

export class FakeCluster {
  readonly nodes = new Map<string, FakeNode>();
  readonly batches: RecordBatch[] = [];
  /** The id of the leader, as all nodes report it. */
  leader = "";
  endOffset = 0;
  startOffset = 0;
  /** Whether the log keeps an index by key. */
  keys = true;
  /** Largest record that the nodes accept, in bytes. */
  recordBytesMax = 1024 * 1024;
  readonly #producers = new Producers([], systemClock);
  #listeners: (() => void)[] = [];
  #held: (() => void)[] | undefined;
  readonly #leaders: string[] = [];

  /** Starts nodes, which stop with the test. The first one leads. */
  static async start(count: number): Promise<FakeCluster> {
    const cluster = new FakeCluster();
    for (let at = 0; at < count; at += 1) await cluster.add(`node-${at}`);
    cluster.leader = "node-0";
    onTestFinished(() => {
      for (const node of cluster.nodes.values()) node.kill();
    });
    return cluster;
  }

  async add(id: string, port = 0): Promise<FakeNode> {
    const node = new FakeNode(this, id);
    await node.listen(port);
    this.nodes.set(id, node);
    return node;
  }

  node(at: number): FakeNode {
    const node = this.nodes.get(`node-${at}`);
    if (node === undefined) throw new Error(`there is no node ${at}`);
    return node;
  }

  get addresses(): string[] {
    return [...this.nodes.values()].map((node) => node.address);
  }

  status(): ClusterStatus {
    const servers = [...this.nodes.values()].map(({ id, address }) => ({
      id,
      name: id,
      rpcAddr: address,
      httpAddr: "",
      voter: true,
      isLeader: id === this.leader,
    }));
    return statusOf(servers, this.#term());
  }

  /** Every new leader has a higher term. */
  #term(): number {
    if (this.#leaders.at(-1) !== this.leader) this.#leaders.push(this.leader);
    return this.#leaders.length;
  }

  /** Holds back the answers to appends until `release()`. */
  hold(): void {
    this.#held = [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const send of held) send();
  }

  answer(send: () => void): void {
    if (this.#held === undefined) send();
    else this.#held.push(send);
  }

  onAppend(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Appends values as one batch. */
  fill(...values: readonly (string | Buffer)[]): void {
    const records = Buffer.concat(
      values.map((value) => {
        const bytes = Buffer.from(value);
        const header = Buffer.alloc(5);
        header.writeUInt32BE(bytes.length + 1);
        return Buffer.concat([header, bytes]);
      }),
    );
    this.#take(records, values.length);
  }

  #take(records: Buffer, count: number): number {
    const offset = this.endOffset;
    // The timestamp rises by a second with each record.
    const takenMs = timestampMs + 1000 * offset;
    this.batches.push({ offset, count, timestampMs: takenMs, records });
    this.endOffset += count;
    const listeners = this.#listeners;
    this.#listeners = [];
    for (const listener of listeners) listener();
    return offset;
  }

  append(request: ProduceBatchRequest): ProduceBatchResponse {
    const { id, records, expectedOffset, producerId = "", sequence = 0n } = request;
    const refuse = (error: ProglogError): ProduceBatchResponse => ({
      ...empty,
      id,
      error: produceErrorFrom(error),
    });
    let count: number;
    try {
      count = countRecords(records, this.recordBytesMax);
    } catch (error) {
      return refuse(ProglogError.from(error));
    }
    const known = this.#producers.find({ id: producerId, sequence: Number(sequence) });
    if (known === "too-old") return refuse(refusal("sequence-too-old"));
    const stamp = BigInt(timestampMs);
    if (known !== "new") {
      const original = { offset: BigInt(known.offset), count: known.count, timestampMs: stamp };
      return { ...empty, id, ...original, duplicate: true };
    }
    const actualOffset = this.endOffset;
    if (expectedOffset !== undefined && Number(expectedOffset) !== actualOffset) {
      return refuse(refusal("expected-offset-mismatch", { fields: { actualOffset } }));
    }
    const conditions = request.ifUnchanged?.conditions ?? [];
    if (conditions.length > 0 && !this.keys) return refuse(refusal("keys-not-kept"));
    for (const { key, lastOffset } of conditions) {
      const newest = this.records().findLast((record) => record.key === key)?.offset;
      if (newest === (lastOffset === undefined ? undefined : Number(lastOffset))) continue;
      return refuse(refusal("key-changed", { fields: { key, lastOffset: newest ?? null } }));
    }
    const offset = this.#take(records, count);
    this.#producers.note(producerId, { sequence: Number(sequence), offset, count, timestampMs });
    return { ...empty, id, offset: BigInt(offset), count, timestampMs: stamp };
  }

  records(): LogRecord[] {
    return this.batches.flatMap((batch) => [...decodeBatch(batch)]);
  }

  /** Returns all values as text. */
  values(): string[] {
    return this.records().map((record) => record.value.toString());
  }

  at(offset: number): LogRecord | undefined {
    const batch = this.batches.findLast((candidate) => candidate.offset <= offset);
    if (batch === undefined) return undefined;
    return [...decodeBatch(batch)][offset - batch.offset];
  }

  /**
   * Returns the whole batch that contains this offset. The reader must skip the records before the
   * offset.
   */
  batchFrom(offset: number): RecordBatch | undefined {
    if (offset >= this.endOffset) return undefined;
    return this.batches.findLast((candidate) => candidate.offset <= offset);
  }
}

/** The status of a cluster with these members. */
export function statusOf(servers: readonly ServerInfo[], term = 1): ClusterStatus {
  const leader = servers.find(({ isLeader }) => isLeader) ?? null;
  const members = servers.map(({ isLeader, ...member }) => ({
    ...member,
    role: isLeader ? ("leader" as const) : ("follower" as const),
    alive: true,
    matchIndex: null,
    lag: null,
    lastContactMs: null,
    roleSince: null,
    aliveSince: null,
  }));
  const offsets = { commitIndex: 1, appliedIndex: 1, startOffset: 0, endOffset: 0 };
  const node = { id: "", name: "" };
  const state = { clusterId: "c", node, term, quorum: true, readOnly: false, ...offsets };
  return { ...state, leader, source: "leader", members };
}

/** Polls until the condition holds. Fails after ten seconds. */
export async function until(what: string, holds: () => boolean): Promise<void> {
  const endMs = Date.now() + 10_000;
  while (!holds()) {
    if (Date.now() > endMs) throw new Error(`not within ten seconds: ${what}`);
    await new Promise((resolve) => {
      setTimeout(resolve, 2);
    });
  }
}

/** Returns the error that a promise is rejected with. Fails if it is fulfilled. */
export async function failureOf(failing: Promise<unknown>): Promise<ProglogError> {
  try {
    await failing;
  } catch (error) {
    if (error instanceof ProglogError) return error;
    throw error;
  }
  throw new Error("it didn't fail");
}
