/** A call with `after` waits for earlier jobs, so it must never be in their way. */
import { expect, test, vi } from "vitest";

import { unlessAborted } from "../../../../src/common/abort.ts";
import { present } from "../../../../src/common/assert.ts";
import { turns } from "../manual-clock.ts";
import { endsOf, range, textsOf, withHttp } from "../pipelines/fixture.ts";
import { all, start as simulated } from "./cluster.ts";

const start = withHttp();

test("a queue's first job keeps its place before a later result", async () => {
  const { log, source } = await start();
  await source.produce("input");
  const [after] = await all(source.consume({ cursor: "c" }));
  await Promise.all([log.queue("q").add("job"), log.produce("result", { after })]);
  expect(await textsOf(log)).toEqual(["job", "result"]);
});

test("jobs that are sent again without a duplicate don't queue up behind results", async () => {
  const { log, source } = await start();
  const queue = log.queue("q");
  await queue.add("a", { key: "a", unique: true });
  await source.produceBatch(range(6));
  const records = await all(source.consume({ cursor: "c" }));
  const ends = await endsOf([
    queue.addBatch(["a", "b"].map((key) => ({ data: key, key, unique: true }))),
    ...records.map(async (after) => log.produce("x", { after, ifUnchanged: { other: null } })),
  ]);
  expect(ends).toEqual(range(7).fill("ok"));
});

test("a step that fails after its call was aborted isn't an unhandled rejection", async () => {
  const step = Promise.reject(new Error("late"));
  await expect(unlessAborted(step, AbortSignal.abort("gone"))).rejects.toBe("gone");
  await turns();
});

test("new queue objects share their look-ups, and keep the order of their jobs", async () => {
  const { cluster, log } = await simulated();
  const find = vi.spyOn(present(cluster.leader()?.life, "it runs").core.queues, "status");
  await Promise.all(range(100).map(async (text) => log.queue("q").add(text)));
  expect(find).toHaveBeenCalledOnce();
  expect(await textsOf(log)).toEqual(range(100));
});

test("look-ups that hang in one log don't hold up another log", async () => {
  const { cluster, client, log } = await simulated();
  const { queues } = present(cluster.leader()?.life, "it runs").core;
  vi.spyOn(queues, "status").mockReturnValue(new Promise(() => undefined));
  const stuck = endsOf(range(40).map(async (name) => log.queue(name).add("x")));
  await cluster.advance(50);
  await client.log("other", { create: true }).produce("x", { timeoutMs: 5000 });
  await client.close();
  expect(await stuck).toEqual(range(40).fill("unavailable not_applied"));
});

test("a shared look-up outlasts the call that started it, and respects each one's options", async () => {
  const { log } = await simulated();
  const stop = new AbortController();
  const ends = endsOf([
    log.queue("q").add("a", { signal: stop.signal }),
    log.queue("q").add("b"),
    log.queue("new", { create: false }).add("c"),
  ]);
  stop.abort();
  expect(await ends).toEqual(["unavailable not_applied", "ok", "unknown-queue not_applied"]);
});

test("queues with different names don't share a look-up", async () => {
  const { log } = await simulated();
  await Promise.all(["a", "b"].map(async (name) => log.queue(name).add("x")));
  expect((await log.queues()).map(({ name }) => name)).toEqual(expect.arrayContaining(["a", "b"]));
});
