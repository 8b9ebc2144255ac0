/** How a caller handles a proxy's stream limits and error responses, over real HTTP/2. */
import { once } from "node:events";
import { constants, createServer } from "node:http2";
import type { ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test, vi } from "vitest";

import { openProduceBatch } from "../../../../src/client/grpc/channel.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../../src/wire/node-connection.ts";
import { until } from "../../../support/cluster/poll.ts";

type Serve = (stream: ServerHttp2Stream) => void;

const grpc = { ":status": 200, "content-type": "application/grpc" };
const refused = constants.NGHTTP2_REFUSED_STREAM;
const same = (wire: Buffer): Buffer => wire;

const answer: Serve = (stream) => {
  stream.respond(grpc, { waitForTrailers: true });
  stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": 0 })).end(Buffer.alloc(5));
};

const page =
  (status: number, body = "<html>No</html>"): Serve =>
  (stream) => {
    stream.respond({ ":status": status, "content-type": "text/html" }, { endStream: body === "" });
    if (body !== "") stream.end(body);
  };

/** Starts a proxy that allows three streams. It answers the path `/ok` as a node would. */
async function start(serve: Serve) {
  const server = createServer({ settings: { maxConcurrentStreams: 3 } });
  server.on("stream", (stream: ServerHttp2Stream, headers) => {
    stream.on("error", () => undefined).resume();
    (headers[":path"] === "/ok" ? answer : serve)(stream);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const parts = {
    clock: systemClock,
    credentials: () => credentialsWith({}),
  };
  const node = new NodeConnection(`127.0.0.1:${(server.address() as AddressInfo).port}`, parts);
  onTestFinished(async () => {
    await node.drop();
    server.close();
  });
  const write = async (path = "/other", timeoutMs = 60_000): Promise<unknown> =>
    node
      .ask({ path, requestSerialize: same, responseDeserialize: () => "ok" }, Buffer.alloc(0), {
        kind: "write",
        timeoutMs,
        deadlineMs: Infinity,
      })
      .catch((error: unknown) => error);
  return { node, write };
}

test("calls beyond the limit of streams get further connections", async () => {
  const open: ServerHttp2Stream[] = [];
  const { write } = await start((stream) => open.push(stream));
  await write("/ok");
  const calls = Array.from({ length: 8 }, async () => write());
  await until("all calls", async () => open[7]);
  expect(new Set(open.map(({ session }) => session)).size).toBe(3);
  open.forEach(answer);
  expect(new Set(await Promise.all(calls))).toEqual(new Set(["ok"]));
});

test("a call that began before the limit was known fails unsent instead of waiting", async () => {
  const { write } = await start(() => undefined);
  const first = await Promise.race(Array.from({ length: 4 }, async () => write()));
  expect(first).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test.each<[string, string, Serve]>([
  ["a page with 401", "unauthenticated", page(401)],
  ["a page with 403", "permission-denied", page(403)],
  ["405 without a page", "not-found", page(405, "")],
  ["a page with 413", "record-too-large", page(413)],
  ["a page with 200", "outcome-unknown", page(200)],
  ["a page with 502", "outcome-unknown", page(502)],
  ["REFUSED_STREAM", "outcome-unknown", (stream) => stream.close(refused)],
  ["a GOAWAY for earlier streams", "unavailable", (stream) => stream.session?.goaway(0, 1)],
  ["a GOAWAY that includes it", "outcome-unknown", (stream) => stream.session?.goaway(refused)],
  ["another reset", "outcome-unknown", (stream) => stream.close(constants.NGHTTP2_INTERNAL_ERROR)],
  [
    "REFUSED_STREAM after headers",
    "outcome-unknown",
    (stream) => {
      stream.respond(grpc, { waitForTrailers: true });
      stream.write(Buffer.alloc(1), () => stream.close(refused));
    },
  ],
])("a write that gets %s fails as %s", async (_, code, serve) => {
  const { write } = await start(serve);
  await write("/ok");
  expect(await write()).toMatchObject({ code });
});

test.each([200, 403, 502])("a page with %i doesn't accept a stream", async (status) => {
  const call = openProduceBatch((await start(page(status))).node);
  const accepted = vi.fn();
  call.on("metadata", accepted);
  await new Promise((resolve) => call.on("error", resolve));
  expect(accepted).not.toHaveBeenCalled();
});

test("answers to other calls give a late call no overtime", async () => {
  const { write } = await start(() => undefined);
  await write("/ok");
  let end: unknown;
  void write("/other", 300).then((error) => (end = error));
  await until("the call's end", async () => write("/ok").then(() => end));
  expect(String(end)).toContain("didn't answer within 300 ms");
});
