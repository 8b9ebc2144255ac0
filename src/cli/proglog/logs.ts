/**
 * `proglog logs`: lists, creates, changes and deletes logs.
 *
 * The leader decides whether a change is possible. `set` and `delete` fail if the log doesn't
 * exist. Otherwise, a typo in `set` would create a log.
 */
import type { Argv } from "yargs";

import { formatDuration } from "../../agent/options/duration.js";
import { formatBytes, readValue } from "../../agent/options/option-kinds.js";
import { optionTable } from "../../agent/options/option-table.js";
import { UsageError } from "../../agent/options/usage-error.js";
import type { Client } from "../../client/client.js";
import type { CallOptions as AdminOptions } from "../../client/core/calls.js";
import { partitionOf, topicOf } from "../../common/api/log-description.js";
import type { LogDescription, LogSettings } from "../../common/api/log-description.js";
import { present } from "../../common/assert.js";
import { ProglogError } from "../../common/errors.js";
import type { SplitArguments } from "../proglog-node/node-flags.js";
import type { ProglogCommand, RunCommand } from "./command.js";
import { exitCodes } from "./exit-codes.js";
import { isOn, textFlag, textOf } from "./flags.js";
import { partitionCounts } from "./topics/partition-notes.js";
import { tableLines } from "./table.js";

type Action =
  | { readonly type: "list"; readonly prefix: string | undefined }
  | { readonly type: "create" | "set"; readonly name: string; readonly settings: LogSettings }
  | { readonly type: "delete"; readonly name: string };

