/**
 * The client for browsers, workers and edge runtimes. It uses only HTTP, through `fetch`, and none
 * of Node's modules.
 *
 * The appends to a log are sent one request at a time, except those with `ifUnchanged` or a `w`
 * other than `majority`. Each request has a producer's id and a sequence, so that it can be sent
 * again, to any server, until it is answered. Records that are appended meanwhile go together in
 * the next request. If a server fails, reads and loops continue at another server.
 *
 * Invariant: closing the client ends every call under way.
 */
import type { Clock } from "../common/clock.js";
import type { LogDescription, LogSettings } from "../common/api/log-description.js";
import type { Random } from "../common/random.js";
import { shownValue } from "../common/shown-value.js";
import type { TraceOption } from "./core/active-trace.js";
import { traceSourceOf } from "./core/active-trace.js";
import { HttpCalls } from "./fetch/calls.js";
import type { HttpCallOptions, Pace } from "./fetch/calls.js";
import { closed, invalid, notOfNode } from "./fetch/errors.js";
import { HttpLog } from "./fetch/log.js";
import type { HttpLogParts } from "./fetch/log.js";
import { NamedPlace } from "./fetch/log-lookup.js";
import { HttpServers, toJson } from "./fetch/servers.js";
import type { Asked } from "./fetch/servers.js";
import { checkPorts, refuseUnknownOptions } from "./core/known-options.js";
import { beforeChange } from "./core/not-applied.js";
import { checkRead, checkTimeout } from "./core/read-options.js";
import { checkToken } from "./core/token.js";
import { webClock, webRandom } from "./core/web-system.js";

export { ProglogError } from "../common/errors.js";
export type { CursorDescription, LogDescription } from "../common/api/log-description.js";
export type { HttpProduceOptions, HttpReceipt, HttpValue } from "./fetch/appends.js";
export type { HttpCallOptions } from "./fetch/calls.js";
export type { HttpCursorRecord } from "./fetch/cursors.js";
export type {
  HttpConsumeOptions,
  HttpLog,
  HttpRecordStream,
  HttpSetCursorOptions,
} from "./fetch/log.js";
export type { HttpRecord } from "./fetch/record.js";
export type { IfUnchanged, KeyOptions } from "./core/key-options.js";
export type {
  Decision,
  KeyReadOptions,
  KeyReceipt,
  KeyState,
  KeyStream,
  KeyUpdateOptions,
  LastOffset,
} from "./core/key-stream.js";
export { json } from "./core/record-input.js";

/** Options of an `HttpClient`. Only `servers` is required. */
export interface HttpClientOptions {
  /** Base URLs of nodes or gateways, such as `http://127.0.0.1:5000`, tried in this order. */
  readonly servers: readonly string[];
  /** Token that this program shows, if the nodes have an access file (docs/operate/security.md). */
  readonly token?: string | undefined;
  /** How long an append may take, retries included, in milliseconds; default 30 000. */
  readonly deliveryTimeoutMs?: number;
  /** How long a read is tried, in milliseconds; default 10 000. */
  readonly readTimeoutMs?: number;
  /**
   * Maximum number of appends that wait to be sent; default 10 000. Further appends throw
   * `overloaded`.
   */
  readonly appendsWaitingMax?: number;
  /** Your own `fetch`, for extra headers or certificates. Default: the platform's. */
  readonly fetch?: typeof fetch;
  /**
   * The trace that the calls belong to, as a `traceparent` of W3C Trace Context, or a function that
   * returns the `traceparent` of the current call. Default: the active trace, if the program uses
   * OpenTelemetry.
   */
  readonly traceparent?: TraceOption | undefined;
  /** Replaces the platform's clock, for tests and simulators. */
  readonly clock?: Clock;
  /** Replaces the platform's random numbers, for tests and simulators. */
  readonly random?: Random;
}

/** Options of `log`. */
export interface HttpLogOptions {
  /** True: the first append creates the log if it doesn't exist. */
  readonly create?: boolean | undefined;
}

/** Options of `logs`. */
export interface HttpListLogsOptions extends HttpCallOptions {
  /** Only logs whose names start with this. */
  readonly prefix?: string | undefined;
}

/** Options of `createLog`. */
export interface HttpCreateLogOptions extends LogSettings, HttpCallOptions {}

const clientNames = [
  ...["servers", "token", "deliveryTimeoutMs", "readTimeoutMs", "appendsWaitingMax"],
  ...["fetch", "clock", "random", "traceparent"],
];
const callNames = ["signal", "timeoutMs"];

