/** What a transaction promises, with both clients. */
import { describe, expect, test, vi } from "vitest";
import { z } from "zod";

import type { Transaction } from "../../../../src/index.ts";
import { refusedWith } from "../../../support/refused.ts";
import { endsOf, range, simulated, textsOf, withHttp } from "../pipelines/fixture.ts";
import { all, fail } from "../queues/cluster.ts";

const overHttp = withHttp();
const key = "k";
let count = 0;

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  async function start() {
    const { client } = await (kind === "Client" ? simulated() : overHttp());
    const name = `a-${(count += 1)}`;
    const open = (one: string) => client.log(one, { create: { keys: true } });
    const numbers = client.log(name, { schema: z.number() });
    const source = client.log(`source-${count}`, { create: true });
    return { client, name, numbers, source, a: open(name), b: open(`b-${count}`) };
  }

  test("commits copies of its writes in order, through any handles of a log", async () => {
    const { client, a, numbers, source } = await start();
    const queue = source.queue("q", { from: "latest", priorities: true });
    const [bytes, headers, data] = [Buffer.from("x"), { h: "1" }, { id: 1 }];
    const value = await client.transaction(async (tx) => {
      expect(await tx.read(a, "__proto__")).toEqual({ records: [], lastOffset: null });
      tx.produce(numbers, (await tx.last(numbers, key))?.data ?? 1, { key });
      tx.produce(a, bytes, { headers });
      tx.produce(numbers, 2);
      tx.add(queue, data, { delayMs: 600_000 });
      tx.add(queue, "now", { priority: "high" });
      [bytes[0], headers.h, data.id] = [0, "2", 2];
      return "value";
    });
    expect(value).toBe("value");
    expect(await textsOf(a)).toEqual(["1", "x", "2"]);
    expect((await a.read(1)).headers).toEqual({ h: "1" });
    expect(await textsOf(source)).toEqual(['{"id":1}', "now"]);
    expect(await queue.job(0)).toMatchObject({ state: "delayed" });
    expect((await source.read(1)).headers).toEqual({ "proglog-priority": "high" });
  });

  test("runs again if a long key without records gets one", async () => {
    const { client, a, b } = await start();
    const long = "k".repeat(9000);
    await client.transaction(async (tx) => {
      const last = await tx.last(a, long);
      if (last === undefined) await a.produce("new", { key: long });
      tx.produce(b, last?.text() ?? "none");
    });
    expect(await textsOf(b)).toEqual(["new"]);
  });

  test.each([String, fail])("passes on only a consistent result, case %#", async (end) => {
    const { client, a, b } = await start();
    const records = [{ key, value: "1" }];
    const result = client.transaction(async (tx) => {
      const first = await tx.last(a, key);
      if (!first) await client.produceAtomic([a, b].map((log) => ({ log, records })));
      return end([first?.text(), (await tx.last(b, key))?.text()].join());
    });
    expect(await result.catch(String)).toMatch(/1,1$/);
  });

  test("notices a key that was written and erased between two reads", async () => {
    const { client, a } = await start();
    let runs = 0;
    await client.transaction(async (tx) => {
      expect(await tx.last(a, key)).toBeUndefined();
      if ((runs += 1) === 1) await a.produce("gone", { key }).then(async () => a.erase(key));
      await tx.last(a, key);
      if (runs > 1) tx.produce(a, "back", { key });
    });
    expect([runs, (await a.stream(key).last())?.text()]).toEqual([2, "back"]);
  });

  test("never skips a record that it can't read, or a read that has failed", async () => {
    const { client, a, b, numbers, source } = await start();
    await a.produce("text", { key });
    const unfit = client.transaction(async (tx) => tx.last(numbers, key));
    await expect(unfit).rejects.toEqual(refusedWith("invalid-value"));
    const careless = client.transaction((tx) => {
      void tx.last(source, key);
      tx.produce(b, "x");
    });
    await expect(careless).rejects.toEqual(refusedWith("keys-not-kept"));
    await client.transaction(async (tx) => {
      const last = await tx.last(numbers, key).catch(async () => {
        await numbers.produce(7, { key });
      });
      tx.produce(b, String(last?.data));
    });
    expect(await textsOf(b)).toEqual(["7"]);
  });

  test("refuses mistakes, and then writes nothing", async () => {
    const { client, a, b, name, numbers } = await start();
    const { a: foreign } = await start();
    const mistakes: Record<string, (tx: Transaction) => unknown> = {
      "no option w": (tx) => tx.produce(a, "x", { w: 2 } as never),
      "no option unique": (tx) => tx.add(b.queue("q"), "x", { key, unique: true } as never),
      priorities: (tx) => tx.add(b.queue("q"), "x", { priority: "high" }),
      "needs a log": (tx) => tx.produce(foreign, "x"),
      "needs a queue": (tx) => tx.add(foreign.queue("q"), "x"),
      "A key must": async (tx) => tx.last(a, undefined as never),
      "100 logs": (tx) => range(100).forEach((name) => tx.produce(client.log(name), "x")),
      "has ended": (tx) => void endsOf([tx.last(b, key).then(() => tx.produce(b, "x"))]),
    };
    for (const [word, mistake] of Object.entries(mistakes)) {
      const call = client.transaction((tx) => {
        tx.produce(a, "x", { key });
        return mistake(tx);
      });
      await expect(call).rejects.toEqual(refusedWith("invalid-request", word));
    }
    // @ts-expect-error The log takes numbers.
    const unfit = client.transaction((tx) => tx.produce(numbers, "x"));
    // @ts-expect-error So does its queue.
    const unfitJob = client.transaction((tx) => tx.add(numbers.queue("q"), "x"));
    expect(await endsOf([unfit, unfitJob])).toEqual(Array(2).fill("invalid-value not_applied"));
    await expect(unfitJob).rejects.toMatchObject({ fields: { log: name, queue: "q" } });
    const bad = [
      client.transaction(undefined as never),
      client.transaction(String, { w: 2 } as never),
      client.transaction(String, { after: null as never }),
      client.transaction((tx) => tx).then(async (tx) => tx.last(a, key)),
    ];
    expect(await endsOf(bad)).toEqual(Array(4).fill("invalid-request not_applied"));
    expect(await textsOf(a)).toEqual([]);
  });

  test.each(["old", "new"])("never writes to a recreated log by its %s handle", async (which) => {
    const { client, a, name } = await start();
    const call = client.transaction(async (tx) => {
      await tx.last(a, key);
      await client.deleteLog(name);
      await client.createLog(name, { keys: true });
      tx.produce(which === "old" ? a : client.log(name), "x");
    });
    await expect(call).rejects.toEqual(refusedWith("unknown-log"));
    expect(await textsOf(client.log(name))).toEqual([]);
  });

  test("never puts a write through an old handle into the recreated log", async () => {
    const { client, a, name } = await start();
    await a.produce("x");
    await client.deleteLog(name);
    await client.createLog(name, { keys: true });
    const call = client.transaction((tx) => {
      tx.produce(client.log(name), "new");
      tx.produce(a, "old");
    });
    await expect(call).rejects.toEqual(refusedWith("unknown-log"));
    expect(await textsOf(client.log(name))).toEqual([]);
  });

  test("moves a cursor in the order of the calls, with conflicts and without writes", async () => {
    const { client, a, b, source } = await start();
    await source.produceBatch(range(6));
    const calls = [];
    for await (const after of source.consume({ cursor: "c", exclusive: true })) {
      const copy = async (tx: Transaction) => {
        if (!(await tx.last(a, after.text()))) await a.produce("x", { key: after.text() });
        if (after.offset % 3 === 0) tx.produce(b, after.text());
      };
      const isPlain = after.offset % 3 === 1;
      calls.push(isPlain ? b.produce("plain", { after }) : client.transaction(copy, { after }));
    }
    await Promise.all(calls);
    expect(await textsOf(b)).toEqual(["0", "plain", "3", "plain"]);
    expect(await source.cursor("c")).toMatchObject({ offset: 6 });
  });

  test.each([0, 1])("leaves the cursor at record %i, whose function throws", async (offset) => {
    const { client, source } = await start();
    await source.produceBatch(range(3));
    const records = await all(source.consume({ cursor: "c" }));
    const calls = records.map(async (after) =>
      client.transaction(() => after.offset === offset && fail("no"), { after }),
    );
    expect((await endsOf(calls)).at(-1)).toBe("cursor-moved not_applied");
    expect(await source.cursor("c")).toMatchObject({ offset });
  });

  test("finishes a job in its first attempt, with or without writes", async () => {
    const { client, a, b, source } = await start();
    await source.produceBatch(range(2));
    const queue = source.queue("q");
    const [onError, states] = [vi.fn(), [] as unknown[]];
    const worker = queue.work(
      async (after) => {
        const copy = async (tx: Transaction) => {
          if (!(await tx.last(a, key))) await a.produce("x", { key });
          if (after.offset === 0) tx.produce(b, `attempt ${after.attempt}`);
        };
        await client.transaction(copy, { after });
        states.push((await queue.job(after.offset)).outcome);
      },
      { onError },
    );
    await queue.job(1, { waitMs: 30_000 });
    await worker.close();
    expect([states, onError.mock.calls]).toEqual([["done", "done"], []]);
    expect(await textsOf(b)).toEqual(["attempt 1"]);
  });

  test("flush() waits for it, and an abort or close() ends it while it hangs", async () => {
    const { client, a } = await start();
    void client.transaction(async (tx) => tx.last(a, key).then(() => tx.produce(a, "x")));
    await client.flush();
    expect(await textsOf(a)).toEqual(["x"]);
    const hang = async () => new Promise(() => undefined);
    const stop = new AbortController();
    const aborted = client.transaction(hang, { signal: stop.signal });
    stop.abort("reason");
    await expect(aborted).rejects.toBe("reason");
    const ends = endsOf([client.transaction(hang), client.close(), client.transaction(hang)]);
    expect(await ends).toEqual(["unavailable not_applied", "ok", "unavailable not_applied"]);
  });
});