export const logsCommand: ProglogCommand = {
  usage: "logs [action] [name]",
  summary: "List, create, change or delete logs",
  examples: [
    ["proglog logs", "list the logs"],
    ["proglog logs create orders", "create a log"],
    ["proglog logs set orders --retention-bytes 1GiB", "change what it keeps"],
    ["proglog logs set orders --keys", "find its records by key"],
    ["proglog logs delete orders", "delete it with all its records"],
  ],
  actions: ["list", "create", "set", "delete"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, create, set or delete" })
      .positional("name", { type: "string", describe: "Name of the log" })
      .option("prefix", { ...textFlag, describe: "List only logs whose names start with this" })
      .option("retention-bytes", {
        ...textFlag,
        describe: "Minimum bytes of records to keep; 0 keeps everything",
      })
      .option("retention-ms", {
        ...textFlag,
        describe: "Age at which records are deleted, such as 7d; 0 keeps everything",
      })
      .option("keys", {
        boolean: true,
        describe: "Keep an index by key; --no-keys drops it",
      })
      .option("json", { boolean: true, describe: "Print the logs, or the changed one, as JSON" }),
  plan: (split) => {
    const action = actionOf(split);
    return talkOf(action, isOn(split, "json"));
  },
};

/** @throws UsageError */
function actionOf(split: SplitArguments): Action {
  const { action: type = "list", name } = split;
  const settings = settingsOf(split);
  const prefix = textOf(split, "prefix");
  if (type !== "list" && type !== "create" && type !== "set" && type !== "delete") {
    const range = "list, create, set or delete";
    throw new UsageError(`Unknown action ${JSON.stringify(type)} for logs; use ${range}.`);
  }
  const hasSettings = Object.values(settings).some((value) => value !== undefined);
  if (hasSettings && type !== "create" && type !== "set") {
    throw new UsageError(`logs ${type} takes no settings; use create or set.`);
  }
  if (prefix !== undefined && type !== "list")
    throw new UsageError("Only logs list takes --prefix.");
  if (type === "list") {
    if (name === undefined) return { type, prefix };
    throw new UsageError("logs list takes --prefix, not a name.");
  }
  if (typeof name !== "string") throw new UsageError(`logs ${type} needs the name of a log.`);
  if (type === "delete") return { type, name };
  if (type === "set" && !hasSettings) {
    throw new UsageError("logs set needs --retention-bytes, --retention-ms or --keys.");
  }
  return { type, name, settings };
}

/** Reads the settings. The retention flags take the same values as on a node. @throws UsageError */
function settingsOf(split: SplitArguments): LogSettings {
  const valueOf = (key: "retentionBytes" | "retentionMs", flag: string): number | undefined => {
    const given = textOf(split, flag);
    return given === undefined ? undefined : readValue(optionTable[key], given, `--${flag}`);
  };
  return {
    retentionBytes: valueOf("retentionBytes", "retention-bytes"),
    retentionMs: valueOf("retentionMs", "retention-ms"),
    keys: split["keys"] === undefined ? undefined : isOn(split, "keys"),
  };
}

function talkOf(action: Action, isJsonPrinted: boolean): RunCommand {
  return async ({ client, timeoutMs, stopping: signal, output, surroundings }) => {
    const limits = { timeoutMs, signal };
    if (action.type === "list") {
      const logs = await client.logs({ ...limits, prefix: action.prefix });
      const lines = isJsonPrinted ? [JSON.stringify(logs)] : logLines(logs);
      for (const line of lines) await output.line(line);
      if (!isJsonPrinted && logs.some(isPartition)) {
        surroundings.complain("Some logs are partitions. For whole topics, run proglog topics.");
      }
    } else {
      const { log, what, partitions = 1 } = await change(action, client, limits);
      await output.line(isJsonPrinted ? JSON.stringify(log) : `${what} ${log.name} (${log.id})`);
      if (partitions > 1 && what !== "kept") {
        surroundings.complain(`This covers all ${partitions} partitions of the topic ${log.name}.`);
      }
      if (what === "kept") {
        const why = action.type === "create" ? "exists" : "has these settings";
        surroundings.complain(`Nothing changed: the log ${log.name} already ${why}.`);
      }
    }
    return exitCodes.done;
  };
}

/** @returns The log, what was done with it, and the number of partitions of its topic. */
async function change(
  action: Exclude<Action, { readonly type: "list" }>,
  client: Client,
  limits: AdminOptions,
): Promise<{
  readonly log: LogDescription;
  readonly what: string;
  readonly partitions?: number | undefined;
}> {
  const { type, name } = action;
  const logs = await client.logs({ ...limits, prefix: name });
  const known = logs.find((log) => log.name === name);
  if (known === undefined && type !== "create") {
    throw new ProglogError("unknown-log", `There is no log ${JSON.stringify(name)}.`);
  }
  const partitions = partitionCounts(logs).get(name);
  if (type === "delete") {
    await client.deleteLog(name, limits);
    return { log: present(known, "the log was listed"), what: "deleted", partitions };
  }
  const log = await client.createLog(name, { ...action.settings, ...limits });
  if (known === undefined) return { log, what: "created" };
  const isSame = retentionText(log) === retentionText(known) && hasKeys(log) === hasKeys(known);
  return { log, what: isSame ? "kept" : "changed", partitions };
}

function hasKeys({ keys }: LogSettings): boolean {
  return keys === true;
}

function isPartition({ name }: LogDescription): boolean {
  return topicOf(name) !== name;
}

function logLines(logs: readonly LogDescription[]): string[] {
  const topics = new Set(logs.filter(isPartition).map(({ name }) => topicOf(name)));
  const ifTopics = (cell: string): string[] => (topics.size > 0 ? [cell] : []);
  const rows = logs.map(({ name, id, startOffset, endOffset, bytes, ...kept }) => [
    ...[name, id, startOffset, endOffset, bytes].map(String),
    retentionText(kept),
    kept.indexedOffset === undefined
      ? hasKeys(kept)
        ? "yes"
        : "-"
      : `up to ${kept.indexedOffset}`,
    ...ifTopics(topics.has(topicOf(name)) ? `${partitionOf(name)} of ${topicOf(name)}` : "-"),
  ]);
  const titles = ["NAME", "ID", "START", "END", "BYTES", "RETENTION", "KEYS"];
  return tableLines([[...titles, ...ifTopics("PARTITION")], ...rows]);
}

/** What a log or a topic keeps, for a table. */
export function retentionText({ retentionBytes = 0, retentionMs = 0 }: LogSettings): string {
  const parts = [
    ...(retentionBytes === 0 ? [] : [formatBytes(retentionBytes)]),
    ...(retentionMs === 0 ? [] : [formatDuration(retentionMs)]),
  ];
  return parts.length === 0 ? "-" : parts.join(", ");
}
