/**
 * Streams whose messages skip the layers of grpc-js, on real connections. Both ways are mixed, and
 * must keep the order, the limits and the backpressure.
 */
import { EventEmitter, once } from "node:events";

import { Client, credentials, Metadata, Server, ServerCredentials, status } from "@grpc/grpc-js";
import type { ChannelOptions, ServerDuplexStream } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { allowFramed, Framed } from "../../../../src/rpc/server/grpc-internals.ts";
import { transportOf } from "../../../../src/wire/link/client-internals.ts";
import { callDirectly, innermost, serveDirectly } from "../../../../src/wire/link/direct.ts";
import { channelOptions, messageLimits } from "../../../../src/wire/managed-channel.ts";

const path = "/test/Stream";
const same = (wire: Buffer): Buffer => wire;
const method = {
  ...{ path, requestStream: true, responseStream: true },
  ...{ requestSerialize: same, requestDeserialize: same },
  ...{ responseSerialize: same, responseDeserialize: same },
};
const patience = { timeout: 20_000 };

interface Setup {
  readonly options?: ChannelOptions;
  readonly messageBytesMax?: number;
  readonly decode?: typeof same;
  /** Written before the server has accepted the stream. */
  readonly early?: readonly Buffer[];
  /** A private field that this version of grpc-js lacks. */
  readonly missing?: string;
}

async function connect({ options, messageBytesMax, decode = same, early, missing }: Setup = {}) {
  const server = new Server(messageLimits({ messageBytesMax }));
  const [requests, answers]: [Buffer[], Buffer[]] = [[], []];
  let served!: ServerDuplexStream<Buffer, Buffer | Framed>;
  const handle = (call: typeof served): void => {
    served = call;
    serveDirectly(call);
    call.on("data", (wire: Buffer) => requests.push(wire)).on("end", () => call.end());
    call.sendMetadata(new Metadata());
  };
  server.addService({ method }, { method: handle });
  const port = await new Promise<number>((resolve) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (_, at) => resolve(at));
  });
  const all = { ...channelOptions(), ...options };
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure(), all);
  onTestFinished(() => {
    client.close();
    server.forceShutdown();
  });
  const call = client.makeBidiStreamRequest(path, same, decode);
  if (missing) call.on("metadata", () => Reflect.deleteProperty(transportOf(call), missing));
  callDirectly(call);
  call.on("data", (wire: Buffer) => answers.push(wire)).on("error", () => undefined);
  const code = new Promise((resolve) => call.on("status", (end) => resolve(end.code)));
  for (const message of early ?? []) call.write(message);
  await once(call, "metadata");
  return { call, served, requests, answers, code };
}

/** Empty and small messages, and some that span several frames of HTTP/2. */
const mixed = Array.from({ length: 300 }, (_, at) =>
  Buffer.alloc(at % 17 === 5 ? 20_000 + at : at % 7, at % 3 === 0 ? 0 : at),
);
const shown = (all: readonly Buffer[]) => all.map((one) => `${one.length}×${one[0] ?? ""}`);

