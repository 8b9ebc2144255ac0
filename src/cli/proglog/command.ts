/**
 * The types of a `proglog` command, and what commands share.
 *
 * A command checks its flags first. Only then does it get a session with a client.
 */
import type { Argv } from "yargs";

import type { Client } from "../../client/client.ts";
import type { SecretOptions } from "../../client/grpc/secrets.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { SplitArguments } from "../proglog-node/node-flags.ts";
import type { Output } from "./output.ts";
import type { ProglogContext } from "./process-context.ts";

/** The client, the flags and the output of a command. */
export interface Session {
  readonly client: Client;
  /** `--log`: the name of the log to use, for commands that have this flag. */
  readonly logName: string;
  /** `--server`: gRPC addresses of some nodes. */
  readonly servers: readonly string[];
  /** `--token`, `--tls-ca`, `--tls-cert` and `--tls-key`. */
  readonly secrets: SecretOptions;
  /** False (`--no-discovery`): connect only to `servers`. */
  readonly discovery: boolean;
  readonly output: Output;
  readonly clock: Clock;
  /** `--timeout`: how long to wait for the cluster. */
  readonly timeoutMs: number;
  /** Aborts at the first signal. */
  readonly stopping: AbortSignal;
  /** Aborts at the second signal. The process ends as soon as the listeners have returned. */
  readonly exiting: AbortSignal;
  readonly context: ProglogContext;
}

/** Runs a command and resolves with its exit code. @throws ProglogError if it fails. */
export type RunCommand = (session: Session) => Promise<number>;

export interface ProglogCommand {
  /** The name and the positional arguments, in the syntax of yargs: `produce [value..]`. */
  readonly usage: string;
  /** One line, at most 42 characters, so that the list of commands fits 80 columns. */
  readonly summary: string;
  /** Example command lines, each with a description. The command's help starts with them. */
  readonly examples: readonly (readonly [line: string, what: string])[];
  /** The words that the positional argument `action` can be. The shell completes them. */
  readonly actions?: readonly string[];
  /** True if the command has `--log`, which the error for a surplus argument then suggests. */
  readonly takesLog?: true;
  /** `next` is the word after the command's name, so that the help can fit an action. */
  readonly addFlags: (yargs: Argv, next?: string) => Argv;
  /** Reads the flags and returns what to run. @throws UsageError */
  readonly plan: (split: SplitArguments) => RunCommand;
}

/** For a lookup before a change. A token may have permission to write, but not to list. */
export function noneIfForbidden(error: unknown): undefined {
  if (error instanceof ProglogError && error.code === "permission-denied") return undefined;
  throw error;
}
