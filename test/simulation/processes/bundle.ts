/**
 * Starts a process of the simulator from one bundled file. It starts at once, and runs faster than
 * under tsx, which gives a name to every closure that is created. The project is never changed.
 */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";

import { build } from "esbuild";
import type { Plugin } from "esbuild";

import { quickNode } from "../../support/node-releases.js";

const root = join(import.meta.dirname, "../../..");

export class Bundle {
  readonly #directory = mkdtempSync(join(tmpdir(), "proglog-simulation-"));
  readonly #file = join(this.#directory, "bundle.mjs");

  constructor() {
    symlinkSync(join(root, "node_modules"), join(this.#directory, "node_modules"));
  }

  /** @param edit Returns the text to use for a file. The path is from the root of the project. */
  async build(entry: string, edit = (_path: string, text: string): string => text): Promise<void> {
    const edits: Plugin = {
      name: "edits",
      setup: (builder) => {
        builder.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
          contents: edit(relative(root, path), readFileSync(path, "utf8")),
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
      target: "node20",
      logLevel: "silent",
      plugins: [edits],
    });
  }

  start(options: { readonly silent?: boolean; readonly env?: NodeJS.ProcessEnv }): ChildProcess {
    const execArgv = ["--max-semi-space-size=64", "--single-threaded-gc"];
    const output = options.silent === true ? "ignore" : "inherit";
    return fork(this.#file, {
      execPath: quickNode(),
      execArgv,
      env: options.env,
      stdio: [output, output, output, "ipc"],
    });
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
