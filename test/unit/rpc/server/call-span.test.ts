/** The spans of gRPC streams, as a collector gets them from one node. */
import { Metadata } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { openTracer } from "../../../../src/agent/tracer.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { ConsumeResponse, ProduceResponse } from "../../../../src/gen/log/v1/log.ts";
import { waitsForReplication } from "../../../../src/service/api.ts";
import type { MemoryLog } from "../../../support/memory-log.ts";
import { TraceCollector } from "../../observability/trace-collector.ts";
import type { CollectedSpan } from "../../observability/trace-collector.ts";
import { Collected, produceRequest, recordsOf, startLoopback, until } from "../loopback.ts";
import type { Loopback } from "../loopback.ts";

const traceId = "a".repeat(32);
const callerSpan = "b7ad6b7169203331";

beforeAll(() => {
  vi.stubEnv("OTEL_BSP_SCHEDULE_DELAY", "20");
});

afterAll(() => {
  vi.unstubAllEnvs();
});

interface Traced extends Loopback {
  /** Waits for this many spans, and returns all, in the order in which they ended. */
  spans(count: number): Promise<readonly CollectedSpan[]>;
}

async function startTraced(): Promise<Traced> {
  const collector = await TraceCollector.start();
  const logger = { warn: () => undefined };
  const options = { otlpEndpoint: collector.url, nodeName: "one" };
  const tracer = await openTracer(options, systemClock, logger);
  const node = await startLoopback({ tracer });
  onTestFinished(async () => {
    await tracer?.close(1000);
    collector.close();
  });
  const spans = async (count: number): Promise<readonly CollectedSpan[]> => {
    await until(`${count} spans`, () => collector.spans.length >= count);
    return collector.spans;
  };
  return { ...node, spans };
}

function named(flags = "01", ...marks: readonly string[]): Metadata {
  const metadata = new Metadata();
  metadata.set("traceparent", `00-${traceId}-${callerSpan}-${flags}`);
  for (const mark of marks) metadata.set(mark, "1");
  return metadata;
}

/** What a span says about how its call ended. */
function endOf({ name, attributes, isError }: CollectedSpan): unknown[] {
  const { "rpc.status_code": status, "messaging.batch.message_count": count } = attributes;
  return [name.replace("log.v1.Log/", ""), status, count, isError];
}

test("each append of a ProduceStream is a step in the trace that the stream names", async () => {
  const node = await startTraced();
  const stream = node.logClient.produceStream(named());
  const answers = new Collected<ProduceResponse>(stream);
  stream.write(produceRequest("a"));
  await answers.count(1);
  stream.write(produceRequest("b", 77));
  await answers.end();
  const spans = await node.spans(2);
  expect(spans.map(endOf)).toEqual([
    ["ProduceStream", "OK", undefined, false],
    ["ProduceStream", "ABORTED", undefined, false],
  ]);
  expect(spans.map((span) => [span.traceId, span.parentSpanId, span.kind])).toEqual([
    [traceId, callerSpan, 2],
    [traceId, callerSpan, 2],
  ]);
  expect(node.log.requests.map(({ span }) => span?.traceId)).toEqual([traceId, traceId]);
});

/** Makes appends that want more copies wait until the function that this returns is called. */
function holdPatient(log: MemoryLog): () => void {
  const produce = log.produce.bind(log);
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  vi.spyOn(log, "produce").mockImplementation(async (request, options) => {
    if (waitsForReplication(request.writeConcern)) await released;
    return produce(request, options);
  });
  return release;
}

test("the step of an append ends with its answer, which waits for those before it", async () => {
  const node = await startTraced();
  const release = holdPatient(node.log);
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  stream.write({ ...produceRequest("a"), copies: 2 });
  stream.write(produceRequest("b"));
  await until("the second append", () => node.log.endOffset === 1);
  release();
  await answers.count(2);
  stream.end();
  const [first, second] = await node.spans(2);
  const traces = new Map(node.log.requests.map(({ span, ...terms }) => [span?.traceId, terms]));
  expect(traces.get(first?.traceId)?.writeConcern).toBe(2);
  expect(traces.get(second?.traceId)?.writeConcern).toBeUndefined();
});

test("the steps of appends end even if their client has gone", async () => {
  const node = await startTraced();
  const release = holdPatient(node.log);
  const stream = node.logClient.produceStream(named());
  stream.on("error", () => undefined);
  stream.write({ ...produceRequest("a"), copies: 2 });
  stream.write(produceRequest("b"));
  await until("the second append", () => node.log.endOffset === 1);
  stream.cancel();
  await until("the end of the stream", () => node.server.streams === 0);
  release();
  const end = ["ProduceStream", "OK", undefined, false];
  expect((await node.spans(2)).map(endOf)).toEqual([end, end]);
});

test("a stream that reads is one span, with the number of records and how it ended", async () => {
  const node = await startTraced();
  await node.log.produce({ records: recordsOf("a", "b") });
  await node.log.produce({ records: recordsOf("c") });
  const range = { offset: 0n, consistency: 0, follow: false } as const;
  await new Collected(node.logClient.consumeBatches(range, named())).end();
  const left = node.logClient.consumeStream({ ...range, offset: 1n }, named());
  await new Collected<ConsumeResponse>(left).count(2);
  left.cancel();
  await node.spans(2);
  const cut = new Collected(node.logClient.consumeStream(range, named()));
  await cut.count(3);
  void node.server.close();
  await cut.end();
  const spans = await node.spans(3);
  expect(spans.map(endOf)).toEqual([
    ["ConsumeBatches", "OK", 3, false],
    ["ConsumeStream", "CANCELLED", 2, false],
    ["ConsumeStream", "UNAVAILABLE", 3, true],
  ]);
  expect(new Set(spans.map(({ parentSpanId }) => parentSpanId))).toEqual(new Set([callerSpan]));
});

test("streams aren't traced if their caller isn't, or if another node decided so", async () => {
  const node = await startTraced();
  const range = { offset: 0n, consistency: 0, follow: false } as const;
  const append = async (metadata: Metadata): Promise<void> => {
    const stream = node.logClient.produceStream(metadata);
    const answers = new Collected<ProduceResponse>(stream);
    stream.write(produceRequest("a"));
    stream.end();
    await answers.end();
  };
  const forwarded = new Metadata();
  forwarded.set("proglog-forwarded", "1");
  await append(named("00"));
  await append(forwarded);
  await new Collected(node.logClient.consumeBatches(range, named("00"))).end();
  await new Collected(node.logClient.consumeBatches(range)).end();
  expect((await node.spans(1)).map(endOf)).toEqual([["ConsumeBatches", "OK", 2, false]]);
  expect(node.log.requests.map(({ span }) => span)).toEqual([undefined, undefined]);
});

test("an unexpected error of a stream is logged with the trace that its caller names", async () => {
  const node = await startLoopback();
  node.log.errors.push(new Error("a bug"));
  const stream = node.logClient.produceStream(named());
  const answers = new Collected<ProduceResponse>(stream);
  stream.write(produceRequest("a"));
  await answers.end();
  expect(node.events).toContainEqual({
    level: "error",
    event: "rpc-call-failed",
    fields: expect.objectContaining({ method: "ProduceStream", traceId }) as object,
  });
  expect(node.log.requests[0]).not.toHaveProperty("span");
});
