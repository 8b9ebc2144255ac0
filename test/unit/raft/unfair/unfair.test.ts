/**
 * A short unfair search passes, and the recorded runs still find their planted bugs.
 *
 * A change of the core can make a recorded run miss its bug. Then search for another one with
 * `npm run sim:core -- --plant NAME --focus "candidate fetching true"`, and try several seeds.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

import { expect, test } from "vitest";

import { mutants } from "../../../simulation/mutants/mutants.ts";
import { stride } from "../../../support/sample.ts";
import { parsePlan, UnfairRun } from "./run.ts";
import { UnfairSearch } from "./search.ts";

test("an unfair search breaks no rule", { timeout: 600_000 }, () => {
  const search = new UnfairSearch(1, /fetching/);
  for (let run = 0; run < 10_000 / stride(10); run += 1) expect(search.next()).toBeUndefined();
  expect(search.known.size).toBeGreaterThan(50);
});

test.each(mutants.filter(({ unfairPlan }) => unfairPlan))(
  "a recorded run passes, but finds $name",
  ({ name, unfairPlan = "" }) => {
    new UnfairRun(parsePlan(unfairPlan), () => undefined).run();
    const command = join(import.meta.dirname, "command.ts");
    const args = [command, "--plant", name, "--plan", unfairPlan];
    const { stdout, status } = spawnSync(process.execPath, args, { encoding: "utf8" });
    expect([stdout, status]).toEqual(["Broken: I1 a term has one leader\n", 1]);
  },
);
