/**
 * The commands of `proglog-node`, their help, and the errors for wrong usage.
 *
 * yargs only splits the command line and prints the help. Every error is a single line on standard
 * error, without a stack trace. The exit code is 2 for wrong usage and 1 for anything else.
 */
import yargs from "yargs";
import type { Argv } from "yargs";

import {
  gatewayOptionKeys,
  gatewayOptions,
  nodeOptionKeys,
} from "../agent/options/gateway-options.ts";
import { refuseExposure } from "../agent/options/open-server.ts";
import { optionTable } from "../agent/options/option-table.ts";
import { flagOf, gatewayListeners, nodeListeners, optionKeys } from "../agent/options/options.ts";
import { checkVariables } from "../agent/options/unknown-variables.ts";
import { UsageError } from "../common/usage-error.ts";
import { exitCodes } from "./process-context.ts";
import type { ProcessContext, Run } from "./process-context.ts";
import { certsOptions, certsTable, runCerts } from "./proglog-node/certs/certs.ts";
import { clusterOptions, clusterTable, runCluster } from "./proglog-node/cluster.ts";
import { runConfig } from "./proglog-node/config.ts";
import { addFlags, addNodeFlags, optionsFrom, readFlags } from "./proglog-node/node-flags.ts";
import { addRecoverFlags, recoverOptions, runRecover } from "./proglog-node/recover.ts";
import {
  messageOf,
  refuseHelpValues,
  unmark,
  usageMessage,
  withPathsMarked,
  withPemJoined,
} from "./usage.ts";

const columns = 80;

const usage = `proglog-node: a replicated commit log

Examples:
$ proglog-node                          One node, with data in ./proglog-data
$ proglog-node cluster --nodes 3        Three nodes on this machine
$ proglog-node gateway --join a:8400    One address for a whole cluster
$ proglog-node --rpc-addr 0.0.0.0:8400 --join a:8400 --access-file access.yaml

Usage: proglog-node [command] [options]`;

const optionsNote = `Each option can also be set in the environment and in the options file:
--http-addr is PROGLOG_HTTP_ADDR in the environment, and httpAddr in the file.
Flags override the environment, which overrides the file. Sizes can have the
units KiB, MiB, GiB. Times can have the units ms, s, m, h, d, w, as in 1h30m.
A time without a unit is milliseconds, but seconds for --dead-server-after.

Exit codes: 0 stopped as requested, 1 failed, 2 wrong usage.
To use a running cluster, see proglog --help.`;

const certsNote = `Examples:
  proglog-node certs node a.example 10.0.0.1
  proglog-node certs client orders

The first run also creates the CA, which signs all certificates. Run the
command again to renew a certificate. Its key stays the same.`;

const recoverNote = `Use this if a cluster has permanently lost most of its voters. Start with
--dry-run, which changes nothing. It says which node to recover, and what is
lost. If an entry stops every node, add --before-entry with its index.`;

/**
 * Arguments that make yargs print the help: `--help`, `help`, and `-h`, alone or grouped with other
 * short flags.
 */
const helpRequest = /^(?:--help|help$|-[a-z]*h)/i;

/** The commands whose flags differ from those in the main help. */
const withOwnFlags = ["gateway", "cluster", "certs", "slots", "inspect", "recover"];

/** yargs has this method, but its type declarations lack it. */
interface ConfigurableArgv extends Argv {
  usageConfiguration(options: { readonly "hide-types": boolean }): Argv;
}

/** Runs a command, and resolves with the exit code for the process. */
export async function runCommandLine(
  args: readonly string[],
  context: ProcessContext,
): Promise<number> {
  try {
    const run = await decide(args, context);
    return await run();
  } catch (error) {
    const message = messageOf(error);
    if (!(error instanceof UsageError)) {
      context.complain(message);
      return exitCodes.couldNotRun;
    }
    const command = withOwnFlags.filter((name) => name === args[0]);
    context.complain(`${message} See ${["proglog-node", ...command].join(" ")} --help.`);
    return exitCodes.usage;
  }
}

