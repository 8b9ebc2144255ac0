/**
 * One request and its answer. Every route reads the request and answers it through this class.
 *
 * Invariants: an exchange is answered at most once. The headers of each answer have the node's
 * name, its term and the end of its log. If the request's body hasn't arrived whole, the answer
 * closes the connection, but only after a moment in which the client can read why. A write that has
 * arrived whole stays open until its route has ended, even if its connection closes (ADR-0122).
 */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";

import { isWholeTopic, topicNameError } from "../common/api/log-description.ts";
import { operations, waitMsOf } from "../common/api/operations.ts";
import type { In, Name, Out } from "../common/api/operations.ts";
import { assert } from "../common/assert.ts";
import type { Caller } from "../common/caller.ts";
import type { Timer } from "../common/clock.ts";
import { noteDiscard } from "../common/discards.ts";
import { ProglogError, stopping } from "../common/errors.ts";
import { callWork } from "../common/work-budget.ts";
import type { Lane } from "../common/work-budget.ts";
import type { Span } from "../observability/tracing.ts";
import { unknownLog } from "../replica/refusals.ts";
import type { Right } from "../security/access.ts";
import { AuthContext } from "../security/auth-context.ts";
import type { LogScope } from "../security/log-scope.ts";
import type { LogService, ReadOptions } from "../service/api.ts";
import { defaultLogName } from "../state-machine/log-table.ts";
import type { ExchangeHost } from "./exchange-host.ts";
import { allowReading } from "./request/cors.ts";
import { splitTokens } from "./request/query-token.ts";
import { compressed, gzipBytesMin, shouldCompress } from "./response/gzip.ts";

/** The client has closed its connection, so an answer would reach nobody. */
export class ClientGoneError extends Error {
  override readonly name = "ClientGoneError";
}

/** A shared instance. Thousands of clients may disconnect at once, and creating errors is slow. */
export const clientGone = new ClientGoneError();

/**
 * Larger answers may not fit the socket's buffer. So they count towards the HTTP server's limits
 * until they are sent.
 */
export const largeAnswerBytes = 16 * 1024;
/** Maximum bytes of a refused body to read and discard before the connection is closed. */
const lingerBytesMax = 32 * 1024 * 1024;
const lingerMs = 2_000;
const appendPath = /^\/(?:[Dd]ata|logs\/[^/]+\/data|dashboard\/append)\/?$/;
/** Health checks, and the requests of workers and cursors. They never wait behind new work. */
const urgentPath = /^\/(?:livez|readyz|logs\/[^/]+\/(?:cursors\/.+|queues\/.+\/(?:take|settle)))$/;
const lookupQuery = /^from=latest&limit=1&consistency=\w+$/;
const bodyParameter = /(?:^|&)body(?:[=&]|$)/;

interface ExchangeParts {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly expectsContinue: boolean;
  readonly caller: Caller;
}

export class Exchange {
  readonly caller: Caller;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly host: ExchangeHost;
  readonly path: string;
  readonly auth: AuthContext;
  /** The values of the `access_token` parameter, which is removed from `target` and `query`. */
  readonly queryTokens: readonly string[];
  /** The path and query, not yet decoded. */
  readonly target: string;
  /** True for an append with `?body=` (request/ingest-request.ts). */
  readonly isIngest: boolean;
  /** The raw query string, without the question mark and without the log's `id` parameter. */
  query: string;
  /** The log that the request is about. */
  log: LogService;
  /** The name of this log. */
  logName = defaultLogName;
  /** The path of the log's records, for links to them. */
  dataPath = "/Data";
  /** The request's span in its trace; undefined if the request isn't traced. */
  span: Span | undefined;
  /** The code of the error that the answer reports. */
  failure: string | undefined;
  /**
   * The named log that the request asks for. `id` is undefined if any log with this name will do.
   */
  #wanted: { readonly name: string; readonly id: string | undefined } | undefined;
  #logId: number | undefined;
  /** The topic's partition count. It's set only if the log is one of several partitions. */
  #partitions: number | undefined;
  /** The name of a log that doesn't exist, but that the append may create. */
  #missing: { readonly name: string; readonly error: ProglogError } | undefined;
  readonly #expectsContinue: boolean;
  #gone: AbortController | undefined;
  #isWaiting = false;
  /** True once the client has closed the connection, or its own side of it. */
  #hasSenderEnded = false;
  #endedTimer: Timer | undefined;
  #isServed = false;
  #isDisconnected = false;
  #isClosed = false;
  readonly #whenClosed: (() => void)[] = [];

