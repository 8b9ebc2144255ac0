/**
 * Starts a gateway on a loopback socket, and compares its answers with the OpenAPI document.
 */
import { request } from "node:http";
import type { IncomingHttpHeaders } from "node:http";
import { connect } from "node:net";
import type { Socket } from "node:net";
import { afterEach, expect } from "vitest";

import { systemBudget, systemClock } from "../../../src/common/system.ts";
import type { HttpOptions } from "../../../src/http/options.ts";
import { openApi } from "../../../src/http/routes/routes.ts";
import { HttpServer } from "../../../src/http/server.ts";
import type { Access } from "../../../src/security/access.ts";
import type { TlsFiles } from "../../../src/wire/tls/tls-files.ts";
import { MemoryNode, memoryServices } from "./memory-services.ts";

export interface Gateway {
  readonly node: MemoryNode;
  readonly gateway: HttpServer;
  readonly url: string;
  readonly port: number;
  /** Events that the gateway logged at `error`. */
  readonly errors: string[];
  /** Events that the gateway logged at `warn`. */
  readonly warnings: string[];
}

const running = new Set<HttpServer>();
const sockets = new Set<Socket>();

afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  sockets.clear();
  await Promise.all([...running].map((gateway) => gateway.close()));
  running.clear();
});

/** The limits that a node sets from its own options. */
export const nodeLimits = {
  recordBytesMax: 1024 * 1024,
  bodyBytesMax: (4096 + 64) * 1024,
  streamsMax: 1024,
  connectionsMax: 4096,
} as const satisfies Partial<HttpOptions>;

export async function startGateway(
  options: Partial<HttpOptions> = {},
  node = new MemoryNode(),
  access?: Access,
  clock = systemClock,
  tls?: TlsFiles,
): Promise<Gateway> {
  const errors: string[] = [];
  const warnings: string[] = [];
  const ignore = (): void => undefined;
  const gateway = new HttpServer({
    budget: systemBudget,
    ...memoryServices(node),
    clock,
    access,
    tls,
    logger: {
      debug: ignore,
      info: ignore,
      warn: (_, event) => warnings.push(event),
      error: (_, event) => errors.push(event),
    },
    options: { ...nodeLimits, closeTimeoutMs: 2000, ...options },
  });
  running.add(gateway);
  const { port } = await gateway.listen("127.0.0.1", 0);
  node.self.httpAddr = `127.0.0.1:${String(port)}`;
  node.lead();
  return { node, gateway, port, url: `http://127.0.0.1:${String(port)}`, errors, warnings };
}

/** Sends a request without following redirects, and checks what every answer must have. */
export async function call(
  { url }: Pick<Gateway, "url">,
  target: string,
  init: RequestInit = {},
): Promise<Response> {
  const response = await fetch(`${url}${target}`, { redirect: "manual", ...init });
  expect(response.headers.get("x-proglog-node")).toBeTruthy();
  expect(response.headers.get("x-proglog-term")).toMatch(/^\d+$/);
  expect(response.headers.get("x-proglog-commit-offset")).toMatch(/^\d+$/);
  expectDescribed(target, (init.method ?? "GET").toLowerCase(), response);
  return response;
}

/** Checks that the OpenAPI document has the answer's path, method, status and content type. */
function expectDescribed(target: string, method: string, response: Response): void {
  const path = target
    .replace(/\?.*$/, "")
    .replace(/^\/logs\/[^/]+/, "/logs/{name}")
    .replace(/\/cursors\/[^/]+/, "/cursors/{cursor}")
    .replace(/\/queues\/[^/]+/, "/queues/{queue}")
    .replace(/\/jobs\/[^/]+$/, "/jobs/{offset}")
    .replace(/\/schedules\/[^/]+/, "/schedules/{schedule}")
    .replace(/^(\/cluster\/members)\/.+$/, "$1/{id}")
    .replace(/^(\/dashboard)\/(?!append$|rights$).+$/, "$1/{file}");
  const paths = openApi.paths as Record<string, Record<string, { responses: object }>>;
  const operation = paths[path]?.[method];
  if (operation === undefined) {
    expect([404, 405], `${method} ${path} is served, so it is described`).toContain(
      response.status,
    );
    return;
  }
  const described = (operation.responses as Record<string, { content?: object }>)[response.status];
  expect(described, `${method} ${path} ${String(response.status)} is described`).toBeDefined();
  const type = response.headers.get("content-type")?.replace(/;.*$/, "");
  if (type === undefined || method === "head") return;
  expect(Object.keys(described?.content ?? {})).toContain(type);
}

