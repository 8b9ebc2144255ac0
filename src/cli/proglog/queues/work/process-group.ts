/**
 * A program together with the processes that it starts. They have a session of their own, so they
 * can all be found, and Ctrl-C on the terminal doesn't reach them.
 *
 * Invariants: no signal is sent after a stop has ended, because the ids may be in use again. The
 * process table is read only to stop a program or its children (ADR-0105).
 */
import { spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";

import { sleep } from "../../../../common/clock.ts";
import type { Clock } from "../../../../common/clock.ts";
import { Pipe } from "./pipe.ts";
import { groupsIn, sharedProcessTable } from "./process-table.ts";
import type { ProcessTable } from "./process-table.ts";
import { spawnWithInput } from "./spawn-with-input.ts";

const times = {
  /** After a program has succeeded, a child such as `gzip` may still be passing on its output. */
  filterMs: 5000,
  /** The same after a failure, and for standard error. */
  drainMs: 200,
  /** From SIGTERM to SIGKILL. A second after an abort, the next job of the key may start. */
  killMs: 800,
  pollMs: 20,
  /** How long after a program's end we trust that no other process has its id. */
  reuseMs: 10_000,
};
const isWindows = process.platform === "win32";

interface ExitResult {
  /** The exit code or the signal, as text. Undefined if the program has succeeded. */
  readonly failure: string | undefined;
  /** False if a child still had standard output open. */
  readonly isWhole: boolean;
}

export class ProcessGroup {
  readonly child: ChildProcess;
  readonly stdout: Pipe;
  readonly stderr: Pipe;
  /** Resolves when all processes are gone, and the pipes are read. Rejects if none has started. */
  readonly ended: Promise<ExitResult>;
  readonly #clock: Clock;
  readonly #sessions = new Set<number>();
  readonly #stopping = new AbortController();
  #stopped: Promise<void> | undefined;

  constructor(words: readonly string[], input: Uint8Array, env: NodeJS.ProcessEnv, clock: Clock) {
    this.#clock = clock;
    const options = { env, detached: !isWindows, windowsHide: true };
    const { child, stdout, stderr } = spawnWithInput(words, input, options);
    this.child = child;
    if (child.pid !== undefined && !isWindows) this.#sessions.add(child.pid);
    this.stdout = new Pipe(stdout, clock);
    this.stderr = new Pipe(stderr, clock);
    this.ended = this.#watch().finally(() => {
      child.stdin?.destroy();
      this.stdout.close();
      this.stderr.close();
    });
  }

  /** Sends SIGTERM, and then SIGKILL. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    return (this.#stopped ??= this.#stop());
  }

  /** @returns The groups that still had a process. */
  signal(name: "SIGTERM" | "SIGKILL", table: ProcessTable): number[] {
    const { pid, exitCode } = this.child;
    if (isWindows && pid !== undefined) {
      if (exitCode === null) spawnSync("taskkill", ["/pid", `${pid}`, "/t", "/f"]);
      this.child.kill();
    }
    return groupsIn(table, this.#sessions).filter((group) => send(group, name));
  }

  async #stop(): Promise<void> {
    const clock = this.#clock;
    const killAtMs = clock.now() + times.killMs;
    const groups = this.signal("SIGTERM", await sharedProcessTable(clock));
    while (clock.now() < killAtMs && groups.some((group) => send(group, 0)))
      await sleep(clock, times.pollMs);
    // Even a process that has ended may have started another group first.
    if (groups.length > 0) this.signal("SIGKILL", await sharedProcessTable(clock));
    this.#sessions.clear();
  }

  async #watch(): Promise<ExitResult> {
    const { child, stdout, stderr } = this;
    const drain = async (outputMs: number, signal?: AbortSignal) =>
      Promise.all([stdout.drain(outputMs, signal), stderr.drain(times.drainMs, signal)]);
    await once(child, "exit");
    const failure =
      child.exitCode === 0 ? undefined : (child.signalCode ?? `exit code ${child.exitCode}`);
    const outputMs = failure === undefined ? times.filterMs : times.drainMs;
    const isGroupAlive = (): boolean => [...this.#sessions].some((group) => send(group, 0));
    // A reader can stall for days, and a stop must not signal a process that has reused the id.
    const expiry = this.#clock.setTimer(times.reuseMs, () => {
      if (!isGroupAlive()) this.#sessions.clear();
    });
    const [isWhole, areErrorsWhole] = await drain(outputMs, this.#stopping.signal);
    expiry.cancel();
    // Without the process table, an open pipe is the only sign of a child in another group.
    const hasChildren = !isWhole || !areErrorsWhole || isGroupAlive();
    await (hasChildren ? this.stop() : this.#stopped);
    this.#sessions.clear();
    await drain(times.drainMs);
    return { failure, isWhole };
  }
}

/** @returns False if the group has no process left. */
function send(group: number, signal: "SIGTERM" | "SIGKILL" | 0): boolean {
  try {
    return process.kill(-group, signal);
  } catch {
    return false;
  }
}
