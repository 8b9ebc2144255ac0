/** A call that has ended with an unknown outcome is never applied after later plain calls. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import type { Client } from "../../../../src/index.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";
import { all } from "../queues/cluster.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "./fixture.ts";

const lastSequence = Number.MAX_SAFE_INTEGER;

function mixed(log: Pick<Client, "produce">, name: string, signal?: AbortSignal) {
  return [{}, { idempotencyKey: name }, {}].map(async (own, nth) =>
    log.produce(`${name}${nth}`, { ...own, ...(signal && { signal }) }),
  );
}

/** Gives up a series, and makes a later call. */
async function afterSeries(outcome: (sequence: number) => "never" | "unknown") {
  const nodes = new ManualNodes();
  const stop = new AbortController();
  const ids: unknown[] = [];
  nodes.calls = () => ({
    outcome: async ({ producer }) => ({ type: outcome(producer.sequence) }),
    async produceSeries({ appends }) {
      ids.push(appends[2]?.producerId);
      stop.abort();
      return [];
    },
  });
  const client = nodes.client({ deliveryTimeoutMs: 3_600_000 });
  await Promise.all([endsOf(mixed(client, "a", stop.signal)), turns()]);
  const later = watch(client.produce("later"));
  await turns();
  const sent = (): string => nodes.appendStreams.flatMap(({ texts }) => texts).join();
  return { nodes, client, ids, later, sent };
}

test("later calls wait for as long as the cluster can't be asked", async () => {
  let isDown = true;
  const { nodes, sent } = await afterSeries(() => {
    if (isDown) throw refusal("no-leader");
    return "never";
  });
  await nodes.clock.advance(100_000);
  expect(sent()).toBe("");
  isDown = false;
  await nodes.clock.advance(3000);
  expect(sent()).toMatch(/^later/);
});

test("later calls fail if the question is refused", async () => {
  const { later, sent } = await afterSeries(() => {
    throw refusal("permission-denied");
  });
  expect(later.end).toMatchObject({ code: "permission-denied", outcome: "not_applied" });
  expect(sent()).toBe("");
});

test("an id that the cluster may have forgotten is used up, and replaced", async () => {
  const { nodes, client, ids } = await afterSeries((at) =>
    at < lastSequence ? "unknown" : "never",
  );
  await nodes.appends.apply(0);
  mixed(client, "b").forEach(watch);
  await turns();
  expect(new Set(ids).size).toBe(2);
});

test("the first plain part of a series shuts out an append that went alone", async () => {
  const nodes = new ManualNodes();
  const sizes: number[] = [];
  const receipt = { offset: 0, count: 1, timestampMs: 1, duplicate: false };
  nodes.calls = () => ({
    async produceSeries({ appends }) {
      sizes.push(appends.length);
      return appends.map(() => ({ outcome: "applied", ...receipt }));
    },
  });
  const client = nodes.client();
  watch(client.produce("early", { timeoutMs: 10 }));
  await turns();
  await nodes.clock.advance(20);
  await nodes.appends.end("broken");
  for (const nth of range(3)) {
    watch(client.produce("x", { idempotencyKey: nth }));
    watch(client.produce("x"));
  }
  await turns();
  await turns();
  expect(sizes).toEqual([2, 4]);
});

test("a cluster that forgets ids quickly keeps no later call waiting", async () => {
  const { cluster, client } = await simulated({ producers: { named: 8, clients: 8, keys: 8 } });
  for (const text of range(10)) await client.producer().produce(text);
  await client.produce("first");
  const leader = present(cluster.leader(), "there is a leader");
  cluster.partition([leader]);
  const ends = await endsOf(mixed(client, "a", cluster.timeoutSignal(50)));
  expect(ends).toEqual(Array(3).fill("outcome-unknown unknown"));
  await Promise.all(mixed(client, "b"));
  expect((await textsOf(client)).slice(10).join()).toBe("first,b0,b1,b2");
});

const http = withHttp();

/** Holds back the first request to a path, and gives up its calls. */
async function withLate(path: RegExp, outcome: (body: string) => Response | undefined) {
  const stop = new AbortController();
  let late: (() => Promise<unknown>) | undefined;
  const scene = await http(async (input, init) => {
    const url = input as string;
    if (url.includes("/outcome")) return outcome(init?.body as string) ?? fetch(input, init);
    if (late !== undefined || init?.method !== "POST" || !path.test(url)) return fetch(input, init);
    late = async () => fetch(input, { ...init, signal: null });
    stop.abort();
    throw new TypeError("fetch failed");
  });
  return { ...scene, signal: stop.signal, arrive: async () => late?.() };
}

const forgetful = (body: string): Response | undefined =>
  body.includes(String(lastSequence)) ? undefined : Response.json({ outcome: "unknown" });

test("a shared append is shut out even if its id may have been forgotten", async () => {
  const { client, log, source, signal, arrive } = await withLate(/\/appends$/, forgetful);
  await source.produceBatch(range(2));
  const records = await all(source.consume({ cursor: "pipe" }));
  await endsOf(
    records.map(async (after, nth) => (nth ? source : log).produce("early", { after, signal })),
  );
  await log.produce("later");
  await arrive();
  await client.produceAtomic([{ log, records: ["atomic"] }]);
  expect(await textsOf(log)).toEqual(["later", "atomic"]);
});

test("a producer goes on with a new id after its own was used up", async () => {
  const { log, signal, arrive } = await withLate(/\/series/, forgetful);
  await endsOf([
    log.produce("early", { signal }),
    log.produce("k", { idempotencyKey: "k" }),
    log.produce("later"),
  ]);
  await arrive();
  await Promise.all(mixed(log, "a"));
  expect((await textsOf(log)).join()).toBe("k,later,a0,a1,a2");
});

test("a plain call that went alone is shut out without a question", async () => {
  const denied = (): Response => new Response("", { status: 403 });
  const { log, signal, arrive, posts } = await withLate(/\/data/, denied);
  await endsOf([log.produce("early", { signal })]);
  await Promise.all([...mixed(log, "a"), ...mixed(log, "b")]);
  await arrive();
  expect((await textsOf(log)).join()).toBe("a0,a1,a2,b0,b1,b2");
  expect(posts.join()).toBe("data,data,series");
});

test("a shared append doesn't pass a plain call that may still arrive", async () => {
  const { log, source, signal, arrive } = await withLate(/\d\/data/, () => undefined);
  await source.produceBatch(range(2));
  const [first, second] = await all(source.consume({ cursor: "pipe" }));
  await endsOf([log.produce("early", { signal })]);
  await Promise.all([log.produce("later", { after: first }), second?.commit()]);
  await arrive();
  expect(await textsOf(log)).toEqual(["later"]);
});
