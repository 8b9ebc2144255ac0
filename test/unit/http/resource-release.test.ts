/** Every request and every stream releases the memory and the permits that it took. */
import { expect, test } from "vitest";

import { call, startGateway, eventually, readerOf } from "./harness.ts";
import type { Gateway } from "./harness.ts";

const padding = " ".repeat(400);
const json = "application/json";

const requests: readonly (readonly [string, string, string, string])[] = [
  ["POST", "/Data", json, '{"message":"x"}'],
  ["POST", "/Data", json, '{"message":"x","expectedOffset":900}'],
  ["POST", "/Data", json, '{"message":"x","w":2}'],
  ["POST", "/Data", json, "{"],
  ["POST", "/Data", "application/octet-stream", "x"],
  ["POST", "/Data/outcome", json, '{"producerId":"p","sequence":1}'],
  ["POST", "/Data/outcome", json, "{}"],
  ["PUT", "/logs/orders", json, '{"retentionMs":5}'],
  ["PUT", "/logs/orders", json, '{"retentionMs":-5}'],
  ["PUT", "/logs/orders/cursors/till", json, '{"offset":0}'],
  ["PUT", "/logs/orders/cursors/till", json, '{"offset":"x"}'],
  ["POST", "/cluster/leader", json, '{"id":"unknown"}'],
  ["POST", "/cluster/leader", json, '{"id":7}'],
  ["POST", "/cluster/members", json, '{"address":7}'],
];

test.each(requests)(
  "%s %s with %s %s gives back its memory",
  async (method, target, type, body) => {
    const gateway = await startGateway({
      ...{ recordBytesMax: 1000, bodyBytesMax: 1000, bodyBytesInFlightMax: 1000 },
      appendsInFlightMax: 1,
    });
    const init = { method, headers: { "content-type": type }, body: `${body}${padding}` };
    const statuses = new Set<number>();
    for (let time = 0; time < 5; time += 1) {
      const response = await call(gateway, target, init);
      await response.text();
      statuses.add(response.status);
    }
    expect([...statuses].filter((status) => status === 429 || status === 503)).toEqual([]);
  },
);

const ndjson = { accept: "application/x-ndjson" };
const events = { accept: "text/event-stream" };

/** Opens a stream that follows the log, and leaves it. */
async function leave(gateway: Gateway, headers: Record<string, string>): Promise<void> {
  const reader = readerOf(await call(gateway, "/Data?follow=true", { headers }));
  await reader.read();
  await reader.cancel();
}

const ways: readonly (readonly [string, (gateway: Gateway) => Promise<unknown>])[] = [
  ["is complete", async (gateway) => (await call(gateway, "/Data", { headers: ndjson })).text()],
  [
    "has reached its limit",
    async (gateway) =>
      (await call(gateway, "/Data?limit=1&follow=true", { headers: ndjson })).text(),
  ],
  ["has lost its reader", async (gateway) => leave(gateway, ndjson)],
  ["has lost its event source", async (gateway) => leave(gateway, events)],
  [
    "can't be read",
    async (gateway) => {
      gateway.node.trim(1);
      await call(gateway, "/Data?from=0", { headers: ndjson });
      gateway.node.trim(0);
    },
  ],
  [
    "was requested only for its headers",
    async (gateway) => call(gateway, "/Data?follow=true", { headers: ndjson, method: "HEAD" }),
  ],
];

test.each(ways)("a stream that %s gives back its place", async (_, use) => {
  const gateway = await startGateway({ streamsMax: 1 });
  gateway.node.add({ value: Buffer.from("x") }, { value: Buffer.from("y") });
  for (let time = 0; time < 3; time += 1) {
    await use(gateway);
    await eventually(() => gateway.node.openStreams === 0, "the stream has ended");
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect((await call(gateway, "/Data", { headers: ndjson })).status).toBe(200);
});