export async function post(
  gateway: Gateway,
  body: unknown,
  init: RequestInit = {},
): Promise<Response> {
  const text = typeof body === "string" ? body : JSON.stringify(body);
  const headers = { "content-type": "application/json" };
  return await call(gateway, "/Data", { method: "POST", headers, body: text, ...init });
}

export async function jsonOf(response: Response): Promise<Record<string, unknown>> {
  return (await response.json()) as Record<string, unknown>;
}

/** Checks every field of an error answer, and returns it. */
export async function expectProblem(
  response: Response,
  status: number,
  code: string,
): Promise<Record<string, unknown>> {
  expect(response.headers.get("content-type")).toBe("application/problem+json");
  expect(response.headers.get("cache-control")).toBe("no-store");
  const problem = await jsonOf(response);
  expect(problem).toMatchObject({ status, code });
  expect(response.status).toBe(status);
  expect(problem["type"]).toBe(`urn:proglog:error:${code}`);
  expect(problem["title"]).toMatch(/\w/);
  expect(problem["detail"]).toMatch(/\w.*\.$/);
  expect(String(problem["detail"])).not.toMatch(/\n|\.[jt]s:\d|node_modules/);
  expect(problem["retryable"]).toBeTypeOf("boolean");
  expect(problem).toHaveProperty("outcome");
  return problem;
}

/**
 * Sends a request with any headers, even those that only browsers set, such as Origin. `fetch`
 * doesn't let a program set these.
 */
export async function send(
  gateway: Gateway,
  target: string,
  {
    body,
    ...options
  }: { method?: string; headers: Readonly<Record<string, string>>; body?: string },
): Promise<{ status: number; headers: IncomingHttpHeaders; text: string }> {
  return new Promise((resolve, reject) => {
    const sent = request(`${gateway.url}${target}`, options, (answer) => {
      let text = "";
      answer.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
      const { statusCode = 0, headers } = answer;
      answer.on("end", () => {
        resolve({ status: statusCode, headers, text });
      });
    });
    sent.on("error", reject).end(body);
  });
}

/** A plain TCP connection that collects what it receives. */
export class RawClient {
  readonly socket: Socket;
  received = "";
  isClosed = false;
  readonly #closed: Promise<void>;

  constructor(port: number) {
    this.socket = connect(port, "127.0.0.1");
    sockets.add(this.socket);
    this.socket.on("data", (chunk) => (this.received += chunk.toString("latin1")));
    this.socket.on("error", () => undefined);
    this.#closed = new Promise((resolve) => {
      this.socket.once("close", () => {
        this.isClosed = true;
        resolve();
      });
    });
  }

  send(text: string): this {
    this.socket.write(text);
    return this;
  }

  /** Waits until the other side closes, and returns everything that was received. */
  async closed(): Promise<string> {
    await this.#closed;
    return this.received;
  }
}

export async function eventually(holds: () => boolean, what: string): Promise<void> {
  await expect.poll(holds, { timeout: 10_000, interval: 5, message: what }).toBe(true);
}

/** Reads text from a body until it contains `wanted`, and returns all of it. */
export async function readUntil(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  wanted: string,
): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  while (!text.includes(wanted)) {
    const { done, value } = await reader.read();
    if (done) break;
    text += decoder.decode(value, { stream: true });
  }
  expect(text).toContain(wanted);
  return text;
}

export function readerOf(response: Response): ReadableStreamDefaultReader<Uint8Array> {
  const { body } = response;
  if (body === null) throw new Error("The answer has no body.");
  return body.getReader() as ReadableStreamDefaultReader<Uint8Array>;
}
