/** pnpm, Yarn, Bun and Deno, from their makers' packages in managers/. */
import { execFile } from "node:child_process";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";

import { installOnDemand } from "../../support/on-demand.ts";

const run = promisify(execFile);

/** Runs a line of the shell in a directory, and returns its output. Rejects if it fails. */
export type Shell = (directory: string, line: string) => Promise<string>;

/** A shell that finds the four tools. They keep their downloads in `cache`. */
export async function shellWithTools(cache: string): Promise<Shell> {
  const place = await installOnDemand(join(import.meta.dirname, "managers"));
  // No install script has run, so `.bin` has only placeholders for the native programs.
  const folders = [
    `@oven/bun-linux-${process.arch.replace("arm64", "aarch64")}/bin`,
    `@deno/linux-${process.arch}-glibc`,
    `@pnpm/exe.linux-${process.arch}`,
    ".bin",
  ].map((folder) => join(place, "node_modules", folder));
  const env = {
    ...process.env,
    PATH: [...folders, process.env["PATH"]].join(delimiter),
    XDG_CACHE_HOME: cache,
    XDG_DATA_HOME: cache,
    NO_COLOR: "1",
    DENO_NO_UPDATE_CHECK: "1",
    YARN_ENABLE_TELEMETRY: "0",
    // Yarn doesn't read npm's settings.
    YARN_NPM_REGISTRY_SERVER: (await run("npm", ["config", "get", "registry"])).stdout.trim(),
  };
  return async (cwd, line) =>
    (await run("sh", ["-c", `exec ${line}`], { cwd, env, timeout: 120_000 })).stdout;
}
