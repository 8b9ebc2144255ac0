/**
 * The command line of `proglog`: parses the arguments, runs the command and returns the exit code.
 *
 * yargs parses the arguments and prints the help, but doesn't run the command. Data goes to
 * standard output and everything else to standard error. An error is one line, never a stack trace.
 * The client is closed however the command ends, unless a second signal ends the process.
 */
import yargs from "yargs";
import type { Argv } from "yargs";

import { UsageError } from "../../common/usage-error.ts";
import type { Client } from "../../client/client.ts";
import {
  foreignClusterWarning,
  movedWarning,
  waitWarning,
} from "../../client/core/servers/cluster-rules.ts";
import { withState } from "../../common/traceparent.ts";
import type { SplitArguments } from "../proglog-node/node-flags.ts";
import {
  refuseHelpValues,
  unmark,
  usageMessage,
  withPathsMarked,
  withPemJoined,
} from "../usage.ts";
import type { Session, RunCommand, ProglogCommand } from "./command.ts";
import { proglogCommands } from "./commands.ts";
import { errorLineOf } from "./error-line.ts";
import { exitCodeMeanings, exitCodeOf, exitCodes } from "./exit-codes.ts";
import { addConnectionFlags, connectionOf, globalGroup, logAdvice, textsOf } from "./flags.ts";
import type { Connection } from "./flags.ts";
import { Output } from "./output.ts";
import type { ProglogContext } from "./process-context.ts";

const columns = 80;

const usage = `proglog: append to a replicated log, read it, and manage its cluster

Examples:
$ proglog produce hello                append a record and print its offset
$ proglog produce < events.txt         append each line as a record
$ proglog consume --from -10 --follow  print the last ten records, then new ones
$ proglog status                       show the members and the leader
$ proglog --server 10.0.0.1:8400,10.0.0.2:8400 members
$ PROGLOG_SERVER=10.0.0.1:8400 proglog transfer-leader n2
$ proglog completion >> ~/.bashrc      complete commands and flags in bash

Usage: proglog <command> [options]`;

const epilogue = [
  "One address is enough for --server: proglog finds the other nodes.",
  "Data goes to standard output, everything else to standard error.",
  "",
  "Exit codes:",
  ...Object.entries(exitCodeMeanings).map(([code, meaning]) => `  ${code.padEnd(3)}  ${meaning}`),
].join("\n");

interface Chosen {
  readonly run: RunCommand;
  readonly connection: Connection;
}

/** Runs the command that the arguments name, and resolves with the exit code of the process. */
export async function runProglog(
  args: readonly string[],
  context: ProglogContext,
): Promise<number> {
  let chosen: Chosen | undefined;
  let help = "proglog --help";
  try {
    chosen = await decide(args, context, (name) => (help = `proglog ${name} --help`));
  } catch (error) {
    context.complain(`${errorLineOf(error)} See ${help}.`);
    return exitCodes.usage;
  }
  // yargs has printed help, the version or completions.
  return chosen === undefined ? exitCodes.done : runChosen(chosen, context);
}

/**
 * @param onCommand Gets the name of the command, before its flags are checked.
 * @throws UsageError
 */
