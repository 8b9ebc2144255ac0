/** `batches()` yields the records of `consume()` in batches, and reading ahead skips none. */
import { describe, expect, test } from "vitest";

import { ManualNodes, watch } from "../grpc/manual-nodes.ts";
import { turns } from "../manual-clock.ts";
import { all } from "../queues/cluster.ts";
import { range, simulated, withHttp } from "./fixture.ts";

async function overGrpc() {
  const scene = await simulated();
  return { ...scene, log: scene.client.log("orders", { create: { keys: true } }) };
}

const offsetsOf = (list: readonly { offset: number }[]): string =>
  list.map(({ offset }) => offset).join("");

describe.each([
  ["gRPC", overGrpc],
  ["HTTP", withHttp()],
])("%s", (_, start) => {
  test("holds its claim during the last list, and goes on after the last commit", async () => {
    const { log } = await start();
    await log.produceBatch(range(9));
    const options = { cursor: "export", exclusive: true, holder: "me", max: 3, waitMs: 60_000 };
    const seen: string[] = [];
    for await (const records of log.batches({ ...options, limit: 5 })) {
      seen.push(offsetsOf(records));
      await records.at(-1)?.commit();
      expect(await log.cursor("export")).toMatchObject({ holder: "me" });
    }
    seen.push(...(await all(log.batches(options))).map(offsetsOf));
    expect(seen).toEqual(["012", "34", "567", "8"]);
  });

  test("ends a list at 4 MiB", async () => {
    const { log } = await start();
    await Promise.all(range(6).map(async () => log.produce("x".repeat(900_000))));
    expect((await all(log.batches({ waitMs: 60_000 }))).map(offsetsOf)).toEqual(["01234", "5"]);
  });

  test("a filter's cursor never passes a record that was only read ahead", async () => {
    const { log } = await start();
    await log.produceBatch([..."abab"].map((key) => ({ key, value: key })));
    for await (const [record] of log.batches({ cursor: "a", key: "a", max: 1, follow: true })) {
      await record?.commit();
      break;
    }
    expect((await all(log.batches({ cursor: "a", key: "a" }))).map(offsetsOf)).toEqual(["2"]);
  });

  test("refuses wrong options, and yields nothing after an abort", async () => {
    const { log } = await start();
    await log.produceBatch(range(3));
    for (const wrong of [{ max: 0 }, { waitMs: -1 }, { max: 1, size: 1 }])
      await expect(log.batches(wrong).next()).rejects.toMatchObject({ code: "invalid-request" });
    const stop = new AbortController();
    const loop = log.batches({ max: 1, signal: stop.signal });
    await loop.next();
    stop.abort(new Error("stop"));
    await expect(loop.next()).rejects.toThrow("stop");
  });
});

test.each([
  [0, "01"],
  [1000, "012"],
])("with follow and a waitMs of %i, the first list has %s", async (waitMs, offsets) => {
  const { log, cluster } = await overGrpc();
  await log.produceBatch(range(2));
  const loop = log.batches({ follow: true, waitMs });
  const first = loop.next();
  await cluster.advance(200);
  await log.produce("2");
  expect(offsetsOf((await first).value ?? [])).toBe(offsets);
  await Promise.all([loop.next(), loop.return()]);
});

test("the program hears of an invalid value only after it has handled earlier ones", async () => {
  const { log, client, cluster } = await overGrpc();
  await log.produceBatch(["0", "1", "{", "3"]);
  const typed = client.log("orders", { json: true });
  const seen: unknown[] = [];
  for await (const records of typed.batches({ onInvalid: () => seen.push("invalid") })) {
    await cluster.advance(10);
    seen.push(records.map(({ data }) => data));
  }
  expect(seen).toEqual([[0, 1], "invalid", [3]]);
  const strict = typed.batches();
  expect((await strict.next()).value).toHaveLength(2);
  await expect(strict.next()).rejects.toMatchObject({ code: "invalid-value" });
});

test("a projection from batches keeps a state for each of 256 keys in a few commits", async () => {
  const { log, client, cluster } = await overGrpc();
  const totals = client.log("totals", { create: { keys: true } });
  await log.produceBatch(range(256));
  await totals.produce("first");
  const startMs = cluster.nowMs;
  for await (const records of log.batches({ cursor: "totals" })) {
    const keys = records.map((record) => record.text());
    const states = await Promise.all(keys.map(async (key) => totals.stream(key).last()));
    const ifUnchanged = Object.fromEntries(
      keys.map((key, nth) => [key, states[nth]?.offset ?? null]),
    );
    const part = { log: totals, records: keys.map((key) => ({ key, value: "1" })), ifUnchanged };
    await client.produceAtomic([part], { after: records.at(-1) });
  }
  const projectionMs = cluster.nowMs - startMs;
  await totals.produce("last");
  expect(projectionMs / (cluster.nowMs - startMs - projectionMs)).toBeLessThanOrEqual(20);
  expect(await totals.endOffset()).toBe(258);
});

test("the time that the program spends on a list doesn't count towards timeoutMs", async () => {
  const nodes = new ManualNodes();
  const loop = nodes.client().batches({ from: 0, max: 1, timeoutMs: 100 });
  watch(loop.next());
  await turns();
  await nodes.reads.give(0, ["0"]);
  await nodes.clock.advance(200);
  const second = watch(loop.next());
  await nodes.reads.give(1, ["1"]);
  expect(second.end).toMatchObject({ value: [{ offset: 1 }] });
});
