/** A client warns once if a transaction's function writes without `tx`, and never otherwise. */
import { AsyncLocalStorage } from "node:async_hooks";
import { registerHooks } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";

import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import type { Client } from "../../../../src/index.ts";
import { range, simulated, textsOf, withHttp } from "../pipelines/fixture.ts";

const overHttp = withHttp();
const key = "k";
let count = 0;

afterEach(() => void vi.restoreAllMocks());

function gate() {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { open, opened };
}

async function start(kind: string, Http = HttpClient) {
  const cluster = kind === "Client" ? (await simulated()).cluster : undefined;
  const servers = cluster ? [] : [new URL((await overHttp()).url).origin];
  return () => {
    const warnings: string[] = [];
    const onWarning = (message: string) => void warnings.push(message);
    const client =
      cluster?.client({ onWarning }) ?? (new Http({ servers, onWarning }) as unknown as Client);
    onTestFinished(async () => client.close());
    const name = `stray-${(count += 1)}`;
    return { client, warnings, name, log: client.log(name, { create: { keys: true } }) };
  };
}

type Scene = ReturnType<Awaited<ReturnType<typeof start>>>;

const strayWrites: Record<string, (scene: Scene) => Promise<unknown>> = {
  produce: async ({ log }) => log.produce("x"),
  produceBatch: async ({ log }) => log.produceBatch(["x"], { w: "all" }),
  typed: async ({ client, name }) => client.log(name, { json: true, create: true }).produce(1),
  append: async ({ log }) => log.stream(key).append("x"),
  update: async ({ log }) => log.stream(key).update(() => "x"),
  add: async ({ log }) => log.queue("q").add("x"),
  addBatch: async ({ log }) => log.queue("q").addBatch([{ data: "x" }]),
  produceAtomic: async ({ client, log }) => client.produceAtomic([{ log, records: ["x"] }]),
  transaction: async ({ client, log }) => client.transaction((tx) => tx.produce(log, "x")),
};

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  test("each kind of stray write still commits, and warns once", async () => {
    const open = await start(kind);
    for (const [call, write] of Object.entries(strayWrites)) {
      const scene = open();
      const { client, log, name, warnings } = scene;
      const fn = async () => log.endOffset().then(async () => write(scene));
      await client.transaction(fn);
      await client.transaction(fn);
      const word = call === "transaction" ? "another transaction" : `log "${name}"`;
      expect(warnings, call).toEqual([expect.stringContaining(word)]);
      expect(await textsOf(log), call).toHaveLength(2);
    }
  });

  test("a write warns even if the function doesn't await it", async () => {
    const open = await start(kind);
    for (const [call, write] of Object.entries(strayWrites)) {
      const scene = open();
      const [unawaited] = await scene.client.transaction(() => [write(scene)]);
      await unawaited;
      expect(scene.warnings, call).toHaveLength(1);
    }
  });

  test("writes beside a function, after it, or through another client don't warn", async () => {
    const open = await start(kind);
    const [scene, other] = [open(), open()];
    const { client, log } = scene;
    const [started, beside, ended] = [gate(), gate(), gate()];
    const late: Promise<unknown>[] = [];
    await client.transaction(async (tx) => {
      tx.produce(log, "own");
      late.push(ended.opened.then(async () => log.produce("late")));
      await other.log.produce("other");
    });
    const call = client.transaction(async (tx) => {
      await tx.last(log, "unchanged");
      started.open();
      await beside.opened;
      tx.add(log.queue("q"), "own");
    });
    await started.opened;
    ended.open();
    await Promise.all(late);
    for (const write of Object.values(strayWrites)) await write(scene);
    beside.open();
    await call;
    expect([scene.warnings, other.warnings]).toEqual([[], []]);
  });

  test("a worker that runs while a function reads doesn't warn", async () => {
    const { client, log, warnings } = (await start(kind))();
    const queue = log.queue("q");
    for (const nth of range(8)) await queue.add(nth, { delayMs: 20 * Number(nth) });
    const worker = queue.work(async () => {
      await client.produce("handled");
    });
    await client.transaction(async () => queue.job(7, { waitMs: 20_000 }));
    await worker.close();
    expect(warnings).toEqual([]);
  });
});

test("a simulated timer that fires while a function waits isn't a part of it", async () => {
  const { cluster } = await simulated();
  const onWarning = vi.fn();
  const client = cluster.client({ onWarning });
  cluster.clock.setTimer(5000, () => void client.produce("beside"));
  await client.transaction(async () => {
    // Simulated time stops meanwhile, so the function's own call starts it again.
    await sleep(20);
    await cluster.clock.sleep(10_000);
  });
  expect([await textsOf(client), onWarning.mock.calls]).toEqual([["beside"], []]);
});

test("a write is stray even inside a transaction of another client", async () => {
  const open = await start("Client");
  const [outer, inner] = [open(), open()];
  await outer.client.transaction(async () =>
    inner.client.transaction(async () => outer.log.produce("x")),
  );
  expect([outer.warnings.length, inner.warnings.length]).toEqual([1, 0]);
});

test("a stray write is found even after thousands of transactions", async () => {
  const { client, log, warnings } = (await start("Client"))();
  await Promise.all(range(2000).map(async () => client.transaction(String)));
  await client.transaction(async () => log.produce("x"));
  expect(warnings).toHaveLength(1);
});

test("async context is read only while a function runs, even one that hangs", async () => {
  const { client, log } = (await start("HttpClient"))();
  const stop = new AbortController();
  const hung = client.transaction(async () => gate().opened, { signal: stop.signal });
  await client.transaction(String);
  stop.abort("reason");
  await expect(hung).rejects.toBe("reason");
  const getStore = vi.spyOn(AsyncLocalStorage.prototype, "getStore");
  await log.produce("x");
  expect(getStore).not.toHaveBeenCalled();
});

/** Loads another copy of the client's modules, which hasn't looked for AsyncLocalStorage yet. */
async function freshHttpClient(): Promise<typeof HttpClient> {
  const query = `?copy=${(count += 1)}`;
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const found = next(specifier, context);
      return found.url.includes("/src/client/") ? { ...found, url: found.url + query } : found;
    },
  });
  try {
    return (await import("../../../../src/client/http.ts")).HttpClient;
  } finally {
    hooks.deregister();
  }
}

test.each([
  ["is missing", () => undefined],
  ["throws", () => expect.unreachable()],
])("if the module of AsyncLocalStorage %s, transactions run unwatched", async (_, load) => {
  const { client, log, warnings } = (await start("HttpClient", await freshHttpClient()))();
  const loading = vi.spyOn(process, "getBuiltinModule").mockImplementation(load);
  await client.transaction(async (tx) => log.produce("1").then(() => tx.produce(log, "2")));
  expect([await textsOf(log), warnings]).toEqual([["1", "2"], []]);
  expect(loading).toHaveBeenCalledWith("node:async_hooks");
});
