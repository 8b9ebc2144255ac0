/**
 * A TCP proxy in the test process, in front of one node. It can break the connections from all
 * other nodes or from a single one, in one direction or in both.
 *
 * - Cut: bytes and ends of connections are held, as on a dead link. After `heal`, all of them are
 *   passed on.
 * - Delay: each chunk arrives this much later, in order.
 * - Throttle: this many bytes pass per second.
 * - Swallow: connections are accepted and stay open, but their data is lost. `heal` resets them,
 *   because a stream with a hole is useless.
 * - Reset: open connections end with RST.
 */
import { createConnection, createServer } from "node:net";
import type { Server, Socket } from "node:net";

import { TcpPipe } from "./tcp-pipe.ts";
import type { PipeRule } from "./tcp-pipe.ts";

/** Seen from the node behind the proxy: `in` is what it receives. */
export type Direction = "in" | "out";

/**
 * Which connections and which direction a change applies to. Default: all connections, both
 * directions.
 */
export interface Scope {
  readonly from?: string;
  readonly direction?: Direction;
}

export interface TcpProxyOptions {
  /**
   * Names the node that dialled, from the client's socket. A connection without a name is rejected.
   */
  readonly nameOf?: (client: Socket) => string | undefined;
}

const passing: PipeRule = {
  isCut: false,
  isSwallowed: false,
  delayMs: 0,
  bytesPerSecond: Infinity,
};

const anybody = "anybody";

class Link {
  readonly from: string;
  readonly in: TcpPipe;
  readonly out: TcpPipe;
  readonly #client: Socket;
  readonly #target: Socket;

  constructor(from: string, client: Socket, target: Socket, onGone: (link: Link) => void) {
    this.from = from;
    this.#client = client;
    this.#target = target;
    this.in = new TcpPipe(client, target);
    this.out = new TcpPipe(target, client);
    for (const socket of [client, target]) {
      socket.setNoDelay(true);
      socket.once("close", () => {
        if (client.destroyed && target.destroyed) onGone(this);
      });
    }
  }

  /** True if bytes were swallowed, which makes everything after them meaningless. */
  get isSpoilt(): boolean {
    return this.in.swallowedBytes + this.out.swallowedBytes > 0;
  }

  reset(): void {
    this.#client.resetAndDestroy();
    this.#target.resetAndDestroy();
  }
}

export class TcpProxy {
  readonly port: number;
  readonly #server: Server;
  readonly targetPort: number;
  readonly #nameOf: (client: Socket) => string | undefined;
  readonly #links = new Set<Link>();
  /**
   * Rules by direction and by the name of the dialling node. For a name without a rule, the rule of
   * `anybody` applies.
   */
  readonly #rules = { in: new Map<string, PipeRule>(), out: new Map<string, PipeRule>() };

  private constructor(server: Server, targetPort: number, options: TcpProxyOptions) {
    const address = server.address();
    if (address === null || typeof address === "string")
      throw new Error("the server doesn't listen on a port");
    this.#server = server;
    this.port = address.port;
    this.targetPort = targetPort;
    this.#nameOf = options.nameOf ?? (() => anybody);
    server.on("connection", (client) => {
      this.#take(client);
    });
  }

  /** Listens on `port` and passes everything to `targetPort`, both of 127.0.0.1. */
  static async listen(
    port: number,
    targetPort: number,
    options: TcpProxyOptions = {},
  ): Promise<TcpProxy> {
    const server = createServer({ pauseOnConnect: true });
    await new Promise<void>((resolve, reject) => {
      server.once("error", reject);
      server.listen(port, "127.0.0.1", resolve);
    });
    return new TcpProxy(server, targetPort, options);
  }

  /** Bytes that have passed on the open connections. */
  get passedBytes(): { readonly in: number; readonly out: number } {
    const links = [...this.#links];
    return {
      in: links.reduce((sum, link) => sum + link.in.passedBytes, 0),
      out: links.reduce((sum, link) => sum + link.out.passedBytes, 0),
    };
  }

  /** Bytes that were swallowed on the open connections. */
  get swallowedBytes(): number {
    const links = [...this.#links];
    return links.reduce((sum, link) => sum + link.in.swallowedBytes + link.out.swallowedBytes, 0);
  }

  /** Bytes held on the open connections, for example by a cut. */
  get heldBytes(): { readonly in: number; readonly out: number } {
    const links = [...this.#links];
    return {
      in: links.reduce((sum, link) => sum + link.in.heldBytes, 0),
      out: links.reduce((sum, link) => sum + link.out.heldBytes, 0),
    };
  }

  /** Nothing passes, and neither end is told. */
  cut(scope: Scope = {}): void {
    this.#change({ isCut: true }, scope);
  }

  /** Each chunk arrives this much later, in order. */
  delay(delayMs: number, scope: Scope = {}): void {
    this.#change({ delayMs }, scope);
  }

  throttle(bytesPerSecond: number, scope: Scope = {}): void {
    this.#change({ bytesPerSecond }, scope);
  }

  /** Data is accepted and lost, as on the half-open connection of a host that has vanished. */
  swallow(scope: Scope = {}): void {
    this.#change({ isSwallowed: true }, scope);
  }

  /** Ends cuts and swallowing for all connections in both directions. Delays and throttles stay. */
  heal(): void {
    for (const link of this.#links) if (link.isSpoilt) link.reset();
    for (const rules of [this.#rules.in, this.#rules.out]) {
      for (const [from, rule] of rules) {
        rules.set(from, { ...rule, isCut: false, isSwallowed: false });
      }
    }
    this.#apply();
  }

  /** Ends all open connections with RST, or only those of one dialling node. */
  reset(from?: string): void {
    for (const link of [...this.#links]) {
      if (from === undefined || link.from === from) link.reset();
    }
  }

  async close(): Promise<void> {
    this.reset();
    await new Promise<void>((resolve) => {
      this.#server.close(() => {
        resolve();
      });
    });
  }

  #take(client: Socket): void {
    client.on("error", () => {
      client.destroy();
    });
    const from = this.#nameOf(client);
    if (from === undefined) {
      client.resetAndDestroy();
      return;
    }
    const target = createConnection({ port: this.targetPort, host: "127.0.0.1" });
    const link = new Link(from, client, target, (gone) => {
      this.#links.delete(gone);
    });
    this.#links.add(link);
    this.#applyTo(link);
  }

  #change(change: Partial<PipeRule>, { from, direction }: Scope): void {
    for (const way of ["in", "out"] as const) {
      if (direction !== undefined && way !== direction) continue;
      const rules = this.#rules[way];
      if (from === undefined) {
        for (const [name, rule] of rules) rules.set(name, { ...rule, ...change });
      }
      const name = from ?? anybody;
      rules.set(name, { ...this.#ruleOf(way, name), ...change });
    }
    this.#apply();
  }

  #ruleOf(way: Direction, from: string): PipeRule {
    return this.#rules[way].get(from) ?? this.#rules[way].get(anybody) ?? passing;
  }

  #apply(): void {
    for (const link of this.#links) this.#applyTo(link);
  }

  #applyTo(link: Link): void {
    link.in.rule = this.#ruleOf("in", link.from);
    link.out.rule = this.#ruleOf("out", link.from);
  }
}