/**
 * Appends and reads records over HTTP, in browsers, workers and edge runtimes. Calls on the client
 * itself use the default log.
 */
export class HttpClient extends HttpLog {
  readonly #parts: HttpLogParts;
  readonly #calls: HttpCalls;
  readonly #closing: AbortController;
  readonly #logs = new Map<string, { readonly log: HttpLog; readonly place: NamedPlace }>();

  /** @throws ProglogError `invalid-request` for a wrong or unknown option. */
  constructor(options: HttpClientOptions) {
    refuseUnknownOptions(options, clientNames);
    const urls = urlsOf(options.servers, options.fetch !== undefined);
    checkToken(options.token);
    checkPorts(options);
    if (typeof (options.fetch ?? fetch) !== "function") {
      throw invalid("Option fetch must be a function.");
    }
    checkBounds(options);
    const { clock = webClock, random = webRandom } = options;
    const closing = new AbortController();
    const servers = new HttpServers({
      urls,
      clock,
      traceparent: traceSourceOf(options.traceparent),
      // Browsers don't allow `fetch` to be called as a method of another object.
      fetch: async (input, init) => (options.fetch ?? fetch)(input, withToken(init, options.token)),
    });
    const parts = {
      servers,
      clock,
      random,
      closing: closing.signal,
      known: { position: 0 },
      readTimeoutMs: options.readTimeoutMs ?? 10_000,
      deliveryTimeoutMs: options.deliveryTimeoutMs ?? 30_000,
      appendsWaitingMax: options.appendsWaitingMax ?? 10_000,
    };
    super(parts);
    this.#parts = parts;
    this.#calls = new HttpCalls(parts);
    this.#closing = closing;
  }

  /**
   * Returns the log with this name, which has the same calls for records as the client.
   *
   * The log is looked up on first use. If it is deleted, all calls on the returned object fail
   * with `unknown-log`, even if a new log gets the name. For the new log, call `log(name)` again.
   *
   * @throws ProglogError `invalid-request` for a wrong or unknown option.
   */
  log(name: string, options: HttpLogOptions = {}): HttpLog {
    refuseUnknownOptions(options, ["create"]);
    checkName(name);
    if (name === "default") return this;
    const { log, place } = this.#logs.get(name) ?? this.#open(name);
    if (options.create === true) place.mayCreate = true;
    return log;
  }

