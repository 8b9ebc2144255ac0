/** Runs Prometheus's own checks. Debian's package `prometheus` has the program. */
import { spawnSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

function isInPath(program: string): boolean {
  return (process.env["PATH"] ?? "").split(delimiter).some((directory) => {
    try {
      accessSync(join(directory, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** The reason why this host can't run Prometheus, or undefined if it can. */
export function whyNoPrometheus(): string | undefined {
  const missing = ["prometheus", "promtool"].find((program) => !isInPath(program));
  return missing === undefined ? undefined : `${missing}: not installed`;
}

/** Runs promtool to its end. @returns Its output, with its complaints. */
export function promtool(
  words: readonly string[],
  input = "",
): { readonly code: number | null; readonly output: string } {
  const { status, stdout, stderr, error } = spawnSync("promtool", words, {
    input,
    encoding: "utf8",
  });
  if (error !== undefined) throw error;
  return { code: status, output: `${stdout}${stderr}` };
}
