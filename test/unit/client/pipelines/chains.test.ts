/** Several appends are in flight, and keep their order. */
import { expect, test } from "vitest";

import { Producers } from "../../../../src/state-machine/producers.ts";
import {
  decodeBatchRequest,
  decodeBatchResponse,
  encodeBatchRequest,
  encodeBatchResponse,
} from "../../../../src/wire/log-codec.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";
import { range, simulated, textsOf } from "./fixture.ts";

async function chained(count: number, batchRecordsMax = 1) {
  const nodes = new ManualNodes();
  const client = nodes.client({ batchRecordsMax });
  await nodes.allowChains(client);
  const calls = range(count).map((text) => watch(client.produce(text)));
  await turns();
  /** Each try as its records, its sequence, and a plus if it's chained. */
  const sent = (): string =>
    nodes.appends.requests
      .map(({ sequence, isChained }, nth) =>
        [nodes.appends.texts[nth], "@", sequence, isChained === true ? "+" : ""].join(""),
      )
      .join(" ");
  return { nodes, client, calls, sent };
}

test("at most five appends are under way, and at most four follow one without an answer", async () => {
  const { nodes, sent } = await chained(8);
  const [first, ...later] = nodes.appends.requests;
  for (const { id } of later) await nodes.appends.apply(0, { id, canChain: true });
  expect(sent()).toBe("0@1 1@2+ 2@3+ 3@4+ 4@5+");
  await nodes.appends.apply(0, { id: first?.id, canChain: true });
  expect(sent()).toMatch(/ 5@6 6@7\+ 7@8\+$/);
});

test.each([
  [31, true],
  [32, false],
])("beside %i other busy producers, appends are chained: %s", async (count, isChained) => {
  const nodes = new ManualNodes();
  const client = nodes.client({ batchRecordsMax: 1 });
  await nodes.allowChains(client);
  for (const text of range(count)) watch(client.producer().produce(text));
  await turns();
  for (const text of ["a", "b"]) watch(client.produce(text));
  await turns();
  expect(nodes.appends.texts.flat()).toContain("a");
  expect(nodes.appends.texts.flat().includes("b")).toBe(isChained);
});

test("on a new stream, appends keep their sequences, and go alone until a node allows more", async () => {
  const { nodes, sent } = await chained(8);
  await nodes.appends.end("broken");
  expect(sent()).toBe("0@1");
  for (const offset of range(6)) await nodes.appends.apply(Number(offset));
  expect(sent()).toBe("0@1 1@2 2@3 3@4 4@5 5@6 6@7");
});

test("the calls of a refused append go one by one, before those that were chained to it", async () => {
  const { nodes, calls } = await chained(4, 2);
  await nodes.appends.refuse(refusal("record-too-large"), 0);
  await nodes.appends.refuse(refusal("sequence-too-old"), 1);
  await nodes.appends.refuse(refusal("record-too-large"));
  for (const offset of [1, 2]) await nodes.appends.apply(offset);
  expect(nodes.appends.texts.join(" ")).toBe("0,1 2,3 0 1 2,3");
  expect(calls.map(({ end }) => end)).toMatchObject([
    { outcome: "not_applied" },
    { offset: 1 },
    { offset: 2 },
    { offset: 3 },
  ]);
});

test("a refused append gives up its sequence, so that a late chained one can't follow it", async () => {
  const { nodes, sent } = await chained(2);
  await nodes.appends.refuse(refusal("overloaded"), 0);
  await nodes.clock.advance(300);
  await nodes.appends.apply(1);
  expect(sent()).toBe("0@1 1@2+ 0@3 1@4");
});

test("a call that was chained to a refused append is known not to be applied", async () => {
  const { nodes, client, calls } = await chained(2);
  await nodes.appends.refuse(refusal("overloaded"), 0);
  await client.close();
  await turns();
  expect(calls[1]?.end).toMatchObject({ outcome: "not_applied" });
});

test.each([true, false])(
  "chained appends take less than half the time (at the leader: %s)",
  async (isAtLeader) => {
    const { cluster, client: admin } = await simulated();
    await admin.produce("first");
    const nodes = cluster.nodes.filter((node) => (node === cluster.leader()) === isAtLeader);
    const servers = nodes.map(({ name }) => `${name}:8400`);
    const measure = async (appendsInFlightMax: number): Promise<number> => {
      const options = { servers, discovery: false, batchRecordsMax: 1, appendsInFlightMax };
      const client = cluster.client(options);
      const startMs = cluster.nowMs;
      await Promise.all(range(40).map(async (text) => client.produce(text)));
      return cluster.nowMs - startMs;
    };
    const oneByOneMs = await measure(1);
    expect(await measure(5)).toBeLessThan(oneByOneMs / 2);
    expect(await textsOf(admin)).toEqual(["first", ...range(40), ...range(40)]);
  },
);

test("the codec tells a question from a chained append", () => {
  for (const isChained of [undefined, false, true]) {
    const request = { id: 1, records: Buffer.from("x"), count: 1, timeoutMs: 1, isChained };
    expect(decodeBatchRequest(encodeBatchRequest(request))).toEqual(request);
  }
  const answer = { id: 1, offset: 2, count: 1, timestampMs: 3, canChain: true } as const;
  expect(decodeBatchResponse(encodeBatchResponse(answer))).toEqual(answer);
});

test("no append is chained to a sequence that was used up without records", () => {
  const producers = new Producers([], { now: () => 0 });
  const leavesGap = [0, 1].map((count) => {
    producers.note("p/a", { sequence: count, offset: 0, count, timestampMs: 1 });
    return producers.leavesGap({ id: "p/a", sequence: count + 1, isChained: true }, () => false);
  });
  expect(leavesGap).toEqual([true, false]);
});
