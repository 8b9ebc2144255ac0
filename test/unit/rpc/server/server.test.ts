import { execFile } from "node:child_process";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";

import { credentials, loadPackageDefinition, status } from "@grpc/grpc-js";
import type { Client, ClientReadableStream, MethodDefinition } from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { expect, onTestFinished, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import type { ConsumeResponse } from "../../../../src/gen/log/v1/log.ts";
import { resolveRpcOptions } from "../../../../src/rpc/options.ts";
import type { CursorsService } from "../../../../src/service/api.ts";
import { ManualClock } from "../../client/manual-clock.ts";
import {
  ask,
  Collected,
  detailsOf,
  failureOf,
  nodeLimits,
  produceRequest,
  startLoopback,
  testClusterId,
  until,
} from "../loopback.ts";

const root = join(import.meta.dirname, "../../../..");
const protos = join(root, "proto", "grpc");

type Message = Record<string, unknown>;

/** Creates a client from a proto file at run time, as other programs do. */
function stub(protoPath: string, service: string, address: string): unknown {
  const definition = loadSync(protoPath, { keepCase: true, defaults: true, enums: String });
  let found: unknown = loadPackageDefinition(definition);
  for (const part of service.split(".")) found = (found as Message)[part];
  const StubClient = found as new (at: string, secrets: unknown) => Client;
  const client = new StubClient(address, credentials.createInsecure());
  onTestFinished(() => client.close());
  return client;
}

interface HealthClient extends Client {
  Check(request: Message, answer: (error: null, response: Message) => void): unknown;
  Watch(request: Message): ClientReadableStream<Message>;
}

interface ReflectionClient extends Client {
  readonly ServerReflectionInfo: MethodDefinition<Message, Message>;
}

function healthClient(address: string): HealthClient {
  return stub(
    join(protos, "health", "v1", "health.proto"),
    "grpc.health.v1.Health",
    address,
  ) as HealthClient;
}

test("the health service reports the status of the server and of each service", async () => {
  const { server, address } = await startLoopback();
  const health = healthClient(address);
  const check = async (service: string): Promise<unknown> => {
    const { status: said } = await ask<Message>((answer) => health.Check({ service }, answer));
    return said;
  };
  expect(await check("")).toBe("SERVING");
  expect(await check("log.v1.Log")).toBe("SERVING");
  server.setServing(false);
  expect(await check("")).toBe("NOT_SERVING");
  const unknown = await failureOf(check("no.such.Service"));
  expect(unknown.code).toBe(status.NOT_FOUND);
});

test("the health service says whether the node is ready, and whether it runs", async () => {
  const { world, address } = await startLoopback();
  const health = healthClient(address);
  const check = async (service: string): Promise<unknown> => {
    const { status: said } = await ask<Message>((answer) => health.Check({ service }, answer));
    return said;
  };
  world.clusterId = null;
  for (const name of ["", "readiness", "log.v1.Log"]) {
    expect(await check(name), name).toBe("NOT_SERVING");
  }
  expect(await check("liveness")).toBe("SERVING");
  const watched = new Collected<Message>(health.Watch({ service: "readiness" }));
  await watched.count(1);
  world.clusterId = testClusterId;
  await watched.count(2);
  expect(watched.messages).toEqual([{ status: "NOT_SERVING" }, { status: "SERVING" }]);
  expect(await check("")).toBe("SERVING");
});

test("a client that watches the health is told when the server stops", async () => {
  const { server, address } = await startLoopback();
  const watched = new Collected<Message>(healthClient(address).Watch({ service: "" }));
  await watched.count(1);
  await server.close();
  const end = await watched.end();
  expect(end.code).toBe(status.UNAVAILABLE);
  expect(end.details).toContain("stopping");
  expect(watched.messages).toEqual([{ status: "SERVING" }, { status: "NOT_SERVING" }]);
});

test.each(["v1", "v1alpha"])("reflection %s lists and describes the services", async (version) => {
  const { address } = await startLoopback();
  const protoPath = join(protos, "reflection", "v1", "reflection.proto");
  const service = "grpc.reflection.v1.ServerReflection";
  const client = stub(protoPath, service, address) as ReflectionClient;
  // The messages of both versions are the same.
  const { path, requestSerialize, responseDeserialize } = client.ServerReflectionInfo;
  const stream = client.makeBidiStreamRequest(
    path.replace("v1", version),
    requestSerialize,
    responseDeserialize,
  );
  const answers = new Collected<Message>(stream);
  stream.write({ list_services: "*" });
  const [list] = await answers.count(1);
  const { service: listed } = list?.["list_services_response"] as { service: { name: string }[] };
  expect(listed.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      ...["log.v1.Log", "cluster.v1.ClusterService", "raft.v1.Raft", "grpc.health.v1.Health"],
    ]),
  );
  stream.write({ file_containing_symbol: "log.v1.Log" });
  const [, file] = await answers.count(2);
  const described = file?.["file_descriptor_response"] as { file_descriptor_proto: Buffer[] };
  expect(described.file_descriptor_proto.some((proto) => proto.includes("ProduceBatch"))).toBe(
    true,
  );
  stream.write({ file_containing_symbol: "log.v1.Log.Produce" });
  stream.write({ file_containing_symbol: "log.v1.Log.Nothing" });
  stream.write({ file_by_filename: "grpc/health/v1/health.proto" });
  const [, , method, nothing, health] = await answers.count(5);
  expect(method?.["file_descriptor_response"]).toEqual(described);
  expect(nothing?.["error_response"]).toMatchObject({ error_code: status.NOT_FOUND });
  expect(health?.["file_descriptor_response"]).toMatchObject({ file_descriptor_proto: [{}] });
  stream.end();
  await answers.end();
});