  #open(name: string): { readonly log: HttpLog; readonly place: NamedPlace } {
    const place = new NamedPlace(name, this.#parts.servers);
    const onMissing = (): void => {
      if (place.isFound && this.#logs.get(name)?.place === place) this.#logs.delete(name);
    };
    const opened = { place, log: new HttpLog({ ...this.#parts, name, place, onMissing }) };
    this.#logs.set(name, opened);
    return opened;
  }

  /**
   * Lists the logs, sorted by name, including the default log.
   *
   * @throws ProglogError `unavailable` if no server answers in time; the signal's reason.
   */
  async logs(options: HttpListLogsOptions = {}): Promise<LogDescription[]> {
    checkCall(options, ["prefix"]);
    const { prefix = "" } = options;
    if (typeof prefix !== "string") throw invalid("Option prefix must be a string.");
    const logs: LogDescription[] = [];
    for (let after: string | null = ""; after !== null;) {
      const query = new URLSearchParams({ prefix, after });
      const page = await this.#ask(options, { path: `/logs?${query.toString()}` });
      const { logs: found, next = null } = page as {
        logs?: LogDescription[];
        next?: string | null;
      };
      if (found === undefined) throw notOfNode();
      logs.push(...found);
      after = next;
    }
    return logs;
  }

  /**
   * Creates a log. If the log already exists, changes the settings that are given in the options.
   *
   * @throws ProglogError `invalid-request`, `too-many-logs`, `unsafe-change` if a member doesn't
   *   know named logs, `outcome-unknown` if the answers were lost, or the last error if no try
   *   succeeds within `timeoutMs`; the signal's reason.
   */
  async createLog(name: string, options: HttpCreateLogOptions = {}): Promise<LogDescription> {
    checkCall(options, ["retentionBytes", "retentionMs", "keys"]);
    checkName(name);
    const { retentionBytes, retentionMs, keys } = options;
    const body = JSON.stringify({ retentionBytes, retentionMs, keys });
    const headers = { "content-type": "application/json" };
    const init = { method: "PUT", headers, body };
    const asked = { path: pathOf(name), init };
    const log = (await this.#ask(options, asked, "repeatable")) as LogDescription;
    if (this.#logs.get(name)?.place.isOther(log.id) === true) this.#logs.delete(name);
    return log;
  }

  /**
   * Deletes a log with all its records.
   *
   * @throws ProglogError `unknown-log`; `outcome-unknown` if the answer was lost; others, as for
   *   `createLog`.
   */
  async deleteLog(name: string, options: HttpCallOptions = {}): Promise<void> {
    checkCall(options);
    checkName(name);
    const { servers, clock, readTimeoutMs } = this.#parts;
    const { signal, timeoutMs = readTimeoutMs } = options;
    const limits = { signal, deadlineMs: clock.now() + timeoutMs };
    // With the log's id, a request that arrives late can't delete a later log. The lookup also
    // finds a server that answers, because an unanswered deletion can't be repeated.
    const place = new NamedPlace(name, servers);
    await beforeChange(this.#calls.until(limits, async (one) => place.find(one, "linearizable")));
    const asked = { path: `${pathOf(name)}?id=${String(place.id)}`, init: { method: "DELETE" } };
    await this.#calls.until(
      limits,
      async ({ server, ...tryLimits }) =>
        servers.ask(server, { ...asked, ...tryLimits }, async () => Promise.resolve()),
      "write",
    );
    this.#logs.delete(name);
  }

  /** Returns what `GET /cluster` shows: the members, the leader, and offsets. */
  async status(options: HttpCallOptions = {}): Promise<unknown> {
    checkRead(options);
    return this.#ask(options, { path: "/cluster" });
  }

  /** Sends a request that may be repeated, and returns the JSON of the answer. */
  async #ask(
    options: HttpCallOptions,
    asked: Pick<Asked, "path" | "init">,
    pace?: Pace,
  ): Promise<unknown> {
    const { servers } = this.#parts;
    return this.#calls.run(
      options,
      async ({ server, ...limits }) => servers.ask(server, { ...asked, ...limits }, toJson),
      pace,
    );
  }

  /** Ends all calls and loops, in all logs. Appends without an answer are rejected. */
  close(): void {
    this.#closing.abort(closed(null));
  }
}

function pathOf(name: string): string {
  return `/logs/${encodeURIComponent(name)}`;
}

/**
 * Refuses names that would change the path of a request. The server checks all other names.
 *
 * @throws ProglogError `invalid-request`
 */
function checkName(name: unknown): void {
  if (typeof name === "string" && !/^\.{0,2}$/.test(name)) return;
  throw invalid("A log's name has 1 to 249 characters: letters, digits, dots, hyphens and _.");
}

/** @throws ProglogError `invalid-request` */
function checkCall(options: object, names: readonly string[] = []): void {
  refuseUnknownOptions(options, [...names, ...callNames]);
  checkTimeout(options);
}

/** Checks the option `servers`, and removes slashes from the end of each URL. */
function urlsOf(servers: unknown, hasOwnFetch: boolean): readonly string[] {
  const list: readonly unknown[] = Array.isArray(servers) ? servers : [];
  const urls = list.filter(
    (server): server is string => typeof server === "string" && /^https?:\/\//.test(server),
  );
  if (urls.length === 0 || urls.length < list.length) {
    const example = "a list of base URLs, such as http://127.0.0.1:5000";
    throw invalid(`Option servers must be ${example}, not ${shownValue(servers)}.`);
  }
  // The platform's `fetch` refuses such a URL, and quotes it. A password may have a slash.
  if (!hasOwnFetch && urls.some((url) => /^https?:\/\/[^/]*(?:@|:\d*[^\d/].*@)/.test(url))) {
    throw invalid("Option servers can't have a user or a password in a URL. Use the option token.");
  }
  return urls.map((url) => url.replace(/\/+$/, ""));
}

/**
 * Checks the options that are numbers. Otherwise, a timeout that isn't a number would never expire.
 */
function checkBounds(options: HttpClientOptions): void {
  for (const name of ["deliveryTimeoutMs", "readTimeoutMs", "appendsWaitingMax"] as const) {
    const value = options[name] ?? 1;
    if (Number.isSafeInteger(value) && value > 0 && value < 2 ** 31) continue;
    throw invalid(`Option ${name} must be an integer from 1 to 2^31-1.`);
  }
}

function withToken(
  init: RequestInit | undefined,
  token: string | undefined,
): RequestInit | undefined {
  if (token === undefined) return init;
  const headers = new Headers(init?.headers);
  headers.set("authorization", `Bearer ${token}`);
  return { ...init, headers };
}