async function decide(
  given: readonly string[],
  { env, version }: ProglogContext,
  onCommand: (name: string) => void,
): Promise<Chosen | undefined> {
  let chosen: Chosen | undefined;
  let current: ProglogCommand | undefined;
  const isCompleting = given[0] === "--get-yargs-completions";
  const { args, program } = programApart(isCompleting ? rejoined(given) : given);
  refuseStrayToken(args);
  // Like a path, a key or the name of a topic or a group can be `help`.
  const named = args.includes("topics") || args.includes("groups") ? ["show", "reset"] : [];
  const parser = addConnectionFlags(
    yargs(withPathsMarked(withPemJoined(args), ["backup", "restore", "erase", "apply", ...named])),
  );
  for (const command of proglogCommands) {
    const name = nameOf(command);
    const addFlags = (own: Argv): Argv => {
      current = command;
      onCommand(name);
      return command.addFlags(own, args[args.indexOf(name) + 1]);
    };
    addCommand(parser, isCompleting ? withActions(command) : { ...command, addFlags }, (split) => {
      refuseIgnoredWords(args, split);
      if (program.length > 0 && split["action"] !== "work")
        throw new UsageError(`${name} takes nothing after --.`);
      chosen = {
        run: command.plan({ ...split, "--": program }),
        connection: connectionOf(split, env),
      };
    });
  }
  await parser
    .scriptName("proglog")
    .locale("en")
    .updateStrings({ string: "value" })
    .parserConfiguration({
      "camel-case-expansion": false,
      "dot-notation": false,
      "parse-numbers": false,
      "parse-positional-numbers": false,
    })
    .usage(usage)
    .epilogue(epilogue)
    .completion("completion", "Print a completion script for the shell")
    .version(version)
    .help()
    .alias("help", "h")
    .group(["help", "version"], globalGroup)
    .wrap(columns)
    .demandCommand(1, "Name a command.")
    .strict()
    .strictCommands()
    .middleware(unmark, true)
    .middleware(refuseHelpValues)
    .exitProcess(false)
    .showHelpOnFail(false)
    .fail((message: string | null, error: Error | undefined) => {
      // yargs's own errors are about the arguments. Other errors come from a command.
      if (error !== undefined && error.name !== "YError") throw error;
      throw new UsageError(lineFault(message ?? error?.message ?? "", current));
    })
    .parseAsync();
  return chosen;
}

/** For completion, bash splits `host:8400` and `--log=orders` into three words each. */
function rejoined(words: readonly string[]): string[] {
  return words
    .join("\0")
    .replace(/\0([:=])\0/g, "$1")
    .split("\0");
}

/** Keeps the program of `queues work` from yargs, so that its words stay as they are. */
function programApart(all: readonly string[]): Record<"args" | "program", readonly string[]> {
  const args = all.includes("--") ? all.slice(0, all.indexOf("--")) : all;
  const start = args.indexOf("queues");
  const isWork =
    start >= 0 && args.includes("work", start) && !args.slice(0, start).includes("produce");
  return isWork ? { args, program: all.slice(args.length + 1) } : { args: all, program: [] };
}

/**
 * Refuses `--token Bearer TOKEN` and `--token = TOKEN`. The token would be an argument of its own,
 * which an error quotes or `produce` appends.
 *
 * @throws UsageError
 */
function refuseStrayToken(args: readonly string[]): void {
  const words = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  const isStray = words.some((word, at) => {
    const flag = word === "--token" ? `${word}=${words[at + 1] ?? ""}` : word;
    return /^--token=(?:bearer|=)?$/i.test(flag) && at + 1 < words.length;
  });
  if (isStray) throw new UsageError("Put the token right after --token, without Bearer.");
}

/**
 * Refuses what yargs would drop without a word, so that the command would act on something else. It
 * takes `--delayed=yes` and `--keys=` for false, and only `produce` reads the words after `--`.
 *
 * @throws UsageError
 */
function refuseIgnoredWords(args: readonly string[], split: SplitArguments): void {
  const words = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  for (const word of words) {
    const [, flag = "", value] = /^--([^=]+)=(.*)$/s.exec(word) ?? [];
    if (typeof split[flag] !== "boolean" || value === "true" || value === "false") continue;
    throw new UsageError(`--${flag} takes no value, or true or false.`);
  }
  const [command, ...ignored] = split["_"] as readonly string[];
  // Of `erase a --key b`, only one key would be left.
  if (command === "erase" && words.some((word) => /^--key(?:=|$)/.test(word))) {
    throw new UsageError("erase takes one key, without --key.");
  }
  // A dash among the values of `produce` would be dropped. Alone, it stands for standard input.
  const isValue = (at: number): boolean => {
    const [, flag] = /^--([^=]+)$/.exec(words[at - 1] ?? "") ?? [];
    return flag === undefined || typeof split[flag] === "boolean";
  };
  const hasDash = words.some((word, at) => word === "-" && isValue(at));
  if (command === "produce" && hasDash && textsOf(split, "value").length > 0) {
    throw new UsageError("To append a dash, put -- before the values.");
  }
  if (command !== "produce" && ignored.length > 0) {
    throw new UsageError(`${command} takes nothing after --.`);
  }
}

