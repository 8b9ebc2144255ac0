/**
 * Makes the system calls of a running process fail, with strace attached to all its threads.
 *
 * The kernel doesn't run a call that is made to fail, so a failed sync has synced nothing.
 * Detaching leaves the process as it was.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

import { until } from "../../support/cluster/poll.ts";
import { endOf } from "./namespace.ts";

export class Tracer {
  readonly #pid: number;
  readonly #strace: ChildProcess;

  private constructor(pid: number, strace: ChildProcess) {
    this.#pid = pid;
    this.#strace = strace;
  }

  /**
   * @param calls Names of system calls, as in strace, separated by commas.
   * @param fault What happens to them, such as `error=EIO` or `delay_enter=1000000`.
   * @param paths Affects only calls on these files. Default: all files.
   */
  static async attach(
    pid: number,
    calls: string,
    fault: string,
    paths: readonly string[] = [],
  ): Promise<Tracer> {
    const files = paths.flatMap((path) => ["-P", path]);
    const what = ["-e", `trace=${calls}`, "-e", `inject=${calls}:${fault}`, ...files];
    const strace = spawn("strace", ["-f", "-qq", "-o", "/dev/null", ...what, "-p", String(pid)], {
      stdio: ["ignore", "ignore", "inherit"],
    });
    const tracer = new Tracer(pid, strace);
    await until(`strace to attach to ${pid}`, async () => {
      if (strace.exitCode !== null) return true;
      return isTraced(pid) ? true : undefined;
    });
    return tracer;
  }

  /**
   * Lets the process continue undisturbed. The process may have ended.
   *
   * The process is paused while strace detaches. Otherwise, a call that strace makes fail at that
   * moment could return ENOSYS, an error that never comes from a disk.
   */
  async detach(): Promise<void> {
    this.#signal("SIGSTOP");
    let looks = 0;
    await until(
      `the threads of ${this.#pid} to stop`,
      async () => {
        looks = isStopped(this.#pid) ? looks + 1 : 0;
        return looks === 5 ? true : undefined;
      },
      { everyMs: 5 },
    );
    this.#strace.kill("SIGTERM");
    await endOf(this.#strace);
    this.#signal("SIGCONT");
  }

  #signal(signal: NodeJS.Signals): void {
    try {
      process.kill(this.#pid, signal);
    } catch {
      // The process has ended.
    }
  }
}

function isTraced(pid: number): boolean {
  return ofEveryThread(pid, (status) => !/^TracerPid:\t0$/m.test(status));
}

function isStopped(pid: number): boolean {
  return ofEveryThread(pid, (status) => /^State:\t[tTZ]/m.test(status));
}

/** True if the condition holds for every thread, or if the process has ended. */
function ofEveryThread(pid: number, holds: (status: string) => boolean): boolean {
  try {
    return readdirSync(`/proc/${pid}/task`).every((thread) =>
      holds(readFileSync(`/proc/${pid}/task/${thread}/status`, "utf8")),
    );
  } catch {
    return true;
  }
}
