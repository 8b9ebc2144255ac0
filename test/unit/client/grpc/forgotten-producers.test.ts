/** What a client does if the cluster may have forgotten one of its producers. */
import { expect, test } from "vitest";

import { refusal } from "./fake-cluster.js";
import { turns } from "../hand-clock.js";
import { HandNodes, watch } from "./hand-nodes.js";

function forgottenAt(position: number) {
  return refusal("sequence-too-old", { outcome: "unknown", fields: { position } });
}

test("only an append with a made-up id has a position, and that id starts with ~", async () => {
  const nodes = new HandNodes();
  const client = nodes.client();
  watch(client.produce("a"));
  watch(client.producer({ id: "till", sequence: 1 }).produce("b"));
  await turns();
  expect(nodes.appends.requests).toMatchObject([
    { producerId: expect.stringMatching(/^~/), since: 0 },
    { producerId: "till", since: undefined },
  ]);
});

test("a first try is repeated with a new sequence and the position, which all producers use", async () => {
  const nodes = new HandNodes();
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
  const nodes = new HandNodes();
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
  const nodes = new HandNodes();
  const client = nodes.client({ appendsInFlightMax: 2, batchRecordsMax: 1 });
  const first = watch(client.produce("a"));
  const second = watch(client.produce("b"));
  await turns();
  await nodes.appends.refuse(forgottenAt(70));
  await nodes.appends.apply(1);
  await nodes.appends.end("broken");
  await nodes.appends.refuse(refusal("sequence-too-old"));
  expect([first.end, second.end]).toMatchObject([{ outcome: "unknown" }, { offset: 1 }]);
  expect(nodes.appends.texts).toEqual([["a"]]);
});

test("the position of one cluster isn't sent to another", async () => {
  const nodes = new HandNodes();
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
