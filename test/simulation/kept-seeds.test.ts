/**
 * The simulator's part of `npm test`: the seeds that once found a bug, and a check that a run
 * depends only on its seed.
 */
import { expect, test } from "vitest";

import { keptSeeds } from "./kept-seeds.js";
import { firstBadDaySeed } from "./plan.js";
import { runMany } from "./processes/many.js";
import { runSeed } from "./run.js";

test("kept seeds pass", async () => {
  const failures: string[] = [];
  await runMany(keptSeeds, { jobs: 1 }, ({ failure }) => {
    if (failure !== undefined) failures.push(failure);
  });
  expect(failures.join("\n\n")).toBe("");
});

test("a seed gives the same trace in another process and time zone", async () => {
  const runs = [4, firstBadDaySeed].map((seed) => ({ seed, steps: 4000 }));
  const here: string[] = [];
  const there: string[] = [];
  for (const run of runs) here.push((await runSeed({ ...run, keepEvents: 0 })).hash);
  const env = { ...process.env, TZ: "Pacific/Chatham" };
  await runMany(runs, { jobs: 1, env }, ({ hash }) => there.push(hash));
  expect(there).toEqual(here);
  expect(new Set(here).size).toBe(2);
});
