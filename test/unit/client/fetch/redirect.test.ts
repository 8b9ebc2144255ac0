/** The HTTP client with the real `fetch` and a server that redirects to the leader. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { expect, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.js";

test("every kind of value reaches the leader through a redirect", async () => {
  const received: string[] = [];
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("end", () => {
      if (request.url?.startsWith("/leader") !== true) {
        response.writeHead(307, { location: `/leader${request.url ?? ""}` }).end();
        return;
      }
      received.push(Buffer.concat(chunks).toString());
      response.writeHead(201, { "content-type": "application/json" });
      response.end('{"offset":7,"timestamp":"2026-01-31T12:00:00.000Z"}');
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const client = new HttpClient({ servers: [`http://127.0.0.1:${port}`] });
  expect(await client.produce(Buffer.from("bytes"))).toMatchObject({ offset: 7 });
  expect(await client.produce("text")).toMatchObject({ offset: 7 });
  expect(received).toEqual(["bytes", expect.stringContaining('"message":"text"')]);
  client.close();
  server.closeAllConnections();
  server.close();
});
