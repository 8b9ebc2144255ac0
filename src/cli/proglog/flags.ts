/**
 * Reads and checks the values of flags. An error names the flag and says what is allowed. It also
 * shows the value, unless the value is a token.
 *
 * yargs passes all values as text, except those of boolean flags.
 */
import type { Argv } from "yargs";

import { formatDuration, parseDuration } from "../../common/text/duration.ts";
import { UsageError } from "../../common/usage-error.ts";
import { tokenLengthMax } from "../../common/api/token-length.ts";
import { isToken } from "../../client/core/servers/token.ts";
import type { SecretOptions } from "../../client/grpc/secrets.ts";
import { formatValue } from "../../common/format-value.ts";
import { isAddress } from "../../wire/addresses.ts";
import type { SplitArguments } from "../proglog-node/node-flags.ts";

/** A flag with one value. */
export const textFlag = { string: true, nargs: 1 } as const;

/** The flag of commands that use one log. */
export const logFlag = {
  ...textFlag,
  describe: "Name of the log",
  defaultDescription: "$PROGLOG_LOG, or default",
} as const;

/** `--log` of a command whose list covers all logs without it. */
export const listLogFlag = {
  ...logFlag,
  defaultDescription: "$PROGLOG_LOG; else all in a list, or default",
} as const;

/** True if a list covers all logs: it has `--all`, or neither `--log` nor `PROGLOG_LOG`. */
export function coversAllLogs(split: SplitArguments, env: NodeJS.ProcessEnv): boolean {
  return isOn(split, "all") || !("log" in split || (env["PROGLOG_LOG"] ?? "") !== "");
}

/** For a surplus argument, which is often the name of a log. */
export const logAdvice = "To name a log, use --log NAME.";

export interface Connection {
  readonly servers: readonly string[];
  readonly secrets: SecretOptions;
  /** False: connect only to `servers`. */
  readonly discovery: boolean;
  readonly timeoutMs: number;
  /** The name of the log to use. */
  readonly logName: string;
}

/** Heading in the help for the flags that every command has. */
export const globalGroup = "Global options:";

const serverDefault = "127.0.0.1:8400";
const timeoutMsDefault = 10_000;
const timeoutRange = { minimum: 1, maximum: 24 * 3600 * 1000 };

/** Adds the flags that every command has. */
export function addConnectionFlags<T>(yargs: Argv<T>): Argv<T> {
  yargs
    .option("server", {
      ...textFlag,
      describe: "gRPC addresses of some nodes, host:port, comma-separated",
      defaultDescription: `$PROGLOG_SERVER, or ${serverDefault}`,
      group: globalGroup,
    })
    .option("token", {
      ...textFlag,
      describe: "Access token. Prefer the variable: others can see flags",
      defaultDescription: "$PROGLOG_TOKEN",
      group: globalGroup,
    })
    .option("tls-ca", {
      ...textFlag,
      describe: "CA certificates of the cluster. Turns on TLS",
      defaultDescription: "$PROGLOG_TLS_CA",
      group: globalGroup,
    })
    .option("tls-cert", {
      ...textFlag,
      describe: "Your certificate, if the nodes ask for one",
      defaultDescription: "$PROGLOG_TLS_CERT",
      group: globalGroup,
    })
    .option("tls-key", {
      ...textFlag,
      describe: "Private key of your certificate",
      defaultDescription: "$PROGLOG_TLS_KEY",
      group: globalGroup,
    })
    .option("tls-server-name", {
      ...textFlag,
      describe: "Host name in a proxy's certificate. Turns on TLS",
      defaultDescription: "$PROGLOG_TLS_SERVER_NAME",
      group: globalGroup,
    })
    .option("discovery", {
      boolean: true,
      describe: "Find and use the other nodes; --no-discovery for proxies",
      defaultDescription: "true",
      group: globalGroup,
    })
    .option("timeout", {
      ...textFlag,
      describe: "How long to wait for the cluster: 500ms, 10s, 2m",
      defaultDescription: formatDuration(timeoutMsDefault),
      group: globalGroup,
    });
  return yargs;
}

/** Reads the flags that every command has. @throws UsageError */
export function connectionOf(
  split: SplitArguments,
  env: Readonly<Record<string, string | undefined>>,
): Connection {
  const typed = textsOf(split, "server");
  const fromEnv = env["PROGLOG_SERVER"] ?? "";
  const name = typed.length > 0 ? "--server" : "PROGLOG_SERVER";
  const given = typed.length > 0 ? typed : [fromEnv === "" ? serverDefault : fromEnv];
  const servers = given.flatMap((list) => list.split(",").map((address) => address.trim()));
  const wrong = servers.find((address) => !isAddress(address));
  if (wrong !== undefined) {
    // A comma may have split a password.
    const shown = formatValue(given.find((list) => list.includes("@")) ?? wrong);
    throw new UsageError(`${name} can't be ${shown}; it takes host:port.`);
  }
  const secretOf = (flag: string, name: string): string | undefined =>
    textOf(split, flag) ?? (env[name] === "" ? undefined : env[name]);
  const token = secretOf("token", "PROGLOG_TOKEN");
  if (token !== undefined && !isToken(token)) {
    const form = `up to ${tokenLengthMax} ASCII characters without spaces`;
    throw new UsageError(`--token and PROGLOG_TOKEN take ${form}.`);
  }
  const logFromEnv = env["PROGLOG_LOG"] ?? "";
  const secrets = {
    token,
    tlsCa: secretOf("tls-ca", "PROGLOG_TLS_CA"),
    tlsCert: secretOf("tls-cert", "PROGLOG_TLS_CERT"),
    tlsKey: secretOf("tls-key", "PROGLOG_TLS_KEY"),
    tlsServerName: secretOf("tls-server-name", "PROGLOG_TLS_SERVER_NAME"),
  };
  return {
    servers,
    secrets,
    discovery: split["discovery"] === undefined || isOn(split, "discovery"),
    timeoutMs: durationOf(split, "timeout", timeoutRange) ?? timeoutMsDefault,
    logName: textOf(split, "log") ?? (logFromEnv === "" ? "default" : logFromEnv),
  };
}