/** Says what is wrong with the arguments. For an unknown command, lists the commands. */
function lineFault(message: string, command: ProglogCommand | undefined): string {
  const [, word] = /^Unknown commands?: ([^,]+)/.exec(message) ?? [];
  if (word === undefined) return usageMessage(message);
  // yargs also calls a command's surplus argument an unknown command.
  if (command !== undefined) {
    const fault = `Unexpected argument ${JSON.stringify(word)} for ${nameOf(command)}.`;
    return command.takesLog === true ? `${fault} ${logAdvice}` : fault;
  }
  const names = proglogCommands.map(nameOf);
  return `Unknown command ${JSON.stringify(word)}; the commands are ${names.join(", ")}.`;
}

function nameOf(command: ProglogCommand): string {
  return command.usage.replace(/ .*/, "");
}

/** Tells yargs the actions. That is only for completion: a command has a better error message. */
function withActions(command: ProglogCommand): ProglogCommand {
  const { actions, addFlags } = command;
  if (actions === undefined) return command;
  return { ...command, addFlags: (yargs) => addFlags(yargs).choices("action", actions) };
}

function addCommand(
  parser: Argv,
  { usage: words, summary, examples, addFlags, plan: _ }: ProglogCommand,
  choose: (split: SplitArguments) => void,
): void {
  const width = Math.max(...examples.map(([line]) => line.length));
  const lines = examples.map(([line, what]) => `$ ${line.padEnd(width)}  ${what}`);
  const text = `${summary}\n\nExamples:\n${lines.join("\n")}\n\nUsage: proglog ${words} [options]`;
  // These empty groups put the command's own arguments before the global options.
  const begin = (yargs: Argv): Argv =>
    addFlags(yargs.usage(text).group([], "Positionals:").group([], "Options:"));
  parser.command(words, summary, begin, choose);
}

async function runChosen({ run, connection }: Chosen, context: ProglogContext): Promise<number> {
  const { servers, secrets, discovery, timeoutMs, logName } = connection;
  const { clock, complain, stdout } = context;
  const { TRACEPARENT: traceparent, TRACESTATE: tracestate } = context.env;
  const stop = context.listenForStop();
  const stopping = new AbortController();
  const exiting = new AbortController();
  const output = new Output(stdout, clock);
  void stop.asked.then((name) => {
    stopping.abort(new Error(`stopped by ${name}`));
    output.stop();
  });
  void stop.forced.then(() => {
    exiting.abort();
    context.exit(exitCodes.interrupted);
  });
  let client: Client | undefined;
  try {
    client = await context.connect({
      servers,
      ...secrets,
      discovery,
      readTimeoutMs: timeoutMs,
      deliveryTimeoutMs: timeoutMs,
      // For all other warnings, the commands have notes of their own, which name their flags.
      onWarning: (message) => {
        const isOfCluster = [foreignClusterWarning, movedWarning].some((start) =>
          message.startsWith(start),
        );
        if (isOfCluster || message.endsWith(waitWarning)) complain(message);
      },
      // A script's tracing tool sets these variables for the commands that it runs.
      traceparent: traceparent && withState(traceparent, tracestate),
    });
    const session: Session = {
      client,
      logName,
      servers,
      secrets,
      discovery,
      output,
      clock,
      timeoutMs,
      context,
      stopping: stopping.signal,
      exiting: exiting.signal,
    };
    const code = await run(session);
    await output.flush();
    if (output.failure === undefined) return code;
    complain(`Can't write to standard output: ${errorLineOf(output.failure)}`);
    return code === exitCodes.done ? exitCodes.couldNot : code;
  } catch (error) {
    await output.flush();
    if (stopping.signal.aborted && error === stopping.signal.reason) return exitCodes.interrupted;
    complain(errorLineOf(error));
    return exitCodeOf(error);
  } finally {
    await client?.close();
  }
}
