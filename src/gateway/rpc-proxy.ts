/**
 * A gateway's gRPC port: a TCP proxy that passes each connection to one member (ADR-0012).
 *
 * It never reads or changes the bytes, so the member handles TLS and permissions. A client can't
 * choose another member by itself. So if its member hangs or is cut off, the proxy closes the
 * connection, and the client's next one goes to the leader.
 *
 * Invariants:
 * - A connection's bytes go to at most one member.
 * - If the gateway itself refuses anonymous callers, no new connection goes to a member that is
 *   known to serve them, or whose answer to that question is late.
 * - The proxy gives up on any other member only while another one is the leader and answers. It
 *   leaves an unfit member only for a fit leader. So a slow cluster keeps all its connections.
 */
import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";

import type { Clock, Timer } from "../common/clock.ts";
import { LogThrottle } from "../common/log-throttle.ts";
import type { Logger } from "../observability/logger.ts";
import { requireAddress } from "../wire/addresses.ts";
import type { Address } from "../wire/addresses.ts";
import type { Protection } from "../wire/anonymous-probe.ts";
import { MemberProtection } from "./member-protection.ts";
import type { MemberProtectionParts } from "./member-protection.ts";
import type { GatewayMembers, Upstream } from "./members.ts";

export interface RpcProxyParts {
  /** The members of the cluster that the gateway serves now. */
  readonly members: () => Pick<GatewayMembers, "upstreams">;
  /** Counts a connection towards the gateway's limit until it closes. False at the limit. */
  readonly admit: (client: Socket) => Promise<boolean>;
  readonly connect: (options: Address & typeof socketOptions) => Socket;
  /** True while the gateway's HTTP port refuses callers without a token or a certificate. */
  readonly isProtected: () => boolean;
  readonly probe: MemberProtectionParts["probe"];
  readonly clock: Clock;
  readonly logger: Pick<Logger, "warn" | "error">;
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
/** Maximum number of probes that a connection waits for, while a member doesn't answer them. */
const lateProbesMax = 5;
/** After one side has ended a connection, the other has this long to finish. */
const halfOpenMsMax = 5000;
/** A connection is closed after several failed checks in a row, not after one late answer. */
const checks = { intervalMs: 500, failuresMax: 3 };
/**
 * A member may be open for this long before it's reported, and loses its connections. When
 * `enforce` is turned on everywhere, the gateway may read the file a moment before the members do.
 */
const openMsMax = 4000;
const openAdvice =
  "This gateway requires a token or a certificate, but the member lets anybody in, so the gRPC " +
  "port passes no connection to it. Protect the nodes with the same --access-file or --tls, or " +
  "turn the port off: remove --rpc-proxy-addr, or under Compose, put PROGLOG_RPC_PROXY_ADDR= " +
  "into .env.";
const uncheckedAdvice =
  "This gateway can't tell whether the member lets anybody in, and passes gRPC connections to " +
  "it. Check that the nodes have an access file, or require TLS.";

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
  readonly #protection: MemberProtection;
  #hasWarnedUnchecked = false;
  #timer: Timer | undefined;

  constructor(parts: RpcProxyParts) {
    this.#parts = parts;
    this.#throttle = new LogThrottle(parts.clock);
    this.#protection = new MemberProtection(parts);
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
    this.#protection.watch([]);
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
    let reason = "No member of the cluster answers.";
    for (const { rpcAddr } of this.#candidates()) {
      const member = client.destroyed ? undefined : await this.#connect(rpcAddr, client);
      if (member === undefined) continue;
      // After connecting, so that the answer isn't that of a process that has ended since.
      const protection = await this.#protectionOf(rpcAddr, member);
      if (protection === "open") reason = "The members let anybody in, but this gateway doesn't.";
      if (protection === "open" || protection === "late" || member.destroyed) {
        member.destroy();
        continue;
      }
      connection.rpcAddr = rpcAddr;
      member.on("error", () => client.destroy());
      client.pipe(member).pipe(client);
      return;
    }
    this.#refuse(client, reason);
  }

  /** The members to try. Open ones come last, and are used only if they are protected by now. */
  #candidates(): Upstream[] {
    const rank = (one: Upstream): number => Number(this.#isOpen(one));
    const { upstreams } = this.#parts.members();
    return upstreams.toSorted((one, other) => rank(one) - rank(other)).slice(0, triesMax);
  }

  #isOpen({ rpcAddr }: Upstream): boolean {
    return this.#protection.openForMs(rpcAddr) !== undefined;
  }

  /** Waits for a late answer, unless another member is the better one by now. */
  async #protectionOf(rpcAddr: string, member: Socket): Promise<Protection | undefined> {
    if (!this.#parts.isProtected()) return undefined;
    let protection = await this.#protection.check(rpcAddr);
    for (let count = 1; protection === "late" && count < lateProbesMax; count += 1) {
      const best = this.#candidates()[0]?.rpcAddr ?? rpcAddr;
      if (best !== rpcAddr || member.destroyed || !this.#server.listening) break;
      protection = await this.#protection.check(rpcAddr);
    }
    if (protection === "open") this.#reportOpen(rpcAddr);
    if (protection === "unknown" && !this.#hasWarnedUnchecked && this.#server.listening) {
      this.#hasWarnedUnchecked = true;
      this.#parts.logger.warn({ rpcAddr, reason: uncheckedAdvice }, "rpc-proxy-unchecked");
    }
    return protection;
  }

  #reportOpen(rpcAddr: string): void {
    if (!this.#throttle.isDue(`open ${rpcAddr}`)) return;
    this.#parts.logger.error({ rpcAddr, reason: openAdvice }, "rpc-proxy-member-open");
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

  /** Closes the connections to members that are open, silent, cut off or unfit. */
  #checkMembers(): void {
    const { members, clock, logger } = this.#parts;
    const { upstreams } = members();
    const open = this.#checkProtection(upstreams);
    const leader = upstreams.find((one) => one.role === "leader" && !this.#isOpen(one));
    const healthy = upstreams
      .filter(({ role, isFit }) => role !== "leaderless" && (isFit || leader?.isFit !== true))
      .map(({ rpcAddr }) => rpcAddr);
    for (const [client, connection] of this.#connections) {
      const { rpcAddr } = connection;
      if (rpcAddr === undefined) continue;
      if (open.includes(rpcAddr)) client.destroy();
      const hasFailed = leader !== undefined && !healthy.includes(rpcAddr);
      connection.failedChecks = hasFailed ? connection.failedChecks + 1 : 0;
      if (connection.failedChecks < checks.failuresMax) continue;
      if (this.#throttle.isDue(rpcAddr)) logger.warn({ rpcAddr }, "rpc-proxy-disconnected");
      client.destroy();
    }
    this.#timer = clock.setTimer(checks.intervalMs, () => this.#checkMembers());
  }

  /** Reports the members that have been open for too long, and returns their addresses. */
  #checkProtection(upstreams: readonly Upstream[]): string[] {
    const watched = this.#parts.isProtected() ? upstreams.map(({ rpcAddr }) => rpcAddr) : [];
    this.#protection.watch(watched);
    const open = watched.filter((one) => (this.#protection.openForMs(one) ?? 0) >= openMsMax);
    for (const rpcAddr of open) this.#reportOpen(rpcAddr);
    return open;
  }

  #refuse(client: Socket, reason: string): void {
    if (!client.destroyed) this.#noteRefusal(reason);
    client.destroy();
  }

  #noteRefusal(reason: string): void {
    if (this.#throttle.isDue(reason)) this.#parts.logger.warn({ reason }, "rpc-proxy-refused");
  }
}
