/**
 * The HTTP server of a node or a gateway. It passes each request to its route.
 *
 * A client must never be able to stop the node. An error ends only the exchange in which it
 * happens, and a broken connection ends only its own exchanges. The server uses the node only
 * through the services in `HttpServices` (exchange-host.ts).
 */
import { createServer, STATUS_CODES } from "node:http";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { Socket } from "node:net";
import type { AddressInfo, DropArgument } from "node:net";
import type { Duplex } from "node:stream";

import type { Caller } from "../common/caller.ts";
import { ProglogError, stopping } from "../common/errors.ts";
import { callWork } from "../common/work-budget.ts";
import type { TlsFiles } from "../wire/tls/tls-files.ts";
import { tlsByte, TlsListener } from "../wire/tls/tls-listener.ts";
import { createHost } from "./exchange-host.ts";
import type { ExchangeHost, HttpServices } from "./exchange-host.ts";
import { addPosition, ClientGoneError, Exchange } from "./exchange.ts";
import { resolveHttpOptions } from "./options.ts";
import type { GivenHttpOptions } from "./options.ts";
import { hostRefusal } from "./request/allowed-hosts.ts";
import { preflightHeaders } from "./request/cors.ts";
import { headRefusal, TransferCodingError } from "./request/head-checks.ts";
import { traceIdOf } from "./request/request-span.ts";
import { problemAnswer } from "./response/problem.ts";
import { MethodNotAllowedError, RouteTable } from "./routes/route-table.ts";
import { routes } from "./routes/routes.ts";

export interface HttpServerSettings extends HttpServices {
  /** Without it, the server serves only unencrypted HTTP. */
  readonly tls?: TlsFiles | undefined;
  readonly options: GivenHttpOptions;
}

/** Where a server listens. */
export interface BoundAddress {
  readonly host: string;
  readonly port: number;
}

/** An open connection. */
interface Connection {
  readonly caller: Caller;
  /** The requests on this connection that are still in progress. */
  readonly exchanges: Set<Exchange>;
  /** When its last request ended, by the monotonic clock. */
  quietSinceMs: number;
}

/** For the URL and the headers together. A token may take half of it. */
const headerBytesMax = 32 * 1024;
/**
 * Maximum number of requests on one connection that wait for their answers. Clients may send them
 * without waiting for earlier answers (pipelining).
 */
const pipelinedMax = 1024;
/**
 * When the server reaches its connection limit, it closes the connections that have been idle for
 * longer than this.
 */
const quietMsMin = 10_000;
/** Probes come from a few orchestrators and load balancers. */
const probeConnectionsMax = 64;

export class HttpServer {
  #host: ExchangeHost;
  readonly #routes: RouteTable;
  readonly #server: Server;
  readonly #port: TlsListener;
  readonly #connections = new Map<Duplex, Connection>();
  /**
   * What else counts towards the limit of connections: those of another port, and writes whose
   * connections have closed.
   */
  #sharedCount = 0;
  #probes: HttpServer | undefined;
  #closed: Promise<void> | undefined;

