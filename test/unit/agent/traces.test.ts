/**
 * The traces that nodes and gateways send to a collector: what a trace shows, and that a slow or
 * missing collector disturbs nobody.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { credentials, Metadata } from "@grpc/grpc-js";
import type { Context, ContextManager } from "@opentelemetry/api";
import { context, ROOT_CONTEXT, trace } from "@opentelemetry/api";
import { TraceState } from "@opentelemetry/core";
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from "vitest";

import { startGateway } from "../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import { Client, startNode } from "../../../src/index.ts";
import type { EmbeddedNode, NodeOptions } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { until } from "../../support/cluster/poll.ts";
import { abstaining } from "../client/fetch/fake-web.ts";
import { TraceCollector } from "../observability/trace-collector.ts";
import type { CollectedSpan } from "../observability/trace-collector.ts";
import { produceRequest } from "../rpc/loopback.ts";

const callerSpan = "b7ad6b7169203331";
const json = { "content-type": "application/json" };

/** Keeps the active step of a trace, as the usual OpenTelemetry setup of a program does. */
class ContextStore implements ContextManager {
  readonly #store = new AsyncLocalStorage<Context>();

  active(): Context {
    return this.#store.getStore() ?? ROOT_CONTEXT;
  }

  with: ContextManager["with"] = (active, run, self, ...args) =>
    this.#store.run(active, () => run.apply(self as ThisParameterType<typeof run>, args));

  bind<T>(_active: Context, target: T): T {
    return target;
  }

  enable(): this {
    return this;
  }

  disable(): this {
    this.#store.disable();
    return this;
  }
}

/** A program's context while a step of this trace is active. */
function activeIn(traceId: string): Context {
  return trace.setSpanContext(ROOT_CONTEXT, { traceId, spanId: callerSpan, traceFlags: 1 });
}

let directory: string;

async function start(
  name: string,
  options: Partial<NodeOptions>,
  logger = silentLogger,
): Promise<EmbeddedNode> {
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const dataDir = join(directory, name);
  return startNode({ nodeName: name, dataDir, ...addresses, ...options }, logger);
}

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "proglog-traces-"));
  vi.stubEnv("OTEL_BSP_SCHEDULE_DELAY", "20");
});

afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true, force: true });
});

