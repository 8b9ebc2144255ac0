/**
 * Peers on loopback for tests. Each one has a transport, and a gRPC server with the Raft service.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo, Socket } from "node:net";
import { connect, createServer } from "node:net";

import { Server, ServerCredentials } from "@grpc/grpc-js";

import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import type { Tags } from "../../../../src/common/tags.ts";
import type { NodeInfo } from "../../../../src/replica/transport.ts";
import { PeerTransport } from "../../../../src/rpc/peer/peer-transport.ts";
import type { PeerTransportOptions } from "../../../../src/rpc/peer/peer-transport.ts";
import { addRaftService } from "../../../../src/rpc/peer/raft-service.ts";
import type { SegmentHandler } from "../../../../src/rpc/peer/segment-wire.ts";
import type { SnapshotHandler } from "../../../../src/rpc/peer/snapshot-stream.ts";
import {
  enlargeServerWindow,
  serverChannelOptions,
} from "../../../../src/rpc/server/http2-window.ts";
import type { TransportNet, TransportNode } from "../../replica/transport-contract.ts";

export interface LoggedEvent {
  readonly event: string;
  readonly fields: Record<string, unknown>;
}

export interface PeerNode extends TransportNode {
  readonly transport: PeerTransport;
  readonly server: Server;
  readonly events: LoggedEvent[];
  readonly addresses: NodeInfo[];
}

export interface PeerNodeOptions {
  readonly id?: string;
  readonly clusterId?: string | undefined;
  readonly port?: number;
  readonly tags?: Tags;
  readonly options?: Partial<PeerTransportOptions>;
  readonly snapshots?: SnapshotHandler;
  readonly segments?: SegmentHandler;
}

export const testClusterId = "11111111-1111-4111-8111-111111111111";

export const pause = (ms = 5): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
  });

/** A node that can be stopped and started again, with a new server and transport. */
class LoopbackNode implements PeerNode {
  readonly received: PeerNode["received"] = [];
  readonly unreachable: string[] = [];
  readonly down: string[] = [];
  readonly events: LoggedEvent[] = [];
  readonly addresses: NodeInfo[] = [];
  readonly id: string;
  readonly #options: PeerNodeOptions;
  #port: number;
  #server: Server | undefined;
  #transport: PeerTransport | undefined;

  constructor(options: PeerNodeOptions) {
    this.#options = options;
    this.id = options.id ?? randomUUID();
    this.#port = options.port ?? 0;
  }

  get server(): Server {
    if (this.#server === undefined) throw new Error("the node is not started");
    return this.#server;
  }

  get transport(): PeerTransport {
    if (this.#transport === undefined) throw new Error("the node is not started");
    return this.#transport;
  }

  get member(): NodeInfo {
    const { tags = {} } = this.#options;
    const rpcAddr = `127.0.0.1:${String(this.#port)}`;
    const name = `n${this.id.slice(0, 4)}`;
    return { id: this.id, name, rpcAddr, httpAddr: "127.0.0.1:5000", tags, format: 12 };
  }

  async start(): Promise<void> {
    const { clusterId, options } = this.#options;
    const log = (fields: object, event: string): void => {
      this.events.push({ event, fields: { ...fields } });
    };
    const transport = new PeerTransport({
      self: () => this.member,
      clusterId: () => ("clusterId" in this.#options ? clusterId : testClusterId),
      clock: systemClock,
      random: systemRandom,
      logger: { info: log, warn: log },
      ...(options === undefined ? {} : { options }),
    });
    transport.onMessage((message) => this.received.push(message));
    transport.onUnreachable((peer, isDown) => (isDown ? this.down : this.unreachable).push(peer));
    transport.onPeerAddress((member) => this.addresses.push(member));
    const server = new Server(serverChannelOptions());
    addRaftService(server, transport, this.#options.snapshots, this.#options.segments);
    this.#port = await new Promise<number>((resolve, reject) => {
      server.bindAsync(this.member.rpcAddr, ServerCredentials.createInsecure(), (error, port) => {
        if (error === null) resolve(port);
        else reject(error);
      });
    });
    enlargeServerWindow(server, systemClock, (reason) => {
      throw new Error(reason);
    });
    this.#server = server;
    this.#transport = transport;
  }

  async stop(): Promise<void> {
    this.server.forceShutdown();
    await this.transport.close();
  }
}

export interface PeerNet extends TransportNet {
  readonly nodes: readonly LoopbackNode[];
}

export async function startNode(options: PeerNodeOptions = {}): Promise<LoopbackNode> {
  const node = new LoopbackNode(options);
  await node.start();
  return node;
}

export async function makePeerNet(count: number, options: PeerNodeOptions = {}): Promise<PeerNet> {
  const nodes = await Promise.all(Array.from({ length: count }, () => startNode(options)));
  const isOurs = (node: TransportNode): LoopbackNode => {
    const found = nodes.find((other) => other === node);
    if (found === undefined) throw new Error("the node isn't part of this net");
    return found;
  };
  return {
    nodes,
    stop: (node) => isOurs(node).stop(),
    start: (node) => isOurs(node).start(),
    step: () => pause(),
    close: async () => {
      await Promise.all(nodes.map((node) => node.stop()));
    },
  };
}

/**
 * Starts a TCP proxy that can stop reading without closing its connections, like a stopped process.
 */
export async function startProxy(target: number | (() => number)): Promise<{
  readonly port: number;
  setStalled(isStalled: boolean): void;
  /** The number of accepted connections that the caller hasn't closed. */
  openCount(): number;
  close(): Promise<void>;
}> {
  const sockets = new Set<Socket>();
  const dialled = new Set<Socket>();
  let isStalled = false;
  const server = createServer({ pauseOnConnect: true, allowHalfOpen: false }, (near) => {
    const far = connect(typeof target === "number" ? target : target(), "127.0.0.1");
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on("error", () => to.destroy());
      from.on("close", () => {
        sockets.delete(from);
        dialled.delete(from);
        to.destroy();
      });
      from.on("data", (chunk) => {
        if (!to.write(chunk)) from.pause();
        if (isStalled) from.pause();
      });
      to.on("drain", () => {
        if (!isStalled) from.resume();
      });
    }
    dialled.add(near);
    if (isStalled) {
      near.pause();
      far.pause();
    } else {
      near.resume();
    }
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    setStalled: (stalled) => {
      isStalled = stalled;
      for (const socket of sockets) {
        if (stalled) socket.pause();
        else socket.resume();
      }
    },
    openCount: () => dialled.size,
    close: async () => {
      for (const socket of sockets) socket.destroy();
      server.close();
      await once(server, "close");
    },
  };
}
