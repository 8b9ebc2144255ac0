/**
 * Limits the connections of the gRPC port, without locking out the other members (ADR-0071).
 *
 * Only its first call shows who is behind a connection. So beyond the limit, a new connection gets
 * one of a few spare slots. If all are taken, it evicts the oldest spare connection of the lowest
 * priority.
 *
 * Invariant: a connection within the limit is never closed here.
 */
import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import type { Server, Socket } from "node:net";

import { forwardedKey } from "../../wire/node-connection.ts";
import { keyOf } from "../../wire/tls/tls-listener.ts";

/** A member needs about five connections. */
export const spareConnections = 64;

const ranks = { other: 0, relay: 1, raft: 2 } as const;

interface Spare {
  readonly socket: Socket;
  rank: number;
}

export class ConnectionLimit {
  readonly #countMax: number;
  readonly #onPushedOut: (socket: Socket) => void;
  readonly #regular = new Set<Socket>();
  /** By `keyOf`, oldest first. A call doesn't lead to the socket itself. */
  readonly #spares = new Map<string, Spare>();

  constructor(countMax: number, onPushedOut: (socket: Socket) => void) {
    this.#countMax = countMax;
    this.#onPushedOut = onPushedOut;
  }

  /** Call this after `TlsListener#attach`, so that connections count before their handshake. */
  attach(server: Server): void {
    server.on("connection", (socket) => this.#admit(socket));
    server.on("stream", ({ session }: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
      if (this.#spares.size === 0 || session === undefined || session.destroyed) return;
      const spare = this.#spares.get(keyOf(session.socket) ?? "");
      if (spare !== undefined) spare.rank = Math.max(spare.rank, rankOf(headers));
    });
  }

  #admit(socket: Socket): void {
    const key = keyOf(socket);
    if (key === undefined) return;
    socket.once("close", () => {
      if (this.#spares.get(key)?.socket === socket) this.#spares.delete(key);
      if (this.#regular.delete(socket)) this.#promote();
    });
    if (this.#regular.size < this.#countMax) {
      this.#regular.add(socket);
      return;
    }
    if (this.#spares.size >= spareConnections) this.#pushOut();
    this.#spares.set(key, { socket, rank: ranks.other });
  }

  /** Gives a free slot to the oldest spare connection. */
  #promote(): void {
    const [oldest] = this.#spares;
    if (oldest === undefined) return;
    const [key, { socket }] = oldest;
    this.#spares.delete(key);
    this.#regular.add(socket);
  }

  #pushOut(): void {
    const [key, { socket }] = [...this.#spares].reduce((least, next) =>
      next[1].rank < least[1].rank ? next : least,
    );
    this.#spares.delete(key);
    this.#onPushedOut(socket);
    socket.destroy();
  }
}

function rankOf(headers: IncomingHttpHeaders): number {
  if (headers[":path"]?.startsWith("/raft.v1.") === true) return ranks.raft;
  return forwardedKey in headers ? ranks.relay : ranks.other;
}