  constructor(host: ExchangeHost, { request, response, expectsContinue, caller }: ExchangeParts) {
    this.host = host;
    this.log = host.log;
    this.caller = caller;
    this.request = request;
    this.response = response;
    this.#expectsContinue = expectsContinue;
    this.auth = new AuthContext(host, "http", () => request.socket.remoteAddress ?? "");
    [this.target, this.queryTokens] = splitTokens(originForm(request.url ?? "/"));
    const mark = this.target.indexOf("?");
    const path = mark < 0 ? this.target : this.target.slice(0, mark);
    // Only these paths may end with a slash. In others, it could stand for a missing name, and a
    // DELETE would then apply to the parent.
    this.path = path.endsWith("/") && appendPath.test(path) ? path.slice(0, -1) : path;
    this.query = mark < 0 ? "" : this.target.slice(mark + 1);
    this.isIngest =
      mark >= 0 &&
      request.method === "POST" &&
      bodyParameter.test(this.query) &&
      appendPath.test(path);
  }

  /**
   * Notes that the request is about a named log, which `findLog` then looks up. With `?id=`, only
   * the log with this id will do, because the name may belong to another log by now.
   */
  nameLog(name: string): void {
    const parts = this.query.split("&");
    const id = parts.find((part) => part.startsWith("id="))?.slice(3);
    this.query = parts.filter((part) => !part.startsWith("id=")).join("&");
    this.logName = name;
    this.dataPath = `/logs/${encodeURIComponent(name)}/data`;
    this.#wanted = { name, id };
  }

