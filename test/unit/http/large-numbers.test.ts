/** Offsets and sequences in requests to a log that has had trillions of records. */
import { expect, test } from "vitest";

import { call, post, startGateway } from "./harness.ts";
import type { Gateway } from "./harness.ts";

const large = Number.MAX_SAFE_INTEGER - 1;
const bytes = {
  method: "POST",
  headers: { "content-type": "application/octet-stream" },
  body: "x",
};
const ndjson = { accept: "application/x-ndjson" };
const events = { accept: "text/event-stream", "last-event-id": String(large - 1) };

type Ask = (gateway: Gateway) => Promise<Response>;

const requests: readonly (readonly [string, number, Ask])[] = [
  ["offset", 404, async (gateway) => call(gateway, `/Data?offset=${String(large)}`)],
  ["from", 200, async (gateway) => call(gateway, `/Data?from=${String(large)}&limit=1`)],
  ["from=-n", 200, async (gateway) => call(gateway, `/Data?from=-${String(large)}&limit=1`)],
  [
    "limit",
    200,
    async (gateway) => call(gateway, `/Data?limit=${String(large)}`, { headers: ndjson }),
  ],
  [
    "Last-Event-ID",
    200,
    async (gateway) => call(gateway, "/Data?follow=false", { headers: events }),
  ],
  [
    "expectedOffset",
    412,
    async (gateway) => post(gateway, { message: "x", expectedOffset: large }),
  ],
  [
    "sequence",
    201,
    async (gateway) => post(gateway, { message: "x", producerId: "p", sequence: large }),
  ],
  [
    "expectedOffset of bytes",
    412,
    async (gateway) => call(gateway, `/Data?expectedOffset=${String(large)}`, bytes),
  ],
  [
    "sequence of bytes",
    201,
    async (gateway) => call(gateway, `/Data?producerId=q&sequence=${String(large)}`, bytes),
  ],
];

test("requests with large offsets and sequences are valid", async () => {
  const gateway = await startGateway();
  gateway.node.add({ value: Buffer.from("x") });
  const statuses: (readonly [string, number])[] = [];
  for (const [name, , ask] of requests) {
    const response = await ask(gateway);
    await response.text();
    statuses.push([name, response.status]);
  }
  expect(statuses).toEqual(requests.map(([name, status]) => [name, status]));
});
