/** The choice of traced requests, the times of their steps, and log events about lost traces. */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { openTracer } from "../../../src/agent/tracer.ts";
import type { TracedRequest, Tracer } from "../../../src/observability/tracing.ts";
import { chained } from "../../support/security/certificates.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { TraceCollector } from "./trace-collector.ts";

/** A clock whose wall time can be changed without the other. */
class WallClock extends ManualClock {
  aheadMs = 0;

  override wallNow(): number {
    return super.wallNow() + this.aheadMs;
  }
}

interface Scene {
  readonly tracer: Tracer;
  readonly collector: TraceCollector;
  readonly clock: WallClock;
  readonly warnings: string[];
  /** The fields of each warning. */
  readonly fields: object[];
}

async function start(settings: Readonly<Record<string, string>> = {}): Promise<Scene> {
  const collector = await TraceCollector.start();
  const environment = { OTEL_BSP_SCHEDULE_DELAY: "1", ...settings };
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const clock = new WallClock();
  const warnings: string[] = [];
  const fields: object[] = [];
  const logger = {
    warn: (given: object, event: string): void => {
      fields.push(given);
      warnings.push(event);
    },
  };
  const tracer = await openTracer({ otlpEndpoint: collector.url, nodeName: "n1" }, clock, logger);
  vi.unstubAllEnvs();
  if (tracer === undefined) throw new Error("traces are off");
  onTestFinished(() => collector.close());
  return { tracer, collector, clock, warnings, fields };
}

const request: TracedRequest = { name: "GET /Data", traceparents: [], mayStart: true };
const caller = (trace: string, flags = "01"): string =>
  `00-${trace.repeat(32)}-${"b".repeat(16)}-${flags}`;

test("each time that the collector begins to fail, it's logged once", async () => {
  const { tracer, collector, warnings } = await start();
  for (const status of [200, 400, 400, 200, 200, 400, 200]) {
    collector.status = status;
    const { length } = collector.bodies;
    tracer.begin(request)?.end();
    await expect.poll(() => collector.bodies.length, { interval: 1 }).toBe(length + 1);
  }
  await tracer.close(1000);
  expect(warnings).toEqual(["traces-not-sent", "traces-not-sent"]);
});

test.each([
  [
    "http/json",
    '{"partialSuccess":{}}',
    '{"partialSuccess":{"rejectedSpans":"1","errorMessage":"full"}}',
  ],
  ["http/protobuf", "\x0a\x00", "\x0a\x08\x08\x01\x12\x04full"],
])("spans that the collector rejects are logged once, with %s", async (protocol, fine, partial) => {
  const { tracer, collector, fields } = await start({ OTEL_EXPORTER_OTLP_PROTOCOL: protocol });
  for (const answer of [fine, partial, partial, fine]) {
    collector.answer = answer;
    const { length } = collector.bodies;
    tracer.begin(request)?.end();
    await expect.poll(() => collector.bodies.length, { interval: 1 }).toBe(length + 1);
  }
  await tracer.close(1000);
  expect(fields).toEqual([{ error: "The collector rejected 1 of the spans. full" }]);
});

test("the collector's authority may be an intermediate one", async () => {
  const { intermediate, signed } = await chained(["localhost"]);
  const directory = mkdtempSync(join(tmpdir(), "proglog-traces-"));
  writeFileSync(join(directory, "ca.pem"), intermediate);
  const paths: unknown[] = [];
  const server = createServer(signed, ({ url }, response) => {
    paths.push(url);
    response.end("{}");
  });
  await once(server.listen(0, "localhost"), "listening");
  onTestFinished(() => {
    server.close();
    rmSync(directory, { recursive: true });
  });
  vi.stubEnv("OTEL_EXPORTER_OTLP_CERTIFICATE", join(directory, "ca.pem"));
  const otlpEndpoint = `https://localhost:${(server.address() as AddressInfo).port}`;
  const logger = { warn: vi.fn() };
  const tracer = await openTracer({ otlpEndpoint, nodeName: "n1" }, new ManualClock(), logger);
  vi.unstubAllEnvs();
  tracer?.begin(request)?.end();
  await tracer?.close(1000);
  expect(paths).toEqual(["/v1/traces"]);
});

test("steps have the right times and order, even if the wall clock is changed", async () => {
  const { tracer, collector, clock } = await start();
  const beganMs = clock.wallNow();
  const span = tracer.begin(request);
  await clock.advance(100);
  const step = span?.start("step");
  clock.aheadMs = -3_600_000;
  await clock.advance(20);
  step?.end();
  span?.add("disk", clock.now() - 110, clock.now() - 10);
  span?.start("open");
  span?.end("no-leader");
  span?.end();
  const laterMs = clock.wallNow();
  tracer.begin({ ...request, name: "later" })?.end();
  await tracer.close(1000);
  const times = collector.spans.map(({ name, startMs, endMs, isError }) => {
    const fromMs = name === "later" ? laterMs : beganMs;
    return [name, Math.round(startMs - fromMs), Math.round(endMs - fromMs), isError];
  });
  expect(times.sort()).toEqual([
    ["GET /Data", 0, 120, true],
    ["disk", 10, 110, false],
    ["later", 0, 0, false],
    ["open", 120, 120, false],
    ["step", 100, 120, false],
  ]);
});

