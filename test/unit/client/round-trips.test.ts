/**
 * Counts the round trips of each ordinary call in simulated time, with a client that has default
 * options. The table in docs/internals/performance.md must show the same numbers.
 */
import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import type { Client } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";

/** So long that the disks don't matter. */
const roundTripMs = 40;

function open(client: Client) {
  const create = { keys: true };
  const log = client.log("orders", { create });
  const results = client.log("results", { create });
  return { client, log, queue: client.log("jobs", { create }).queue("workers", { results }) };
}

type Stage = ReturnType<typeof open> & { readonly cluster: TestCluster };
type Call = () => Promise<unknown>;

function transaction({ client, log }: Stage, keys: readonly string[]): Call {
  return async () =>
    client.transaction(async (tx) => {
      await Promise.all(keys.map(async (key) => tx.last(log, key)));
      tx.produce(log, "x", { key: "a" });
    });
}

function jobWithResult({ cluster, queue }: Stage, options: { key?: string }): Call {
  open(cluster.client()).queue.work(() => "answer");
  return async () => {
    const { offset } = await queue.add("x", options);
    const { record } = await queue.result(offset, { waitMs: 10_000 });
    expect(record?.text()).toBe("answer");
  };
}

function jobUntilHandler({ cluster, queue }: Stage): Call {
  let lastOffset = -1;
  open(cluster.client()).queue.work((job) => void (lastOffset = job.offset));
  return async () => {
    const { offset } = await queue.add("x");
    await cluster.until(() => lastOffset === offset);
  };
}

function appendUntilConsumer({ cluster, log }: Stage): Call {
  const records = open(cluster.client()).log.consume({ from: 1, follow: true });
  return async () => Promise.all([records.next(), log.produce("x")]);
}

/** Each row has its name in the document, its round trips, and a function that prepares the call. */
const rows: [string, number, (stage: Stage) => Call][] = [
  ["`produce()`", 2, (at) => async () => at.log.produce("x")],
  ["`read(offset)`", 1, (at) => async () => at.log.read(0)],
  ["`last()`", 2, (at) => async () => at.log.stream("a").last()],
  ["`listKeys()`", 2, (at) => async () => at.log.listKeys()],
  ["`history()`", 2, (at) => async () => at.log.stream("a").history()],
  ["`update()`", 4, (at) => async () => at.log.stream("a").update(() => "x")],
  ["a transaction with one read", 4, (at) => transaction(at, ["a"])],
  ["a transaction with three reads at once", 4, (at) => transaction(at, ["a", "b", "c"])],
  ["`produce()` until a consumer has the record", 2.5, appendUntilConsumer],
  ["`add()`", 2, (at) => async () => at.queue.add("x")],
  ["`add()` until the handler starts", 3, jobUntilHandler],
  ["`add()` and `result()`", 8, (at) => jobWithResult(at, {})],
  ["`add()` with a key, and `result()`", 9, (at) => jobWithResult(at, { key: "a" })],
  [
    "a new client's first `produce()`",
    6,
    (at) => async () => open(at.cluster.client()).log.produce("x"),
  ],
  ["a new client's first `add()`", 7, (at) => async () => open(at.cluster.client()).queue.add("x")],
];

/** The median of five calls after a first one, to the nearest half. */
async function roundTripsOf(prepare: (stage: Stage) => Call): Promise<number | undefined> {
  return TestCluster.run({ nodes: 3, seed: 1, diskLatencyMs: 0 }, async (cluster) => {
    const stage = { cluster, ...open(cluster.client()) };
    await stage.log.produce("first", { key: "a" });
    const call = prepare(stage);
    await call();
    const counts: number[] = [];
    while (counts.length < 5) {
      // Repeating this keeps the cluster from resting, which would slow down its ticks.
      cluster.network({ delayMs: [roundTripMs / 2, roundTripMs / 2] });
      await cluster.advance(200 + 13 * counts.length);
      const startMs = cluster.nowMs;
      await call();
      counts.push(Math.round((2 * (cluster.nowMs - startMs)) / roundTripMs) / 2);
    }
    return counts.sort((a, b) => a - b)[2];
  });
}

test.each(rows)("%s takes %d round trips", async (_, count, prepare) => {
  expect(await roundTripsOf(prepare)).toBe(count);
});

test("a new client that knows only a follower waits for it to ask the leader", async () => {
  const count = await roundTripsOf(({ cluster }) => async () => {
    const servers = cluster.followers().map(({ rpcAddr }) => rpcAddr);
    return open(cluster.client({ servers: servers.slice(0, 1) })).log.produce("x");
  });
  expect(count).toBe(7);
});

test("the document has the same table", () => {
  const page = readFileSync("docs/internals/performance.md", "utf8");
  const section = page.split("\n## ").find((text) => text.startsWith("Round trips")) ?? "";
  const shown = [...section.matchAll(/^\| (.+?) +\| +([\d.]+) \|/gm)];
  expect(shown.map(([, name, count]) => [name, Number(count)])).toEqual(
    rows.map(([name, count]) => [name, count]),
  );
});
