/** How a worker starts: `ready`, and the first jobs of a queue that starts at the log's end. */
import { expect, test } from "vitest";

import { start } from "./cluster.ts";

const quiet = { onError: (): void => undefined };
const nothing = (): void => undefined;

test("a ready worker has created its queue, and gets what another client appends", async () => {
  const { cluster, client, log } = await start();
  await log.produce("old");
  cluster.partition([client], cluster.nodes);
  cluster.clock.setTimer(1000, () => cluster.heal());
  const seen: string[] = [];
  await log.queue("new", { from: "latest" }).work((job) => seen.push(job.text()), { name: "w" })
    .ready;
  const other = cluster.client().log("jobs");
  await other.produce("first");
  const { workers } = await other.queue("new", { create: false }).status();
  await cluster.advance(100);
  expect([workers, seen]).toMatchObject([[{ name: "w" }], ["first"]]);
});

test("ready rejects if the worker ends first, and needn't be awaited", async () => {
  const { cluster, log, queue } = await start();
  const missing = log.queue("missing", { create: false }).work(nothing, quiet);
  const aborted = queue.work(nothing, { signal: AbortSignal.abort() });
  const other = cluster.client();
  cluster.partition([other], cluster.nodes);
  const cutOff = other.log("jobs").queue("q").work(nothing, quiet);
  await cluster.advance(1000);
  await other.close();
  await expect(missing.ready).rejects.toMatchObject({ code: "unknown-queue" });
  for (const { ready } of [aborted, cutOff]) {
    await expect(ready).rejects.toMatchObject({ name: "AbortError" });
  }
});

test.each([0, 15_000])(
  "a queue from latest gets what its client appends after work(), with an outage of %i ms",
  async (outageMs) => {
    const { cluster, client, log } = await start({}, 3);
    await log.produce("old");
    const seen: string[] = [];
    if (outageMs > 0) cluster.partition([client], cluster.nodes);
    cluster.clock.setTimer(outageMs, () => cluster.heal());
    log.queue("new", { from: "latest" }).work((job) => seen.push(job.text()), quiet);
    await Promise.all([log.produce("first"), log.producer().produce("second")]);
    await cluster.advance(1000);
    expect(seen.toSorted()).toEqual(["first", "second"]);
  },
);

test("appends go on if a worker from latest fails or is closed", async () => {
  const { log } = await start();
  log.queue("missing", { from: "latest", create: false }).work(nothing, quiet);
  void log.queue("new", { from: "latest" }).work(nothing).close();
  expect(await log.produce("a", { timeoutMs: 1000 })).toMatchObject({ offset: 0 });
});
