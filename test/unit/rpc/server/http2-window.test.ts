import { once } from "node:events";
import type { ClientHttp2Session } from "node:http2";
import { connect } from "node:http2";

import { Server, ServerCredentials } from "@grpc/grpc-js";
import { expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { RaftService } from "../../../../src/gen/raft/v1/raft.ts";
import {
  allowResets,
  enlargeServerWindow,
  serverChannelOptions,
} from "../../../../src/rpc/server/http2-window.ts";
import { channelOptions, windowBytes } from "../../../../src/wire/managed-channel.ts";
import { ping, survivesResets } from "../resets.ts";

const smallWindowBytes = 65_535;
const chunkBytes = 8192;

async function bind(server: Server): Promise<number> {
  server.addService(RaftService, { exchange: () => undefined, fetchSnapshot: () => undefined });
  return new Promise<number>((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) => {
      if (error === null) resolve(bound);
      else reject(error);
    });
  });
}

/** The bytes that a server accepts on a stream whose handler reads nothing. */
async function acceptedBytes(isEnlarged: boolean): Promise<number> {
  const server = new Server(serverChannelOptions());
  const port = await bind(server);
  const reasons: string[] = [];
  if (isEnlarged) {
    expect(enlargeServerWindow(server, systemClock, (reason) => reasons.push(reason))).toBe(true);
  }
  expect(reasons).toEqual([]);
  const session = connect(`http://127.0.0.1:${String(port)}`);
  try {
    return await fill(session);
  } finally {
    session.destroy();
    server.forceShutdown();
  }
}

async function fill(session: ClientHttp2Session): Promise<number> {
  await once(session, "remoteSettings");
  // After this answer, all of the server's window settings have arrived.
  await ping(session);
  const stream = session.request({
    ":method": "POST",
    ":path": RaftService.exchange.path,
    "content-type": "application/grpc",
    te: "trailers",
  });
  stream.on("error", () => undefined);
  let written = 0;
  const writeNext = (): void => {
    if (written >= 4 * windowBytes) return;
    stream.write(Buffer.alloc(chunkBytes), () => {
      written += chunkBytes;
      writeNext();
    });
  };
  // Start a gRPC message that never becomes complete, so that the handler reads nothing.
  stream.write(Buffer.from([0, 0, 0x70, 0, 0]), writeNext);
  let before = -1;
  for (let quiet = 0; quiet < 20; quiet = written === before ? quiet + 1 : 0) {
    before = written;
    await ping(session);
  }
  return written;
}

test("a server accepts 1 MiB on a stream before the handler reads", async () => {
  const accepted = await acceptedBytes(true);
  expect(accepted).toBeGreaterThan(windowBytes - 2 * chunkBytes);
  expect(accepted).toBeLessThan(2 * windowBytes);
});

test("grpc-js still needs enlargeServerWindow: without it, a server accepts only 64 KiB", async () => {
  expect(await acceptedBytes(false)).toBeLessThan(2 * smallWindowBytes);
});

test("a server lets a client cancel thousands of calls", async () => {
  const server = new Server(serverChannelOptions());
  allowResets(server);
  const address = `127.0.0.1:${String(await bind(server))}`;
  const survives = await survivesResets(address, 3000, RaftService.exchange.path);
  server.forceShutdown();
  expect(survives).toBe(true);
});

test("a grpc-js version without the private field http2Servers is reported once", () => {
  for (const hidden of [{}, { http2Servers: new Map() }, { http2Servers: [1] }]) {
    const reasons: string[] = [];
    const server = hidden as unknown as Server;
    expect(enlargeServerWindow(server, systemClock, (reason) => reasons.push(reason))).toBe(false);
    expect(reasons).toHaveLength(1);
  }
});

test("channels reconnect quickly, ignore proxies, and limit the size of messages", () => {
  expect(channelOptions()).toMatchObject({
    "grpc.initial_reconnect_backoff_ms": 50,
    "grpc.max_reconnect_backoff_ms": 500,
    "grpc.enable_http_proxy": 0,
    "grpc.use_local_subchannel_pool": 1,
    "grpc-node.flow_control_window": windowBytes,
    "grpc.max_receive_message_length": 8 * 1024 * 1024,
  });
  const options = serverChannelOptions({ messageBytesMax: 1000 });
  expect(options["grpc.max_receive_message_length"]).toBe(1000);
  expect(options["grpc.max_send_message_length"]).toBe(1000);
});
