/**
 * Tells a running command to stop. A signal asks the command to stop, and a second SIGINT or
 * SIGTERM forces it to stop at once. The command itself ends the process.
 */

import { isatty } from "node:tty";

import type { Clock } from "../../common/clock.ts";
import { systemClock } from "../../common/system.ts";

/**
 * The same signal counts once within this time. A Ctrl-C reaches the whole process group, and
 * launchers such as npm pass it on as well.
 */
const repeatMs = 300;

export interface StopRequest {
  /** Resolves with the name of the first signal. */
  readonly asked: Promise<string>;
  /** Resolves at the second SIGINT or SIGTERM. The command must then end at once. */
  readonly forced: Promise<void>;
}

/** The events of `process` that are used here. */
interface SignalSource {
  readonly connected?: boolean;
  on(event: "SIGINT" | "SIGTERM" | "SIGHUP" | "disconnect", listener: () => void): unknown;
}

/**
 * Handles SIGINT, SIGTERM and SIGHUP from now on.
 *
 * SIGHUP says that the terminal is gone. This signal stops a command only if the command was
 * started on a terminal, because `nohup` and service managers expect a process to survive SIGHUP.
 * It never forces the stop, because both the terminal and its shell may send it.
 *
 * If the process has an IPC channel to its parent, the command is also asked to stop when the
 * channel closes. That way the nodes of a local cluster stop if the command that started them is
 * killed.
 */
export function listenForStop(
  source: SignalSource,
  hasTerminal: boolean,
  clock: Pick<Clock, "now"> = systemClock,
): StopRequest {
  const { promise: asked, resolve: ask } = Promise.withResolvers<string>();
  const { promise: forced, resolve: force } = Promise.withResolvers<undefined>();
  let first: { readonly name: string; readonly atMs: number } | undefined;
  const hear = (name: string): void => {
    first ??= { name, atMs: clock.now() };
    if (name === first.name && clock.now() - first.atMs < repeatMs) ask(name);
    else force(undefined);
  };
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    source.on(signal, () => {
      hear(signal);
    });
  }
  source.on("SIGHUP", () => {
    if (hasTerminal) ask("SIGHUP");
  });
  if (source.connected === true) {
    source.on("disconnect", () => {
      ask("the end of the process that started this one");
    });
  }
  return { asked, forced };
}

/** True if the process reads from a terminal or writes to one. */
export function hasTerminal(): boolean {
  return [0, 1, 2].some((descriptor) => isatty(descriptor));
}