  /**
   * Finds the log that the request is about. Can be called again after an error.
   *
   * @param isAppend If true, a missing log isn't an error yet. `requireLog` later creates it or
   *   throws.
   * @throws ProglogError `unknown-log`, `cannot-confirm`.
   */
  async findLog(isAppend = false): Promise<void> {
    if (this.#wanted === undefined) return;
    const { name, id: wanted } = this.#wanted;
    const hasId = wanted !== undefined;
    try {
      const { logs } = this.host;
      const known = logs.idOf?.(name);
      let found =
        known === undefined
          ? await logs.find(name)
          : { id: known, partitions: logs.partitionsOf?.(name) };
      if (hasId && Number(wanted) > found.id) {
        // Ids only rise, so the request means a newer log with this name, which this node may not
        // know yet. Ask where the default log ends: before the node answers, it applies everything
        // that is committed, and so learns of the newer log.
        await this.host.log.list({ from: { kind: "latest" }, limit: 1, bytesMax: 1 });
        found = await logs.find(name);
      }
      const { id, partitions } = found;
      if (hasId && wanted !== String(id)) {
        throw unknownLog(
          `The log ${JSON.stringify(name)} has the id ${String(id)} now, so it isn't the log ` +
            "that the request expects.",
        );
      }
      if (isWholeTopic({ name, partitions })) {
        // Clients look a log up with a read at its end, and learn its partitions from the answer.
        if (this.isRead && lookupQuery.test(this.query)) this.logName = `${name}~0`;
        else if (!hasId) throw topicNameError(name, partitions ?? 1);
      }
      this.#setLog(id);
      this.#partitions = partitions;
    } catch (thrown) {
      const isMissing = thrown instanceof ProglogError && thrown.code === "unknown-log";
      if (!isMissing || !isAppend || hasId) throw thrown;
      this.#missing = { name, error: thrown };
    }
  }

  /**
   * Makes sure that the log of an append exists.
   *
   * @param mayCreate If true, a missing log is created, which needs the `admin` permission.
   * @throws ProglogError `unknown-log`, `permission-denied`, and those of `putLog`.
   */
  async requireLog(mayCreate: boolean): Promise<void> {
    // The caller may have lost its permission while the body was arriving.
    if (this.auth.revoked !== undefined) throw this.auth.revoked;
    if (this.#missing === undefined) return;
    const { name, error } = this.#missing;
    if (!mayCreate) throw error;
    try {
      this.#setLog((await this.call("putLog", { log: name, settings: {} })).log.id);
    } catch (thrown) {
      if (!(thrown instanceof ProglogError) || thrown.outcome !== "unknown") throw thrown;
      // The log may exist now, but the records were never sent.
      const detail = "Nothing was appended, because the log wasn't created in time. Retry.";
      throw new ProglogError("unavailable", detail, { cause: thrown });
    }
  }

  /**
   * Runs an operation on behalf of the caller.
   *
   * @throws ProglogError `permission-denied`; `overloaded` if too many calls wait.
   */
  async call<N extends Name>(
    name: N,
    request: In<N>,
    beforeCold?: ReadOptions["beforeCold"],
  ): Promise<Out<N>> {
    const { call, waitingCalls } = this.host;
    const { auth, span } = this;
    if (operations[name].kind === "write" && auth.revoked !== undefined) throw auth.revoked;
    const scope = auth.scopeOf(operations[name].right);
    const run = async (signal: AbortSignal): Promise<Out<N>> =>
      auth.run(name, request, async () => call(name, request, { scope, signal, span, beforeCold }));
    if (waitMsOf(name, request) === 0) return run(this.signal);
    if (!waitingCalls.take(1))
      throw new ProglogError("overloaded", "Too many requests are waiting. Retry later.");
    return this.patiently(run).finally(() => waitingCalls.giveBack(1));
  }

  /** The id of the named log, once the log has been found. */
  get logId(): number | undefined {
    return this.#logId;
  }

  #setLog(id: number): void {
    this.#missing = undefined;
    this.log = this.host.logs.records(id, this.logName);
    this.#logId = id;
  }

  /**
   * Checks that the caller has this permission, and didn't lose it while the body was arriving.
   *
   * @returns The logs for which the caller has the permission.
   * @throws ProglogError `unauthenticated`, `permission-denied`.
   */
  scopeOf(needed: Right): LogScope {
    if (this.auth.revoked !== undefined) throw this.auth.revoked;
    return this.auth.scopeOf(needed);
  }

  /** The lane in which the request is dispatched and answered. */
  get lane(): Lane {
    const { budget, callLane } = this.host;
    if (this.path === "/appends") return budget.lane("commits");
    return urgentPath.test(this.path) ? budget.lane("urgent-calls") : callLane;
  }

  get isHead(): boolean {
    return this.request.method === "HEAD";
  }

  get isRead(): boolean {
    return this.request.method === "GET" || this.isHead;
  }

  /** True for a write that has arrived whole. It's carried out, even if its sender has gone. */
  get isWholeWrite(): boolean {
    return !this.isRead && this.request.complete;
  }

  /** True if the request needn't be served, because its client has gone. */
  get isAbandoned(): boolean {
    return this.#isClosed || (this.request.destroyed && !this.isWholeWrite);
  }

  /** Aborts when the client goes away before its answer is complete, except for a whole write. */
  get signal(): AbortSignal {
    if (this.#gone === undefined) {
      const gone = new AbortController();
      this.#gone = gone;
      this.whenClosed(() => {
        if (!this.response.writableFinished) gone.abort(clientGone);
      });
    }
    return this.#gone.signal;
  }

  /**
   * Waits for a result that may take a long time, as in a long poll.
   *
   * @param wait Must end soon after its signal aborts, with any result. The signal aborts when the
   *   client disconnects (`markEnded`) or loses its permission, or the node stops.
   */
  async patiently<T>(wait: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { signal, auth, host } = this;
    const refusal =
      auth.revoked ?? auth.takeShare("waiting calls", host.options.connectionsMax / 2);
    if (refusal !== undefined) throw refusal;
    auth.onRevoked = (reason) => this.stopWaiting(reason);
    this.#isWaiting = true;
    if (this.host.isClosing()) this.stopWaiting();
    if (this.#hasSenderEnded) this.#limitWait();
    try {
      return await wait(signal);
    } finally {
      this.#isWaiting = false;
    }
  }

  /** If the exchange is waiting in `patiently`, ends the wait. */
  stopWaiting(reason?: ProglogError): void {
    if (this.#isWaiting) this.#gone?.abort(reason ?? stopping());
  }

  /** Notes that the client sends nothing more. It may have gone, or may still read its answer. */
  markEnded(): void {
    this.#hasSenderEnded = true;
    if (this.#isWaiting) this.#limitWait();
  }

  /** A worker or a consumer stops waiting at once, so that a dead one gets no job or cursor. */
  #limitWait(): void {
    const stop = (): void => {
      const detail = "The server stopped waiting, because the caller had closed its connection.";
      this.#gone?.abort(new ProglogError("outcome-unknown", detail));
    };
    if (urgentPath.test(this.path)) stop();
    else this.#endedTimer ??= this.host.clock.setTimer(this.host.options.endedWaitMs, stop);
  }

  /** Notes that the request's route has ended. */
  markServed(): void {
    this.#isServed = true;
    this.#endedTimer?.cancel();
    if (this.#isDisconnected) this.markClosed();
  }

  /** True once the answer is complete, or its connection has closed and no write is under way. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Calls `listener` once, when `isClosed` becomes true. */
  whenClosed(listener: () => void): void {
    if (this.#isClosed) listener();
    else this.#whenClosed.push(listener);
  }

  /**
   * Marks the exchange as finished. The HTTP server has to call this, because a pipelined response
   * that is still queued behind others emits no event when its connection closes.
   *
   * @param turn The listeners are called once this resolves. By default, they are called at once.
   */
  markClosed(turn?: Promise<void>): void {
    if (this.#isClosed) return;
    if (!this.#isServed && !this.response.headersSent && this.isWholeWrite) {
      this.#isDisconnected = true;
      this.markEnded();
      return;
    }
    this.#isClosed = true;
    this.auth.end();
    const tell = (): void => {
      for (const listener of this.#whenClosed.splice(0)) listener();
    };
    if (turn === undefined) tell();
    else void turn.then(tell);
  }

  /** Cuts the connection, so that the client can't mistake a partial answer for a complete one. */
  cut(): void {
    this.request.socket.destroy();
  }

  /** Tells the client to send its body, if it has asked first (`Expect: 100-continue`). */
  inviteBody(): void {
    if (this.#expectsContinue) this.response.writeContinue();
  }

  /**
   * True if If-None-Match shows that the client already has the response with this ETag. The
   * comparison is weak (RFC 9110 §13.1.2).
   */
  isHeld(tag: string): boolean {
    const held = this.request.headers["if-none-match"];
    if (held === undefined) return false;
    const tags = held.split(",").map((one) => one.trim().replace(/^W\//, ""));
    return tags.includes(tag) || tags.includes("*");
  }

  /** Extends `own` with the headers that all answers share, and returns `own`. */
  headers(own: OutgoingHttpHeaders): OutgoingHttpHeaders {
    const headers = addPosition(own, this.log);
    const { clusterId } = this.host.cluster.identify();
    if (clusterId !== null) headers["X-Proglog-Cluster-Id"] = clusterId;
    if (this.#logId !== undefined) headers["X-Proglog-Log"] = this.#logId;
    if (this.#partitions !== undefined) headers["X-Proglog-Partitions"] = this.#partitions;
    if (this.host.busy.marks()) headers["X-Proglog-Busy"] = "true";
    headers["X-Content-Type-Options"] = "nosniff";
    allowReading(headers, this.request, this.host.options.allowedOrigins);
    if (this.host.isClosing() || this.#isBodyUnread()) headers["Connection"] = "close";
    return headers;
  }

  /**
   * Sends a JSON response. A long response to a read may be compressed, unless it has an ETag,
   * because the ETag identifies the uncompressed bytes.
   *
   * @throws the errors of `send`.
   */
  sendJson(status: number, text: string | Buffer, headers: OutgoingHttpHeaders = {}): void {
    const all: OutgoingHttpHeaders = {
      "Content-Type": "application/json",
      "Cache-Control": "no-store",
      ...headers,
    };
    const isPage = text.length >= gzipBytesMin && this.isRead && !("ETag" in all);
    if (isPage) all["Vary"] = [all["Vary"] ?? [], "Accept-Encoding"].flat().join(", ");
    if (isPage && shouldCompress(this.request)) this.#sendCompressed(status, all, text);
    else this.send(status, all, text);
  }

  #sendCompressed(status: number, headers: OutgoingHttpHeaders, text: string | Buffer): void {
    const page = typeof text === "string" ? Buffer.from(text) : text;
    if (!this.#begin(page.length)) return;
    const all = this.headers(headers);
    void compressed(page, this.signal).then((smaller) => {
      if (this.#isClosed) return;
      if (smaller !== undefined) all["Content-Encoding"] = "gzip";
      all["Content-Length"] = (smaller ?? page).length;
      this.#write(status, all, smaller ?? page);
    });
  }

  /**
   * Sends a complete response.
   *
   * @throws ProglogError `overloaded` if too many large responses are waiting for slow clients.
   */
  send(status: number, headers: OutgoingHttpHeaders, body: string | Buffer): void {
    const bytes = typeof body === "string" ? Buffer.byteLength(body) : body.length;
    if (!this.#begin(bytes)) return;
    // While a string waits to be written, Node.js reserves three times its length in memory. So a
    // large string is converted to bytes.
    const payload = this.#isLarge(bytes) && typeof body === "string" ? Buffer.from(body) : body;
    const all = this.headers(headers);
    if (status !== 204 && status !== 304) all["Content-Length"] = bytes;
    this.#write(status, all, payload);
  }

  #isLarge(bytes: number): boolean {
    return bytes > largeAnswerBytes && !this.isHead;
  }

  /**
   * Reserves memory for the response, if it's large.
   *
   * @returns False if the client has disconnected.
   */
  #begin(bytes: number): boolean {
    assert(!this.response.headersSent, "an exchange is answered once");
    if (this.#isClosed) return false;
    if (this.#isLarge(bytes)) this.#guardLargeAnswer(bytes);
    return true;
  }

  #write(status: number, headers: OutgoingHttpHeaders, payload: string | Buffer): void {
    this.response.writeHead(status, headers);
    if (this.#isBodyUnread()) {
      if (!this.isHead) this.response.write(payload);
      this.#linger();
    } else if (this.isHead) {
      this.response.end();
    } else {
      const turn = this.lane.take(callWork);
      if (turn === undefined) this.response.end(payload);
      else void turn.then(() => this.response.end(payload));
    }
  }

  /**
   * Counts the bytes of a large answer until it is sent. Cuts the connection if the client doesn't
   * read the answer in time.
   */
  #guardLargeAnswer(bytes: number): void {
    const { answerBytes, clock, options } = this.host;
    if (!answerBytes.take(bytes)) {
      throw new ProglogError(
        "overloaded",
        "Too many large responses are waiting for slow readers; try again.",
      );
    }
    const timer = clock.setTimer(options.stallTimeoutMs, () => {
      this.cut();
    });
    this.whenClosed(() => {
      timer.cancel();
      answerBytes.giveBack(bytes);
    });
  }

  #isBodyUnread(): boolean {
    const { headers, complete } = this.request;
    if (complete) return false;
    const length = headers["content-length"];
    return this.isStreamed || (length !== undefined && length !== "0");
  }

  /**
   * True if the request has a chunked body. Such a request must never be redirected: the client has
   * consumed its stream, so some clients would send the leader an empty body, which is a valid
   * record.
   */
  get isStreamed(): boolean {
    return this.request.headers["transfer-encoding"] !== undefined;
  }

  /**
   * Reads and discards the rest of the request, up to a limit, and then closes the connection.
   * Closing a connection with unread bytes would cause a TCP reset, and the client might lose the
   * answer.
   */
  #linger(): void {
    const { request, response } = this;
    let bytes = 0;
    let timer: Timer | undefined = undefined;
    const end = (): void => {
      timer?.cancel();
      response.end();
    };
    timer = this.host.clock.setTimer(lingerMs, end);
    request.on("data", (chunk: Buffer) => {
      noteDiscard();
      bytes += chunk.length;
      if (bytes > lingerBytesMax) end();
    });
    request.once("end", end);
    request.once("close", end);
    request.resume();
  }
}

/** The path and query of a request target. A proxy sends the target as a whole URL. */
function originForm(url: string): string {
  if (url.startsWith("/")) return url;
  const path = /^https?:\/\/[^/?#]*(.*)$/i.exec(url)?.[1];
  if (path === undefined) return url;
  return path.startsWith("/") ? path : `/${path}`;
}

/**
 * Adds the node's name, its term and the end of its log to the given headers, and returns the
 * headers. They aren't copied, because copying would take 5 % of a request's time.
 */
export function addPosition(headers: OutgoingHttpHeaders, log: LogService): OutgoingHttpHeaders {
  const { nodeName, term, endOffset, position } = log.position();
  headers["X-Proglog-Node"] = nodeName;
  headers["X-Proglog-Term"] = term;
  headers["X-Proglog-Commit-Offset"] = endOffset;
  if (position !== undefined) headers["X-Proglog-Position"] = position;
  return headers;
}