test("a transaction without writes only reads, and reads a single key once", async () => {
  const spy = vi.fn(fetch);
  const { client, log } = await overHttp(spy);
  spy.mockClear();
  await client.transaction(async (tx) => tx.last(log, key));
  await client.transaction(async (tx) => [await tx.last(log, "a"), await tx.last(log, "b")]);
  const sent = spy.mock.calls.map(([url, init]) => new Request(url, init));
  expect(sent.filter(({ method }) => method !== "GET")).toEqual([]);
  const keys = sent.flatMap(({ url }) => new URL(url).searchParams.get("key") ?? []);
  expect(keys).toEqual([key, "a", "b", "a"]);
  expect(sent.filter(({ url }) => url.includes("/data?"))).toHaveLength(keys.length);
});

test("the first reads of a log don't each look it up", async () => {
  const spy = vi.fn(fetch);
  vi.stubGlobal("document", {});
  const { client } = await overHttp(spy).finally(() => vi.unstubAllGlobals());
  await client.createLog("unopened", { keys: true });
  await Promise.all(range(30).map(async (name) => client.log("unopened").stream(name).last()));
  const urls = spy.mock.calls.map(([url]) => new Request(url).url);
  expect(urls.filter((url) => url.includes("unopened/data?from=latest")).length).toBeLessThan(20);
});

