/**
 * TLS and plain text on one port. A `TlsListener` stands in front of a server: it looks at the
 * first byte of each connection, does the TLS handshake if there is one, and passes the connection
 * on.
 *
 * Callers without a valid certificate are passed on too, so that each of their requests gets an
 * answer that says what is wrong. The server must ask `callerOf` who sent a request, and refuse the
 * request if that caller isn't allowed to make it. Such a connection ends after ten seconds,
 * because only a new handshake shows whether the certificate or the authorities were replaced.
 */
import type { Server, Socket } from "node:net";
import type { Server as TlsServer, TLSSocket } from "node:tls";

import { plainCaller } from "../../common/caller.ts";
import type { Caller } from "../../common/caller.ts";
import type { Clock, Timer } from "../../common/clock.ts";
import { LogThrottle } from "../../common/log-throttle.ts";
import { callerFrom, handshakeFault, handshakeServer } from "../handshake.ts";
import type { TlsSide } from "../handshake.ts";
import type { TlsFiles } from "./tls-files.ts";

export interface TlsListenerSettings {
  /** If undefined, the port speaks only plain text. */
  readonly tls: TlsFiles | undefined;
  /** The protocol inside TLS. */
  readonly protocol: "h2" | "http/1.1" | "kafka";
  readonly clock: Clock;
  /**
   * Called if a connection or its certificate is refused, at most once a minute for each reason.
   */
  readonly onRefused: (address: string, reason: string) => void;
}

/** The addresses of a connection. */
interface Ends {
  readonly localAddress?: string | undefined;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
}

/** A connection that hasn't been passed on yet. */
interface Greeting {
  readonly socket: Socket;
  /** Ends the connection, unless its caller is accepted in time. */
  readonly late: Timer;
}

/** Does the TLS handshake of a connection, and passes the connection on. */
type Handshaker = (socket: Socket) => Promise<void>;

/** How long the first byte of a connection and its TLS handshake may take together. */
const greetingMsMax = 10_000;
/** The first byte of a TLS handshake. No plain-text request starts with this byte. */
export const tlsByte = 22;

export class TlsListener {
  readonly #settings: TlsListenerSettings;
  readonly #throttle: LogThrottle;
  /** The callers that use TLS, by connection key (`keyOf`). */
  readonly #callers = new Map<string, Caller>();
  readonly #greetings = new Map<string, Greeting>();

  constructor(settings: TlsListenerSettings) {
    this.#settings = settings;
    this.#throttle = new LogThrottle(settings.clock);
  }

  /**
   * Takes over the server's new connections. Call this only after the server has all its listeners.
   */
  attach(server: Server): void {
    const listeners = server.listeners("connection");
    const serve = (socket: Socket): void => {
      for (const listener of listeners) Reflect.apply(listener, server, [socket]);
    };
    const secured = this.#secured(serve);
    server.removeAllListeners("connection");
    server.on("connection", (socket) => this.#greet(socket, serve, secured));
  }

  /** Who is at the other end of a connection of this port. */
  callerOf(ends: Ends): Caller {
    return this.#callers.get(keyOf(ends) ?? "") ?? plainCaller;
  }

  /** Reports that a caller speaks TLS, although this port doesn't. */
  noteTls(socket: Socket): void {
    this.#refuse(socket, "This port speaks plain text, but the caller speaks TLS.");
  }

  /** Reports that a connection was closed, because the port has too many. */
  noteFull(ends: Ends, connectionsMax: number): void {
    this.#refuse(ends, `The port has reached its limit of ${connectionsMax} connections.`);
  }

  /** Ends the connections that haven't been passed on to a server yet. */
  close(): void {
    for (const { socket } of this.#greetings.values()) socket.destroy();
  }

  #greet(socket: Socket, serve: (socket: Socket) => void, secured: Handshaker | undefined): void {
    const key = keyOf(socket);
    if (key === undefined) {
      socket.destroy();
      return;
    }
    const late = this.#settings.clock.setTimer(greetingMsMax, () => socket.destroy());
    this.#greetings.set(key, { socket, late });
    const ignoreError = (): void => undefined;
    socket.on("error", ignoreError);
    socket.once("close", () => {
      late.cancel();
      if (this.#greetings.get(key)?.socket === socket) this.#greetings.delete(key);
    });
    socket.once("readable", () => {
      const start = socket.read() as Buffer | null;
      if (start === null) {
        socket.destroy();
        return;
      }
      socket.unshift(start);
      const isTls = start[0] === tlsByte;
      if (isTls && secured !== undefined) {
        void secured(socket);
        return;
      }
      socket.off("error", ignoreError);
      // A caller that speaks TLS notices its mistake, because the answer is plain text.
      if (isTls) this.noteTls(socket);
      this.#passOn(key, plainCaller);
      serve(socket);
    });
  }

  /** Notes the caller of a connection that now goes to a server. */
  #passOn(key: string, caller: Caller): void {
    if (caller.fault === undefined) this.#greetings.get(key)?.late.cancel();
    this.#greetings.delete(key);
    // Replaces the caller of any earlier connection that had the same addresses and ports.
    if (caller.isSecure) this.#callers.set(key, caller);
    else this.#callers.delete(key);
  }

  /** Makes the handshaker for one server. Undefined without TLS. */
  #secured(serve: (socket: Socket) => void): Handshaker | undefined {
    const { tls } = this.#settings;
    if (tls === undefined) return undefined;
    let current: { readonly side: TlsSide; readonly server: TlsServer } | undefined;
    return async (socket) => {
      const side = await tls.latest();
      if (current?.side !== side) current = { side, server: this.#tlsServer(side, serve) };
      if (!socket.destroyed) current.server.emit("connection", socket);
    };
  }

  #tlsServer(side: TlsSide, serve: (socket: Socket) => void): TlsServer {
    const server = handshakeServer(side, this.#settings.protocol);
    server.on("secureConnection", (socket) => {
      const key = keyOf(socket);
      if (key === undefined) {
        socket.destroy();
        return;
      }
      this.#meet(key, socket);
      serve(socket);
    });
    server.on("tlsClientError", (error: NodeJS.ErrnoException, socket) => {
      // Callers that only check whether the port is open hang up here. That isn't worth a report.
      if (error.code === "ECONNRESET") return;
      this.#refuse(socket, `The TLS handshake failed: ${handshakeFault(error)}.`);
    });
    return server;
  }

  /** Notes who has connected. */
  #meet(key: string, socket: TLSSocket): void {
    const caller = callerFrom(socket);
    if (caller.fault !== undefined) {
      this.#refuse(socket, `The certificate of the caller ${caller.fault}.`);
    }
    this.#passOn(key, caller);
    socket.once("close", () => {
      if (this.#callers.get(key) === caller) this.#callers.delete(key);
    });
  }

  #refuse({ remoteAddress = "unknown" }: Ends, reason: string): void {
    if (this.#throttle.isDue(reason)) this.#settings.onRefused(remoteAddress, reason);
  }
}

/** A connection's key. Undefined if the caller has gone, because its address is then unknown. */
export function keyOf({
  localAddress = "",
  remoteAddress,
  remotePort = 0,
}: Ends): string | undefined {
  if (remoteAddress === undefined) return undefined;
  return `${localAddress} ${remoteAddress} ${String(remotePort)}`;
}
