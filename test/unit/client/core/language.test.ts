/** The clients fit today's JavaScript: `await using`, iterables, streams and other realms. */
import { AsyncLocalStorage } from "node:async_hooks";
import { Readable } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { runInNewContext } from "node:vm";

import { describe, expect, test } from "vitest";
import { z } from "zod";

import { cancellableLoop } from "../../../../src/client/core/consumers/cancellable-loop.ts";
import { GiveUp, json, RetryAfter } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { refusedWith } from "../../../support/refused.ts";
import { withHttp } from "../pipelines/fixture.ts";
import { all, fail, start } from "../queues/cluster.ts";

const overHttp = withHttp();
const foreign = (code: string): never => runInNewContext(code) as never;

async function overGrpc() {
  const { client } = await start({ create: true });
  return { client, log: client.log("keyed", { create: { keys: true } }) };
}

describe.each([
  ["Client", overGrpc],
  ["HttpClient", async () => overHttp()],
])("%s", (_, open) => {
  test("await using closes a worker, a table and the client", async () => {
    const { client, log } = await open();
    let handles;
    {
      await using worker = log.queue("q").work(() => undefined);
      await using table = await log.table();
      await worker.ready;
      handles = { worker, table };
    }
    await handles.worker.closed;
    await expect(handles.table.waitFor(0)).rejects.toThrow("The table is closed");
    {
      await using _closing = client;
    }
    await expect(log.endOffset()).rejects.toThrow("The client is closed");
  });

  test("a batch, a part and offsets may be any iterable", async () => {
    const { client, log } = await open();
    const queue = log.queue("q", { create: true });
    const typed = client.log("typed", { create: true, json: true });
    const once = <T>(...items: T[]) => items.values();
    expect(await log.produceBatch(new Set(["a", "b"]))).toMatchObject({ count: 2 });
    await log.produceBatch(once("c"), { idempotencyKey: "once" });
    await client.produceAtomic([{ log, records: once("d", "e") }]);
    expect(await queue.addBatch(once({ data: "f" }, { data: "g" }))).toHaveLength(2);
    for await (const after of log.consume({ cursor: "c", limit: 1 }))
      await log.produceBatch(once("h"), { after });
    expect((await all(log.consume())).map((record) => record.text()).join("")).toBe("abcdefgh");
    expect(await typed.produceBatch(once({ data: 1 }, { data: 2 }))).toMatchObject({ count: 2 });
    expect(await all(queue.waiting({ offsets: Uint32Array.of(1, 2) }))).toHaveLength(2);
    expect(await queue.cancel({ state: "any", offsets: once(1, 3) })).toBe(2);
    expect(await queue.cancel({ state: "any", offsets: new Set() })).toBe(0);
    expect(await queue.status()).toMatchObject({ waiting: 6 });
  });

  test("a string, an async or endless iterable, and one that throws change nothing", async () => {
    const { log } = await open();
    const queue = log.queue("q", { create: true });
    for (const batch of ["ab", Readable.from(["a"]), null, { length: 1, 0: "a" }]) {
      await expect(log.produceBatch(batch as never)).rejects.toEqual(
        refusedWith("invalid-request", "another iterable"),
      );
    }
    function* endless() {
      for (;;) yield 0;
    }
    await expect(queue.cancel({ offsets: endless() })).rejects.toThrow("at most 1000");
    expect(await queue.cancel({ offsets: endless().take(1000) })).toBe(0);
    const broken = ["a", "b"].values().map((text) => (text === "b" ? fail("no more") : text));
    await expect(log.produceBatch(broken)).rejects.toThrow("no more");
    expect(await log.endOffset()).toBe(0);
  });

  test("dates and bytes of another realm count as what they are", async () => {
    const { client, log } = await open();
    await log.produce(foreign("new Uint8Array([104, 105])"));
    await log.produceBatch([foreign("new Uint8Array([104])"), "i"]);
    await client.produceAtomic([{ log, records: [foreign("new Uint8Array([33])")] }]);
    await log.queue("q").add(foreign("new Uint8Array([63])"));
    const records = await all(log.consume({ from: foreign("new Date(0)") }));
    expect(records.map((record) => record.text())).toEqual(["hi", "h", "i", "!", "?"]);
    await log.erase(foreign("new Uint8Array([255])"));
    await expect(log.produce(foreign("new Uint16Array(1)"))).rejects.toThrow("must be bytes");
    expect(() => json({ at: foreign("new Date(NaN)") })).toThrow("an invalid Date");
    const schema = z.object({
      at: z.string().transform((text): Date => foreign(`new Date("${text}")`)),
    });
    const typed = client.log("dates", { create: true, schema });
    await typed.produce({ at: "2030-01-31T12:00:00Z" });
    expect((await typed.read(0)).data.at.getTime()).toBe(Date.UTC(2030, 0, 31, 12));
  });

  test.each(["consume", "batches"] as const)("throw() ends a waiting %s()", async (method) => {
    const { log } = await open();
    await log.produce("a");
    const loop = log[method]({ cursor: "c", follow: true });
    await loop.next();
    const waiting = loop.next();
    const error = new Error("the socket broke");
    await expect(loop.throw(error)).rejects.toBe(error);
    expect(await waiting).toEqual({ done: true, value: undefined });
    // Without the claim of the first consumer, this one gets its turn at once.
    expect(await all(log.consume({ cursor: "c" }))).toHaveLength(1);
  });

  test("each handler starts in the context in which work() was called", async () => {
    const { log } = await open();
    const customer = new AsyncLocalStorage<string>();
    const queue = log.queue("q", { create: true });
    await queue.addBatch([{ data: "a" }, { data: "b" }, { data: "c" }]);
    const seen: unknown[] = [];
    await using worker = customer.run("none", () =>
      queue.work((job) => {
        seen.push(customer.getStore());
        customer.enterWith(job.text());
      }),
    );
    await worker.drained();
    expect(seen).toEqual(["none", "none", "none"]);
  });
});

