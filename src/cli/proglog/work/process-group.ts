/**
 * A program together with the processes that it starts. They have a process group of their own, so
 * one signal reaches them all, and Ctrl-C on the terminal doesn't.
 *
 * Invariant: `ended` settles soon after the program's end, whoever still holds its pipes.
 */
import { spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";
import { finished } from "node:stream/promises";

import { nextTurn } from "../../../common/callbacks.js";
import { sleep } from "../../../common/clock.js";
import type { Clock } from "../../../common/clock.js";
import { spawnWithInput } from "./spawn-with-input.js";

const times = {
  /** After the program's end, a child such as `tee` may still be passing on its output. */
  drainMs: 200,
  /** From SIGTERM to SIGKILL. A second after an abort, the next job of the key may start. */
  killMs: 800,
  pollMs: 20,
};
const isWindows = process.platform === "win32";

export class ProcessGroup {
  readonly child: ChildProcess;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves when all processes are gone. Rejects if the program can't be started. */
  readonly ended: Promise<void>;
  readonly #clock: Clock;
  #stopped: Promise<void> | undefined;

  constructor(words: readonly string[], input: Uint8Array, env: NodeJS.ProcessEnv, clock: Clock) {
    this.#clock = clock;
    const options = { env, detached: !isWindows, windowsHide: true };
    const { child, stdout, stderr } = spawnWithInput(words, input, options);
    this.child = child;
    this.stdout = stdout;
    this.stderr = stderr;
    this.ended = this.#watch().finally(() => {
      for (const pipe of [child.stdin, stdout, stderr]) pipe?.destroy();
    });
  }

  /** Sends SIGTERM, and then SIGKILL. */
  async stop(): Promise<void> {
    return (this.#stopped ??= this.#stop());
  }

  /** @returns False if no process is left. */
  signal(name: "SIGTERM" | "SIGKILL" | 0): boolean {
    const { pid, exitCode } = this.child;
    if (pid === undefined) return false;
    if (isWindows) {
      if (exitCode === null) spawnSync("taskkill", ["/pid", `${pid}`, "/t", "/f"]);
      this.child.kill();
      return false;
    }
    try {
      return process.kill(-pid, name);
    } catch {
      return false;
    }
  }

  async #stop(): Promise<void> {
    const killAtMs = this.#clock.now() + times.killMs;
    for (let isAlive = this.signal("SIGTERM"); isAlive; isAlive = this.signal(0)) {
      if (this.#clock.now() >= killAtMs) return void this.signal("SIGKILL");
      await sleep(this.#clock, times.pollMs);
    }
  }

  async #watch(): Promise<void> {
    const { child, stdout, stderr } = this;
    const closed = Promise.allSettled([finished(stdout), finished(stderr)]);
    const drain = async (): Promise<unknown> =>
      Promise.race([closed, sleep(this.#clock, times.drainMs)]);
    await once(child, "exit");
    await drain();
    await this.stop();
    await drain();
    // In a busy worker, both timers can fire before the pipes are read.
    await nextTurn(this.#clock);
  }
}
