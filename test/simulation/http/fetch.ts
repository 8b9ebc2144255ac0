/**
 * The `fetch` of a simulated program. The platform's own has real timers, so this one is built on
 * `node:http`. It asks for no compression, because zlib works in other threads.
 */
import { request } from "node:http";
import type { IncomingMessage } from "node:http";

import { assert } from "../../../src/common/assert.ts";
import type { StreamParts } from "../../../src/testing/simulated/stream.ts";
import type { World } from "../world.ts";
import { connect } from "./connection.ts";

const redirectsMax = 20;

export function simulatedFetch(world: World, from: StreamParts): typeof fetch {
  return async (input, init = {}) => {
    assert(typeof input === "string", "the client gives its URLs as text");
    let url = new URL(input);
    for (let count = 0; count <= redirectsMax; count += 1) {
      const response = await send(world, from, url, init);
      if (response.status !== 307 || init.redirect === "manual") {
        return Object.defineProperties(response, {
          url: { value: url.href },
          redirected: { value: count > 0 },
        });
      }
      url = new URL(response.headers.get("location") ?? "", url);
    }
    throw new TypeError("fetch failed");
  };
}

async function send(
  world: World,
  from: StreamParts,
  url: URL,
  { method = "GET", headers, body, signal }: RequestInit,
): Promise<Response> {
  signal?.throwIfAborted();
  if (body !== undefined && typeof body !== "string")
    world.violate("assertion", "the simulated fetch sends only text");
  world.count("HTTP requests");
  const length = body === undefined ? {} : { "content-length": Buffer.byteLength(body) };
  return new Promise((resolve, reject) => {
    const sent = request(url, {
      method,
      headers: { ...(headers as Record<string, string>), ...length },
      createConnection: () => connect(world, from, { host: url.hostname, method }),
    });
    const abort = (): void => void sent.destroy();
    signal?.addEventListener("abort", abort);
    sent.on("close", () => signal?.removeEventListener("abort", abort));
    sent.on("error", (cause) => reject(failure("fetch failed", cause, signal)));
    sent.on("response", (answer) => {
      const head = {
        status: answer.statusCode ?? 0,
        headers: answer.headers as Record<string, string>,
      };
      const stream = bodyOf(answer, signal);
      resolve(new Response(head.status === 204 ? null : stream, head));
    });
    sent.end(body);
  });
}

function bodyOf(answer: IncomingMessage, signal: RequestInit["signal"]): ReadableStream {
  let isCancelled = false;
  return new ReadableStream<Uint8Array>({
    start(body) {
      answer.on("data", (bytes: Buffer) => {
        if (!isCancelled) body.enqueue(bytes);
      });
      answer.on("end", () => {
        if (!isCancelled) body.close();
      });
      answer.on("error", (cause) => body.error(failure("terminated", cause, signal)));
    },
    cancel() {
      isCancelled = true;
      answer.destroy();
    },
  });
}

function failure(message: string, cause: Error, signal: RequestInit["signal"]): Error {
  return signal?.aborted === true ? (signal.reason as Error) : new TypeError(message, { cause });
}
