/**
 * Loads a command from dist, which `npm run build` creates. A fresh clone has no dist, and neither
 * has an install from git that didn't run the build. The command then says what to do. After
 * `git pull`, dist may hold another release. That only causes a warning, so that a node can restart.
 */
import { existsSync, readFileSync } from "node:fs";

const inClone = "Run `npm ci && npm run build` first.";
const inProject =
  "Your package manager didn't run its build. Run `npm pack git+<address of proglog's " +
  "repository>`, and install the .tgz file that this writes.";

/** Undefined if the file can't be read. */
function jsonIn(path) {
  try {
    return JSON.parse(readFileSync(new URL(path, import.meta.url), "utf8"));
  } catch {
    return undefined;
  }
}

function warnOfOldBuild(command) {
  const built = jsonIn("../dist/proglog.cdx.json")?.metadata?.component?.version;
  const source = jsonIn("../package.json")?.version;
  if (built === undefined || source === undefined || built === source) return;
  const problem = `this build is release ${built}, but the source is ${source}`;
  process.stderr.write(`${command}: ${problem}. Run \`npm ci && npm run build\`.\n`);
}

export async function load(command) {
  const program = new URL(`../dist/bin/${command}.js`, import.meta.url);
  if (existsSync(program)) {
    warnOfOldBuild(command);
    await import(program.href);
  } else {
    const advice = program.pathname.includes("/node_modules/") ? inProject : inClone;
    process.stderr.write(`${command} is not built yet. ${advice}\n`);
    process.exitCode = 1;
  }
}
