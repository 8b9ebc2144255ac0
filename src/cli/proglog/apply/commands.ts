/**
 * `proglog apply` and `proglog describe`: the settings of a cluster as a file.
 *
 * Their code is loaded only when they run, because it needs the parser for YAML.
 */
import { UsageError } from "../../../common/usage-error.ts";
import type { ProglogCommand } from "../command.ts";
import { isOn, textOf } from "../flags.ts";

export const applyCommand: ProglogCommand = {
  usage: "apply [file]",
  summary: "Set logs, queues and schedules from a file",
  examples: [
    ["proglog apply logs.yaml --dry-run", "show what would change"],
    ["proglog apply logs.yaml", "create and change; never delete"],
    ["proglog apply logs.yaml --prune", "also delete unlisted queues, schedules"],
  ],
  addFlags: (yargs) =>
    yargs
      .positional("file", { type: "string", describe: "YAML or JSON; - is standard input" })
      .nargs("file", 1)
      .option("dry-run", { boolean: true, describe: "Only show the changes" })
      .option("prune", { boolean: true, describe: "Delete or reset whatever the file's logs omit" })
      .option("force", {
        boolean: true,
        describe: "Allow changes that delete data or run old jobs",
      })
      .option("json", { boolean: true, describe: "Print the changes as JSON" }),
  plan: (split) => {
    const path = textOf(split, "file") ?? "";
    if (path === "") throw new UsageError("apply needs a file. proglog describe prints one.");
    const options = {
      dryRun: isOn(split, "dry-run"),
      force: isOn(split, "force"),
      prune: isOn(split, "prune"),
    };
    const plan = { path, options, isJson: isOn(split, "json") };
    return async (session) => (await import("./apply-file.ts")).applyFile(plan, session);
  },
};

export const describeCommand: ProglogCommand = {
  usage: "describe",
  summary: "Print all settings as a file for apply",
  examples: [["proglog describe > logs.yaml", "all logs, queues and schedules"]],
  addFlags: (yargs) => yargs.option("json", { boolean: true, describe: "Print JSON, not YAML" }),
  plan: (split) => async (session) =>
    (await import("./describe.ts")).describe(session, isOn(split, "json")),
};
