/**
 * A cluster whose nodes reach each other only through proxies. A test can break the link from one
 * node to another, even in one direction, while clients still reach all nodes.
 *
 * Each node advertises the address of the proxy in front of it. The process that owns a
 * connection's socket tells which node dialled. Invariant: a node's command line names only
 * proxies, on a restart too.
 */
import type { Socket } from "node:net";

import { NodeProcess, TestCluster } from "../../../support/cluster/harness.ts";
import type { Launch } from "../../../support/cluster/harness.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { ownerOf } from "../../../support/cluster/socket-owner.ts";
import { TcpProxy } from "../../../support/cluster/tcp-proxy.ts";
import type { Scope } from "../../../support/cluster/tcp-proxy.ts";

type Change = (proxy: TcpProxy, scope: Scope) => void;

export class LinkedCluster {
  readonly cluster = new TestCluster();
  readonly #proxies = new Map<string, TcpProxy>();
  readonly #launch: Launch;

  constructor(launch: Launch) {
    this.#launch = launch;
  }

  /** Starts n1, n2 and so on, and waits until all of them are voters. */
  static async start(
    nodeCount: number,
    flags: readonly string[] | (() => Promise<string[]>),
    launch: Launch = {},
  ): Promise<LinkedCluster> {
    const linked = new LinkedCluster(launch);
    try {
      for (let at = 0; at < nodeCount; at += 1) {
        (await linked.prepare(typeof flags === "function" ? await flags() : flags)).start();
      }
      await linked.cluster.untilVoters(nodeCount);
    } catch (error) {
      process.stderr.write(`${linked.cluster.logs()}\n`);
      await linked.close();
      throw error;
    }
    return linked;
  }

  get nodes(): readonly NodeProcess[] {
    return this.cluster.nodes;
  }

  /** Data from `from` to `to` doesn't arrive until the links are healed. */
  cut(from: NodeProcess, to: NodeProcess): void {
    this.#change(from, to, (proxy, scope) => {
      proxy.cut(scope);
    });
  }

  /** Data from `from` to `to` is accepted and lost. */
  swallow(from: NodeProcess, to: NodeProcess): void {
    this.#change(from, to, (proxy, scope) => {
      proxy.swallow(scope);
    });
  }

  delay(from: NodeProcess, to: NodeProcess, delayMs: number): void {
    this.#change(from, to, (proxy, scope) => {
      proxy.delay(delayMs, scope);
    });
  }

  throttle(from: NodeProcess, to: NodeProcess, bytesPerSecond: number): void {
    this.#change(from, to, (proxy, scope) => {
      proxy.throttle(bytesPerSecond, scope);
    });
  }

  /** Ends all connections between nodes with RST. */
  reset(): void {
    for (const proxy of this.#proxies.values()) proxy.reset();
  }

  /** Repairs all links, and removes delays and throttles. */
  heal(): void {
    for (const proxy of this.#proxies.values()) {
      proxy.delay(0);
      proxy.throttle(Infinity);
      proxy.heal();
    }
  }

  async close(): Promise<void> {
    await this.cluster.close();
    await Promise.all([...this.#proxies.values()].map(async (proxy) => proxy.close()));
  }

  /** Creates the next node and its proxy, without starting the node. */
  async prepare(flags: readonly string[]): Promise<NodeProcess> {
    const [httpPort, rpcPort, proxyPort] = [await freePort(), await freePort(), await freePort()];
    const name = `n${this.nodes.length + 1}`;
    const proxy = await TcpProxy.listen(proxyPort, rpcPort, {
      nameOf: (client) => this.#nameOf(client),
    });
    const join = [...this.#proxies.values()].map(({ port }) => `127.0.0.1:${port}`);
    this.#proxies.set(name, proxy);
    const node = new NodeProcess({
      name,
      httpPort,
      rpcPort,
      join,
      directory: this.cluster.directory,
      launch: this.#launch,
      flags: ["--advertise-rpc-addr", `127.0.0.1:${proxyPort}`, ...flags],
    });
    this.cluster.nodes.push(node);
    return node;
  }

  #nameOf(client: Socket): string | undefined {
    if (client.remotePort === undefined) return undefined;
    const running = this.nodes.filter((node) => node.isRunning);
    const pids = running.map((node) => node.pid);
    const owner = ownerOf(client.remotePort, pids);
    return running.find((node) => node.pid === owner)?.name;
  }

  /**
   * Either node may have dialled. This direction is "in" on connections that `from` dialled, and
   * "out" on those that `to` dialled.
   */
  #change(from: NodeProcess, to: NodeProcess, change: Change): void {
    change(this.#proxyOf(to), { from: from.name, direction: "in" });
    change(this.#proxyOf(from), { from: to.name, direction: "out" });
  }

  #proxyOf(node: NodeProcess): TcpProxy {
    const proxy = this.#proxies.get(node.name);
    if (proxy === undefined) throw new Error(`there is no proxy in front of ${node.name}`);
    return proxy;
  }
}
