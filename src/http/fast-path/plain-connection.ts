/**
 * Serves a connection without node:http for as long as all its requests are plain (ADR-0034).
 *
 * At the first bytes that aren't exactly one plain request, the connection goes to node:http
 * permanently, with these bytes. So this class never holds a part of a request.
 *
 * Invariants: at most one request is under way, until its answer has been sent. Bytes that come
 * meanwhile wait in the paused socket. node:http gets the connection only between two requests.
 */
import type { Socket } from "node:net";

import type { Reply, WholeRequest } from "../exchange.js";
import type { HttpOptions } from "../options.js";
import { PlainReply } from "./plain-reply.js";
import type { HeadLines } from "./plain-reply.js";
import { plainRequestOf } from "./plain-request.js";

/** What all plain connections of a server share. */
export interface PlainServer {
  readonly options: HttpOptions;
  readonly lines: HeadLines;
  /** Handles a request, like one from node:http. */
  serve(request: WholeRequest, reply: Reply): void;
  /** Decides what happens to a connection that has been quiet, like one of node:http. */
  onTimeout(socket: Socket): void;
  /** Lets node:http read from the socket. */
  handOver(socket: Socket): void;
}

export class PlainConnection {
  readonly #socket: Socket;
  readonly #server: PlainServer;
  /** The answer to the request that is under way. */
  #reply: PlainReply | undefined;
  /** True if the client has sent more without waiting for its answer. */
  #isPipelining = false;
  #isUnused = true;

  constructor(socket: Socket, server: PlainServer) {
    this.#socket = socket;
    this.#server = server;
  }

  start(): void {
    this.#socket.setTimeout(this.#server.options.headersTimeoutMs);
    this.#listen("on");
  }

  #listen(change: "on" | "off"): void {
    this.#socket[change]("data", this.#onData);
    this.#socket[change]("end", this.#onEnd);
    this.#socket[change]("timeout", this.#onTimeout);
    this.#socket[change]("error", ignoreError);
  }

  readonly #onData = (bytes: Buffer): void => {
    const socket = this.#socket;
    if (this.#reply !== undefined) {
      this.#isPipelining = !this.#reply.writableEnded;
      socket.pause().unshift(bytes);
      return;
    }
    // After the last answer, nobody could tell the client what became of another request.
    if (!socket.writable) return;
    const request = this.#isPipelining ? undefined : plainRequestOf(bytes, socket);
    if (request === undefined) {
      this.#handOver(bytes);
      return;
    }
    const { options, lines } = this.#server;
    const quietMs = Math.min(options.stallTimeoutMs, options.keepAliveTimeoutMs);
    if (socket.timeout !== quietMs) socket.setTimeout(quietMs);
    this.#isUnused = false;
    this.#reply = new PlainReply(lines, this.#write);
    this.#server.serve(request, this.#reply);
  };

  #handOver(bytes: Buffer): void {
    const socket = this.#socket;
    this.#listen("off");
    socket.pause().unshift(bytes);
    this.#server.handOver(socket);
    socket.resume();
  }

  readonly #write = (answer: string | Buffer): void => {
    if (this.#socket.writable) this.#socket.write(answer, this.#onWritten);
  };

  readonly #onWritten = (error?: Error | null): void => {
    const reply = this.#reply;
    // The socket closes after an error, and that ends the exchange.
    if (reply === undefined || error != null) return;
    this.#reply = undefined;
    reply.finish();
    if (reply.isLast) this.#socket.destroySoon();
    else if (this.#socket.isPaused()) this.#socket.resume();
  };

  /** As for node:http, a client that ends its side has gone. */
  readonly #onEnd = (): void => {
    this.#socket.end();
  };

  readonly #onTimeout = (): void => {
    if (this.#isUnused) this.#socket.destroy();
    else this.#server.onTimeout(this.#socket);
  };
}

/** The socket closes after an error, and the server cleans up then. */
function ignoreError(): void {
  // Without a listener, the error would end the process.
}
