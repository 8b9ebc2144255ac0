/** The leader's search for the result of a job. */
import { expect, test } from "vitest";

import type { ResultRequest } from "../../../../src/common/api/queues/job-results.ts";
import { ResultSearch } from "../../../../src/service/queues/result-search.ts";
import { named, start } from "./world.ts";

/** @param stepMs How much time each look at the clock takes. */
async function withResults(results: readonly (readonly [key: string, name: string])[], stepMs = 0) {
  const world = await start();
  await world.cluster.client().createLog(named.log, { keys: true });
  for (let at = 0; at < results.length; at += 50)
    await world.add(
      ...results.slice(at, at + 50).map(([key, name]) => [key, { "proglog-job": name }] as const),
    );
  const used = { ms: 0, batches: 0 };
  const search = new ResultSearch(
    { now: () => (used.ms += stepMs) },
    { take: () => void (used.batches += 1) },
  );
  const find = async (job: number, more: Partial<ResultRequest> = {}) =>
    world.run(
      search.find(
        world.core().logs.records(1),
        { ...named, logId: 1, queueId: 1, job, ...more },
        {},
      ),
    );
  return { find, used };
}

const inOrder = (length: number) => Array.from({ length }, (_, at) => ["k", `1/${at}`] as const);

test("finds results in any order", async () => {
  const results: (readonly [string, string])[] = inOrder(300);
  results.splice(70, 4, ["k", "1/900"], ["other", "1/901"], ["k", "2/902"], ["k", "1/x"]);
  results[200] = ["k", "1/70"];
  const { find } = await withResults(results);
  const key = "k";
  expect(await find(900, { key, from: 71 })).toEqual({ offset: null, next: null });
  for (const [job, more, offset] of [
    [900, { key }, 70],
    [902, { key }, null],
    [70, { key }, 200],
    [63, { key }, 63],
    [64, { key }, 64],
    [901, { key: "other" }, 71],
    [901, {}, 71],
    [902, { key, queueId: 2 }, 72],
  ] as const)
    expect(await find(job, more)).toEqual({ offset, next: null });
});

test("a search skips what an earlier one has read", async () => {
  const { find, used } = await withResults(inOrder(1000));
  await find(999, { key: "k" });
  used.batches = 0;
  expect((await find(900, { key: "k" })).offset).toBe(900);
  expect(used.batches).toBeLessThan(5);
});

test("a slow search says where to go on", async () => {
  const { find } = await withResults(inOrder(100), 1000);
  expect(await find(50)).toEqual({ offset: null, next: 50 });
  expect(await find(50, { from: 50 })).toEqual({ offset: 50, next: null });
});
