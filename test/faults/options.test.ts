import { join } from "node:path";

import { expect, test } from "vitest";

import { read } from "../repo/tidy/tree.ts";
import { guarantees } from "./guarantees.ts";
import { optionsOf } from "./options.ts";
import type { Options } from "./options.ts";
import { defaultBug, offeredBugs } from "./planted.ts";

function parsed(...words: string[]): Options {
  const options = optionsOf(words);
  if (options === "help") throw new Error("these words ask for help");
  return options;
}

function namesOf({ real, simulated }: Options): string[] {
  return [...real, ...simulated].map(({ name }) => name);
}

test("--only with a scenario's name selects only that scenario, so a failure can be repeated", () => {
  const names = namesOf(parsed());
  expect(names.length).toBeGreaterThan(1);
  for (const name of names) expect(namesOf(parsed("--only", name))).toEqual([name]);
});

test("--only also searches the titles, and ignores case", () => {
  expect(namesOf(parsed("--only", "LINKS"))).toEqual(["isolate-leader", "cut-one-way"]);
});

test("--plant takes a name, or plants the default bug", () => {
  expect(parsed().bug).toBeUndefined();
  expect(parsed("--plant").bug?.name).toBe(defaultBug);
  expect(parsed("--plant", "--seed", "7")).toMatchObject({ bug: { name: defaultBug }, seed: 7 });
  expect(parsed("--plant", "done-when-written").bug?.name).toBe("done-when-written");
});

test.each([
  [["--seed", "1.5"], "--seed must be a whole number"],
  [["--seed", ""], "--seed must be a whole number"],
  [["--minutes", "0"], "--minutes must be a number above 0"],
  [["--minutes", "10m"], "--minutes must be a number above 0"],
  [["--only", "flood"], '--only "flood" matches no scenario'],
  [["--only", "simulated", "--html", "run.html"], "selects only simulated ones"],
  [["--html", join(import.meta.dirname, "missing/run.html")], "its directory doesn't exist"],
  [["--html", import.meta.dirname], "it's a directory"],
  [["--plant", "weed"], `--plant doesn't know the bug "weed"`],
  [["--plant", "learner-counted"], "npm run test:mutants -- --only learner-counted"],
  [["--fast"], "--fast"],
])("refuses %j", (words, message) => {
  expect(() => optionsOf(words)).toThrow(message);
});

test("the manual has every scenario, guarantee and offered bug", () => {
  const rows = read("docs/fault-injection.md").matchAll(/^\| `(\w[\w-]*)` /gm);
  const bugs = offeredBugs.map(({ name }) => name);
  const names = [...namesOf(parsed()), ...Object.keys(guarantees), ...bugs];
  expect(Array.from(rows, ([, name]) => name).sort()).toEqual(names.sort());
});
