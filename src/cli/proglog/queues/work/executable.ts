/**
 * Checks that a program and its interpreter exist. A worker does so when it starts, because the
 * first job may come at night. It must never refuse a program that the system would run.
 */
import { accessSync, closeSync, constants, openSync, readSync, statSync } from "node:fs";
import { basename, delimiter, join } from "node:path";

import { UsageError } from "../../../../common/usage-error.ts";

/** Linux reads no more of a script's first line. */
const firstLineBytesMax = 256;

/** @throws UsageError if the program or its interpreter is missing. */
export function refuseMissing(file: string, env: NodeJS.ProcessEnv): void {
  // Windows has its own rules for finding a program.
  if (process.platform === "win32") return;
  const missing = pathsOf(file, env).map((path) => missingInterpreter(path, env));
  if (missing.includes(undefined)) return;
  const [interpreter] = missing;
  const [name, fault] = [JSON.stringify(file), "isn't found, or isn't executable"];
  if (interpreter === undefined)
    throw new UsageError(
      `The program ${name} ${fault}. To run a shell command, use -- sh -c 'LINE'.`,
    );
  const what = `The interpreter ${JSON.stringify(interpreter)} in the first line of ${name}`;
  const remedy = interpreter.endsWith("\r") ? " Change its line endings from CRLF to LF." : "";
  throw new UsageError(`${what} ${fault}.${remedy}`);
}

/** The interpreter that the program's first line names, if that is missing. */
export function lostInterpreter(file: string, env: NodeJS.ProcessEnv): string | undefined {
  const [path] = pathsOf(file, env);
  return path === undefined ? undefined : missingInterpreter(path, env);
}

function pathsOf(file: string, { PATH = "/usr/bin:/bin" }: NodeJS.ProcessEnv): string[] {
  const folders = file.includes("/") ? [""] : PATH.split(delimiter);
  return folders.map((folder) => join(folder, file)).filter(canRun);
}

function missingInterpreter(path: string, env: NodeJS.ProcessEnv): string | undefined {
  const [, file, rest = ""] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*)\n/.exec(startOf(path)) ?? [];
  if (file === undefined || !canRun(file)) return file;
  // Other options of `env`, and variables, can change where it searches.
  const [, plain, split] = /^(?:(\w[\w.+-]*\r?)|-S *(\w[\w.+-]*))(?:[ \t]|$)/.exec(rest) ?? [];
  const name = basename(file) === "env" ? (plain ?? split) : undefined;
  return name !== undefined && pathsOf(name, env).length === 0 ? name : undefined;
}

function startOf(path: string): string {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "r");
    const start = Buffer.alloc(firstLineBytesMax);
    return start.toString("utf8", 0, readSync(descriptor, start));
  } catch {
    // A binary can be executable without being readable.
    return "";
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function canRun(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
