/** The command line of `npm run faults`. */
import { accessSync, constants, existsSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseArgs } from "node:util";

import type { Mutant } from "../simulation/mutants/mutant.ts";
import { mutants } from "../simulation/mutants/mutants.ts";
import { defaultBug, offeredBugs } from "./planted.ts";
import { realScenarios } from "./real-scenarios.ts";
import type { RealScenario } from "./real-scenarios.ts";
import type { Named } from "./scenario.ts";
import { simulatedScenarios } from "./simulated-scenarios.ts";
import type { SimulatedScenario } from "./simulated-scenarios.ts";

export interface Options {
  readonly seed: number;
  /** Rounds repeat until this time has passed. Without it, there is one round. */
  readonly minutes: number | undefined;
  readonly real: readonly RealScenario[];
  readonly simulated: readonly SimulatedScenario[];
  /** An absolute path. */
  readonly html: string | undefined;
  readonly bug: Mutant | undefined;
}

const scenarioList = [...realScenarios, ...simulatedScenarios]
  .map(({ name, title }) => `  ${name.padEnd(25)}${title}`)
  .join("\n");
const bugList = offeredBugs.map(({ name, why }) => `  ${name}\n      ${why}`).join("\n");

export const help = `Usage: npm run faults -- [options]

Breaks clusters under load, and checks proglog's guarantees.

  --seed N        seed for the faults and the load (default: 1)
  --minutes N     repeat the scenarios with new seeds for N minutes (default: run each once)
  --only TEXT     run only the scenarios whose name or title contains TEXT
  --html FILE     draw the latencies, faults and leaders of the real nodes in FILE
  --plant [NAME]  test a copy of the code with a bug (default: ${defaultBug})

Scenarios:
${scenarioList}

Bugs:
${bugList}`;

/** @throws Error with a message for the user, if an argument is wrong. */
export function optionsOf(words: readonly string[]): Options | "help" {
  const { values } = parseArgs({
    args: withDefaultBug(words),
    options: {
      seed: { type: "string", default: "1" },
      minutes: { type: "string" },
      only: { type: "string", default: "" },
      html: { type: "string" },
      plant: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.help === true) return "help";
  const { only, minutes, html, plant } = values;
  const isChosen = ({ name, title }: Named): boolean =>
    `${name}\n${title}`.toLowerCase().includes(only.toLowerCase());
  const [real, simulated] = [realScenarios.filter(isChosen), simulatedScenarios.filter(isChosen)];
  if (real.length + simulated.length === 0) {
    throw new Error(`--only "${only}" matches no scenario. These exist:\n${scenarioList}`);
  }
  if (html !== undefined && real.length === 0) {
    throw new Error(`--html draws real nodes, but --only "${only}" selects only simulated ones.`);
  }
  return {
    seed: seedOf(values.seed),
    minutes: minutes === undefined ? undefined : minutesOf(minutes),
    real,
    simulated,
    html: html === undefined ? undefined : writablePath(html),
    bug: plant === undefined ? undefined : bugOf(plant),
  };
}

/** `parseArgs` has no options whose value may be left out. */
function withDefaultBug(words: readonly string[]): string[] {
  return words.map((word, at) => {
    const isBare = word === "--plant" && (words[at + 1] ?? "-").startsWith("-");
    return isBare ? `--plant=${defaultBug}` : word;
  });
}

function seedOf(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new Error(`--seed must be a whole number of at most 15 digits, not "${text}".`);
}

function minutesOf(text: string): number {
  if (/^\d*\.?\d+$/.test(text) && Number(text) > 0) return Number(text);
  throw new Error(`--minutes must be a number above 0, such as 10 or 0.5, not "${text}".`);
}

/** Checks the path now, so that a long run doesn't fail at its end. */
function writablePath(text: string): string {
  // npm runs the script in the project's root, and tells it where the user was.
  const path = resolve(process.env["INIT_CWD"] ?? ".", text);
  const refusal = (why: string): Error => new Error(`--html can't write ${path}: ${why}.`);
  const directory = dirname(path);
  if (!isDirectory(directory)) throw refusal("its directory doesn't exist");
  if (isDirectory(path)) throw refusal("it's a directory");
  try {
    accessSync(existsSync(path) ? path : directory, constants.W_OK);
  } catch {
    throw refusal("permission denied");
  }
  return path;
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function bugOf(name: string): Mutant {
  const bug = offeredBugs.find((offered) => offered.name === name);
  if (bug !== undefined) return bug;
  const problem = mutants.some((mutant) => mutant.name === name)
    ? `--plant doesn't offer "${name}". Run it with: npm run test:mutants -- --only ${name}`
    : `--plant doesn't know the bug "${name}".`;
  throw new Error(`${problem}\nChoose one of these:\n${bugList}`);
}
