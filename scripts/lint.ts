/**
 * `npm run lint` runs every check that needs no test, and changes nothing. It goes on after a
 * failure, so that one run shows all findings. `npm run fix` corrects what a program can correct.
 */
import { spawnSync } from "node:child_process";

import { useTools } from "./tools.js";

const checks = [
  "eslint . --max-warnings 0",
  "prettier --check --log-level warn .",
  "knip --no-progress",
  "buf lint",
  "tsx scripts/gen.ts --check",
];
const fixes = ["tsx scripts/gen.ts", "eslint . --fix", "prettier --write --log-level warn ."];

await useTools();
for (const command of process.argv.includes("--fix") ? fixes : checks) {
  if (spawnSync(command, { shell: true, stdio: "inherit" }).status === 0) continue;
  process.stderr.write(`This command failed: ${command}\n`);
  process.exitCode = 1;
}
