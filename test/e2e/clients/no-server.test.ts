/** What the calls of both clients say if they reach no server. */
import { once } from "node:events";
import { createServer } from "node:net";
import type { Socket } from "node:net";

import { describe, expect, test } from "vitest";

import { Client } from "../../../src/client/client.js";
import { HttpClient } from "../../../src/client/http.js";
import { freePort } from "../../support/cluster/ports.js";

/** Both clients have these calls. */
function callsOf(client: Client): Promise<unknown>[] {
  const log = client.log("a");
  return [
    client.transaction(async (tx) => tx.last(log, "k")),
    client.transaction((tx) => tx.add(log.queue("q"), "x")),
    client.produce("x"),
    client.read(0),
    client.consume().next(),
    client.logs(),
    log.stream("k").update(() => "x"),
    log.queue("q").add("x", { priority: "high" }),
    log.queue("q").add("y", { priority: "high" }),
    log.table(),
  ];
}

describe.concurrent.each(["gRPC", "HTTP"])("over %s, each error names a server", (protocol) => {
  test.each([
    ["refuses connections", /ECONNREFUSED/, undefined],
    ["hangs up", /answer|reached/, (socket: Socket) => socket.destroy()],
    ["stays silent", /answer/, (socket: Socket) => socket.on("error", () => undefined).resume()],
  ])("that %s", async (_, cause, serve) => {
    const port = await freePort();
    const server = serve && createServer(serve).listen(port, "127.0.0.1");
    if (server !== undefined) await once(server, "listening");
    const address = `127.0.0.1:${port}`;
    const timeouts = { readTimeoutMs: 4500, deliveryTimeoutMs: 4000 };
    const client =
      protocol === "gRPC"
        ? new Client({ servers: [address], ...timeouts })
        : (new HttpClient({ servers: [`http://${address}`], ...timeouts }) as unknown as Client);
    const messages = await Promise.all(callsOf(client).map(async (call) => call.catch(String)));
    await client.close();
    server?.close();
    expect(messages).toEqual(messages.map(() => expect.stringContaining(address)));
    expect(messages).toEqual(messages.map(() => expect.stringMatching(cause)));
  });
});