describe("a cluster", () => {
  let collector: TraceCollector;
  const nodes: EmbeddedNode[] = [];
  let leader: EmbeddedNode;
  let follower: EmbeddedNode;
  let traceNumber = 0;
  let traceId: string;

  beforeAll(async () => {
    collector = await TraceCollector.start();
    const options = { otlpEndpoint: collector.url, followerWrites: "forward" } as const;
    const first = await start("n1", options);
    nodes.push(first);
    for (const name of ["n2", "n3"]) {
      nodes.push(await start(name, { ...options, join: [first.rpcAddr] }));
    }
    const leaderName = await until("three voters", async () => {
      const status = await first.status();
      const voters = status.members.filter(({ voter }) => voter);
      return voters.length === 3 ? status.leader?.name : undefined;
    });
    leader = nodes.find(({ name }) => name === leaderName) ?? first;
    follower = nodes.find(({ name }) => name !== leaderName) ?? first;
  });

  afterAll(async () => {
    await Promise.all(nodes.map(async (node) => node.close()));
    collector.close();
  });

  beforeEach(() => {
    traceNumber += 1;
    traceId = String(traceNumber).padStart(32, "a");
  });

  const traceparent = (): string => `00-${traceId}-${callerSpan}-01`;

  function metadata(): Metadata {
    const named = new Metadata();
    named.set("traceparent", traceparent());
    return named;
  }

  /** A client that was generated from the proto files. */
  function grpcClient(node: EmbeddedNode): LogClient {
    const client = new LogClient(node.rpcAddr, credentials.createInsecure());
    onTestFinished(() => client.close());
    return client;
  }

  /** Waits for the spans of this test's trace, parents before their children. */
  async function traceWith(name: string): Promise<readonly CollectedSpan[]> {
    const found = await until(`the span ${name}`, async () => {
      const spans = collector.spans.filter((span) => span.traceId === traceId);
      const ids = new Set([callerSpan, ...spans.map(({ spanId }) => spanId)]);
      const isWhole = spans.every(({ parentSpanId }) => ids.has(parentSpanId));
      const isThere = spans.some((span) => span.name === name && span.parentSpanId === callerSpan);
      return isWhole && isThere ? spans : undefined;
    });
    const under = (parent: string): readonly CollectedSpan[] =>
      found
        .filter(({ parentSpanId }) => parentSpanId === parent)
        .sort((one, other) => one.startMs - other.startMs || one.endMs - other.endMs)
        .flatMap((span) => [span, ...under(span.spanId)]);
    return under(callerSpan);
  }

  const places = (spans: readonly CollectedSpan[]): unknown[][] =>
    spans.map(({ name, resource }) => [resource["service.instance.id"], name]);

  test("shows an append to a follower as one trace through both nodes", async () => {
    const body = JSON.stringify({ message: "a secret value", key: "a secret key" });
    const headers = { ...json, traceparent: traceparent() };
    const url = `http://${follower.httpAddr}/Data`;
    expect((await fetch(url, { method: "POST", headers, body })).status).toBe(201);
    const spans = await traceWith("POST /Data");
    const stages = ["queued", "committed", "applied", "answered"];
    expect(places(spans.filter(({ name }) => name !== "synced"))).toEqual([
      [follower.name, "POST /Data"],
      [follower.name, "log.v1.Log/ProduceBatch"],
      [leader.name, "log.v1.Log/ProduceBatch"],
      ...stages.map((name) => [leader.name, name]),
    ]);
    const [request, relay, received] = spans;
    expect([request?.kind, relay?.kind, received?.kind]).toEqual([2, 3, 2]);
    expect(request?.attributes).toMatchObject({
      "http.request.method": "POST",
      "http.route": "/Data",
      "http.response.status_code": 201,
      "messaging.destination.name": "default",
    });
    expect(received?.attributes).toMatchObject({
      "rpc.system.name": "grpc",
      "rpc.method": "log.v1.Log/ProduceBatch",
      "rpc.status_code": "OK",
      "messaging.operation.type": "send",
    });
    expect(spans.every(({ startMs, endMs, isError }) => startMs <= endMs && !isError)).toBe(true);
    // The two nodes share a clock here, but know it only to the millisecond.
    expect(received?.startMs).toBeGreaterThan((relay?.startMs ?? Infinity) - 2);
    expect(received?.endMs).toBeLessThan((relay?.endMs ?? 0) + 2);
    expect(collector.bodies.join()).not.toContain("a secret");
  });

  test("shows an append on a ProduceStream to a follower as one trace through both nodes", async () => {
    const stream = grpcClient(follower).produceStream(metadata());
    const answered = once(stream, "data");
    stream.write(produceRequest("a secret value"));
    await answered;
    stream.end();
    const spans = await traceWith("log.v1.Log/ProduceStream");
    expect(places(spans.filter(({ name }) => name !== "synced"))).toEqual([
      [follower.name, "log.v1.Log/ProduceStream"],
      [follower.name, "log.v1.Log/ProduceBatch"],
      [leader.name, "log.v1.Log/ProduceBatch"],
      ...["queued", "committed", "applied", "answered"].map((name) => [leader.name, name]),
    ]);
    expect(spans[0]?.attributes).toMatchObject({
      "rpc.method": "log.v1.Log/ProduceStream",
      "rpc.status_code": "OK",
      "messaging.operation.type": "send",
      "messaging.batch.message_count": 1,
    });
    expect(collector.bodies.join()).not.toContain("a secret");
  });

  test("shows a stream that reads as one step, from the call to its end", async () => {
    const client = new Client({ servers: [leader.rpcAddr] });
    onTestFinished(async () => client.close());
    const { offset } = await client.produce("a secret value");
    const request = { offset: BigInt(offset), consistency: 0 } as const;
    const stream = grpcClient(follower).consumeStream(request, metadata());
    stream.on("error", () => undefined);
    await once(stream, "data");
    stream.cancel();
    const spans = await traceWith("log.v1.Log/ConsumeStream");
    expect(places(spans)).toEqual([[follower.name, "log.v1.Log/ConsumeStream"]]);
    expect(spans[0]).toMatchObject({ kind: 2, isError: false });
    expect(spans[0]?.attributes).toMatchObject({
      "rpc.status_code": "CANCELLED",
      "messaging.operation.type": "receive",
      "messaging.batch.message_count": 1,
    });
    expect(collector.bodies.join()).not.toContain("a secret");
  });

  test("shows when a follower asked the leader before a read", async () => {
    const url = `http://${follower.httpAddr}/Data?from=latest`;
    await fetch(url, { headers: { traceparent: traceparent() } });
    const spans = await traceWith("GET /Data");
    expect(places(spans)).toEqual([
      [follower.name, "GET /Data"],
      [follower.name, "confirmed"],
    ]);
    expect(spans[0]?.attributes).toMatchObject({ "messaging.operation.type": "receive" });
  });

  test("continues the traces of a program that uses OpenTelemetry, one for each call", async () => {
    context.setGlobalContextManager(new ContextStore());
    const client = new Client({ servers: [leader.rpcAddr], lingerMs: 20 });
    onTestFinished(async () => {
      context.disable();
      await client.close();
    });
    const otherTraceId = traceId.replaceAll("a", "b");
    const [receipt] = await Promise.all(
      [traceId, otherTraceId].map(async (id) =>
        context.with(activeIn(id), async () => client.produce(id)),
      ),
    );
    const spans = await traceWith("log.v1.Log/ProduceBatch");
    expect(spans[0]?.attributes["messaging.batch.message_count"]).toBe(2);
    expect(spans.map(({ name }) => name)).toContain("committed");
    const others = collector.spans.filter((span) => span.traceId === otherTraceId);
    expect(others.map(({ name }) => name)).toContain("committed");
    const reader = new Client({ servers: [follower.rpcAddr], traceparent: traceparent() });
    onTestFinished(async () => reader.close());
    await reader.read(receipt?.offset ?? 0);
    expect(places(await traceWith("log.v1.Log/Consume")).at(-1)?.[1]).toBe("read");
  });

  test("continues the trace of a program that loops over records", async () => {
    context.setGlobalContextManager(new ContextStore());
    const client = new Client({ servers: [leader.rpcAddr] });
    onTestFinished(async () => {
      context.disable();
      await client.close();
    });
    const { offset } = await client.produceBatch(["a", "b"]);
    await context.with(activeIn(traceId), async () => {
      for await (const record of client.consume({ from: offset })) {
        expect(record.value).toHaveLength(1);
      }
    });
    const [stream] = await traceWith("log.v1.Log/ConsumeBatches");
    expect(stream?.attributes["messaging.batch.message_count"]).toBe(2);
  });

  test("continues the trace of a web client, through a gateway", async () => {
    const argv = { join: leader.rpcAddr, "http-addr": "127.0.0.1:0", "node-name": "gateway" };
    const inputs = { env: {}, hostname: "host", readFile: () => "" };
    const endpoint = { "otlp-endpoint": collector.url };
    const resolved = resolveOptions({ ...inputs, argv: { ...argv, ...endpoint } });
    const gateway = await startGateway(gatewayOptions(resolved), silentLogger);
    onTestFinished(async () => gateway.close());
    const servers = [`http://${gateway.httpAddr}`];
    const client = new HttpClient({ servers, traceparent });
    onTestFinished(() => client.close());
    const { offset } = await client.produce("a");
    expect(places(await traceWith("POST /Data")).slice(0, 4)).toEqual([
      ["gateway", "POST /Data"],
      ["gateway", "log.v1.Log/ProduceBatch"],
      [leader.name, "log.v1.Log/ProduceBatch"],
      [leader.name, "queued"],
    ]);
    await client.read(offset);
    const names = places(await traceWith("GET /Data")).map(([, name]) => name);
    expect(names).toContain("log.v1.Log/Consume");
    for await (const record of client.consume({ from: offset })) expect(record.message).toBe("a");
    const callerOf = (child: CollectedSpan): CollectedSpan | undefined =>
      collector.spans.find(({ spanId }) => spanId === child.parentSpanId);
    const caller = await until("a stream from a member", async () =>
      collector.spans
        .filter((span) => span.traceId === traceId && span.name === "log.v1.Log/ConsumeBatches")
        .map(callerOf)
        .find((span) => span !== undefined),
    );
    expect(places([caller])).toEqual([["gateway", "GET /Data"]]);
  });

  test("passes the program's tracestate on, with both clients and through a follower", async () => {
    const tracestate = "ot=th:c,shop=1";
    const caller = { traceId, spanId: callerSpan, traceFlags: 1 };
    const traceState = new TraceState(tracestate);
    const active = trace.setSpanContext(ROOT_CONTEXT, { ...caller, traceState });
    context.setGlobalContextManager(new ContextStore());
    onTestFinished(() => context.disable());
    const sent = vi.fn(fetch);
    const clients = [
      new Client({ servers: [follower.rpcAddr], discovery: false }),
      new HttpClient({ servers: [`http://${follower.httpAddr}`], fetch: abstaining(sent) }),
    ];
    for (const client of clients) {
      onTestFinished(async () => client.close());
      await context.with(active, async () => {
        const { offset } = await client.produce("a");
        await client.read(offset);
        for await (const record of client.consume({ from: offset }))
          expect(record.offset).toBe(offset);
      });
    }
    for (const name of ["log.v1.Log/ConsumeBatches", "log.v1.Log/Consume", "GET /Data"]) {
      await traceWith(name);
    }
    const spans = await traceWith("POST /Data");
    expect(places(spans)).toContainEqual([leader.name, "committed"]);
    expect(new Set(spans.map((span) => span.traceState))).toEqual(new Set([tracestate]));
    for (const [, init] of sent.mock.calls) {
      expect(init?.headers).toMatchObject({ traceparent: traceparent(), tracestate });
    }
  });

  test("starts a trace if the caller's traceparent is malformed, but not if its trace isn't sampled", async () => {
    const read = async (header: string): Promise<void> => {
      const url = `http://${leader.httpAddr}/Data?offset=0`;
      expect((await fetch(url, { headers: { traceparent: header } })).status).toBe(200);
    };
    const rootCount = (): number =>
      collector.spans.filter(
        ({ name, parentSpanId }) => name === "GET /Data" && parentSpanId === "",
      ).length;
    const before = rootCount();
    await read(`00-${traceId}-${callerSpan}-00`);
    await read("00-nonsense");
    await until("a trace of its own", async () => (rootCount() > before ? true : undefined));
    expect(rootCount()).toBe(before + 1);
    expect(collector.spans.filter((span) => span.traceId === traceId)).toEqual([]);
  });
});

