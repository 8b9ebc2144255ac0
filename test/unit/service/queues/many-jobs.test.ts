/** What a search costs among many jobs, and how much memory failed jobs take. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { expect, test, vi } from "vitest";

import { ReadyJobs } from "../../../../src/service/queues/ready-jobs.ts";
import { JobPages } from "../../../../src/state-machine/queues/job-pages.ts";
import { delayed, hourMs, named, start } from "./world.ts";

async function startWithKeys() {
  const world = await start();
  const { replica } = world.core();
  const { jobs } = replica.state.queues.get(1) ?? expect.unreachable();
  const keepKeys = async () => world.cluster.client().createLog(named.log, { keys: true });
  const indexAll = async () => {
    const index = await world.run(replica.keys.open(1));
    await world.run(index.catchUp());
    return { pages: vi.spyOn(jobs, "select"), finds: vi.spyOn(index, "find") };
  };
  return { ...world, keepKeys, indexAll };
}

test("a call by key finds its jobs without an index, and then uses only the index", async () => {
  const { add, list, change, keepKeys, indexAll } = await startWithKeys();
  await add(...Array.from({ length: 3000 }, (_, at) => delayed(`k${at % 1000}`, hourMs)));
  expect(await change("drop", "delayed", { key: "k1" })).toBe(3);
  await keepKeys();
  expect(await change("drop", "delayed", { key: "k2" })).toBe(3);
  const { pages } = await indexAll();
  expect(await list("delayed", { key: "k3", from: 4, limit: 1 })).toMatchObject({ next: 2003 });
  expect(await change("run", "delayed", { key: "k3" })).toBe(3);
  expect(await change("drop", "delayed", { key: "k3", state: "any" })).toBe(3);
  expect(pages).not.toHaveBeenCalled();
});

test("a call by a key that has nearly all records doesn't read all of its index", async () => {
  const { add, change, keepKeys, indexAll } = await startWithKeys();
  await keepKeys();
  for (let round = 0; round < 4; round += 1)
    await add(
      delayed("busy", hourMs),
      delayed("rare", hourMs),
      ...Array<string>(4095).fill("busy"),
    );
  const { finds } = await indexAll();
  expect(await change("drop", "delayed", { key: "busy" })).toBe(4);
  expect(finds).toHaveBeenCalledTimes(1);
});

test("dead jobs are selected by their code, causes and summary, but not by their stack", async () => {
  const { add, take, fail, list } = await start();
  await add("a");
  await take();
  const details = "Error [E_SEND]\ncaused by near\ncaused by Error [EPIPE]: far\nat timeout.js:1";
  await fail(0, { giveUp: true, error: `no\nluck\n--\n${details}` });
  for (const error of ["luck", "E_SEND", "near", "EPIPE", "no [E_SEND], caused by Error"])
    expect((await list("dead", { error })).jobs).toHaveLength(1);
  for (const error of ["timeout", "--"]) expect((await list("dead", { error })).jobs).toEqual([]);
});

test("the table and the lines keep a retry and its short error in 250 bytes", () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const usedBytes = (): number => {
    // The first collection only starts to free buffers.
    collect();
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const yes = (): boolean => true;
  const lines = new ReadyJobs({
    isOrdered: true,
    room: { jobs: 0, tenants: 0 },
    isWaiting: yes,
    isBehind: yes,
    isEarly: yes,
    isFree: yes,
  });
  const [pages, count, before] = [new JobPages(1, 0), 50_000, usedBytes()];
  for (let offset = 0; offset < count; offset += 1) {
    const error = String(offset).padEnd(100, "x");
    pages.set(offset, { offset, state: "retry", atMs: 2 ** 41, attempts: 1, hash: offset, error });
    lines.addRetry({ offset, key: 2 ** 50 + offset });
  }
  expect((usedBytes() - before) / count).toBeLessThan(250);
  expect([pages.parkedCount, lines.first]).toEqual([count, undefined]);
});
