/**
 * `npm run lint` runs every check that needs no test, and changes no committed file. It goes on
 * after a failure, so that one run shows all findings. `npm run fix` corrects what a program can.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";

import "./codegen/generate.ts";
import { useTools } from "./tools.ts";

/** With types, ESLint holds over 3 GB. Near V8's usual limit, it keeps collecting garbage. */
const heapFlags = "--max-old-space-size=8192 --max-semi-space-size=128";
const eslint = `node ${heapFlags} node_modules/eslint/bin/eslint.js .`;
const checks = [
  `${eslint} --max-warnings 0`,
  "prettier --check --log-level warn .",
  "knip --no-progress",
  "buf lint",
  "node scripts/gen.ts --check",
];
const fixes = ["node scripts/gen.ts", `${eslint} --fix`, "prettier --write --log-level warn ."];

async function run(command: string): Promise<void> {
  const child = spawn(command, { shell: true, stdio: "inherit" });
  await once(child, "exit");
  if (child.exitCode === 0) return;
  process.stderr.write(`This command failed: ${command}\n`);
  process.exitCode = 1;
}

await useTools();
if (process.argv.includes("--fix")) for (const command of fixes) await run(command);
else await Promise.all(checks.map(run));
