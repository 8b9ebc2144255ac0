/** What appends share before they are sent: the id of their log, and the cluster's position. */
import { expect, test } from "vitest";

import { KnownPosition } from "../../../../src/client/core/servers/known-position.ts";
import { manualHttp, watch } from "../fetch/manual-http.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualClock } from "../manual-clock.ts";

test("the first appends to a log share one lookup", async () => {
  const { client, next, requests } = manualHttp();
  const log = client.log("orders");
  watch(log.produce("x"));
  for (let nth = 0; nth < 20; nth += 1)
    watch(client.produceAtomic([{ log, records: ["x"], expectedOffset: nth }]));
  await (await next()).findLog(1);
  expect(requests.filter(({ line }) => line.includes("GET"))).toHaveLength(1);
  expect(requests).toHaveLength(22);
});

test("appends share the refusal of a lookup only if it began after them", async () => {
  const { client, next } = manualHttp();
  const send = () => watch(client.produceAtomic([{ log: client.log("orders"), records: ["x"] }]));
  const calls = [send()];
  const first = await next();
  calls.push(send(), send());
  await first.refuse("permission-denied");
  expect(calls.map(({ isDone }) => isDone)).toEqual([true, false, false]);
  await (await next()).refuse("permission-denied");
  expect(calls.map(({ isDone }) => isDone)).toEqual([true, true, true]);
});

test("a position counts only for the cluster that has told it", () => {
  let id = "old";
  const parts = { clock: new ManualClock(), servers: () => [], ask: async () => undefined };
  const position = new KnownPosition({ ...parts, clusterId: () => id });
  position.hear("old", 70);
  position.hear("old", 60);
  position.hear("new", 900);
  expect(position.value).toBe(70);
  id = "new";
  position.hearRefusal("old", refusal("sequence-too-old", { fields: { position: 80 } }));
  expect(position.value).toBe(0);
  position.hear("new", 5);
  expect(position.value).toBe(5);
});
