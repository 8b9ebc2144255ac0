/** Plants one mutant at a time in a bundle of the simulator, and runs seeds there. */
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";

import type { FamilyName } from "../families.ts";
import { Bundle } from "../processes/bundle.ts";
import type { Edit } from "./mutant.ts";

/** A seed that takes longer than this counts as hanging, and tells nothing. */
const seedSecondsMax = 60;

/**
 * Where a seed runs: in a family of the simulator, on cores alone (test/unit/raft/simulation.ts),
 * or on a Raft log and its disk (test/unit/storage/raft-log/raft-log-schedule.ts).
 */
export type Arena = FamilyName | "cores" | "raft-log";

export interface Trial {
  readonly arena: Arena;
  readonly seed: number;
  readonly steps: number;
}

/** The result of a run. */
export interface TrialResult {
  /** Steps until the violation, or until the end. */
  readonly steps: number;
  /** The invariant that broke, or undefined if none did. */
  readonly invariant?: string | undefined;
  readonly message?: string | undefined;
}

export class MutantRunner {
  readonly #bundle = new Bundle();
  #child: ChildProcess | undefined;

  /** Replaces the earlier edits with these. Without edits, the code is unchanged. */
  async plant(edits: readonly Edit[]): Promise<void> {
    this.#end();
    await this.#bundle.build(join(import.meta.dirname, "try-seeds.ts"), edits);
  }

  /** Runs a seed on the planted code. @returns undefined if it didn't end in time. */
  async run(trial: Trial): Promise<TrialResult | undefined> {
    const child = this.#process();
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined = undefined;
      const finish = (result: TrialResult | undefined): void => {
        clearTimeout(timer);
        child.off("message", finish);
        child.off("exit", onExit);
        resolve(result);
      };
      const onExit = (code: number | null): void => {
        this.#child = undefined;
        finish({
          steps: 0,
          invariant: "crash",
          message: `the process ended with code ${code ?? "-"}`,
        });
      };
      timer = setTimeout(() => {
        this.#end();
        finish(undefined);
      }, seedSecondsMax * 1000);
      child.on("message", finish);
      child.on("exit", onExit);
      child.send(trial);
    });
  }

  #process(): ChildProcess {
    this.#child ??= this.#bundle.start({ silent: true });
    return this.#child;
  }

  #end(): void {
    this.#child?.removeAllListeners();
    this.#child?.kill("SIGKILL");
    this.#child = undefined;
  }

  /** Ends the process and removes the bundle. */
  close(): void {
    this.#end();
    this.#bundle.remove();
  }
}