/** Returns the values of a flag that may be repeated. */
export function textsOf(split: SplitArguments, flag: string): readonly string[] {
  const given = split[flag];
  if (given === undefined) return [];
  return (Array.isArray(given) ? given : [given]).map(String);
}

/** @throws UsageError if the flag is given more than once. */
export function textOf(split: SplitArguments, flag: string): string | undefined {
  const given = textsOf(split, flag);
  if (given.length <= 1) return given[0];
  throw new UsageError(`--${flag} is given ${String(given.length)} times; give it once.`);
}

/**
 * Like `textOf`, for a filter that matches everything if it's empty, as it is with an unset shell
 * variable.
 */
export function filterOf(split: SplitArguments, flag: string): string | undefined {
  const text = textOf(split, flag);
  if (text !== "") return text;
  throw new UsageError(`--${flag} is empty, so it would match everything. Leave it out for that.`);
}

export function isOn(split: SplitArguments, flag: string): boolean {
  const given = split[flag];
  return Array.isArray(given) ? given.at(-1) === true : given === true;
}

/** @throws UsageError if the value isn't one of the words. */
export function choiceOf<const Word extends string>(
  split: SplitArguments,
  flag: string,
  words: readonly Word[],
): Word | undefined {
  const given = textOf(split, flag);
  const word = words.find((known) => known === given);
  if (word === given) return word;
  const range = `${words.slice(0, -1).join(", ")} or ${words.at(-1) ?? ""}`;
  throw new UsageError(`--${flag} can't be ${JSON.stringify(given)}; it takes ${range}.`);
}

/** @throws UsageError if the value isn't an integer in the range. */
export function integerOf(
  split: SplitArguments,
  flag: string,
  { min, max }: { readonly min: number; readonly max: number },
): number | undefined {
  const given = textOf(split, flag);
  if (given === undefined) return undefined;
  const value = /^\d{1,16}$/.test(given) ? Number(given) : NaN;
  if (value >= min && value <= max) return value;
  const range = `an integer from ${String(min)} to ${String(max)}`;
  throw new UsageError(`--${flag} can't be ${JSON.stringify(given)}; it takes ${range}.`);
}

/** @returns Milliseconds. @throws UsageError if the value isn't a time in the range. */
export function durationOf(
  split: SplitArguments,
  flag: string,
  { minimum, maximum }: { readonly minimum: number; readonly maximum: number },
): number | undefined {
  const given = textOf(split, flag);
  if (given === undefined) return undefined;
  const value = given === "0" ? 0 : Math.round(parseDuration(given) ?? NaN);
  if (value >= minimum && value <= maximum) return value;
  const most = formatDuration(maximum).replace(/^1d$/, "24h");
  const ends = `from ${formatDuration(minimum)} to ${most}`;
  const range = `a time ${ends}, with its unit: 500ms, 10s, 2m`;
  throw new UsageError(`--${flag} can't be ${JSON.stringify(given)}; it takes ${range}.`);
}

/**
 * Refuses a value, a key or a header that would be stored mangled. Node.js puts U+FFFD in place of
 * an argument's bytes that aren't UTF-8.
 *
 * @throws UsageError
 */
export function refuseMangled(split: SplitArguments, remedy = ""): void {
  const texts = ["_", "value", "key", "header"].flatMap((name) => textsOf(split, name));
  if (!texts.some((text) => text.includes("\ufffd"))) return;
  throw new UsageError(`An argument isn't UTF-8. Convert it to UTF-8${remedy}.`);
}

/** Reads a repeated `name=value` flag into an object. @throws UsageError */
export function pairsOf(split: SplitArguments, flag: string): Readonly<Record<string, string>> {
  const pairs = new Map<string, string>();
  for (const given of textsOf(split, flag)) {
    const at = given.indexOf("=");
    const name = given.slice(0, Math.max(0, at));
    if (name === "") {
      throw new UsageError(`--${flag} can't be ${JSON.stringify(given)}; it takes name=value.`);
    }
    if (pairs.has(name)) throw new UsageError(`--${flag} names ${JSON.stringify(name)} twice.`);
    pairs.set(name, given.slice(at + 1));
  }
  // Unlike an assignment, `Object.fromEntries` keeps a name such as __proto__.
  return Object.fromEntries(pairs);
}