describe("a node", () => {
  const append = async ({ httpAddr }: EmbeddedNode, traceparent = ""): Promise<void> => {
    const headers = { ...json, traceparent };
    const body = JSON.stringify({ message: "a" });
    const response = await fetch(`http://${httpAddr}/Data`, { method: "POST", headers, body });
    expect(response.status).toBe(201);
  };

  test("sends nothing if the sampler or all of OpenTelemetry is off", async () => {
    const collector = await TraceCollector.start();
    onTestFinished(() => collector.close());
    for (const [name, value] of [
      ["OTEL_TRACES_SAMPLER", "always_off"],
      ["OTEL_SDK_DISABLED", "true"],
    ] as const) {
      vi.stubEnv(name, value);
      const node = await start(name, { otlpEndpoint: collector.url });
      vi.stubEnv(name, undefined);
      await untilLeads(node);
      await append(node, `00-${"a".repeat(32)}-${callerSpan}-01`);
      await node.close();
    }
    expect(collector.bodies).toEqual([]);
  });

  test("sends its last spans when it stops, with the headers for the collector", async () => {
    const collector = await TraceCollector.start();
    onTestFinished(() => collector.close());
    vi.stubEnv("OTEL_BSP_SCHEDULE_DELAY", "60000");
    vi.stubEnv("OTEL_EXPORTER_OTLP_HEADERS", "authorization=Bearer%20one");
    vi.stubEnv("OTEL_SERVICE_NAME", "orders");
    const node = await start("last", { otlpEndpoint: `${collector.url}/otlp/` });
    vi.stubEnv("OTEL_BSP_SCHEDULE_DELAY", "20");
    vi.stubEnv("OTEL_EXPORTER_OTLP_HEADERS", undefined);
    vi.stubEnv("OTEL_SERVICE_NAME", undefined);
    await untilLeads(node);
    await append(node);
    await node.close();
    expect(collector.last?.path).toBe("/otlp/v1/traces");
    expect(collector.last?.headers.authorization).toBe("Bearer one");
    expect(collector.spans[0]?.resource).toMatchObject({ "service.name": "orders" });
  });

  test.each(["is away", "never answers"])("works, and stops, if its collector %s", async (how) => {
    const silent = createServer();
    silent.listen(0, "127.0.0.1");
    await once(silent, "listening");
    const { port } = silent.address() as AddressInfo;
    const sockets = new Set<Socket>();
    silent.on("connection", (socket) => sockets.add(socket));
    if (how === "is away") silent.close();
    onTestFinished(() => {
      silent.close();
      for (const socket of sockets) socket.destroy();
    });
    vi.stubEnv("OTEL_EXPORTER_OTLP_TIMEOUT", "300");
    const events: string[] = [];
    const logger = { ...silentLogger, warn: (_: object, event: string) => events.push(event) };
    const options = { otlpEndpoint: `http://127.0.0.1:${String(port)}` };
    const node = await start(how.replace(" ", "-"), options, logger);
    vi.stubEnv("OTEL_EXPORTER_OTLP_TIMEOUT", undefined);
    await untilLeads(node);
    for (let count = 0; count < 20; count += 1) await append(node);
    await until("a warning", async () => (events.includes("traces-not-sent") ? true : undefined));
    await append(node);
    const startMs = performance.now();
    await node.close();
    expect(performance.now() - startMs).toBeLessThan(4000);
    expect(events.filter((event) => event === "traces-not-sent")).toHaveLength(1);
  });
});

async function untilLeads(node: EmbeddedNode): Promise<void> {
  await until("a leader", async () => (await node.status()).leader ?? undefined);
}
