/** A web server on 127.0.0.1 whose answers a test writes itself, and a bucket that uses it. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";

import { onTestFinished, vi } from "vitest";

import { openBucket } from "../../../../src/agent/bucket/open-bucket.ts";
import type { Bucket } from "../../../../src/storage/bucket/bucket.ts";
import { s3Environment } from "../../../support/s3-server.ts";

export type Answer = (response: ServerResponse, request: IncomingMessage) => unknown;

export interface MockStore {
  readonly endpoint: string;
  readonly requests: IncomingMessage[];
  readonly sockets: Set<Socket>;
  /** Answers the following requests. */
  answer: Answer;
}

/** Answers when the request's body has arrived. */
export function reply(status: number, body = "", headers: Record<string, string> = {}): Answer {
  return (response, request) =>
    request.resume().once("end", () => {
      response.writeHead(status, { "content-length": body.length, ...headers }).end(body);
    });
}

export function errorXml(code: string, more = ""): string {
  return `<?xml version="1.0"?>\n<Error><Code>${code}</Code>${more}</Error>`;
}

/** Also gives the test's process static keys. */
export async function mockStore(answer: Answer): Promise<MockStore> {
  for (const [name, value] of Object.entries(s3Environment)) vi.stubEnv(name, value);
  const server = createServer((request, response) => {
    store.requests.push(request);
    store.answer(response, request);
  });
  server.on("connection", (socket) => {
    store.sockets.add(socket);
    socket.once("close", () => store.sockets.delete(socket));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const store: MockStore = { endpoint, requests: [], sockets: new Set(), answer };
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close().closeAllConnections();
  });
  return store;
}

export async function mockBucket(answer: Answer): Promise<[Bucket, MockStore]> {
  const store = await mockStore(answer);
  const bucket = await openBucket({ address: "s3://name/pre/", endpoint: store.endpoint });
  onTestFinished(() => bucket.close());
  return [bucket, store];
}
