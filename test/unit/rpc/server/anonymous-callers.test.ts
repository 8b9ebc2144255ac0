/**
 * Callers without a token may use health checks and reflection. They must not use up the memory or
 * the streams of the node.
 */
import { Duplex } from "node:stream";

import { makeGenericClientConstructor, status } from "@grpc/grpc-js";
import type { Client, ClientReadableStream, ServiceDefinition } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import {
  HealthCheckRequest,
  HealthCheckResponse,
  HealthCheckResponse_ServingStatus as ServingStatus,
} from "../../../../src/gen/grpc/health/v1/health.ts";
import { Consistency, LogClient } from "../../../../src/gen/log/v1/log.ts";
import { resolveRpcOptions } from "../../../../src/rpc/options.ts";
import { CallGate } from "../../../../src/rpc/server/call-gate.ts";
import { Access } from "../../../../src/security/access.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import { accessContent, tokenOf } from "../../../support/security/tokens.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import {
  ask,
  Collected,
  failureOf,
  nodeLimits,
  produceRequest,
  startLoopback,
} from "../loopback.ts";

const access = new Access(accessContent);
const StubClient = makeGenericClientConstructor({}, "any");
const identity = (bytes: Buffer): Buffer => bytes;

function strangerAt(address: string): Client {
  const client = new StubClient(address, credentialsWith({}));
  onTestFinished(() => client.close());
  return client;
}

function healthOf(service: string): Buffer {
  return Buffer.from(HealthCheckRequest.encode({ service }).finish());
}

function watchCall(client: Client, service: string): ClientReadableStream<Buffer> {
  const path = "/grpc.health.v1.Health/Watch";
  return client.makeServerStreamRequest(path, identity, identity, healthOf(service));
}

function watch(client: Client, service: string): Collected<Buffer> {
  return new Collected(watchCall(client, service));
}

test("a health check with a long message is refused", async () => {
  const { address } = await startLoopback({ access });
  const client = strangerAt(address);
  const check = async (service: string): Promise<Buffer | undefined> =>
    ask((answer) => {
      const path = "/grpc.health.v1.Health/Check";
      client.makeUnaryRequest(path, identity, identity, healthOf(service), answer);
    });
  await check("log.v1.Log");
  const failure = await failureOf(check("x".repeat(8192)));
  expect(failure.code).toBe(status.RESOURCE_EXHAUSTED);
});

test("a caller that may only read can't send messages as large as appends", async () => {
  const { address } = await startLoopback({ access });
  const client = new StubClient(address, credentialsWith({ token: tokenOf("read") }));
  onTestFinished(() => client.close());
  const sent = ask<Buffer | undefined>((answer) => {
    const wire = Buffer.alloc(80 * 1024);
    return client.makeUnaryRequest("/log.v1.Log/Consume", identity, identity, wire, answer);
  });
  expect((await failureOf(sent)).code).toBe(status.RESOURCE_EXHAUSTED);
});

test("a caller that may only read can read by the longest key", async () => {
  const { address, log } = await startLoopback({ access });
  const client = new LogClient(address, credentialsWith({ token: tokenOf("read") }));
  onTestFinished(() => client.close());
  const asked = vi.spyOn(log, "stream");
  const request = { offset: 0n, consistency: Consistency.LOCAL, follow: false };
  const key = "k".repeat(65_535);
  await new Collected(client.consumeBatches({ ...request, key })).end();
  expect(asked.mock.calls).toMatchObject([[{ match: { key } }]]);
});

test("callers that watch the health leave enough streams for the log", async () => {
  const { address } = await startLoopback({ access, options: { streamsMax: 8 } });
  const client = strangerAt(address);
  const watching = Array.from({ length: 20 }, () => watch(client, ""));
  await watching[0]?.count(1);
  expect((await watching.at(-1)?.end())?.code).toBe(status.RESOURCE_EXHAUSTED);
  const writer = new LogClient(address, credentialsWith({ token: tokenOf("write") }));
  onTestFinished(() => writer.close());
  const stream = writer.produceStream();
  const receipts = new Collected(stream);
  stream.write(produceRequest("one"));
  expect(await receipts.count(1)).toMatchObject([{ offset: 0n }]);
});

test("callers that watched the health and have gone leave nothing behind", async () => {
  const clock = new ManualClock();
  const { server, address } = await startLoopback({ access, clock, options: { streamsMax: 8 } });
  const client = strangerAt(address);
  for (let round = 0; round < 5; round += 1) {
    const calls = [watchCall(client, ""), watchCall(client, "")];
    for (const call of calls) await new Collected(call).count(1);
    // One timer serves all callers, and another watches their connection.
    expect(clock.timerCount).toBe(2);
    for (const call of calls) call.cancel();
    await expect.poll(() => server.streams).toBe(0);
    await clock.advance(1000);
    expect(clock.timerCount).toBe(1);
  }
});

test("a caller that watches an unknown service is told only that it's unknown", async () => {
  const { server, address } = await startLoopback({ access });
  const client = strangerAt(address);
  const [known, unknown] = [watch(client, "log.v1.Log"), watch(client, "a")];
  await Promise.all([known.count(1), unknown.count(1)]);
  server.setServing(false);
  const statuses = (await known.count(2)).map((wire) => HealthCheckResponse.decode(wire).status);
  expect(statuses).toEqual([ServingStatus.SERVING, ServingStatus.NOT_SERVING]);
  expect(unknown.messages.map((wire) => HealthCheckResponse.decode(wire).status)).toEqual([
    ServingStatus.SERVICE_UNKNOWN,
  ]);
});

test("requests aren't read while the caller doesn't read its answers", async () => {
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const gate = new CallGate(resolveRpcOptions(nodeLimits), logger, vi.fn());
  let answers = 0;
  const echo = (call: Duplex): void => {
    call.on("data", (question: number) => {
      answers += 1;
      call.write(question);
    });
  };
  const definition = { Echo: { responseStream: true } } as unknown as ServiceDefinition;
  const { Echo } = gate.guard(definition, { Echo: echo as never });
  let question = 0;
  const call = new Duplex({
    objectMode: true,
    read() {
      this.push(question < 1000 ? question++ : null);
    },
    // The callback is never called, as if the caller read nothing.
    write: () => undefined,
  });
  Object.assign(call, { cancelled: false, getPath: () => "", metadata: { get: () => [] } });
  (Echo as unknown as (call: Duplex) => void)(call);
  await expect.poll(() => call.isPaused()).toBe(true);
  expect(answers).toBeLessThan(100);
});
