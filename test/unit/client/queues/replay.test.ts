/** Starting a queue at a time, rewinding it under running workers, and draining it. */
import { once } from "node:events";

import { expect, test } from "vitest";

import { GiveUp } from "../../../../src/index.ts";
import { fail, start } from "./cluster.ts";

test("a new or rewound queue starts where a consumer with the same from does", async () => {
  const { cluster, client, log, queue } = await start();
  const times: number[] = [];
  for (let nth = 0; nth < 4; nth += 1) {
    times.push((await log.produce("x")).timestampMs ?? 0);
    await cluster.advance(60_000);
  }
  const [, , third = 0] = times;
  const starts = [new Date(third), new Date(third + 1), new Date(-1), -3, -0, -9, 1];
  const counts = [2, 1, 4, 3, 0, 4, 3];
  for (const [nth, from] of starts.entries()) {
    const waiting = counts[nth];
    expect(await log.queue(`q${nth}`, { from, create: true }).status()).toMatchObject({ waiting });
    expect(await queue.rewind(from, { skip: true })).toMatchObject({ waiting });
  }
  const from = new Date(third).toISOString() as never;
  await client.apply({ logs: { jobs: { queues: { applied: { from, order: "strict" } } } } });
  expect(await log.queue("applied").status()).toMatchObject({ waiting: 2, blocked: 0 });
  await expect(queue.rewind(undefined as never)).rejects.toThrow("must be an offset");
  await expect(queue.rewind(new Date(third + 3_600_000))).rejects.toThrow("a future time");
});

test("drained() notices the end of a short backlog soon", async () => {
  const { cluster, queue } = await start();
  await queue.addBatch(["a", "b", "c"].map((data) => ({ data })));
  const startedMs: number[] = [];
  await queue.work(() => void startedMs.push(cluster.nowMs)).drained();
  expect(startedMs).toHaveLength(3);
  expect(cluster.nowMs - Math.max(...startedMs)).toBeLessThan(100);
});

test("a worker continues through a rewind, which aborts its running job", async () => {
  const { cluster, queue } = await start({}, 3);
  const ran: string[] = [];
  const errors: unknown[] = [];
  await queue.addBatch(["a", "b", "c"].map((data) => ({ data, key: "k" })));
  const worker = queue.work(
    async (job) => {
      if (ran.push(job.text()) === 2) await once(job.signal, "abort");
    },
    { concurrency: 5, onError: (error) => errors.push(error) },
  );
  await cluster.until(() => ran.length === 2);
  await queue.rewind("earliest");
  await worker.drained();
  expect([ran.join(""), errors]).toEqual(["ababc", []]);
});

test.for([undefined, "k"])("results and events are those since a rewind (key %s)", async (key) => {
  const { cluster, client, log } = await start();
  const results = client.log("results", { create: { keys: true } });
  const events = client.log("events", { create: { keys: true } });
  const queue = log.queue("q", { results, events });
  let count = 0;
  const worker = queue.work(() => `run ${(count += 1)}`);
  await queue.add("x", { key });
  await worker.drained();
  await cluster.advance(1000);
  const { rewoundAtMs = Infinity } = await queue.rewind(0);
  await worker.drained();
  expect((await queue.result(0)).record?.text()).toBe("run 2");
  expect((await queue.history(0)).map(({ endedAtMs }) => endedAtMs >= rewoundAtMs)).toEqual([true]);

  // Later rewinds that start after the job don't bring its first run back.
  for (const from of [1, 2, 2]) {
    await queue.add("y", { key });
    await worker.drained();
    await cluster.advance(1000);
    await queue.rewind(from);
    await worker.drained();
  }
  const texts = [];
  for (const offset of [0, 1]) texts.push((await queue.result(offset)).record?.text());
  expect(texts).toEqual(["run 2", "run 4"]);
  expect((await queue.history(0)).map(({ endedAtMs }) => endedAtMs >= rewoundAtMs)).toEqual([true]);
});

test("drained() ignores delayed, dead and blocked jobs, and rejects after a close", async () => {
  const { queue } = await start({ order: "strict" });
  await queue.addBatch([
    { data: "bad", key: "k" },
    { data: "blocked", key: "k" },
    { data: "later", delayMs: 3_600_000 },
    { data: "good" },
  ]);
  const worker = queue.work(
    (job) => {
      if (job.text() === "bad") throw new GiveUp("no");
    },
    { onError: () => undefined },
  );
  await worker.drained();
  expect(await queue.status()).toMatchObject({ done: 1, dead: 1, blocked: 1, delayed: 1 });
  await worker.close();
  await expect(worker.drained()).rejects.toMatchObject({ name: "AbortError" });
});

test("a strict worker refuses a queue in which jobs could overtake a dead one", async () => {
  const { log } = await start({ order: "key" });
  const worker = log.queue("q", { order: "strict" }).work(() => fail("ran"), { onError: String });
  await expect(worker.ready).rejects.toThrow('Call set({ order: "strict" }) or');
});

test("a handler that awaits close() finishes its job, and is warned", async () => {
  const { cluster, queue } = await start();
  const warnings: string[] = [];
  const own = cluster.client({ onWarning: (text) => warnings.push(text) }).log("jobs");
  await queue.addBatch([{ data: "a" }, { data: "b" }]);
  const worker = own.queue("q").work(async (): Promise<void> => worker.close());
  await cluster.advance(31_000);
  await worker.closed;
  expect(await queue.status()).toMatchObject({ done: 1, waiting: 1 });
  expect(warnings).toEqual([expect.stringContaining("close() on its own worker")]);
});

test("a close() that its handler doesn't await resolves only after the job is done", async () => {
  const { cluster, queue } = await start();
  await queue.add("a");
  const steps: string[] = [];
  const worker = queue.work(async (): Promise<void> => {
    void worker.close().then(() => steps.push("closed"));
    await cluster.clock.sleep(10_000);
    steps.push("handled");
  });
  await cluster.advance(11_000);
  expect(steps).toEqual(["handled", "closed"]);
});