function framed(message: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

test.each([
  [undefined, [0, 0, 0]],
  ["transport", [1, 0, 1]],
])("with the missing field %s, the layers of grpc-js see %j messages", async (missing, counts) => {
  const { call, served, requests, answers } = await connect(missing ? { missing } : {});
  const decoderOf = (layer: object) => Reflect.get(layer, "decoder") as { write(): unknown };
  const spies = [
    vi.spyOn(present(call.call, "the call has started"), "sendMessageWithContext"),
    vi.spyOn(decoderOf(innermost(served)), "write"),
    vi.spyOn(decoderOf(transportOf(call)), "write"),
  ];
  call.write(Buffer.from("ask"));
  served.write(Buffer.from("answer"));
  await vi.waitFor(() => expect([requests, answers].join()).toBe("ask,answer"), patience);
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual(counts);
  Reflect.set(transportOf(call), "transport", { getPeerName: () => "" });
});

test.each([0, 2])(
  "early writes with compression %d stay ahead, and the end is last",
  async (how) => {
    const options = { "grpc.default_compression_algorithm": how };
    const { call, requests, code } = await connect({ options, early: mixed.slice(5, 50) });
    for (const message of mixed.slice(50)) call.write(message);
    call.end();
    expect(await code).toBe(status.OK);
    expect(shown(requests)).toEqual(shown(mixed.slice(5)));
  },
);

test.each([997, 1_000_000])("keeps the order in chunks of %d bytes, with pauses", async (bytes) => {
  const { call, served, requests, answers } = await connect();
  for (const reader of [call, served] as NodeJS.ReadableStream[]) {
    let count = 0;
    reader.on("data", () => {
      if ((count += 1) % 41 > 0) return;
      reader.pause();
      setTimeout(() => reader.resume(), 2);
    });
  }
  allowFramed(served);
  const wire = Buffer.concat(mixed.map(framed));
  for (let at = 0; at < wire.length; at += bytes) {
    const chunk = wire.subarray(at, at + bytes);
    transportOf(call).http2Stream?.write(chunk);
    await new Promise((resolve) => served.write(new Framed(chunk), resolve));
  }
  await vi.waitFor(() => expect([requests.length, answers.length]).toEqual([300, 300]), patience);
  expect([shown(requests), shown(answers)]).toEqual([shown(mixed), shown(mixed)]);
});

test("chunks that wait for the end of their turn come in order, and before the status", async () => {
  const { call, answers, code } = await connect();
  const stream = present(transportOf(call).http2Stream, "it's open");
  for (const text of ["a", "b", "c"]) stream.emit("data", framed(Buffer.from(text)));
  expect(answers.join("")).not.toContain("b");
  stream.emit("trailers", { "grpc-status": String(status.UNAVAILABLE) });
  expect([answers.join(""), await code]).toEqual(["abc", status.UNAVAILABLE]);
});

test("a large chunk doesn't wait for the end of its turn, and overtakes no other", async () => {
  const { call, answers } = await connect();
  const stream = present(transportOf(call).http2Stream, "it's open");
  const sizes = [1, 2, 10_000];
  for (const bytes of sizes) stream.emit("data", framed(Buffer.alloc(bytes)));
  expect(answers.map(({ length }) => length)).toEqual(sizes);
});

test("a chunk that arrives while others are handled isn't lost", async () => {
  const [one, other] = [await connect(), await connect()];
  const send = ({ call }: typeof one, text: string) =>
    transportOf(call).http2Stream?.emit("data", framed(Buffer.from(text)));
  await new Promise(setImmediate);
  one.call.on("data", (wire: Buffer) => {
    if (wire.toString() === "b") for (const to of [one, other]) send(to, "d");
  });
  for (const text of ["a", "b", "c"]) send(one, text);
  expect(one.answers.join("")).toBe("a");
  await new Promise(setImmediate);
  expect([one.answers.join(""), other.answers.join("")]).toEqual(["abcd", "d"]);
});

test("a reader that has paused gets nothing, and holds up the writer", async () => {
  const { call, served, requests, answers } = await connect();
  call.pause();
  served.pause();
  served.write(Buffer.from("answer"));
  for (let at = 0; at < 1000; at += 1) call.write(Buffer.alloc(1000));
  await vi.waitFor(() => {
    expect([call.readableLength, served.readableLength]).toEqual([1, served.readableHighWaterMark]);
    expect(Reflect.get(innermost(served), "stream").readableLength).toBeGreaterThan(0);
  }, patience);
  expect([requests, answers]).toEqual([[], []]);
  expect(call.writableLength).toBeGreaterThan(500);
});

test.each<readonly [string, Setup]>([
  ["the server", { messageBytesMax: 10 }],
  ["the client", { options: { "grpc.max_send_message_length": 10 } }],
])("a request that is too large for %s is refused", async (_who, setup) => {
  const { call, requests, code } = await connect(setup);
  call.write(Buffer.alloc(11));
  expect([await code, requests]).toEqual([status.RESOURCE_EXHAUSTED, []]);
});

test("a malformed answer ends the call, and later ones are dropped", async () => {
  const decode = (wire: Buffer): Buffer => Buffer.of(wire.readUInt8(0));
  const { served, answers, code } = await connect({ decode });
  allowFramed(served);
  served.write(new Framed(Buffer.concat([Buffer.of(), Buffer.of(1)].map(framed))));
  expect([await code, answers]).toEqual([status.INTERNAL, []]);
});

test("a write that fails ends the call", async () => {
  const { call, code } = await connect();
  const write = (_wire: Buffer, done: (error: Error) => void) => done(new Error("EPIPE"));
  Object.assign(present(transportOf(call).http2Stream, "the stream is open"), { write });
  call.write(Buffer.from("ask"));
  expect(await code).toBe(status.UNAVAILABLE);
});

test("a server's call that lacks a private field keeps the reader of grpc-js", () => {
  const usual = (): void => undefined;
  const stream = new EventEmitter().on("data", usual);
  serveDirectly({ call: { stream, decoder: {}, readQueue: [], listener: {} } });
  expect(stream.listeners("data")).toEqual([usual]);
});
