/**
 * Produce and InitProducerId.
 *
 * Invariants: the batches of a connection are proposed in the order in which they arrived, and the
 * next request starts before they are committed. Every append waits for its commit, whatever `acks`
 * says. While the leader has no room, the connection's next request waits.
 */
import { ProglogError } from "../../common/errors.js";
import { Turns } from "../../common/read-budget.js";
import type { AppendReceipt } from "../../service/api.js";
import type { Topic } from "../../service/logs/topics.js";
import { gaplessFault, gaplessProducer } from "../../service/records/producer.js";
import type { ProducerSequence } from "../../service/records/producer.js";
import { api } from "../api.js";
import type { Answer, Api, KafkaCall } from "../api.js";
import { codes, failureOf, KafkaError } from "../wire/codes.js";
import {
  bytes,
  fixed,
  int16,
  int32,
  int64,
  list,
  nullableString,
  since,
  string,
  struct,
} from "../wire/types.js";
import type { ValueOf } from "../wire/types.js";
import { decodeRecords, readBatchHeader, refusedTransaction } from "./batch-decoder.js";
import { tooLarge } from "./bytes.js";
import { codecs } from "./codecs/decompress.js";
import { logOf, onLeader, traced } from "./partitions.js";
import type { Partition, RecordParts } from "./partitions.js";

const request = struct({
  transactionalId: since(3, nullableString),
  acks: int16,
  timeoutMs: int32,
  topics: list(struct({ name: string, partitions: list(struct({ index: int32, batch: bytes })) })),
});

const result = struct({
  index: int32,
  errorCode: int16,
  offset: int64,
  appendTimeMs: since(2, int64),
  startOffset: since(5, int64),
});

const response = struct({
  topics: list(struct({ name: string, partitions: list(result) })),
  throttleTimeMs: fixed(since(1, int32)),
});

type Request = ValueOf<typeof request>;
type Result = ValueOf<typeof result>;

/** Earlier versions carry old formats. They are offered because kcat otherwise won't compress. */
const versionMin = 3;
const reservedBytesMax = 16 * 1024 * 1024;
/** The timeout of a request that doesn't set one. */
const defaultTimeoutMs = 30_000;
const faultCodes = {
  gap: "outOfOrderSequenceNumber",
  "old-epoch": "invalidProducerEpoch",
  wrapped: "unknownProducerId",
} as const;

export function produceApi(parts: RecordParts): Api {
  const turns = new Turns(parts.clock);
  return api({
    key: 0,
    name: "Produce",
    versions: [0, 7],
    request,
    response,
    handle: async (asked, call) => new ProduceCall(parts, turns, asked, call).answer(),
  });
}

export function initProducerIdApi({ random }: RecordParts): Api {
  return api({
    key: 22,
    name: "InitProducerId",
    versions: [0, 3],
    flexibleFrom: 2,
    request: struct({
      transactionalId: nullableString,
      timeoutMs: fixed(int32),
      producerId: fixed(since(3, int64)),
      epoch: fixed(since(3, int16)),
    }),
    response: struct({ throttleMs: fixed(int32), errorCode: int16, id: int64, epoch: int16 }),
    handle({ transactionalId }) {
      if (transactionalId !== null)
        return { errorCode: refusedTransaction().code, id: -1, epoch: -1 };
      // 52 random bits. Nothing is stored until the producer appends.
      const uuid = random.uuid();
      const id = Number.parseInt(uuid.slice(0, 1) + uuid.slice(-12), 16);
      return { errorCode: codes.none, id, epoch: 0 };
    },
  });
}

function failed(index: number, error: unknown): Result {
  const { errorCode } = failureOf(error, "partition");
  return { index, errorCode, offset: -1, appendTimeMs: -1, startOffset: -1 };
}

/** A batch that is ready to be proposed. */
interface Prepared {
  readonly log: number;
  readonly records: Buffer;
  readonly count: number;
  readonly producer: ProducerSequence | undefined;
  readonly keepsTime: boolean;
}

class ProduceCall {
  readonly #parts: RecordParts;
  readonly #turns: Turns;
  readonly #request: Request;
  readonly #call: KafkaCall;
  readonly #timeoutMs: number;
  readonly #deadlineMs: number;
  readonly #configs = new Map<string, Topic["config"]>();
  #checkLeader: () => void = () => undefined;

  constructor(parts: RecordParts, turns: Turns, asked: Request, call: KafkaCall) {
    this.#parts = parts;
    this.#turns = turns;
    this.#request = asked;
    this.#call = call;
    this.#timeoutMs = asked.timeoutMs > 0 ? asked.timeoutMs : defaultTimeoutMs;
    this.#deadlineMs = parts.clock.now() + this.#timeoutMs;
  }

