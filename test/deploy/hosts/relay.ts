/**
 * Forwards connections from this machine's 127.0.0.1 to nodes in a network namespace.
 *
 * This program runs inside the namespace, and receives listening sockets that were created outside.
 * A socket belongs to the namespace in which it was created. So the program accepts connections
 * from outside and dials inside. It doesn't change the data.
 */
import { connect } from "node:net";
import type { Server, Socket } from "node:net";

export interface RelayOrder {
  readonly host: string;
  readonly port: number;
}

process.on("message", (order: RelayOrder, server: Server) => {
  server.on("connection", (client: Socket) => {
    const node = connect(order);
    for (const [from, to] of [
      [client, node],
      [node, client],
    ] as const) {
      from.pipe(to);
      from.on("error", () => to.destroy());
      from.on("close", () => to.destroy());
    }
  });
  process.send?.("relaying");
});
// The relay has no purpose without the test.
process.on("disconnect", () => {
  process.exit(0);
});
