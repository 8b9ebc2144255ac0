/** What the calls of both clients say if they reach no server. */
import { once } from "node:events";
import { createServer } from "node:net";
import type { Socket } from "node:net";

import { describe, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { freePort } from "../../support/cluster/ports.ts";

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

describe.concurrent.each(["gRPC", "HTTP"])(
  "over %s, each error starts with a server",
  (protocol) => {
    test.each([
      ["refuses connections", /ECONNREFUSED/, undefined],
      ["hangs up", /answer|reached/, (socket: Socket) => socket.destroy()],
      ["stays silent", /answer/, (socket: Socket) => socket.on("error", () => undefined).resume()],
    ])("that %s", async (_, cause, serve) => {
      const port = await freePort();
      const server = serve && createServer(serve).listen(port, "127.0.0.1");
      if (server !== undefined) await once(server, "listening");
      const address = `127.0.0.1:${port}`;
      const timeouts = { readTimeoutMs: 4500, deliveryTimeoutMs: 4000, onWarning: () => undefined };
      const client =
        protocol === "gRPC"
          ? new Client({ servers: [address], ...timeouts })
          : (new HttpClient({ servers: [`http://${address}`], ...timeouts }) as unknown as Client);
      const messages = await Promise.all(callsOf(client).map(async (call) => call.catch(String)));
      await client.close();
      server?.close();
      const starts = messages.map((message) => String(message).split(". ")[0]);
      expect(starts).toEqual(messages.map(() => expect.stringContaining(address)));
      expect(messages).toEqual(messages.map(() => expect.stringMatching(cause)));
    });
  },
);

const calls: Record<string, (client: Client) => Promise<unknown>> = {
  "an append": async (client) => client.produce("x"),
  "a read": async (client) => client.read(0),
  "a consumer": async (client) => client.consume({ from: 0, follow: true }).next(),
};

describe.concurrent.each(["gRPC", "HTTP"])("over %s, a client warns once", (protocol) => {
  test.for(
    Object.keys(calls).flatMap((name) => ["down", "silent"].map((state) => ({ name, state }))),
  )("if $name waits for servers that are $state", async ({ name, state }, { expect }) => {
    const ports = [await freePort(), await freePort()];
    const silence = (socket: Socket) => socket.on("error", () => undefined).resume();
    const listen = (port: number) => createServer(silence).listen(port, "127.0.0.1");
    const listeners = state === "silent" ? ports.map(listen) : [];
    const servers = ports.map((port) => `${protocol === "HTTP" ? "http://" : ""}127.0.0.1:${port}`);
    const warnings: string[] = [];
    const onWarning = (message: string) => void warnings.push(message);
    const options = { servers, onWarning, readTimeoutMs: 60_000, deliveryTimeoutMs: 60_000 };
    const client = (protocol === "gRPC" ? new Client(options) : new HttpClient(options)) as Client;
    const failed = (calls[name] ?? expect.unreachable())(client).catch(() => undefined);
    await expect.poll(() => warnings.length, { timeout: 30_000 }).toBeGreaterThan(0);
    await client.close();
    await failed;
    for (const listener of listeners) listener.close();
    expect(warnings).toEqual([
      expect.stringContaining(`No node answers at ${servers.join(", ")}.`),
    ]);
  });
});