  async answer(): Promise<Answer<ValueOf<typeof response>>> {
    const { logs } = this.#parts.services;
    // A new leader may not know all topics yet.
    this.#checkLeader = await onLeader(this.#parts, async () => logs.catchUp());
    const appends: Promise<void>[] = [];
    const topics = [];
    for (const { name, partitions } of this.#request.topics) {
      const results: Result[] = [];
      topics.push({ name, partitions: results });
      for (const [at, { index, batch }] of partitions.entries()) {
        try {
          const prepared = await this.#prepare({ topic: name, index }, batch);
          const { length } = prepared.records;
          while (this.#lacksRoom(length)) await this.#waitForRoom(length);
          const append = this.#append(index, prepared).then((done) => void (results[at] = done));
          // A bug's error is thrown below.
          append.catch(() => undefined);
          appends.push(append);
        } catch (error) {
          results[at] = failed(index, error);
        }
      }
    }
    await this.#call.reserve(0);
    this.#call.proceed();
    await Promise.all(appends);
    if (this.#request.acks !== 0) return { topics };
    // Only a closed connection tells such a producer to look for the leader again.
    const hasFailed = topics.some(({ partitions }) =>
      partitions.some((one) => one.errorCode !== 0),
    );
    return hasFailed ? "close" : "silence";
  }

  #checkRequest(): void {
    const { transactionalId, acks } = this.#request;
    if (this.#call.version < versionMin) throw new KafkaError("unsupportedVersion");
    if (transactionalId !== null) throw refusedTransaction();
    if (Math.abs(acks) > 1) throw new KafkaError("invalidRequiredAcks");
  }

  async #prepare(partition: Partition, batch: Buffer): Promise<Prepared> {
    const { services, limits } = this.#parts;
    // A request may have thousands of partitions that are refused at once.
    await this.#turns.take(2);
    this.#checkRequest();
    this.#checkLeader();
    // A small request can hold thousands of batches that each decompress to the limit.
    if (this.#isOver) throw new KafkaError("requestTimedOut");
    const log = logOf(this.#parts, this.#call, "write", partition);
    // Clients of release 0.1.0 read the default log, and would misread these records.
    if (log === 0) throw new KafkaError("invalidTopic");
    const config = this.#configOf(partition.topic);
    const batchBytesMax = Number(config["max.message.bytes"] ?? Infinity);
    if (batch.length > batchBytesMax) throw tooLarge(batchBytesMax);
    const header = readBatchHeader(batch);
    const named = header.producer;
    const producer = named && gaplessProducer(named.id, named.epoch, named.sequence);
    if (!services.topics.isReady) await services.topics.ready();
    const bytesMax = limits.appendBytesMax;
    if (header.codec !== codecs.none)
      await this.#call.reserve(Math.min(bytesMax, reservedBytesMax));
    const keepsTime = config["message.timestamp.type"] !== "LogAppendTime";
    const records = await decodeRecords(batch, header, { keepsTime, bytesMax, turns: this.#turns });
    return { log, records, count: header.count, producer, keepsTime };
  }

  /** Looks a topic up only once, because a lookup goes through all its partitions. */
  #configOf(topic: string): Topic["config"] {
    const config = this.#configs.get(topic) ?? this.#parts.services.topics.get(topic)?.config ?? {};
    this.#configs.set(topic, config);
    return config;
  }

  /** True if the client doesn't wait for the answer any more. */
  get #isOver(): boolean {
    return this.#parts.clock.now() >= this.#deadlineMs || this.#call.signal.aborted;
  }

  #lacksRoom(length: number): boolean {
    return !this.#isOver && !this.#parts.services.waits.hasRoom(length);
  }

  async #waitForRoom(length: number): Promise<void> {
    const { services, clock } = this.#parts;
    const timeoutMs = this.#deadlineMs - clock.now();
    await services.waits.forRoom(length, { timeoutMs, signal: this.#call.signal });
  }

  /** Proposes the batch before it returns. */
  async #append(index: number, prepared: Prepared): Promise<Result> {
    const { log, records, count, producer, keepsTime } = prepared;
    const service = this.#parts.services.logs.records(log);
    const append = {
      records,
      hasDetails: true,
      timeoutMs: this.#timeoutMs,
      ...(producer && { producer }),
    };
    let receipt: AppendReceipt;
    try {
      receipt = await traced(this.#parts, "Produce", async (span) =>
        service.produce({ ...append, span }),
      );
    } catch (error) {
      const fault = producer && error instanceof ProglogError && gaplessFault(error, producer);
      return failed(index, typeof fault === "string" ? new KafkaError(faultCodes[fault]) : error);
    }
    // A retry may have new times, so only its count can show that it's another batch.
    if (receipt.count !== count) return failed(index, new KafkaError(faultCodes.gap));
    const appendTimeMs = keepsTime ? -1 : receipt.timestampMs;
    const { startOffset } = service.bounds();
    return { index, errorCode: codes.none, offset: receipt.offset, appendTimeMs, startOffset };
  }
}
