/**
 * Runs before each file of tests, and measures its processor time for scripts/time-reporter.ts.
 * Unlike the time on the clock, that hardly depends on what else the machine does.
 */
import { readFileSync } from "node:fs";

import { beforeAll } from "vitest";

// eslint-disable-next-line no-restricted-syntax -- Vitest's type can only be extended this way.
declare module "vitest" {
  interface TaskMeta {
    processorMs?: number;
  }
}

/** Of this process and, on Linux, of its children that have ended. */
function processorMs(): number {
  const { user, system } = process.cpuUsage();
  const ownMs = (user + system) / 1000;
  if (process.platform !== "linux") return ownMs;
  // proc(5): `cutime` and `cstime` follow the program's name, in hundredths of a second.
  const fields = readFileSync("/proc/self/stat", "utf8")
    .replace(/^.*\) /, "")
    .split(" ");
  return ownMs + 10 * (Number(fields[13]) + Number(fields[14]));
}

beforeAll(({}, file) => {
  const startMs = processorMs();
  return () => {
    file.meta.processorMs = processorMs() - startMs;
  };
});
