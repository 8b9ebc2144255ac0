/** Atomic appends of one turn that share an append, in a simulated cluster. */
import { expect, onTestFinished, test, vi } from "vitest";

import type { AtomicOptions } from "../../../../../src/client/client.ts";
import { ProglogError } from "../../../../../src/common/errors.ts";
import { TestCluster } from "../../../../../src/testing/index.ts";
import { all } from "../../queues/cluster.ts";
import { coreOf } from "../../../service/cleaning/world.ts";

async function start(nodes = 1, traceparent = (): string | undefined => undefined) {
  const cluster = await TestCluster.start({ nodes, seed: 1 });
  onTestFinished(async () => cluster.close());
  cluster.network({ delayMs: [1, 1] });
  const client = cluster.client({ traceparent });
  const logs = ["a", "b"].map((name) => client.log(name, { create: true }));
  const send = async (text: string, options: AtomicOptions = {}) =>
    client.produceAtomic(
      logs.map((log) => ({ log, records: [text] })),
      options,
    );
  await send("0");
  const { atomic } = coreOf(cluster.leader()).logs;
  const produce = atomic.produce.bind(atomic);
  const requests = vi.spyOn(atomic, "produce");
  const counts = () => requests.mock.calls.map(([{ parts }]) => parts[0]?.count);
  const texts = async () =>
    (await all(client.log("b").consume())).map((record) => record.text()).join("");
  return { cluster, client, send, produce, requests, counts, texts };
}

test("calls share appends of up to 1000 records, and flush() waits for them", async () => {
  const { client, send, counts } = await start();
  const calls = Array.from({ length: 600 }, async () => send("x"));
  await client.flush();
  expect(counts()).toHaveLength(2);
  const offsets = (await Promise.all(calls)).map(({ results }) => results[1]?.offset);
  expect(offsets).toEqual(calls.map((_, nth) => nth + 1));
});

test("a call that can't share an append doesn't overtake earlier ones", async () => {
  const { send, counts, texts } = await start();
  const keyed = async (text: string) => send(text, { idempotencyKey: text });
  await Promise.all([send("1"), send("2"), keyed("3"), send("4"), keyed("5"), send("6")]);
  expect([counts(), await texts()]).toEqual([[2, 1, 1, 1, 1], "0123456"]);
});

test("traced calls keep their own requests", async () => {
  const { send, counts } = await start(1, () => `00-${"1".repeat(32)}-${"2".repeat(16)}-01`);
  await Promise.all([send("1"), send("2")]);
  expect(counts()).toEqual([1, 1]);
});

test("a call that is aborted within its turn is left out", async () => {
  const { send, texts } = await start();
  const stop = new AbortController();
  const calls = Promise.allSettled([send("1"), send("2", { signal: stop.signal }), send("3")]);
  stop.abort();
  expect(await calls).toMatchObject([
    { status: "fulfilled" },
    { reason: { outcome: "not_applied" } },
    { status: "fulfilled" },
  ]);
  expect(await texts()).toBe("013");
});

test("a lost answer doubles nothing", async () => {
  const { send, produce, requests, counts, texts } = await start();
  requests.mockImplementationOnce(async (...asked) => {
    await produce(...asked);
    throw new ProglogError("outcome-unknown", "The answer is lost.");
  });
  const receipts = await Promise.all([send("1"), send("2")]);
  expect(receipts.map(({ duplicate }) => duplicate)).toEqual([false, false]);
  expect([counts(), await texts()]).toEqual([[2, 2], "012"]);
});

test("each call ends by its own timeout, with the outcome of the shared append", async () => {
  const { cluster, send, texts } = await start(3);
  const followers = cluster.followers();
  for (const node of followers) node.crash();
  const [short, long] = [send("1", { timeoutMs: 100 }), send("2", { timeoutMs: 60_000 })];
  await expect(short).rejects.toMatchObject({ outcome: "unknown" });
  for (const node of followers) await node.restart();
  await long;
  expect(await texts()).toMatch(/^01?2$/);
});

test("a shared append is retried only while one of its calls waits", async () => {
  const { cluster, send, requests } = await start();
  requests.mockReturnValue(new Promise(() => undefined));
  const stop = new AbortController();
  const calls = Promise.allSettled(
    ["1", "2"].map(async (text) => send(text, { signal: stop.signal })),
  );
  await cluster.until(() => requests.mock.calls.length > 0);
  stop.abort();
  await calls;
  const { length } = requests.mock.calls;
  await cluster.advance(5000);
  expect(requests).toHaveBeenCalledTimes(length);
});

test("a call to a deleted log fails alone, even after a try without an answer", async () => {
  const { cluster, client, send, texts } = await start(3);
  const gone = client.log("gone", { create: true });
  await gone.produce("x");
  await cluster.client().deleteLog("gone");
  cluster.leader()?.pause();
  const doomed = async () => client.produceAtomic([{ log: gone, records: ["x"] }]);
  expect(await Promise.allSettled([doomed(), send("1")])).toMatchObject([
    { reason: { code: "unknown-log", outcome: "not_applied" } },
    { status: "fulfilled" },
  ]);
  expect(await texts()).toBe("01");
});

test("calls aren't sent again if their shared append may have been applied", async () => {
  const { send, produce, requests, texts } = await start();
  requests
    .mockImplementationOnce(async (...asked) => {
      await produce(...asked);
      throw new ProglogError("outcome-unknown", "The answer is lost.");
    })
    .mockRejectedValueOnce(new ProglogError("permission-denied", "The token has changed."));
  const reason = { outcome: "unknown", message: expect.stringContaining("The token has changed.") };
  expect(await Promise.allSettled([send("1"), send("2")])).toMatchObject([{ reason }, { reason }]);
  expect(await texts()).toBe("012");
});

test("after a refusal of the shared append, each call has the outcome of its own tries", async () => {
  const { send, requests } = await start();
  requests
    .mockRejectedValueOnce(new ProglogError("overloaded", "The node is busy."))
    .mockReturnValue(new Promise(() => undefined));
  const calls = ["1", "2"].map(async (text) => send(text, { timeoutMs: 500 }));
  const reason = { outcome: "unknown" };
  expect(await Promise.allSettled(calls)).toMatchObject([{ reason }, { reason }]);
});

test("a shared append has at most 100 logs", async () => {
  const { client, requests } = await start();
  const logs = Array.from({ length: 102 }, (_, nth) => client.log(`l${nth}`, { create: true }));
  await Promise.all(logs.map(async (log) => log.produce("x")));
  await Promise.all(logs.map(async (log) => client.produceAtomic([{ log, records: ["x"] }])));
  expect(requests.mock.calls.map(([{ parts }]) => parts.length)).toEqual([100, 2]);
});

test("a single call is retried without being fenced", async () => {
  const { send, requests } = await start();
  const lost = new ProglogError("outcome-unknown", "The answer is lost.");
  requests.mockRejectedValueOnce(lost).mockRejectedValueOnce(lost);
  await send("1");
  expect(requests.mock.calls.map(([{ sequence }]) => sequence)).toEqual([1, 1, 1]);
});

test("a burst has few bytes in flight, so that its tries don't time out on a slow link", async () => {
  const { cluster, send, requests, counts } = await start();
  requests.mockReturnValue(new Promise(() => undefined));
  const stop = new AbortController();
  const calls = Promise.allSettled(
    Array.from({ length: 1000 }, async () => send("x".repeat(1000), { signal: stop.signal })),
  );
  await cluster.advance(500);
  expect(counts()).toHaveLength(1);
  stop.abort();
  await calls;
});