test("a SuppressedError counts as both of its errors", async () => {
  const { cluster, queue, until } = await start({ create: true, attempts: 2, backoffMs: 1 });
  const rollback = new Error("the rollback failed");
  const thrown: Record<string, Error[]> = {
    plain: [new TypeError("deadlock"), rollback],
    early: [new GiveUp("bad order"), ...Array<Error>(20).fill(rollback)],
    late: [new RetryAfter(0), new GiveUp("closed account")],
    retry: [new RetryAfter(60_000), rollback],
  };
  await queue.addBatch(Object.keys(thrown).map((data) => ({ data })));
  queue.work(
    (job) => {
      const [first = rollback, ...later] = thrown[job.text()] ?? [];
      using resources = new DisposableStack();
      for (const error of later)
        resources.defer(() => {
          throw error;
        });
      throw first;
    },
    { onError() {} },
  );
  await until("dead", 3);
  await cluster.advance(1000);
  const [plain, early, late] = await all(queue.dead());
  expect(plain).toMatchObject({ attempt: 2, error: "deadlock" });
  expect(plain?.errorDetails).toMatch(/^TypeError\ncaused by Error: the rollback failed\nat /);
  expect(early).toMatchObject({ attempt: 1, error: "bad order" });
  expect(late).toMatchObject({
    attempt: 1,
    errorDetails: expect.stringContaining("closed account"),
  });
  expect(await all(queue.dead({ error: "rollback" }))).toHaveLength(2);
  expect(await queue.job(3)).toMatchObject({ state: "delayed", attempt: 0 });
});

test("onError gets the context that the handler has set, and an error beside a RetryAfter", async () => {
  const { cluster, queue } = await start({ create: true, attempts: 1 });
  const customer = new AsyncLocalStorage<string>();
  const reported: unknown[] = [];
  await queue.addBatch([{ data: "later" }, { data: "acme" }]);
  queue.work(
    (job) => {
      const retry = new RetryAfter(60_000);
      customer.enterWith(job.text());
      throw job.offset === 0 ? retry : new SuppressedError(new Error("the rollback failed"), retry);
    },
    { onError: () => void reported.push(customer.getStore()) },
  );
  await cluster.until(async () => (await queue.status()).delayed === 2);
  expect(reported).toEqual(["acme"]);
});

test("an error of another realm is a cause, and gets the report of a test", async () => {
  const error: Error = foreign("new Error('no such file')");
  expect(new GiveUp(error as never).cause).toBe(error);
  expect(new RetryAfter(0, error).cause).toBe(error);
  const run = TestCluster.run({ nodes: 1, seed: 5 }, async () => Promise.reject(error));
  await expect(run).rejects.toThrow("seed 5");
});

test("an error that only inherits from Error.prototype is a cause", () => {
  const error = Object.assign(Object.create(Error.prototype) as Error, { message: "HTTP 400" });
  expect(new GiveUp(error as never).cause).toBe(error);
  expect(new RetryAfter(0, error).cause).toBe(error);
});

test("a backoff that rejects is reported, and the rejection is handled", async () => {
  const { queue, until } = await start({ create: true, attempts: 2, backoffMs: 1 });
  await queue.add("a");
  const errors: string[] = [];
  queue.work(() => fail("no"), {
    backoff: (async () => fail("no delay")) as never,
    onError: (error) => void errors.push(String(error)),
  });
  await until("dead", 1);
  expect(errors).toContainEqual(expect.stringContaining("Option backoff must return"));
});

test("throw() settles only when the loop has cleaned up", async () => {
  let isClean = false;
  const loop = cancellableLoop(async function* () {
    try {
      yield 1;
    } finally {
      await setImmediate();
      isClean = true;
    }
  });
  await loop.next();
  await expect(loop.throw(new Error("the socket broke"))).rejects.toThrow("the socket broke");
  expect(isClean).toBe(true);
});
