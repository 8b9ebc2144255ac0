/** Starts `npm run faults` with a temporary directory of its own, to see what it leaves there. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { onTestFinished } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { cleanEnvironment } from "../../support/environment.ts";

export class FaultsCommand {
  readonly directory = mkdtempSync(join(tmpdir(), "proglog-test-"));
  #output = "";
  #pid: number | undefined;

  /** Resolves when every process that has the command's output has ended. */
  async run(...words: string[]): Promise<{ code: number | null; lines: string[] }> {
    const child = spawn("npm", ["run", "--silent", "faults", "--", ...words], {
      cwd: root,
      env: { ...cleanEnvironment(), TMPDIR: this.directory },
      // A process group of its own, as a shell gives it.
      detached: true,
    });
    this.#pid = child.pid;
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => (this.#output += text));
    }
    const closed = once(child, "close").then(() => (this.#pid = undefined));
    onTestFinished(async () => {
      this.pressCtrlC();
      await closed;
      rmSync(this.directory, { recursive: true, force: true });
    });
    await closed;
    return { code: child.exitCode, lines: this.#output.trimEnd().split("\n") };
  }

  get output(): string {
    return this.#output;
  }

  /** The names of the temporary directories that the command has now. */
  get files(): string[] {
    return readdirSync(this.directory).filter((name) => name.startsWith("proglog"));
  }

  pressCtrlC(): void {
    if (this.#pid !== undefined) process.kill(-this.#pid, "SIGINT");
  }
}
