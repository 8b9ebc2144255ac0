/**
 * `npm run sim:core`: an unfair search on Raft cores alone (docs/internals/simulator.md).
 */
import { once } from "node:events";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { present } from "../../../../src/common/assert.ts";
import { editsOf } from "../../../simulation/mutants/mutant.ts";
import { mutants } from "../../../simulation/mutants/mutants.ts";
import { Bundle } from "../../../simulation/processes/bundle.ts";

const help = `Usage: npm run sim:core -- [options]

  --seed N         the seed of the search (default 1)
  --seconds S      how much processor time it takes (default 60)
  --focus REGEXP   mostly continue from such situations, as in "candidate fetching"
  --plan PLAN      don't search, but repeat the run that a failure names
  --trace          with --plan: print each event
  --plant NAME     plant this bug of test/simulation/mutants
`;

const { values: options } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    seconds: { type: "string", default: "60" },
    focus: { type: "string", default: "" },
    plan: { type: "string", default: "" },
    trace: { type: "boolean", default: false },
    plant: { type: "string" },
    help: { type: "boolean", default: false },
  },
});

export type Options = typeof options;

if (options.help) {
  process.stdout.write(help);
} else {
  const mutant = mutants.find(({ name }) => name === options.plant);
  const edits = options.plant === undefined ? [] : editsOf(present(mutant, "the bug exists"));
  const bundle = new Bundle();
  try {
    await bundle.build(join(import.meta.dirname, "program.ts"), edits);
    const env = { ...process.env, PROGLOG_UNFAIR_OPTIONS: JSON.stringify(options) };
    const [code] = await once(bundle.start({ env }), "exit");
    process.exitCode = code === 0 ? 0 : 1;
  } finally {
    bundle.remove();
  }
}