test("the error for an address in use names the address", async () => {
  const holder = createServer();
  await new Promise<void>((resolve) => {
    holder.listen(0, "127.0.0.1", resolve);
  });
  onTestFinished(() => void holder.close());
  const { port } = holder.address() as AddressInfo;
  await expect(startLoopback({ port })).rejects.toMatchObject({
    code: "unavailable",
    message: expect.stringMatching(`127.0.0.1:${port}.*in use`) as string,
  });
});

test("close ends streams that follow the log, and answers calls under way", async () => {
  const node = await startLoopback();
  const follower = new Collected<ConsumeResponse>(
    node.logClient.consumeStream({ offset: 0n, consistency: 0 }),
  );
  await until("the stream is open", () => node.server.streams === 1);
  node.log.hold();
  const produced = ask((answer) => node.logClient.produce(produceRequest("a"), answer));
  await until("the append is under way", () => node.log.requests.length === 1);
  const closed = node.server.close();
  const end = await follower.end();
  expect(detailsOf(end).info).toMatchObject({
    reason: "unavailable",
    metadata: { outcome: "not_applied", retryable: "true" },
  });
  node.log.release();
  expect(await produced).toMatchObject({ offset: 0n });
  await closed;
  expect(node.server.close()).toBe(node.server.close());
});

test("close answers an append that waits for more copies", async () => {
  const node = await startLoopback({ options: { closeTimeoutMs: 600_000 } });
  const fields = { offset: 7, count: 1, timestampMs: 9, acks: 2 };
  let isWaiting = false;
  node.log.produce = async (_request, options) =>
    new Promise((_resolve, reject) => {
      isWaiting = true;
      const tooFew = new ProglogError("write-concern-timeout", "Two have it.", { fields });
      options?.signal?.addEventListener("abort", () => reject(tooFew));
    });
  const request = { ...produceRequest("a"), allCopies: true };
  const produced = ask((answer) => node.logClient.produce(request, answer));
  await until("the append waits", () => isWaiting);
  const closed = node.server.close();
  expect(await produced).toMatchObject({ offset: 7n, writeConcernTimeout: { acks: 2 } });
  await closed;
});

test("close ends the wait of a claim that stands in line for a cursor", async () => {
  let isWaiting = false;
  const change: CursorsService["change"] = async (_request, signal) =>
    new Promise((_resolve, reject) => {
      isWaiting = true;
      signal?.addEventListener("abort", () => reject(signal.reason as Error));
    });
  const node = await startLoopback({
    options: { closeTimeoutMs: 600_000 },
    cursors: { change },
  });
  const claim = { holder: "standby", epoch: 0, waitMs: 300_000 };
  const request = { log: "default", name: "till", cursorId: 0 };
  const claimed = failureOf(
    ask((answer) =>
      node.logClient.changeCursor({ ...request, change: { $case: "claim", value: claim } }, answer),
    ),
  );
  await until("the claim waits", () => isWaiting);
  const closed = node.server.close();
  expect(detailsOf(await claimed).info).toMatchObject({ reason: "unavailable" });
  await closed;
});

