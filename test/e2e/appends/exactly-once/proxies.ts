/**
 * Nodes as clients reach them: through one proxy for HTTP and one for gRPC, which can lose or delay
 * the node's answers. Nodes reach each other directly, and so do the test's own checks.
 *
 * A node advertises its HTTP proxy, so a client that is redirected to the leader uses the proxy
 * too.
 */
import type { NodeProcess, TestCluster } from "../../../support/cluster/harness.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { StubClient, ownProto } from "../../../support/cluster/rpc-client.ts";
import { TcpProxy } from "../../../support/cluster/tcp-proxy.ts";

const out = { direction: "out" } as const;

export class ProxiedNode {
  readonly node: NodeProcess;
  /** Where clients reach the node. */
  readonly httpUrl: string;
  readonly log: StubClient;
  readonly #http: TcpProxy;
  readonly #rpc: TcpProxy;

  private constructor(node: NodeProcess, http: TcpProxy, rpc: TcpProxy) {
    this.node = node;
    this.httpUrl = `http://127.0.0.1:${http.port}`;
    this.#http = http;
    this.#rpc = rpc;
    // A killed node is back within a second, so clients mustn't wait longer to reconnect.
    this.log = new StubClient(ownProto, "log.v1.Log", `127.0.0.1:${rpc.port}`, {
      "grpc.initial_reconnect_backoff_ms": 100,
      "grpc.max_reconnect_backoff_ms": 500,
    });
  }

  /** Prepares the cluster's next node with its proxies, and starts it. */
  static async start(cluster: TestCluster, flags: readonly string[]): Promise<ProxiedNode> {
    const httpPort = await freePort();
    const advertised = ["--advertise-http-addr", `127.0.0.1:${httpPort}`];
    const node = await cluster.prepare([...flags, ...advertised]);
    const http = await TcpProxy.listen(httpPort, portOf(node.httpAddr));
    const rpc = await TcpProxy.listen(await freePort(), portOf(node.rpcAddr));
    node.start();
    return new ProxiedNode(node, http, rpc);
  }

  /** Delays answers until `heal`. Requests still arrive. */
  holdAnswers(): void {
    for (const proxy of [this.#http, this.#rpc]) proxy.cut(out);
  }

  /** Loses answers silently until `heal`. Requests still arrive. */
  loseAnswers(): void {
    for (const proxy of [this.#http, this.#rpc]) proxy.swallow(out);
  }

  /** Bytes of HTTP answers that were held or lost on the open connections. */
  get withheldBytes(): number {
    return this.#http.heldBytes.out + this.#http.swallowedBytes;
  }

  /** Ends all client connections with RST. Held answers are lost. */
  reset(): void {
    for (const proxy of [this.#http, this.#rpc]) proxy.reset();
  }

  /** Lets answers pass again, held ones first. Connections that lost answers are reset. */
  heal(): void {
    for (const proxy of [this.#http, this.#rpc]) proxy.heal();
  }

  async close(): Promise<void> {
    this.log.close();
    await Promise.all([this.#http.close(), this.#rpc.close()]);
  }
}

function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(":") + 1));
}