test("a consumer of one key doesn't download the log's oldest record", async () => {
  const bodies: string[] = [];
  const { log } = await overHttp(async (url, init) => {
    const response = await fetch(url, init);
    bodies.push(await response.text());
    return new Response(bodies.at(-1), response);
  });
  await log.produceBatch(["oldest", key].map((name) => ({ key: name, value: name })));
  expect(await all(log.consume({ key }))).toMatchObject([{ offset: 1 }]);
  expect(bodies.join()).not.toContain("oldest");
});

test("the read that is answered last isn't taken for the newest", async () => {
  let delay: (() => Promise<unknown>) | undefined;
  const { client, log } = await overHttp(async (url, init) => {
    const response = await fetch(url, init);
    const [wait, body] = [delay, await response.text()];
    if (new URL(response.url).searchParams.get("key") === "a") {
      delay = undefined;
      await wait?.();
    }
    return new Response(body, response);
  });
  let runs = 0;
  const seen = await client.transaction(async (tx) => {
    if ((runs += 1) > 1) return Promise.all([tx.last(log, "a"), tx.last(log, "b")]);
    delay = async () => {
      await log.produceBatch(["a", "b"].map((name) => ({ key: name, value: "new" })));
      await tx.last(log, "b");
    };
    return [await tx.last(log, "a"), await tx.last(log, "b")];
  });
  expect(seen.map((record) => record?.text())).toEqual(["new", "new"]);
});
