/**
 * Error messages that `proglog-node` and `proglog` share: for wrong usage, and for anything that
 * was thrown.
 */
import { errorText } from "../common/realms.ts";
import { UsageError } from "../common/usage-error.ts";
import { mayHoldSecret } from "../common/text/secret-text.ts";

/** Rewrites an error message of yargs in the style of proglog's own messages. */
export function usageMessage(message: string): string {
  const [, flag] = /^Not enough arguments following: (.+)$/.exec(message) ?? [];
  if (flag !== undefined) return `--${flag} needs a value.`;
  if (mayHoldSecret(message)) return "An unknown argument looks like the content of a file.";
  return `${message.replace(/\.$/, "")}.`;
}

/**
 * Refuses `--help=3` and `--version=3`. Otherwise yargs would ignore the flag and run the command.
 *
 * @throws UsageError
 */
export function refuseHelpValues(split: Readonly<Record<string, unknown>>): void {
  for (const name of ["help", "version"]) {
    const isAsked = split[name] === undefined || split[name] === true;
    if (!isAsked) throw new UsageError(`--${name} takes no value.`);
  }
}

/**
 * Joins each TLS flag with the PEM text that follows it. Such text starts with dashes, so yargs
 * would take it for an unknown flag, and print it.
 *
 * @throws UsageError if PEM text stands anywhere else before `--`, or the shell has split it.
 */
export function withPemJoined(args: readonly string[]): string[] {
  const joined: string[] = [];
  for (const [at, arg] of args.entries()) {
    if (arg === "--") return [...joined, ...args.slice(at)];
    const flag = joined.at(-1) ?? "";
    const isValue = /^--tls-(?:ca|cert|key)$/.test(flag) && /^-----BEGIN \S/.test(arg);
    if (isValue) joined[joined.length - 1] = `${flag}=${arg}`;
    else if (!/^-----(?:BEGIN|END)/.test(arg)) joined.push(arg);
    else throw new UsageError("Put PEM text in quotes, after --tls-ca, --tls-cert or --tls-key.");
  }
  return joined;
}

/** No argument can contain this character, so it marks those that yargs must take as they are. */
const mark = "\0";

/**
 * Lets the commands that take a path take any path. yargs would ignore a path after `--`, and
 * would answer the path `help` with the help and exit code 0. It would do the same for a time such
 * as `-1h`, which it takes for the flags `-1` and `-h`, in any command. `unmark` undoes this.
 */
export function withPathsMarked(args: readonly string[], commands: readonly string[]): string[] {
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const words = args.slice(0, end).map((word) => word.replace(/^(?=-[\d.].*[a-z])/i, mark));
  const start = words.findIndex((word) => commands.includes(word));
  if (start < 0) return [...words, ...args.slice(end)];
  return [
    ...words.map((word, at) => (at > start && word === "help" ? `${mark}${word}` : word)),
    ...args.slice(end + 1).map((word) => `${mark}${word}`),
  ];
}

/** Removes the marks of `withPathsMarked` from what yargs has parsed. */
export function unmark(split: Record<string, unknown>): void {
  const plain = (value: unknown): unknown =>
    typeof value === "string" ? value.replace(mark, "") : value;
  for (const [key, value] of Object.entries(split)) {
    split[key] = Array.isArray(value) ? value.map(plain) : plain(value);
  }
}

/** The message of an error in one line. */
export function messageOf(error: unknown): string {
  return errorText(error).replace(/\s*\n\s*/g, " ");
}
