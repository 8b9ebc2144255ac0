/**
 * The simulator's part of `npm test`: the kept seeds, a range of other seeds, and a check that a
 * run depends only on its seed.
 */
import { execFile } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, test } from "vitest";

import { keptSeeds } from "./kept-seeds.js";
import { runMany } from "./programs/many.js";
import type { SeedRun } from "./programs/many.js";
import { firstDamageSeed, firstLogSeed, firstModelSeed, modelSteps } from "./plan.js";

const seedCount = Number(process.env["PROGLOG_SIM_SEEDS"] ?? 200);
const steps = 14_000;

async function expectClean(runs: readonly SeedRun[]): Promise<string> {
  const failures: string[] = [];
  const summary = await runMany(runs, availableParallelism(), ({ failure }) => {
    if (failure !== undefined) failures.push(failure);
  });
  expect(failures.join("\n\n")).toBe("");
  return summary.text();
}

test("all features keep their promises together, at tiny limits", async () => {
  const seeds = Array.from({ length: 60 }, (_, at) => firstModelSeed + at);
  const summary = await expectClean(seeds.map((seed) => ({ seed, steps: modelSteps })));
  process.stdout.write(`${summary}\n`);
});

test("named logs and cursors keep their promises", async () => {
  const runs = Array.from({ length: 30 }, (_, at) => ({ seed: firstLogSeed + at, steps }));
  const summary = await expectClean(runs);
  process.stdout.write(`${summary}\n`);
});

test("nodes heal damage to any of their files by themselves", async () => {
  const runs = Array.from({ length: 40 }, (_, at) => ({ seed: firstDamageSeed + at, steps }));
  const summary = await expectClean(runs);
  process.stdout.write(`${summary}\n`);
});

test("seeds that once found a bug pass", async () => {
  await expectClean(keptSeeds);
});

test(`seeds 1 to ${seedCount} pass, with ${steps} steps of faults each`, async () => {
  const runs = Array.from({ length: seedCount }, (_, at) => ({ seed: at + 1, steps }));
  const summary = await expectClean(runs);
  process.stdout.write(`${summary}\n`);
});

test("a seed gives the same trace in another process and time zone", async () => {
  const hashIn = async (zone: string): Promise<string | undefined> => {
    const args = ["--import", "tsx", join(import.meta.dirname, "sim.ts")];
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [...args, "--seed", "4", "--steps", "4000"],
      { env: { ...process.env, TZ: zone } },
    );
    return /trace hash (\w+)/.exec(stdout)?.[1];
  };
  const [here, there] = await Promise.all([hashIn("UTC"), hashIn("Pacific/Chatham")]);
  expect(here).toMatch(/^[0-9a-f]{8}$/);
  expect(there).toBe(here);
});
