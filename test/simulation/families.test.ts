/** The simulator's part of `.ci/run`: a fixed seed of each family, and how seeds are chosen. */
import { expect, test } from "vitest";

import { familyNames, planOf, runOf } from "./families.ts";
import { runMany } from "./processes/many.ts";
import { firstSeedOf, searchLength, searchRuns } from "./processes/search.ts";
import { Summary, unfinished } from "./processes/summary.ts";
import { runSeed } from "./run.ts";

test("a seed of each family passes", async () => {
  const failures: string[] = [];
  const runs = familyNames.map((family) => runOf(family, 0));
  const summary = await runMany(runs, { jobs: 1 }, ({ failure }) => {
    if (failure !== undefined) failures.push(failure);
  });
  expect(failures.join("\n\n")).toBe("");
  expect(summary.text()).toContain("members-compared");
  expect(summary.text()).toContain("HTTP requests");
  expect(summary.text()).toContain("clusters from a");
  expect(summary.costText(1)).not.toContain(", 0 %");
});

test("a summary has the processor time of each family, and the five slowest seeds", () => {
  const summary = new Summary();
  for (let seed = 1; seed <= 6; seed += 1) {
    const run = runOf(seed < 5 ? "core" : "room", seed);
    summary.add({ ...unfinished(run, ""), processorMs: seed * 1000 });
  }
  expect(summary.costText(42_000).split("\n")).toEqual([
    "6 seeds, 3.5 s of processor time each, 50 % of the processors",
    "By family: room 11.0 s, core 10.0 s",
    "Slowest: room 6 (6.0 s), room 5 (5.0 s), core 4 (4.0 s), core 3 (3.0 s), core 2 (2.0 s)",
  ]);
});

test("a search takes the families in turn, until its time is up", () => {
  let left = 3;
  const runs = [...searchRuns(["core", "bucket"], 7, () => (left -= 1) < 0)];
  expect(runs).toEqual([runOf("core", 7), runOf("bucket", 7), runOf("core", 8)]);
  expect(["30s", "10m", "2h"].map((text) => searchLength(text))).toEqual(
    [30_000, 600_000, 7_200_000].map((ms) => ({ ms, seeds: Infinity })),
  );
  expect(searchLength("3000")).toEqual({ ms: Infinity, seeds: 3000 });
  for (const text of ["0", "0s", "1d", ""]) expect(() => searchLength(text)).toThrow("--search");
});

test("the seeds of a search depend only on the commit and the salt", () => {
  const seed = firstSeedOf({ commit: "a", salt: "" });
  expect(firstSeedOf({ commit: "a", salt: "" })).toBe(seed);
  expect(firstSeedOf({ commit: "b", salt: "" })).not.toBe(seed);
  expect(firstSeedOf({ commit: "a", salt: "2" })).not.toBe(seed);
});

test("a seed gives the same trace in another process and time zone", async () => {
  // Its programs use both clients.
  const mixed =
    Array.from({ length: 50 }, (_, seed) => runOf("bad-day", seed)).find(
      (run) => planOf(run).model?.httpRate === 0.5,
    ) ?? expect.unreachable();
  const runs = [runOf("core", 4), mixed].map((run) => ({ ...run, steps: 4000 }));
  const here: string[] = [];
  const there: string[] = [];
  for (const run of runs) here.push((await runSeed({ ...run, keepEvents: 0 })).hash);
  const env = { ...process.env, TZ: "Pacific/Chatham" };
  await runMany(runs, { jobs: 1, env }, ({ hash }) => there.push(hash));
  expect(there).toEqual(here);
  expect(new Set(here).size).toBe(2);
});