test("a request without a valid traceparent is traced only if it may start a trace", async () => {
  const { tracer } = await start();
  const isTraced = (traceparents: (string | undefined)[], mayStart: boolean): boolean =>
    tracer.begin({ name: "x", traceparents, mayStart }) !== undefined;
  expect(isTraced([], true)).toBe(true);
  expect(isTraced([undefined, "x"], true)).toBe(true);
  expect(isTraced([undefined, "x"], false)).toBe(false);
  expect(isTraced([caller("a")], false)).toBe(true);
  expect(isTraced([caller("a", "00")], true)).toBe(false);
});

test("a request of several traces has a step in each one, in at most 64", async () => {
  const { tracer, collector } = await start();
  const letters = ["a", "c"];
  const span = tracer.begin({
    ...request,
    traceparents: ["x", ...letters.map((one) => caller(one))],
  });
  expect(span?.traceparents).toHaveLength(2);
  expect(span?.traceId).toBe("a".repeat(32));
  const step = span?.call("step", { one: 1 });
  step?.set({ two: 2 });
  span?.end("late");
  const many = Array.from({ length: 70 }, () => caller("d"));
  expect(tracer.begin({ ...request, traceparents: many })?.traceparents).toHaveLength(64);
  await tracer.close(1000);
  const found = collector.spans.map(({ traceId, name, isError }) => [traceId[0], name, isError]);
  expect(found.sort()).toEqual([
    ["a", "GET /Data", true],
    ["a", "step", false],
    ["c", "GET /Data", true],
    ["c", "step", false],
  ]);
  const steps = collector.spans.filter(({ name }) => name === "step");
  for (const { attributes } of steps) expect(attributes).toMatchObject({ one: 1, two: 2 });
});

test("the sampler decides about each new trace, by its id", async () => {
  const sampling = { OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "0.25" };
  const { tracer, collector } = await start(sampling);
  const count = 2000;
  let tracedCount = 0;
  for (let at = 0; at < count; at += 1) {
    const span = tracer.begin(request);
    if (span !== undefined) tracedCount += 1;
    span?.end();
  }
  expect(tracedCount / count).toBeGreaterThan(0.18);
  expect(tracedCount / count).toBeLessThan(0.32);
  await tracer.close(1000);
  const ids = collector.spans.map(({ traceId }) => traceId);
  expect(new Set(ids).size).toBe(tracedCount);
});

test("a caller's tracestate goes to the collector, and on to other nodes", async () => {
  const { tracer, collector } = await start();
  const span = tracer.begin({ ...request, traceparents: [`ot=th:c,shop=1,${caller("a")}`] });
  expect(span?.call("step", {}).traceparents).toEqual([
    expect.stringMatching(/^ot=th:c,shop=1,00-a{32}-/),
  ]);
  span?.end();
  await tracer.close(1000);
  expect(collector.spans).toMatchObject(Array(2).fill({ traceState: "ot=th:c,shop=1" }));
});

test("without the propagator tracecontext, a caller's trace isn't continued", async () => {
  const { tracer } = await start({ OTEL_PROPAGATORS: "none" });
  const span = tracer.begin({ ...request, traceparents: [caller("a")] });
  expect(span?.traceId).toMatch(/^(?!a{32})[0-9a-f]{32}$/);
});

test("an invalid variable is logged, and the tracer works as if it weren't set", async () => {
  const settings = { OTEL_BSP_MAX_QUEUE_SIZE: "-1", OTEL_ATTRIBUTE_COUNT_LIMIT: "-1" };
  const { tracer, collector, warnings } = await start(settings);
  tracer.begin({ ...request, attributes: { one: 1 } })?.end();
  await tracer.close(1000);
  expect(warnings).toEqual(["option-ignored", "option-ignored"]);
  expect(collector.spans).toMatchObject([{ attributes: { one: 1 } }]);
});

test("spans can be sent as compressed protobuf", async () => {
  const { tracer, collector, warnings } = await start({
    OTEL_EXPORTER_OTLP_PROTOCOL: "http/protobuf",
    OTEL_EXPORTER_OTLP_COMPRESSION: "GZIP",
  });
  tracer.begin(request)?.end();
  await tracer.close(1000);
  expect(collector.last?.headers).toMatchObject({
    "content-type": "application/x-protobuf",
    "content-encoding": "gzip",
  });
  // Field 5 of a span is its name, which has 9 bytes.
  expect(collector.bodies).toEqual([expect.stringContaining("\x2a\x09GET /Data")]);
  expect(warnings).toEqual([]);
});

test("a collector that doesn't answer delays a stop no longer than it may", async () => {
  const { tracer, collector, clock } = await start();
  collector.status = 0;
  tracer.begin(request)?.end();
  let isClosed = false;
  const closing = tracer.close(500).then(() => (isClosed = true));
  await clock.advance(499);
  expect(isClosed).toBe(false);
  await clock.advance(1);
  await closing;
});
