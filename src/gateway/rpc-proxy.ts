/**
 * A gateway's gRPC port: a TCP proxy that passes each connection to one member (ADR-0115).
 *
 * It never reads or changes the bytes, so the member handles TLS and permissions. A client can't
 * choose another member by itself. So if its member hangs or is cut off, the proxy closes the
 * connection, and the client's next one goes to the leader.
 *
 * Invariants: a connection's bytes go to at most one member. The proxy gives up on a member only
 * while another one is the leader and answers, so a slow cluster keeps all its connections.
 */
import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";

import type { Clock, Timer } from "../common/clock.js";
import { LogThrottle } from "../common/log-throttle.js";
import type { Logger } from "../observability/logger.js";
import { requireAddress } from "../wire/addresses.js";
import type { Address } from "../wire/addresses.js";
import type { GatewayMembers } from "./members.js";

export interface RpcProxyParts {
  /** The members of the cluster that the gateway serves now. */
  readonly members: () => Pick<GatewayMembers, "upstreams">;
  /** Counts a connection towards the gateway's limit until it closes. False at the limit. */
  readonly admit: (client: Socket) => Promise<boolean>;
  readonly connect: (options: Address & typeof socketOptions) => Socket;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "warn">;
}

/** TCP keepalive finds peers that have vanished without closing their connections. */
const socketOptions = {
  allowHalfOpen: true,
  noDelay: true,
  keepAlive: true,
  keepAliveInitialDelay: 30_000,
};
/** How long a member may take to accept a connection. That allows for one lost SYN packet. */
const connectMsMax = 1500;
/** Maximum number of members that one connection is offered to. */
const triesMax = 3;
/** After one side has ended a connection, the other has this long to finish. */
const halfOpenMsMax = 5000;
/** A connection is closed after several failed checks in a row, not after one late answer. */
const checks = { intervalMs: 500, failuresMax: 3 };

interface Connection {
  /** The member's address, once it has accepted the connection. */
  rpcAddr?: string;
  failedChecks: number;
}

export class RpcProxy {
  readonly #parts: RpcProxyParts;
  readonly #server: Server;
  readonly #throttle: LogThrottle;
  /** By the client's socket. Closing that socket closes the one to the member too. */
  readonly #connections = new Map<Socket, Connection>();
  #timer: Timer | undefined;

  constructor(parts: RpcProxyParts) {
    this.#parts = parts;
    this.#throttle = new LogThrottle(parts.clock);
    this.#server = createServer(socketOptions, (client) => void this.#serve(client));
  }

  get connectionCount(): number {
    return this.#connections.size;
  }

  /** Starts to listen. @throws The system's error if the address can't be bound. */
  async listen(host: string, port: number): Promise<Address> {
    await once(this.#server.listen({ host, port, backlog: 4096 }), "listening");
    this.#server.on("error", ({ message }) => this.#noteRefusal(message));
    this.#checkMembers();
    const bound = this.#server.address() as AddressInfo;
    return { host: bound.address, port: bound.port };
  }

  /** Closes all connections at once, because the proxy can't tell when their calls end. */
  async close(): Promise<void> {
    this.#timer?.cancel();
    for (const client of this.#connections.keys()) client.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #serve(client: Socket): Promise<void> {
    const connection: Connection = { failedChecks: 0 };
    this.#connections.set(client, connection);
    client.once("close", () => this.#connections.delete(client));
    this.#closeAfterEnd(client, client);
    if (!(await this.#parts.admit(client))) {
      this.#refuse(client, "The gateway has reached its --http-connections-max.");
      return;
    }
    for (const { rpcAddr } of this.#parts.members().upstreams.slice(0, triesMax)) {
      const member = client.destroyed ? undefined : await this.#connect(rpcAddr, client);
      if (member === undefined) continue;
      connection.rpcAddr = rpcAddr;
      member.on("error", () => client.destroy());
      client.pipe(member).pipe(client);
      return;
    }
    this.#refuse(client, "No member of the cluster answers.");
  }

  /** Returns undefined if the member doesn't accept the connection, or the client has gone. */
  async #connect(rpcAddr: string, client: Socket): Promise<Socket | undefined> {
    const { connect, clock } = this.#parts;
    const member = connect({ ...requireAddress(rpcAddr, "a member's address"), ...socketOptions });
    const timer = clock.setTimer(connectMsMax, () => member.destroy());
    client.once("close", () => member.destroy());
    this.#closeAfterEnd(member, client);
    return new Promise<Socket | undefined>((resolve) => {
      member.once("connect", () => resolve(member));
      member.once("close", () => resolve(undefined));
    }).finally(() => timer.cancel());
  }

  /** Limits how long a client's connection stays half-open after one of its sides has ended. */
  #closeAfterEnd(side: Socket, client: Socket): void {
    // A socket closes after an error, and that event is handled.
    side.on("error", () => undefined);
    side.once("end", () => {
      if (client.destroyed) return;
      const timer = this.#parts.clock.setTimer(halfOpenMsMax, () => client.destroy());
      client.once("close", () => timer.cancel());
    });
  }

  /** Closes the connections to members that don't follow the leader, or don't answer. */
  #checkMembers(): void {
    const { members, clock, logger } = this.#parts;
    const { upstreams } = members();
    const hasLeader = upstreams.some(({ role }) => role === "leader");
    const healthy = upstreams.filter(({ role }) => role !== "leaderless").map((one) => one.rpcAddr);
    for (const [client, connection] of this.#connections) {
      const { rpcAddr } = connection;
      if (rpcAddr === undefined) continue;
      const hasFailed = hasLeader && !healthy.includes(rpcAddr);
      connection.failedChecks = hasFailed ? connection.failedChecks + 1 : 0;
      if (connection.failedChecks < checks.failuresMax) continue;
      if (this.#throttle.isDue(rpcAddr)) logger.warn({ rpcAddr }, "rpc-proxy-disconnected");
      client.destroy();
    }
    this.#timer = clock.setTimer(checks.intervalMs, () => this.#checkMembers());
  }

  #refuse(client: Socket, reason: string): void {
    if (!client.destroyed) this.#noteRefusal(reason);
    client.destroy();
  }

  #noteRefusal(reason: string): void {
    if (this.#throttle.isDue(reason)) this.#parts.logger.warn({ reason }, "rpc-proxy-refused");
  }
}
