/**
 * Finds out how a program has ended.
 *
 * Node.js reports the exit code 0 for a child that one of Linux's real-time signals has killed,
 * because it has no name for them. So on Linux, a shell waits for the program (ADR-0100).
 *
 * Invariant: the shell never interprets the program's words.
 */
import type { ChildProcess } from "node:child_process";
import { existsSync } from "node:fs";
import { constants } from "node:os";

/** The shell's own errors start with this name. */
const shellName = "proglog-start";
/** The status after SIGRTMIN. It's swapped with 0, in case such a signal kills the shell too. */
const mask = 128 + 34;
const script = [
  // Hides the shell's note "Killed", which would be the last line of standard error.
  "exec 3>&2 2>/dev/null",
  // The program may signal its whole group.
  "trap : HUP INT QUIT TERM USR1 USR2",
  `trap 'echo "$0: cannot fork" >&3' EXIT`,
  '(exec "$@" 2>&3 3>&-)',
  "set -- $?",
  "trap - EXIT",
  `exit $(($1 ^ ${mask}))`,
].join("; ");

/** The words to put before the program's; none if no shell should wait for it. */
export function shellFor(env: NodeJS.ProcessEnv): readonly string[] {
  if (process.platform !== "linux") return [];
  // Other shells drop variables with names such as `app.mode`. With -p, bash reads no file first.
  const hasOddName = Object.keys(env).some((name) => !/^[a-z_]\w*$/i.test(name));
  const [file, flags] = hasOddName ? ["/bin/bash", "-pc"] : ["/bin/sh", "-c"];
  return existsSync(file) ? [file, flags, script, shellName] : [];
}

/** The exit code or the signal, as text. Undefined if the program has succeeded. */
export function failureOf({ exitCode, signalCode, spawnargs }: ChildProcess): string | undefined {
  if (exitCode === null) return signalCode ?? "an unknown signal";
  const hasShell = spawnargs[2] === script;
  const code = hasShell ? exitCode ^ mask : exitCode;
  if (code === 0) return undefined;
  const number = code - 128;
  if (!hasShell || number < 1 || number > 64) return `exit code ${code}`;
  const [name] = Object.entries(constants.signals).find(([, one]) => one === number) ?? [];
  return `${name ?? `signal ${number}`} (exit code ${code})`;
}

/** Why the shell couldn't start the program, if its standard error says so. */
export function startFaultIn(errors: string): string | undefined {
  return errors.startsWith(`${shellName}: `) ? errors.trim().split(": ").at(-1) : undefined;
}
