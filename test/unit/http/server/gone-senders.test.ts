/** Writes whose senders close the connection, or their side of it, before the answer. */
import { once } from "node:events";

import { expect, test, vi } from "vitest";

import { systemBudget } from "../../../../src/common/system.ts";
import { eventually, RawClient, startGateway } from "../harness.ts";
import { MemoryNode, memoryServices } from "../memory-services.ts";

function append(text: string, query = ""): string {
  const head = `POST /Data${query} HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain`;
  return `${head}\r\nContent-Length: ${text.length}\r\n\r\n${text}`;
}

/** Makes requests wait for this many turns of the event loop, as on a busy server. */
function delayRequests(turns: number): void {
  for (let nth = 0; nth < turns; nth += 1) void systemBudget.lane("http-calls").take(1000);
}

test.each(["", "?body=raw", "?body=lines"])(
  "a sender that has closed its side gets the answers to POST /Data%s",
  async (query) => {
    const { port, node } = await startGateway();
    const client = new RawClient(port);
    delayRequests(200);
    client.socket.end(append("a", query) + append("b", query));
    expect((await client.closed()).match(/HTTP\/1.1 \d+/g)).toEqual(Array(2).fill("HTTP/1.1 201"));
    expect(node.records.map(({ value }) => String(value))).toEqual(["a", "b"]);
  },
);

test.each(["destroy", "resetAndDestroy"] as const)(
  "a busy server stores whole appends after %s, and no partial one",
  async (close) => {
    const { port, node, errors } = await startGateway();
    delayRequests(5000);
    const requests = [append("part").slice(0, -1), append("a"), append("b", "?body=lines")];
    for (const request of requests) {
      const { socket } = new RawClient(port);
      await once(socket, "connect");
      await new Promise((resolve) => socket.write(request, resolve));
      socket[close]();
    }
    await eventually(() => node.records.length === 2, "both records");
    expect(node.records.map(({ value }) => String(value)).sort()).toEqual(["a", "b"]);
    expect(errors).toEqual([]);
  },
);

test("a finished write of a gone sender no longer counts as a connection", async () => {
  const { port, node, url } = await startGateway({ connectionsMax: 1 });
  delayRequests(5000);
  const { socket } = new RawClient(port);
  await once(socket, "connect");
  await new Promise((resolve) => socket.write(append("a"), resolve));
  socket.resetAndDestroy();
  await eventually(() => node.records.length === 1, "the record");
  const statusOf = async () => (await fetch(`${url}/livez`)).status;
  await expect.poll(statusOf, { timeout: 10_000 }).toBe(200);
});

test("the probes' port follows a gateway to the cluster that replaces its own", async () => {
  const { gateway } = await startGateway();
  const { port } = await gateway.listenForProbes("127.0.0.1", 0);
  const services = memoryServices(new MemoryNode());
  vi.spyOn(services.cluster, "readiness").mockReturnValue({ ready: false, checks: [] });
  const statusOf = async () => (await fetch(`http://127.0.0.1:${port}/readyz`)).status;
  expect(await statusOf()).toBe(200);
  gateway.switchTo(services);
  expect(await statusOf()).toBe(503);
});

test("the probes' port answers while the main port is full, and serves nothing else", async () => {
  const { gateway, port } = await startGateway({ connectionsMax: 1 });
  const probes = await gateway.listenForProbes("127.0.0.1", 0);
  const holder = new RawClient(port).send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await eventually(() => holder.received.includes("200"), "the only connection");
  const statusOf = async (path: string) =>
    (await fetch(`http://127.0.0.1:${probes.port}${path}`)).status;
  const paths = ["/livez", "/readyz", "/Data", "/metrics", "/"];
  expect(await Promise.all(paths.map(statusOf))).toEqual([200, 200, 404, 404, 404]);
  await gateway.close();
  await expect(statusOf("/livez")).rejects.toThrow();
});
