/**
 * A local port that forwards connections to another address. For example, it forwards to a port
 * with TLS, so that the tests' clients, which only speak plain text, can use it.
 */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import { connect as connectWithTls } from "node:tls";

import type { TlsParts } from "../../support/security/certificates.ts";

export class Tunnel {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(dial: () => Socket | undefined) {
    this.#server = createServer((client) => {
      const target = dial();
      if (target === undefined) client.resetAndDestroy();
      else this.#carry(client, target);
    });
  }

  /** @param dial Called for each connection. If it returns nothing, the connection is reset. */
  static async open(dial: () => Socket | undefined): Promise<Tunnel> {
    const tunnel = new Tunnel(dial);
    tunnel.#server.listen(0, "127.0.0.1");
    await once(tunnel.#server, "listening");
    return tunnel;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #carry(client: Socket, target: Socket): void {
    for (const [from, to] of [
      [client, target],
      [target, client],
    ] as const) {
      this.#sockets.add(from);
      from.pipe(to);
      from.on("error", () => to.destroy());
      from.on("close", () => {
        this.#sockets.delete(from);
        to.destroy();
      });
    }
  }
}

/**
 * Connects to the port of a URL on this machine.
 *
 * @param tls The certificate to show, and the authority of the nodes. Without it, the connection
 *   uses plain text.
 */
export function dial(url: string, tls?: TlsParts): Socket {
  const place = { host: "127.0.0.1", port: Number(new URL(url).port) };
  if (tls === undefined) return connect(place);
  return connectWithTls({ ...place, servername: "node.proglog", ...tls });
}