  /** @throws ProglogError `invalid-request` if an option is out of its range. */
  constructor(settings: HttpServerSettings, served = routes) {
    const { tls, options, ...services } = settings;
    this.#host = createHost(
      services,
      resolveHttpOptions(options),
      () => this.#closed !== undefined,
    );
    this.#routes = new RouteTable(served);
    this.#server = this.#createServer();
    const { clock } = services;
    const onRefused = (address: string, reason: string): void =>
      this.#host.logger.warn({ address, reason }, "http-connection-refused");
    this.#port = new TlsListener({ tls, protocol: "http/1.1", clock, onRefused });
    if (tls !== undefined) this.#port.attach(this.#server);
  }

  /** The number of open streams. */
  get streams(): number {
    return this.#host.streams.size;
  }

  /**
   * Switches to another cluster. Requests in progress still use the old one, and open streams are
   * ended.
   */
  switchTo(services: Pick<HttpServices, "logs" | "call" | "cluster">): void {
    const former = this.#host;
    this.#host = createHost({ ...former, ...services }, former.options, former.isClosing);
    for (const stream of former.streams) stream.abort(stopping());
    this.#probes?.switchTo(services);
  }

  #createServer(): Server {
    const { options } = this.#host;
    const server = createServer({
      headersTimeout: options.headersTimeoutMs,
      requestTimeout: options.requestTimeoutMs,
      keepAliveTimeout: options.keepAliveToldMs,
      maxHeaderSize: headerBytesMax,
      connectionsCheckingInterval: Math.min(1000, options.headersTimeoutMs),
      // TCP keepalive. On quiet streams, it finds clients that have vanished without closing the
      // connection.
      keepAlive: true,
      keepAliveInitialDelay: 30_000,
      noDelay: true,
      // Turn off the check in Node.js. `#handle` refuses requests without a Host header instead, so
      // that the error is a JSON problem document like all others.
      requireHostHeader: false,
    });
    // Without this, Node.js closes a connection as soon as the client has closed its own side.
    Object.assign(server, { httpAllowHalfOpen: true });
    server.maxConnections = options.connectionsMax;
    server.on("drop", (dropped?: DropArgument) => {
      this.#port.noteFull(dropped ?? {}, options.connectionsMax);
      this.#closeIdle();
    });
    // Finds clients that have stopped reading, even if the answers are small. Each successful write
    // renews this timeout.
    server.timeout = options.stallTimeoutMs;
    server.on("timeout", (socket: Socket) => {
      const connection = this.#connections.get(socket);
      if (connection === undefined) return;
      const leftMs = options.keepAliveTimeoutMs - this.#quietMs(connection);
      // A client that is only waiting for its answer doesn't count as stalled.
      const isAwaited = connection.exchanges.size > 0;
      if (socket.writableLength > 0 || (!isAwaited && leftMs <= 0)) socket.destroy();
      else if (!isAwaited) socket.setTimeout(Math.ceil(leftMs));
    });
    server.on("connection", (socket: Socket) => this.#connect(socket));
    server.on("request", (request, response) => {
      this.#handle(request, response, false);
    });
    server.on("checkContinue", (request: IncomingMessage, response: ServerResponse) => {
      this.#handle(request, response, true);
    });
    server.on("checkExpectation", (request: IncomingMessage, response: ServerResponse) => {
      this.#handle(request, response, false);
    });
    server.on("clientError", (error, socket) => {
      this.#refuseBroken(error, socket);
    });
    return server;
  }

  #connect(socket: Socket): void {
    const exchanges = new Set<Exchange>();
    const caller = this.#port.callerOf(socket);
    const connection = { caller, exchanges, quietSinceMs: this.#host.clock.now() };
    this.#connections.set(socket, connection);
    if (this.#connections.size >= this.#server.maxConnections) this.#closeIdle();
    socket.once("end", () => {
      for (const exchange of exchanges) exchange.markEnded();
      endUnlessOwed(socket, connection);
    });
    socket.once("close", () => {
      this.#connections.delete(socket);
      for (const exchange of exchanges) {
        // Thousands of connections may close at once, each with a stream or a long poll to end. So
        // the cleanup is spread over several turns of the event loop.
        exchange.markClosed(this.#host.callLane.take(callWork));
        if (exchange.isClosed) continue;
        this.#addShared(1);
        exchange.whenClosed(() => this.#addShared(-1));
      }
    });
  }

  /**
   * Counts a connection of another port towards this server's limit, until it closes.
   *
   * @returns False if the limit is reached.
   */
  async admit(socket: Socket): Promise<boolean> {
    // Unlike `#connections`, this count includes TLS handshakes.
    const ownCount = await new Promise<number>((resolve) => {
      this.#server.getConnections((_, count) => resolve(count));
    });
    if (socket.destroyed) return false;
    if (ownCount >= this.#server.maxConnections) {
      this.#closeIdle();
      return false;
    }
    this.#addShared(1);
    socket.once("close", () => this.#addShared(-1));
    return true;
  }

  #addShared(count: number): void {
    this.#sharedCount += count;
    const left = this.#host.options.connectionsMax - this.#sharedCount;
    this.#server.maxConnections = Math.max(0, left);
  }

  /**
   * Closes connections that have been idle for over `quietMsMin`, so that new ones can be accepted.
   */
  #closeIdle(): void {
    for (const [socket, connection] of this.#connections) {
      const isIdle = connection.exchanges.size === 0;
      if (isIdle && this.#quietMs(connection) > quietMsMin) socket.destroy();
    }
  }

  /** How long ago the connection's last request ended. */
  #quietMs({ quietSinceMs }: Connection): number {
    return this.#host.clock.now() - quietSinceMs;
  }

  /** Serves a connection that didn't come from the listening socket, such as a simulated one. */
  accept(connection: Duplex): void {
    this.#server.emit("connection", connection);
  }

  /**
   * Starts to listen. Port 0 takes any free port.
   *
   * @throws ProglogError `unavailable` that names the address, if it can't be bound.
   */
  async listen(host: string, port: number): Promise<BoundAddress> {
    await new Promise<void>((resolve, reject) => {
      const fail = (error: Error): void => {
        reject(
          new ProglogError("unavailable", bindFailure(error, `${host}:${String(port)}`), {
            cause: error,
          }),
        );
      };
      this.#server.once("error", fail);
      this.#server.listen({ host, port, backlog: 4096 }, () => {
        this.#server.off("error", fail);
        this.#server.on("error", (error) => {
          this.#host.logger.error({ error }, "http-server-error");
        });
        resolve();
      });
    });
    const bound = this.#server.address() as AddressInfo;
    this.#host.logger.info({ host: bound.address, port: bound.port }, "http-listening");
    return { host: bound.address, port: bound.port };
  }

  /**
   * Serves /livez and /readyz on a second port too, without TLS. Node.js accepts only one
   * connection of a port in each turn of the event loop, so in a flood, a probe would wait behind
   * thousands.
   *
   * @throws The errors of `listen`.
   */
  async listenForProbes(host: string, port: number): Promise<BoundAddress> {
    const options = { ...this.#host.options, connectionsMax: probeConnectionsMax };
    const probes = routes.filter(({ isProbe }) => isProbe === true);
    this.#probes = new HttpServer({ ...this.#host, options }, probes);
    return this.#probes.listen(host, port);
  }

  /**
   * Stops accepting connections, ends streams, cuts idle connections and waits for the answers that
   * are in flight. Takes at most `closeTimeoutMs`, or `withinMs` if that is less. This method may
   * be called again.
   */
  close(withinMs = Infinity): Promise<void> {
    this.#closed ??= this.#close(Math.min(withinMs, this.#host.options.closeTimeoutMs));
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(timeoutMs: number): Promise<void> {
    // Yield once, so that `close()` can store this function's promise in `#closed`. That field
    // marks the server as closing, which the code below relies on.
    await Promise.resolve();
    // This class closes idle connections itself. If Node.js did that, it would also cut connections
    // whose clients are still reading their last answer.
    this.#server.closeIdleConnections = () => undefined;
    const ended = new Promise<void>((resolve) => {
      if (!this.#server.listening) resolve();
      else this.#server.close(() => resolve());
    });
    this.#port.close();
    for (const stream of this.#host.streams) stream.abort(stopping());
    for (const [socket, { exchanges }] of this.#connections) {
      if (exchanges.size === 0) socket.destroy();
      for (const exchange of exchanges) exchange.stopWaiting();
    }
    const timer = this.#host.clock.setTimer(timeoutMs, () => {
      this.#host.logger.warn({ connections: this.#connections.size }, "http-close-cut-connections");
      for (const socket of this.#connections.keys()) socket.destroy();
    });
    await Promise.all([ended, this.#probes?.close(timeoutMs)]);
    timer.cancel();
  }

  #handle(request: IncomingMessage, response: ServerResponse, expectsContinue: boolean): void {
    const connection = this.#connections.get(request.socket);
    // The client has already disconnected.
    if (connection === undefined) return;
    const refusal = hostRefusal(request.headers.host ?? "", this.#host.options.allowedHosts);
    if (refusal !== undefined) {
      // The usual headers describe the cluster, and a stranger's page could read them.
      const { status, headers, body } = problemAnswer(refusal, { isRead: false });
      response.writeHead(status, { ...headers, Connection: "close" }).end(body);
      return;
    }
    const { caller, exchanges } = connection;
    const exchange = new Exchange(this.#host, { request, response, expectsContinue, caller });
    const error =
      exchanges.size >= pipelinedMax ? crowded() : headRefusal(request, exchange.isRead);
    this.#track(connection, exchange);
    const preflight = preflightHeaders(request, this.#host.options.allowedOrigins);
    if (preflight !== undefined) {
      exchange.send(204, preflight, "");
      return;
    }
    (error === undefined ? this.#dispatch(exchange) : Promise.reject(error)).then(
      () => exchange.markServed(),
      (thrown: unknown) => {
        this.#fail(exchange, thrown);
        exchange.markServed();
      },
    );
  }

  /**
   * Passes a request to its route. If this turn of the event loop has used up its work budget, the
   * request waits for a later turn. The requests of a lane are dispatched in order.
   */
  #dispatch(exchange: Exchange): Promise<void> {
    const later = async (): Promise<void> => {
      if (!exchange.isAbandoned) await this.#routes.dispatch(exchange);
    };
    return exchange.lane.take(callWork)?.then(later) ?? this.#routes.dispatch(exchange);
  }

  #track(connection: Connection, exchange: Exchange): void {
    const { exchanges } = connection;
    exchanges.add(exchange);
    exchange.response.on("close", () => {
      exchanges.delete(exchange);
      connection.quietSinceMs = this.#host.clock.now();
      exchange.markClosed();
      // An answer that started before the server began to close has no `Connection: close` header.
      // So the server has to close the connection here.
      if (this.#closed !== undefined && exchanges.size === 0) exchange.request.socket.destroySoon();
      else endUnlessOwed(exchange.request.socket, connection);
    });
  }

  /** Answers with the error, unless the client has gone or the answer has started. */
  #fail(exchange: Exchange, thrown: unknown): void {
    if (thrown instanceof ClientGoneError || exchange.isClosed) return;
    const { logger } = this.#host;
    const error = this.#redirectable(ProglogError.from(thrown), exchange);
    exchange.failure = error.code;
    if (error.code === "internal") {
      const { method } = exchange.request;
      const fields = { method, path: exchange.path, traceId: traceIdOf(exchange) };
      logger.error({ error: thrown, ...fields }, "http-request-failed");
    }
    if (exchange.response.headersSent) {
      exchange.cut();
      return;
    }
    const scheme = exchange.caller.isSecure ? "https" : "http";
    const { headers } = exchange.request;
    const answer = problemAnswer(error, {
      isRead: exchange.isRead,
      // A log shipper would repeat a request with 503 indefinitely.
      isIngest: exchange.isIngest && !(error instanceof TransferCodingError),
      // A browser would remember the password, and send it with the requests of other pages.
      asksForBasic: exchange.isIngest && !("origin" in headers || "sec-fetch-site" in headers),
      dataPath: exchange.dataPath,
      location:
        error.code === "not-leader" && error.leader !== undefined
          ? `${scheme}://${error.leader.httpAddr}${exchange.target}`
          : undefined,
      ...(thrown instanceof MethodNotAllowedError ? { headers: { Allow: thrown.allow } } : {}),
    });
    try {
      exchange.send(answer.status, answer.headers, answer.body);
    } catch (error) {
      logger.error({ error, traceId: traceIdOf(exchange) }, "http-answer-failed");
      exchange.cut();
    }
  }

  /**
   * Turns `not-leader`, which would redirect the client, into `no-leader` in two cases:
   *
   * - The leader's address is unknown, or is this node's own address.
   * - The request must never be redirected (`isStreamed` or `isIngest`). Such a request is relayed
   *   to the leader, but can still get `not-leader` if the leader changes meanwhile.
   */
  #redirectable(error: ProglogError, exchange: Exchange): ProglogError {
    if (error.code !== "not-leader") return error;
    const { leader } = error;
    const isElsewhere =
      leader !== undefined &&
      leader.httpAddr !== "" &&
      leader.id !== this.#host.cluster.identify().member.id &&
      leader.httpAddr !== exchange.request.headers.host;
    if (isElsewhere && !exchange.isStreamed && !exchange.isIngest) return error;
    return new ProglogError("no-leader", "This node doesn't know the leader yet; try again.", {
      cause: error,
    });
  }

  /**
   * Closes a connection on which a request was malformed or didn't arrive in time. If possible,
   * this method first sends the reason, unless the client could mistake the reason for the answer
   * to another request.
   */
  #refuseBroken(error: Error & { code?: string; rawPacket?: Buffer }, socket: Duplex): void {
    if (socket instanceof Socket && error.rawPacket?.[0] === tlsByte) this.#port.noteTls(socket);
    const exchanges = this.#connections.get(socket)?.exchanges ?? [];
    // If an earlier request still waits for its answer, the client would mistake this error for
    // that answer, and believe that the earlier append wasn't applied.
    const isOwed = [...exchanges].some(
      ({ request, response }) => request.complete || response.headersSent,
    );
    // Browsers open connections before they need them. If an error were sent on an unused
    // connection, the browser would mistake it for the answer to its first request.
    const isUnused = socket instanceof Socket && socket.bytesRead === 0;
    if (!socket.writable || isOwed || isUnused || error.code === "ECONNRESET") {
      socket.destroy();
      return;
    }
    // A log shipper must send a batch again if its link was too slow.
    const isIngest = [...exchanges].some((exchange) => exchange.isIngest);
    const retryable = isIngest && error.code === "ERR_HTTP_REQUEST_TIMEOUT";
    const refusal = new ProglogError("invalid-request", brokenDetail(error.code), { retryable });
    const answer = problemAnswer(refusal, { isRead: false, isIngest });
    const status = `${answer.status} ${STATUS_CODES[answer.status] ?? ""}`;
    const headers = {
      ...addPosition({ ...answer.headers }, this.#host.log),
      "Content-Length": Buffer.byteLength(answer.body),
      Connection: "close",
    };
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
    socket.end(`HTTP/1.1 ${status}\r\n${lines.join("")}\r\n${answer.body}`, () => {
      socket.destroy();
    });
  }
}

/** After a client has closed its side, its connection stays open only for the answers to writes. */
function endUnlessOwed(socket: Socket, { exchanges }: Connection): void {
  if (!socket.readableEnded || socket.writableEnded) return;
  if (![...exchanges].some(({ isWholeWrite }) => isWholeWrite)) socket.end();
}

function crowded(): ProglogError {
  const detail =
    "Too many requests on this connection are waiting for responses. Read some responses first.";
  return new ProglogError("overloaded", detail);
}

function brokenDetail(code: string | undefined): string {
  if (code === "ERR_HTTP_REQUEST_TIMEOUT") {
    return "The request did not arrive in time, and no part of it was applied.";
  }
  if (code === "HPE_HEADER_OVERFLOW") {
    return `The request's headers are over ${String(headerBytesMax)} bytes.`;
  }
  return "This isn't an HTTP/1.1 request.";
}

function bindFailure(error: Error & { code?: string }, address: string): string {
  switch (error.code) {
    case "EADDRINUSE":
      return `The HTTP address ${address} is in use; free it or choose another address.`;
    case "EACCES":
      return `This user may not bind the HTTP address ${address}; choose port 1024 or higher.`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `The HTTP address ${address} isn't an address of this host.`;
    default:
      return `The HTTP address ${address} can't be bound (${error.code ?? "unknown cause"}).`;
  }
}