async function decide(args: readonly string[], context: ProcessContext): Promise<Run> {
  // If yargs prints the help or the version, there is nothing to run.
  let run: Run = async () => exitCodes.asAsked;
  const choose = (chosen: Run): void => {
    run = chosen;
  };
  const plain = (
    yargs(withPathsMarked(withPemJoined(args), ["inspect"])) as ConfigurableArgv
  ).usageConfiguration({
    "hide-types": true,
  });
  const isHelpAsked = args.some((arg) => helpRequest.test(arg));
  const decision = { context, choose, isHelpAsked };
  const parser = addTools(addCommands(plain, decision), decision)
    .scriptName("proglog-node")
    .locale("en")
    .parserConfiguration({
      "camel-case-expansion": false,
      "dot-notation": false,
      "parse-numbers": false,
      "parse-positional-numbers": false,
    })
    .usage(usage)
    .version(context.version)
    .help()
    .alias("help", "h")
    .wrap(columns)
    .strict()
    .middleware(unmark, true)
    .middleware(refuseHelpValues)
    .exitProcess(false)
    .showHelpOnFail(false)
    .fail((message: string | null, error: Error | undefined) => {
      // yargs's own errors are about usage. Other errors come from a command.
      if (error !== undefined && error.name !== "YError") throw error;
      throw new UsageError(complaintOf(message ?? error?.message ?? ""));
    });
  await parser.parseAsync();
  return run;
}

function complaintOf(message: string): string {
  if (message.startsWith("Not enough non-option arguments")) return "inspect needs a directory.";
  return usageMessage(message);
}

interface Decision {
  readonly context: ProcessContext;
  readonly choose: (run: Run) => void;
  readonly isHelpAsked: boolean;
}

/**
 * Adds the options of a node to a command. yargs formats the help of a command even if nobody asks
 * for help. With this many options, the formatting is slow. So the options are hidden unless help
 * was requested.
 */
function withNodeFlags(command: Argv, isHelpAsked: boolean, keys?: readonly string[]): Argv {
  addNodeFlags(command, keys);
  if (!isHelpAsked) for (const key of optionKeys) command.hide(flagOf(key));
  return command.epilogue(optionsNote);
}

function addCommands(parser: Argv, { context, choose, isHelpAsked }: Decision): Argv {
  return parser
    .command(
      ["start", "$0"],
      "Run a node",
      (command) => withNodeFlags(command, isHelpAsked, nodeOptionKeys),
      (split) => {
        const resolved = optionsFrom(split, context);
        refuseExposure(resolved.values, nodeListeners);
        choose(async () => {
          const { start } = await import("./proglog-node/start.ts");
          return start(resolved, context);
        });
      },
    )
    .command(
      "config",
      "Show all options and where they were set",
      (command) =>
        withNodeFlags(command, isHelpAsked).option("json", {
          boolean: true,
          describe: "Print one JSON object.",
        }),
      (split) => {
        const resolved = optionsFrom(split, context);
        choose(async () => runConfig(resolved, split.json === true, context));
      },
    )
    .command(
      "gateway",
      "Serve the REST API of a cluster",
      (command) => withNodeFlags(command, isHelpAsked, gatewayOptionKeys),
      (split) => {
        const resolved = optionsFrom(split, context);
        const options = gatewayOptions(resolved);
        refuseExposure(resolved.values, gatewayListeners);
        choose(async () => {
          const { runGateway } = await import("./proglog-node/gateway.ts");
          return runGateway(options, resolved.warnings, context);
        });
      },
    )
    .command(
      "slots",
      "List the data directories in --slots-dir",
      (command) => addNodeFlags(command, ["slotsDir"]),
      (split) => {
        const { slotsDir } = readFlags({ slotsDir: optionTable.slotsDir }, split);
        choose(async () => {
          const { listSlots } = await import("./proglog-node/slots.ts");
          return listSlots(slotsDir, context);
        });
      },
    );
}

function addTools(parser: Argv, { context, choose }: Decision): Argv {
  return parser
    .command(
      "cluster",
      "Run several nodes on this machine",
      (command) => addFlags(command, clusterTable),
      (split) => {
        // Each node reports the warnings itself.
        checkVariables(context.env);
        const options = clusterOptions(split, context);
        choose(async () => runCluster(options, context));
      },
    )
    .command(
      "certs [kind] [names..]",
      "Make TLS certificates",
      (command) =>
        addFlags(command, certsTable)
          .positional("kind", { type: "string", describe: "node or client." })
          .positional("names", {
            type: "string",
            describe: "Host names and IP addresses of a node, or the name of a client.",
          })
          .epilogue(certsNote),
      (split) => {
        const options = certsOptions(split, context);
        choose(async () => runCerts(options, context));
      },
    )
    .command(
      "inspect <directory>",
      "Check the files of a stopped node",
      (command) =>
        command.positional("directory", {
          type: "string",
          demandOption: true,
          describe: "The node's data directory.",
        }),
      (split) => {
        choose(async () => {
          const { inspect } = await import("./proglog-node/inspect.ts");
          return inspect(split.directory, context);
        });
      },
    )
    .command(
      "recover",
      "Make a new cluster from one node",
      (command) => addRecoverFlags(command).epilogue(recoverNote),
      (split) => {
        const options = recoverOptions(split);
        context.keepFilesPrivate?.();
        choose(async () => runRecover(options, context));
      },
    );
}
