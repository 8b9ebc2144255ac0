/**
 * Starts a process of the simulator from one bundled file. It starts much sooner than from the
 * source, and can have a planted bug. The project is never changed.
 */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";

import { build } from "esbuild";
import type { Plugin } from "esbuild";

import { withEdits } from "../mutants/mutant.ts";
import type { Edit } from "../mutants/mutant.ts";

const root = join(import.meta.dirname, "../../..");

/** A process that is busy with a seed wouldn't notice that its parent has ended. */
const running = new Set<ChildProcess>();
process.prependOnceListener("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

export class Bundle {
  readonly #directory = mkdtempSync(join(tmpdir(), "proglog-simulation-"));
  readonly #file = join(this.#directory, "bundle.mjs");

  constructor() {
    symlinkSync(join(root, "node_modules"), join(this.#directory, "node_modules"));
  }

  /** @param edits The bugs to plant in the bundle. */
  async build(entry: string, edits: readonly Edit[] = []): Promise<void> {
    const planting: Plugin = {
      name: "edits",
      setup: (builder) => {
        builder.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
          contents: withEdits(relative(root, path), readFileSync(path, "utf8"), edits),
          loader: "ts",
        }));
      },
    };
    await build({
      entryPoints: [entry],
      outfile: this.#file,
      bundle: true,
      packages: "external",
      platform: "node",
      format: "esm",
      target: "node26",
      logLevel: "silent",
      plugins: [planting],
    });
  }

  start(options: { readonly silent?: boolean; readonly env?: NodeJS.ProcessEnv }): ChildProcess {
    const execArgv = ["--max-semi-space-size=64", "--single-threaded-gc"];
    const output = options.silent === true ? "ignore" : "inherit";
    const child = fork(this.#file, {
      execArgv,
      env: options.env,
      stdio: [output, output, output, "ipc"],
    });
    running.add(child);
    return child.once("exit", () => running.delete(child));
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