test("close cuts off calls that don't end within its timeout", async () => {
  const node = await startLoopback({ options: { closeTimeoutMs: 100 } });
  node.log.hold();
  const produced = failureOf(ask((answer) => node.logClient.produce(produceRequest("a"), answer)));
  await until("the append is under way", () => node.log.requests.length === 1);
  await node.server.close();
  expect((await produced).code).not.toBe(status.OK);
  expect(node.events.map(({ event }) => event)).toContain("rpc-close-cut-calls");
  node.log.release();
});

test.each([
  [100, 100],
  [9000, 5000],
])("close within %i ms cuts off calls after %i ms", async (withinMs, cutMs) => {
  const clock = new ManualClock();
  const node = await startLoopback({ clock, options: { closeTimeoutMs: 5000 } });
  node.log.hold();
  const produced = Promise.allSettled([
    ask((answer) => node.logClient.produce(produceRequest("a"), answer)),
  ]);
  await until("the append is under way", () => node.log.requests.length === 1);
  void node.server.close(withinMs);
  const isCut = (): boolean => node.events.some(({ event }) => event === "rpc-close-cut-calls");
  await clock.advance(cutMs - 1);
  const wasCutEarly = isCut();
  await clock.advance(1);
  const wasCut = isCut();
  node.log.release();
  await produced;
  expect([wasCutEarly, wasCut]).toEqual([false, true]);
});

test("calls over the limit are refused as overloaded", async () => {
  const node = await startLoopback({ options: { callsInFlightMax: 2 } });
  node.log.hold();
  const produce = async (): Promise<unknown> =>
    ask((answer) => node.logClient.produce(produceRequest("a"), answer));
  const waiting = [produce(), produce()];
  await until("two appends", () => node.log.requests.length === 2);
  const error = await failureOf(produce());
  expect(detailsOf(error).info.reason).toBe("overloaded");
  node.log.release();
  await Promise.all(waiting);
  expect(await produce()).toMatchObject({ offset: 2n });
});

test("a message over the limit is refused, and the connection stays open", async () => {
  const node = await startLoopback({
    options: { recordBytesMax: 1000, messageBytesMax: 2000 },
  });
  const large = produceRequest(Buffer.alloc(4000));
  const error = await failureOf(ask((answer) => node.logClient.produce(large, answer)));
  expect(error.code).toBe(status.RESOURCE_EXHAUSTED);
  await ask((answer) => node.logClient.produce(produceRequest("a"), answer));
});

test("additional services are served on the same port", async () => {
  const { address } = await startLoopback({
    addServices: (server) =>
      server.addService(
        {
          echo: {
            path: "/test.Echo/Echo",
            requestStream: false,
            responseStream: false,
            requestSerialize: (wire: Buffer) => wire,
            requestDeserialize: (wire: Buffer) => wire,
            responseSerialize: (wire: Buffer) => wire,
            responseDeserialize: (wire: Buffer) => wire,
          },
        },
        {
          echo: (call: { request: Buffer }, answer: (e: null, wire: Buffer) => void) =>
            answer(null, call.request),
        },
      ),
  });
  const client = healthClient(address);
  const echoed = await ask<Buffer | undefined>((answer) =>
    client.makeUnaryRequest(
      ...(["/test.Echo/Echo", (wire: Buffer) => wire, (wire: Buffer) => wire] as const),
      ...([Buffer.from("hi"), answer] as const),
    ),
  );
  expect(echoed?.toString()).toBe("hi");
});

test.each([
  [{ streamsMax: 0 }, "streamsMax"],
  [{ callsInFlightMax: 1.5 }, "callsInFlightMax"],
  [{ messageBytesMax: 10 }, "messageBytesMax"],
  [{ appendBytesInFlightMax: 10 }, "appendBytesInFlightMax"],
  [{ partialBytesMax: 10 }, "partialBytesMax"],
])("the error for an option out of range names the option: %o", (options, name) => {
  expect(() => resolveRpcOptions({ ...nodeLimits, ...options })).toThrow(name);
});

test("a process exits by itself after its server and its calls are closed", async () => {
  const script = join(import.meta.dirname, "../leak-probe.ts");
  const { stdout } = await promisify(execFile)(process.execPath, [script], { timeout: 25_000 });
  expect(stdout).toContain("produced at 0, sockets and timers left: none");
});
