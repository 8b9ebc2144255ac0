/** What a client does if the cluster may have forgotten one of its producers. */
import { expect, test } from "vitest";

import { turns } from "../manual-clock.ts";
import { refusal } from "./fake-cluster.ts";
import { ManualNodes, watch } from "./manual-nodes.ts";

function forgottenAt(position: number) {
  return refusal("sequence-too-old", { outcome: "unknown", fields: { position } });
}

test("every append has a position, and an id that the client makes up starts with ~", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  watch(client.produce("a"));
  watch(client.producer({ id: "till", sequence: 1 }).produce("b"));
  await turns();
  expect(nodes.appends.requests).toMatchObject([
    { producerId: expect.stringMatching(/^~/), since: 0 },
    { producerId: "till", since: 0 },
  ]);
});

test("a first try is repeated with a new sequence and the position, which all producers use", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  const call = watch(client.produce("a"));
  await turns();
  await nodes.appends.refuse(forgottenAt(70));
  await nodes.appends.apply(9);
  watch(client.producer().produce("b"));
  await nodes.clock.advance(1);
  expect(call.end).toMatchObject({ offset: 9 });
  expect(nodes.appends.requests).toMatchObject([
    { sequence: 0, since: 0 },
    { sequence: 1, since: 70 },
    { sequence: 0, since: 70 },
  ]);
});

test("an append that may have been applied keeps its position, and ends as unknown", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  const call = watch(client.produce("a"));
  await turns();
  watch(client.producer().produce("b"));
  await nodes.clock.advance(1);
  await nodes.appends.refuse(forgottenAt(70));
  await nodes.appends.apply(0);
  await nodes.appends.end("broken");
  expect(nodes.appends.requests).toMatchObject([{ sequence: 0, since: 0 }]);
  await nodes.appends.refuse(forgottenAt(80));
  expect(call.end).toMatchObject({ code: "outcome-unknown", outcome: "unknown", retryable: false });
  expect(nodes.appends.requests).toHaveLength(1);
});

test("such an append isn't renumbered after a later one has brought the producer back", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client({ appendsInFlightMax: 2, batchRecordsMax: 1 });
  // Only calls that aren't ordered overtake each other. These two get the same of 16 producers.
  const first = watch(client.produce("a", { w: 2 }));
  for (let nth = 1; nth < 16; nth += 1) watch(client.produce("other", { w: 2 }));
  const second = watch(client.produce("b", { w: 2 }));
  await turns();
  const { appends } = nodes;
  const texts = appends.texts.flat();
  for (const { id } of appends.requests.filter((_, nth) => texts[nth] === "other"))
    await appends.apply(9, { id });
  await appends.refuse(forgottenAt(70), texts.indexOf("b"));
  await appends.apply(1);
  await appends.end("broken");
  await nodes.appends.refuse(refusal("sequence-too-old"));
  expect([first.end, second.end]).toMatchObject([{ outcome: "unknown" }, { offset: 1 }]);
  expect(nodes.appends.texts).toEqual([["a"]]);
});

test("the position of one cluster isn't sent to another", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  watch(client.produce("a"));
  await turns();
  await nodes.appends.refuse(forgottenAt(70));
  await nodes.appends.apply(0);
  const status = { ...nodes.status(), clusterId: "another" };
  nodes.calls = () => ({ status: async () => Promise.resolve(status) });
  await client.status();
  watch(client.produce("b"));
  await turns();
  expect(nodes.appends.requests.at(-1)).toMatchObject({ since: 0 });
});

test.each([
  ["a producer with an id", { id: "till" }, { sequence: 4 }],
  ["an idempotency key", {}, { idempotencyKey: "k" }],
])("an append with %s is never sent anew once it may be forgotten", async (_, own, options) => {
  const nodes = new ManualNodes();
  const producer = nodes.client().producer(own);
  const call = watch(producer.produce("a", options));
  await turns();
  await nodes.appends.refuse(forgottenAt(70));
  const [first, second] = nodes.appends.requests;
  expect([first?.since, second?.since, second?.sequence]).toEqual([0, 70, first?.sequence]);
  await nodes.appends.end("broken");
  await nodes.appends.refuse(forgottenAt(80));
  const repeat = watch(producer.produce("a", options));
  await turns();
  await nodes.appends.refuse(forgottenAt(80));
  expect([call.end, repeat.end]).toMatchObject([{ outcome: "unknown" }, { outcome: "unknown" }]);
  expect(nodes.appends.requests.map(({ since }) => since)).toEqual([70, 70]);
});

test("a producer's own timeout for a request is sent, and so is an append over 4 MiB", async () => {
  const nodes = new ManualNodes();
  watch(
    nodes
      .client()
      .producer({ requestTimeoutMs: 700 })
      .produce(new Uint8Array(5 << 20)),
  );
  await turns();
  expect(nodes.appends.requests.map(({ timeoutMs }) => timeoutMs)).toEqual([700]);
});
