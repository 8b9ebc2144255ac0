/**
 * Serves `log.v1.Log` over gRPC, on top of the node's log service.
 *
 * The service definition is generated from proto/log/v1, but batched messages use the codec in
 * wire/log-codec.ts. Paths and messages are those of the proto file. A client generated from the
 * original messages in "Distributed Services with Go" works, too.
 */
import type { Server, ServiceDefinition } from "@grpc/grpc-js";

import { linkedAbort } from "../../common/abort.ts";
import type { WorkBudget } from "../../common/work-budget.ts";
import { LogService as logDefinition } from "../../gen/log/v1/log.ts";
import type {
  ConsumeRequest,
  ConsumeResponse,
  GetServersResponse,
  ProduceRequest,
  ProduceResponse,
} from "../../gen/log/v1/log.ts";
import type { LogScope } from "../../security/log-scope.ts";
import { waitsForReplication } from "../../service/api.ts";
import type { ClusterService, LogService } from "../../service/api.ts";
import { recordsOf } from "../../service/log-sources.ts";
import type { LogFields } from "../../service/log-sources.ts";
import { freeBytesMax } from "../../service/readers/reader-memory.ts";
import type { ReaderMemory } from "../../service/readers/reader-memory.ts";
import { Tails } from "../../service/records/tails.ts";
import {
  decodeProduceRequest,
  encodeBatchResponse,
  encodeConsumedBatch,
} from "../../wire/log-codec.ts";
import { encodeConsumeResponse } from "../../wire/many-headers.ts";
import { consistencyFrom, offsetFrom, recordToWire } from "../../wire/records.ts";
import { addMethods } from "../operations.ts";
import { requireDecoded, tryDecode, withLenientDecoding } from "../server/call-gate.ts";
import type { CallContext } from "../server/call-gate.ts";
import type { ServedMethod } from "../shared-calls.ts";
import { consumeBatches, consumeStream, kindOfBatches } from "./consume-streams.ts";
import type { ConsumeParts } from "./consume-streams.ts";
import {
  appendRequestFrom,
  produceResponseFrom,
  serversFrom,
  singleAppendFrom,
  tooFewCopiesFrom,
} from "./log-messages.ts";
import { ProduceBatchStream } from "./produce-batch.ts";
import type { ProduceBatchCall } from "./produce-batch.ts";
import { ProduceStream } from "./produce-stream.ts";
import type { ProduceParts, ProduceStreamCall } from "./produce-stream.ts";

const identity = (wire: Buffer): Buffer => wire;

/** The definition of `log.v1.Log` for the server. Some handlers take their messages as bytes. */
const serverDefinition: ServiceDefinition = {
  ...withLenientDecoding({
    ...logDefinition,
    produce: { ...logDefinition.produce, requestDeserialize: decodeProduceRequest },
    produceStream: { ...logDefinition.produceStream, requestDeserialize: decodeProduceRequest },
    consumeStream: { ...logDefinition.consumeStream, responseSerialize: encodeConsumeResponse },
  }),
  consume: { ...logDefinition.consume, requestDeserialize: identity, responseSerialize: identity },
  produceBatch: {
    ...logDefinition.produceBatch,
    requestDeserialize: identity,
    responseSerialize: encodeBatchResponse,
  },
  consumeBatches: {
    ...withLenientDecoding({ consumeBatches: logDefinition.consumeBatches })["consumeBatches"],
    responseSerialize: encodeConsumedBatch,
  } as ServiceDefinition[string],
};

export interface LogServiceParts extends ProduceParts {
  readonly budget: WorkBudget;
  readonly readers: ReaderMemory;
  readonly cluster: ClusterService;
}

async function produce(
  parts: LogServiceParts,
  request: ProduceRequest,
  { isForwarded, signal, scope, span }: CallContext,
): Promise<ProduceResponse> {
  const { gate, options } = parts;
  const append = singleAppendFrom(request, options.recordBytesMax);
  const mayWait = waitsForReplication(append.writeConcern);
  gate.enter(append.bytes, mayWait);
  // If the node stops, the append stops waiting for more copies, so its client gets an answer.
  const gone = mayWait ? linkedAbort(signal, gate.closing) : undefined;
  try {
    const appendRequest = { ...appendRequestFrom([append], isForwarded), span };
    const callOptions = { relay: !isForwarded, signal: gone?.signal };
    const log = recordsOf(parts, request, scope);
    return produceResponseFrom(await log.produce(appendRequest, callOptions));
  } catch (error) {
    return tooFewCopiesFrom(error);
  } finally {
    gone?.end();
    gate.leave(append.bytes, mayWait);
  }
}

/** Handles Consume. */
export async function consume(
  log: LogService,
  request: ConsumeRequest,
  { signal, span, cut }: Pick<CallContext, "signal" | "span" | "cut">,
  memory: ReaderMemory,
): Promise<ConsumeResponse> {
  const offset = offsetFrom(request.offset, "offset");
  const consistency = consistencyFrom(request.consistency);
  const callOptions = { consistency, signal, span };
  if (request.sinceMs !== undefined) {
    const from = { kind: "timestamp", timestampMs: Number(request.sinceMs) } as const;
    const [record] = (await log.list({ from, limit: 1, bytesMax: 1, ...callOptions })).records;
    if (record !== undefined) return { record: recordToWire(record) };
  }
  const record = await memory.record({ log, signal, cut }, offset, (beforeCold) =>
    log.read(offset, { beforeCold, ...callOptions }),
  );
  return { record: recordToWire(record) };
}

/** Consume, as a unary method and on the shared stream. */
export function servedConsume(parts: LogServiceParts): ServedMethod {
  const { path, requestDeserialize } = logDefinition.consume;
  const handle: ServedMethod["handle"] = async (wire, context) => {
    const request = requireDecoded(tryDecode(requestDeserialize, wire));
    const log = recordsOf(parts, request, context.scope);
    return encodeConsumeResponse(await consume(log, request, context, parts.readers));
  };
  return { path, handle, sharedBytesMax: freeBytesMax };
}

/** Adds `log.v1.Log` to a server. */
export function addLogService(server: Server, parts: LogServiceParts): void {
  const { cluster, clock, gate, options, readers: memory } = parts;
  const { readerBytesMax } = options;
  const recordsIn = (log: LogFields, scope: LogScope): LogService => recordsOf(parts, log, scope);
  const lane = parts.budget.lane("grpc-reads");
  const tails = new Tails(clock, parts.budget.lane("reads"));
  const consumeParts: ConsumeParts = { recordsIn, clock, lane, tails, memory, readerBytesMax };
  addMethods(server, serverDefinition, {
    produce: gate.unary((request: ProduceRequest, context) => produce(parts, request, context)),
    consume: gate.unary(servedConsume(parts).handle),
    getServers: gate.unary(async (): Promise<GetServersResponse> => ({
      servers: serversFrom(await cluster.status()),
    })),
    consumeStream: gate.stream(consumeStream(consumeParts), () => "followers"),
    consumeBatches: gate.stream(consumeBatches(consumeParts), kindOfBatches),
    produceStream: gate.stream(
      (call: ProduceStreamCall, context) => new ProduceStream(call, context, parts).run(),
      () => "appends",
    ),
    produceBatch: gate.stream(
      (call: ProduceBatchCall, context) => new ProduceBatchStream(call, context, parts).run(),
      () => "appends",
    ),
  });
}
