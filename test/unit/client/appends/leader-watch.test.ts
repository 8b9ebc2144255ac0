/** How `Client` notices a node that hangs, without giving a slow leader more work. */
import { expect, test } from "vitest";

import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { simulated } from "../pipelines/fixture.ts";

test("all waiting appends share local questions to followers, with growing pauses", async () => {
  const nodes = new ManualNodes();
  const client = nodes.client();
  for (let nth = 0; nth < 10; nth += 1) watch(client.producer().produce("x"));
  await nodes.clock.advance(1);
  const asked: string[] = [];
  nodes.calls = (address) => ({
    status: async ({ isLocal }) => {
      asked.push(`${address} ${isLocal}`);
      return nodes.status();
    },
  });
  await nodes.clock.advance(20_000);
  expect(new Set(asked)).toEqual(new Set(["b:1 true", "c:1 true"]));
  expect(asked.length).toBeLessThan(20);
  expect(nodes.appendStreams.map(({ requests }) => requests.length)).toEqual([10]);
});

test.each([
  ["an election", { term: 2, nodeCount: 1 }, 2],
  ["silence behind a load balancer", { term: 1, nodeCount: 2 }, 2],
  ["silence behind a tunnel", { term: 1, nodeCount: 1 }, 1],
])("through one address, %s with %j leads to %i streams", async (_, { term, nodeCount }, count) => {
  const nodes = new ManualNodes();
  let turn = 0;
  nodes.calls = () => ({
    status: async () => ({ ...nodes.status(), node: { id: `${turn++ % nodeCount}`, name: "" } }),
  });
  const client = nodes.client({ servers: ["front:1"], discovery: false });
  // This producer keeps the first stream open.
  watch(client.producer().produce("idle"));
  await nodes.clock.advance(1);
  await nodes.appends.apply(0);
  watch(client.produce("x"));
  await nodes.clock.advance(1);
  nodes.term = term;
  await nodes.clock.advance(4000);
  expect(nodes.appendStreams).toHaveLength(count);
  expect(nodes.appends.texts.flat().filter((text) => text === "x")).toHaveLength(1);
});

test("an atomic append leaves a leader that hangs before its try runs out of time", async () => {
  const { cluster, client } = await simulated();
  const send = async () => client.produceAtomic([{ log: client, records: ["x"] }]);
  await send();
  cluster.leader()?.pause();
  const startMs = cluster.nowMs;
  await send();
  expect(cluster.nowMs - startMs).toBeLessThan(3000);
});
