/**
 * An HTTP client whose requests wait until the test answers them, one by one. The test moves the
 * clock. Each pause between tries is as long as it can be.
 */
import { onTestFinished } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import type { HttpClientOptions } from "../../../../src/client/http.ts";
import { errorTable } from "../../../../src/common/errors.ts";
import type { ErrorCode } from "../../../../src/common/errors.ts";
import { ManualClock, turns } from "../manual-clock.ts";

export const timestampMs = 1_700_000_000_000;
export const timestamp = new Date(timestampMs).toISOString();

/** A record as a node shows it. */
export function shown(offset: number): object {
  return { offset, timestamp, message: `é${String(offset)}` };
}

/** The lines of a stream with these records. */
export function linesOf(...offsets: readonly number[]): string {
  return offsets.map((offset) => `${JSON.stringify(shown(offset))}\n`).join("");
}

/** A call, and how it has ended so far. */
export interface Watched<T> {
  isDone: boolean;
  value?: T;
  error?: unknown;
}

export function watch<T>(call: Promise<T>): Watched<T> {
  const watched: Watched<T> = { isDone: false };
  call.then(
    (value) => Object.assign(watched, { isDone: true, value }),
    (error: unknown) => Object.assign(watched, { isDone: true, error }),
  );
  return watched;
}

/** Runs a loop, and notes the offsets of its records. */
export function watchLoop(loop: AsyncIterable<{ readonly offset: number }>) {
  const offsets: number[] = [];
  const run = async (): Promise<void> => {
    for await (const { offset } of loop) offsets.push(offset);
  };
  return Object.assign(watch(run()), { offsets });
}

/** One request. Each way to answer it resolves when the client has reacted. */
export class Asked {
  readonly url: URL;
  readonly init: RequestInit;
  readonly response: Promise<Response>;
  #resolve: (response: Response) => void = () => undefined;
  #reject: (error: unknown) => void = () => undefined;

  constructor(url: URL, init: RequestInit) {
    this.url = url;
    this.init = init;
    this.response = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    init.signal?.addEventListener("abort", () => this.#reject(init.signal?.reason));
  }

  /** The server, the method and the path, such as `a GET /Data`. */
  get line(): string {
    return `${this.url.hostname.slice(0, 1)} ${this.init.method ?? "GET"} ${this.url.pathname}`;
  }

  get query(): Record<string, string> {
    return Object.fromEntries(this.url.searchParams);
  }

  /** The JSON of the request; empty if it has none. */
  get body(): Record<string, unknown> {
    const { body } = this.init;
    return typeof body === "string" ? (JSON.parse(body) as Record<string, unknown>) : {};
  }

  async respond(response: Response): Promise<void> {
    this.#resolve(response);
    await turns();
  }

  async answer(json: unknown): Promise<void> {
    await this.respond(Response.json(json));
  }

  /** Answers an append. */
  async accept(offset = 0): Promise<void> {
    await this.answer({ offset, timestamp });
  }

  /** Answers the lookup of a named log. */
  async findLog(id: number): Promise<void> {
    await this.respond(Response.json({}, { headers: { "x-proglog-log": String(id) } }));
  }

  async refuse(code: ErrorCode, fields: object = {}): Promise<void> {
    const { outcome, retryable, http: status } = errorTable[code];
    const problem = { code, detail: "", outcome, retryable, ...fields };
    await this.respond(Response.json(problem, { status }));
  }

  async breakOff(): Promise<void> {
    this.#reject(new TypeError("fetch failed"));
    await turns();
  }

  /** Starts a stream of records. */
  async stream() {
    let body: ReadableStreamDefaultController<Uint8Array> | undefined;
    const stream = new ReadableStream<Uint8Array>({
      start: (given) => void (body = given),
      cancel: () => void (body = undefined),
    });
    const headers = { "content-type": "application/x-ndjson; charset=utf-8" };
    await this.respond(new Response(stream, { headers }));
    return {
      async write(part: string | Uint8Array): Promise<void> {
        body?.enqueue(typeof part === "string" ? new TextEncoder().encode(part) : part);
        await turns();
      },
      async end(): Promise<void> {
        body?.close();
        await turns();
      },
      async breakOff(): Promise<void> {
        body?.error(new TypeError("terminated"));
        await turns();
      },
    };
  }
}

/**
 * Makes a client of the servers `a` and `b`. It gets each ticket at once, unless the test wants to
 * answer these requests too.
 */
export function manualHttp(options: Partial<HttpClientOptions> = {}, { givesTickets = true } = {}) {
  const clock = new ManualClock();
  /** All requests so far, in order. */
  const requests: Asked[] = [];
  /** The client's own questions whether servers are alive. */
  const probes: Asked[] = [];
  let [taken, ids] = [0, 0];
  const client = new HttpClient({
    servers: ["http://a.test", "http://b.test"],
    clock,
    random: { next: () => 1, uuid: () => String((ids += 1)) },
    fetch: async (input, init = {}) => {
      init.signal?.throwIfAborted();
      const url = new URL(input instanceof Request ? input.url : input);
      if (url.pathname === "/readyz") return Response.json({ ready: true });
      if (givesTickets && url.pathname === "/ticket") return Response.json({ ticket: "1" });
      const asked = new Asked(url, init);
      (url.pathname === "/livez" ? probes : requests).push(asked);
      return asked.response;
    },
    ...options,
  });
  onTestFinished(() => client.close());
  /** Lets some time pass, and returns the oldest request that it hasn't returned yet. */
  const next = async (afterMs = 0): Promise<Asked> => {
    await clock.advance(afterMs);
    const asked = requests[taken];
    if (asked === undefined) throw new Error("there is no further request");
    taken += 1;
    return asked;
  };
  return { client, clock, requests, probes, next };
}
