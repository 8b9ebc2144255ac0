/**
 * Talks to a node over HTTP, and classifies failed writes.
 *
 * `produce` never guesses: a write is acknowledged, rejected (certainly not in the log) or unknown.
 * Requests use `node:http`, because under a load of writes, `fetch` would use more processor time
 * than the three nodes do.
 */
import { request as requestPlain } from "node:http";
import type { IncomingMessage } from "node:http";
import { request as requestSecurely } from "node:https";
import { performance } from "node:perf_hooks";

import { until } from "./poll.ts";
import { agentFor } from "./secrets.ts";

/** The body of a problem+json answer. */
export interface Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  readonly code: string;
  readonly retryable: boolean;
  readonly outcome: "not_applied" | "unknown" | "applied" | null;
  readonly [field: string]: unknown;
}

export interface Answer {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  readonly body: unknown;
  readonly elapsedMs: number;
}

export interface AskOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  readonly timeoutMs?: number;
  /** False to return a redirect instead of following it. */
  readonly follow?: boolean;
}

const redirectsMax = 20;

/** Sends a request and reads the whole answer. Throws if there is no answer. */
export async function ask(url: string, options: AskOptions = {}): Promise<Answer> {
  const start = performance.now();
  const signal = AbortSignal.timeout(options.timeoutMs ?? 30_000);
  let target = url;
  let response = await exchange(target, options, signal);
  for (let redirects = 0; redirects < redirectsMax && options.follow !== false; redirects += 1) {
    const { location } = response.headers;
    const isRedirect = [301, 302, 303, 307, 308].includes(response.statusCode ?? 0);
    if (!isRedirect || location === undefined) break;
    response.resume();
    target = new URL(location, target).href;
    response = await exchange(target, options, signal);
  }
  const text = await textOf(response);
  return {
    status: response.statusCode ?? 0,
    headers: headersOf(response),
    text,
    body: parsed(text),
    elapsedMs: performance.now() - start,
  };
}

/**
 * Sends one request without following redirects. Throws the socket's error or the signal's reason.
 */
export async function exchange(
  url: string,
  { method = "GET", headers = {}, body }: AskOptions,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const send = url.startsWith("https:") ? requestSecurely : requestPlain;
    const request = send(url, { method, headers, agent: agentFor(url) });
    const abort = (): void => {
      request.destroy(signal.reason as Error);
    };
    signal.addEventListener("abort", abort, { once: true });
    request.once("close", () => signal.removeEventListener("abort", abort));
    request.once("response", resolve);
    // If an answer comes before the whole body is sent, it counts, even if sending the rest fails.
    request.on("error", reject);
    request.end(body);
  });
}

async function textOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of response) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString("utf8");
}

function headersOf({ headersDistinct }: IncomingMessage): Headers {
  const headers = new Headers();
  for (const [name, values = []] of Object.entries(headersDistinct)) {
    for (const value of values) headers.append(name, value);
  }
  return headers;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The answer's body as a problem. Throws if it isn't one. */
export function problemOf(answer: Answer): Problem {
  const type = answer.headers.get("content-type") ?? "";
  if (!type.startsWith("application/problem+json")) {
    throw new Error(`not a problem: ${answer.status} ${type} ${answer.text.slice(0, 200)}`);
  }
  return answer.body as Problem;
}

/** Posts a JSON body to /Data. */
export async function post(
  base: string,
  body: unknown,
  options: Omit<AskOptions, "body" | "method"> = {},
): Promise<Answer> {
  return ask(`${base}/Data`, {
    ...options,
    method: "POST",
    headers: { "content-type": "application/json", ...options.headers },
    body: JSON.stringify(body),
  });
}

export type ProduceResult =
  | { readonly kind: "acknowledged"; readonly offset: number }
  | { readonly kind: "rejected"; readonly why: string }
  | { readonly kind: "unknown"; readonly why: string };

/** Appends one message, following redirects, and returns its outcome. */
export async function produce(
  base: string,
  message: unknown,
  timeoutMs = 15_000,
): Promise<ProduceResult> {
  let answer: Answer;
  try {
    answer = await post(base, { message }, { timeoutMs });
  } catch (error) {
    // Nothing listened, here or at the redirect's target, so the body never reached a leader.
    const code = codeOf(error);
    return { kind: code === "ECONNREFUSED" ? "rejected" : "unknown", why: code };
  }
  if (answer.status === 201) {
    return { kind: "acknowledged", offset: (answer.body as { offset: number }).offset };
  }
  const problem = problemOf(answer);
  const kind = problem.outcome === "not_applied" ? "rejected" : "unknown";
  return { kind, why: problem.code };
}

function codeOf(error: unknown): string {
  const cause = error instanceof Error ? (error.cause ?? error) : error;
  if (typeof cause !== "object" || cause === null) return String(cause);
  const { code, name } = cause as { code?: unknown; name?: unknown };
  // The code of a DOMException, such as a timeout, is a number that says nothing.
  return typeof code === "string" ? code : String(name);
}

export interface ReadRecord {
  readonly offset: number;
  readonly message: unknown;
}

export interface Page {
  readonly messages: readonly ReadRecord[];
  readonly startOffset: number;
  readonly endOffset: number;
  readonly next: number;
}

/**
 * Reads the whole log from one node, page by page. A failed page is requested again, because a node
 * that briefly has no leader can't confirm where the log ends.
 */
export async function readAll(base: string, from = 0): Promise<ReadRecord[]> {
  const records: ReadRecord[] = [];
  let next = from;
  for (;;) {
    const page = await until(`records from ${next} on`, async () => {
      const answer = await ask(`${base}/Data?from=${next}&limit=10000`);
      if (answer.status === 200) return answer.body as Page;
      throw new Error(`list: ${answer.status} ${answer.text}`);
    });
    for (const record of page.messages) records.push(record);
    if (page.messages.length === 0 || page.next >= page.endOffset) return records;
    next = page.next;
  }
}

export interface StatusMember {
  readonly id: string;
  readonly name: string;
  readonly role: "leader" | "follower" | "learner";
  readonly voter: boolean;
  readonly rpcAddr: string;
  readonly httpAddr: string;
  readonly alive: boolean;
  readonly matchIndex: number | null;
  readonly lag: number | null;
  readonly tags: Readonly<Record<string, string>>;
}

/** The body of GET /cluster. */
export interface Status {
  readonly node: { readonly id: string };
  readonly clusterId: string;
  readonly term: number;
  readonly leader: { name: string; httpAddr: string; rpcAddr: string } | null;
  readonly quorum: boolean;
  readonly readOnly: boolean;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly startOffset: number;
  readonly endOffset: number;
  readonly members: readonly StatusMember[];
}

/** The cluster as a node sees it. */
export async function clusterStatus(base: string, timeoutMs = 3_000): Promise<Status> {
  const answer = await ask(`${base}/cluster`, { timeoutMs });
  if (answer.status !== 200) throw new Error(`GET /cluster: ${answer.status} ${answer.text}`);
  return answer.body as Status;
}
