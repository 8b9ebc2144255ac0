/**
 * `proglog logs`: lists, shows, creates, changes, compacts, trims and deletes logs.
 *
 * The leader decides whether a change is possible. `set` and `delete` fail if the log doesn't
 * exist. Otherwise, a typo in `set` would create a log. `create` never changes a log that exists.
 */
import type { Argv } from "yargs";

import { readValue } from "../../agent/options/option-kinds.ts";
import { optionTable } from "../../agent/options/option-table.ts";
import { logSettings, pickSettings, settingNames, spelled } from "../../common/api/log-settings.ts";
import type { SettingName } from "../../common/api/log-settings.ts";
import { lessSafeSettings, settingsText } from "../../common/api/safer-settings.ts";
import { UsageError } from "../../common/usage-error.ts";
import type { Client } from "../../client/client.ts";
import type { CallOptions as AdminOptions } from "../../client/core/calls/calls.ts";
import { listedName, topicOf } from "../../common/api/log-description.ts";
import type { LogDescription, LogSettings } from "../../common/api/log-description.ts";
import { ProglogError } from "../../common/errors.ts";
import type { SplitArguments } from "../proglog-node/node-flags.ts";
import type { ProglogCommand, RunCommand, Session } from "./command.ts";
import { exitCodes } from "./exit-codes.ts";
import { isOn, textFlag, textOf } from "./flags.ts";
import {
  isPartition,
  localText,
  logLines,
  oneLogLines,
  removalRows,
  retentionText,
} from "./log-lines.ts";
import { Progress } from "./progress.ts";
import { jobsToDrop } from "./deletion.ts";
import { acceptDamage } from "./records/accept-damage.ts";
import { trim, trimPointOf } from "./records/trim.ts";
import type { TrimAction } from "./records/trim.ts";
import { partitionCounts } from "./kafka/partition-notes.ts";
import { waitingFor } from "./wait-notices.ts";

const actions = [
  "list",
  "show",
  "create",
  "set",
  "compact",
  "trim",
  "accept-damage",
  "delete",
] as const;
const actionWords = "list, show, create, set, compact, trim, accept-damage or delete";
const removalTime = {
  ...optionTable.retentionMs,
  range: [1, optionTable.retentionMs.range[1]],
} as const;

const settingTexts: Readonly<Record<SettingName, string>> = {
  retentionBytes: "Minimum bytes of records to keep; 0 keeps everything",
  retentionMs: "Age at which records are deleted, such as 7d; 0 keeps everything",
  keys: "Keep an index by key; --no-keys drops it",
  compact: "Keep only the newest record of each key; --no-compact stops that",
  compactAfterMs: "Minimum age of records to compact, such as 1h",
  tombstoneMs: "How long a tombstone outlives its key's records; initially 1d",
  localBytes: "Bytes to keep on disk; older records stay only in the bucket. 0 is no limit",
  localMs: "Age at which records stay only in the bucket, such as 1d; 0 is no limit",
};
const settingFlags = Object.fromEntries(
  settingNames.map((name) => {
    const type = logSettings[name].kind === "switch" ? { boolean: true } : textFlag;
    return [spelled(name, "-"), { ...type, describe: settingTexts[name] }];
  }),
);

type Action =
  | { readonly type: "list"; readonly prefix: string | undefined }
  | { readonly type: "show"; readonly name: string }
  | { readonly type: "compact"; readonly name: string }
  | {
      readonly type: "accept-damage";
      readonly name: string;
      readonly dryRun: boolean;
      readonly force: boolean;
    }
  | { readonly type: "create"; readonly name: string; readonly settings: LogSettings }
  | TrimAction
  | Change;

type Change = { readonly name: string; readonly force: boolean } & (
  { readonly type: "set"; readonly settings: LogSettings } | { readonly type: "delete" }
);

export const logsCommand: ProglogCommand = {
  usage: "logs [action] [name]",
  summary: "List, create, change or delete logs",
  examples: [
    ["proglog logs", "list the logs"],
    ["proglog logs create orders", "create a log"],
    ["proglog logs set orders --retention-bytes 1GiB", "change its retention"],
    ["proglog logs set orders --keys", "find its records by key"],
    ["proglog logs set prices --compact", "keep each key's newest record"],
    ["proglog logs compact prices", "compact it now"],
    ["proglog logs trim orders --before -7d", "delete its older records"],
    ["proglog logs delete orders", "delete it with all its records"],
  ],
  actions,
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: actionWords })
      .positional("name", { type: "string", describe: "Name of the log" })
      .option("prefix", { ...textFlag, describe: "List only logs whose names start with this" })
      .options(settingFlags)
      .option("before", { ...textFlag, describe: "trim: an offset, a time, or latest for all" })
      .option("dry-run", { boolean: true, describe: "accept-damage: only list the lost records" })
      .option("force", {
        boolean: true,
        describe: "set, trim, delete: even if data is lost; accept-damage: even if in doubt",
      })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => {
    const action = actionOf(split);
    return talkOf(action, isOn(split, "json"));
  },
};

/** @throws UsageError */
function actionOf(split: SplitArguments): Action {
  const { action = "list", name } = split;
  const settings = settingsOf(split);
  const prefix = textOf(split, "prefix");
  const type = actions.find((known) => known === action);
  if (type === undefined) {
    throw new UsageError(`Unknown action ${JSON.stringify(action)} for logs; use ${actionWords}.`);
  }
  const hasSettings = Object.values(settings).some((value) => value !== undefined);
  if (hasSettings && type !== "create" && type !== "set") {
    throw new UsageError(`logs ${type} takes no settings; use create or set.`);
  }
  if (prefix !== undefined && type !== "list")
    throw new UsageError("Only logs list takes --prefix.");
  const [dryRun, force] = [isOn(split, "dry-run"), isOn(split, "force")];
  if (dryRun && type !== "accept-damage")
    throw new UsageError("Only logs accept-damage takes --dry-run.");
  if (force && !["set", "trim", "delete", "accept-damage"].includes(type))
    throw new UsageError("Only logs set, trim, delete and accept-damage take --force.");
  const before = textOf(split, "before");
  if (before !== undefined && type !== "trim")
    throw new UsageError("Only logs trim takes --before.");
  if (type === "list") {
    if (name === undefined) return { type, prefix };
    throw new UsageError("logs list takes --prefix, not a name.");
  }
  if (typeof name !== "string") throw new UsageError(`logs ${type} needs the name of a log.`);
  if (type === "accept-damage") return { type, name, dryRun, force };
  if (type === "trim") return { type, name, before: trimPointOf(before), force };
  if (type === "delete") return { type, name, force };
  if (type !== "create" && type !== "set") return { type, name };
  if (type === "set" && !hasSettings) {
    throw new UsageError("logs set needs a setting, such as --retention-ms, --keys or --compact.");
  }
  return { type, name, settings, force };
}

/** The limits take the same values as the retention of a node. */
const numberRows = {
  sizeLimit: optionTable.retentionBytes,
  ageLimit: optionTable.retentionMs,
  duration: removalTime,
} as const;

/** @throws UsageError */
function settingsOf(split: SplitArguments): LogSettings {
  const valueOf = (name: SettingName): number | boolean | undefined => {
    const { kind } = logSettings[name];
    const flag = spelled(name, "-");
    if (kind === "switch") return split[flag] === undefined ? undefined : isOn(split, flag);
    const given = textOf(split, flag);
    return given === undefined ? undefined : readValue(numberRows[kind], given, `--${flag}`);
  };
  return Object.fromEntries(settingNames.map((name) => [name, valueOf(name)]));
}

function talkOf(action: Action, isJsonPrinted: boolean): RunCommand {
  return async (session) => {
    const { client, timeoutMs, stopping: signal, output, context } = session;
    const limits = { timeoutMs, signal };
    if (action.type === "list") {
      const logs = await client.logs({ ...limits, prefix: action.prefix ?? "" });
      const lines = isJsonPrinted ? [JSON.stringify(logs)] : logLines(logs);
      for (const line of lines) await output.line(line);
      if (!isJsonPrinted && logs.some(isPartition)) {
        context.complain("Some logs are partitions. For whole topics, run proglog topics.");
      }
    } else if (action.type === "show") {
      const log = named(
        await client.logs({ ...limits, prefix: listedName(action.name) }),
        action.name,
      );
      const lines = isJsonPrinted ? [JSON.stringify(log)] : oneLogLines(log);
      for (const line of lines) await output.line(line);
    } else if (action.type === "accept-damage") {
      const { name, dryRun, force } = action;
      const covered = coveredBy(await client.logs({ ...limits, prefix: listedName(name) }), name);
      const names = covered.map((log) => log.name);
      return acceptDamage(names, { dryRun, force, isJsonPrinted }, session);
    } else if (action.type === "trim") {
      await output.line(await trim(action, isJsonPrinted, session));
    } else if (action.type === "compact") {
      await compact(action.name, isJsonPrinted, session);
    } else {
      const {
        log,
        what,
        partitions = 1,
        note,
      } = await (action.type === "create"
        ? create(action.name, action.settings, session)
        : change(action, client, limits));
      await output.line(isJsonPrinted ? JSON.stringify(log) : `${what} ${log.name} (${log.id})`);
      if (partitions > 1 && what !== "kept") {
        context.complain(`This covers all ${partitions} partitions of the topic ${log.name}.`);
      }
      if (note !== undefined) context.complain(note);
      if (what === "kept") {
        const why = action.type === "create" ? "exists" : "has these settings";
        context.complain(`Nothing changed: the log ${log.name} already ${why}.`);
      }
    }
    return exitCodes.done;
  };
}

/** @throws ProglogError `unknown-log` */
function named(logs: readonly LogDescription[], name: string): LogDescription {
  const log = logs.find((one) => one.name === listedName(name));
  if (log !== undefined) return { ...log, name };
  throw new ProglogError("unknown-log", `There is no log ${JSON.stringify(name)}.`);
}

/** A topic's name stands for all its partitions. @throws ProglogError `unknown-log` */
function coveredBy(logs: readonly LogDescription[], name: string): LogDescription[] {
  const log = named(logs, name);
  return isPartition(log) ? [log] : logs.filter((one) => topicOf(one.name) === name);
}

/** A pass may take hours. So `--timeout` limits each answer of the cluster, not the whole wait. */
async function compact(name: string, isJsonPrinted: boolean, session: Session): Promise<void> {
  const { client, timeoutMs, stopping: signal, output, context } = session;
  const logs = await client.logs({ timeoutMs, signal, prefix: listedName(name) });
  const log = named(logs, name);
  const covered = coveredBy(logs, name);
  let share: number | undefined;
  const progress = new Progress(context, () => `${Math.floor((share ?? 0) * 100)} % compacted`);
  progress.start();
  const wait = {
    what: `the leader to compact ${name}`,
    causes: /^(?:compaction-behind|data-damaged|disk-)/,
    reached: () => share ?? 0,
    progress,
  };
  const work = client.log(name).compact({ signal, onProgress: (told) => (share = told.progress) });
  const pass = await waitingFor(session, wait, work).finally(() => {
    progress.stop();
    if (signal.aborted && share !== undefined) context.complain("The compaction continues.");
  });
  const before = covered.reduce((sum, { bytes }) => sum + bytes, 0);
  const line = `compacted ${name} (${log.id}) from ${before} to ${pass.bytes} bytes`;
  await output.line(isJsonPrinted ? JSON.stringify(pass) : line);
  if (covered.length === 1) return;
  context.complain(`This covers all ${covered.length} partitions of the topic ${name}.`);
}

interface Changed {
  readonly log: LogDescription;
  readonly what: "created" | "changed" | "kept" | "deleted";
  /** The number of partitions of the log's topic. */
  readonly partitions?: number | undefined;
  /** What the change means for jobs or programs. */
  readonly note?: string | undefined;
}

/** @throws ProglogError `unsafe-change` if the log exists, and differs in a given setting. */
async function create(name: string, given: LogSettings, session: Session): Promise<Changed> {
  const { client, timeoutMs, stopping: signal } = session;
  // Loading the client's code at the start would slow down the help.
  const { calls } = (await import("../../client/core/logs/log-base.ts")).partsOf(client);
  const { logDifference } = await import("../../client/core/apply/differences.ts");
  const settings = pickSettings(given);
  const { log, isNew } = await calls.run({ timeoutMs, signal }, [], async (limits) =>
    calls.ask("putLog", { log: name, settings, ifNew: true }, limits),
  );
  const { fields = {} } = logDifference(log, settings) ?? {};
  const flags = settingNames.filter((one) => one in fields).map((one) => `--${spelled(one, "-")}`);
  if (flags.length === 0) return { log, what: isNew ? "created" : "kept" };
  const what = `The log ${name} already exists, and differs in ${flags.join(", ")}`;
  const detail = `${what}. To change it, use proglog logs set.`;
  throw new ProglogError("unsafe-change", detail, { retryable: false });
}

async function change(action: Change, client: Client, limits: AdminOptions): Promise<Changed> {
  const { type, name } = action;
  const logs = await client.logs({ ...limits, prefix: name });
  const known = named(logs, name);
  const partitions = partitionCounts(logs).get(name);
  if (type === "delete") {
    const queues = (await client.allQueues(limits)).filter(({ log }) => topicOf(log) === name);
    const note = jobsToDrop(queues, action);
    await client.deleteLog(name, limits);
    return { log: known, what: "deleted", partitions, note };
  }
  const force = action.force || undefined;
  const log = await client.createLog(name, { ...action.settings, ...limits, force });
  const isSame = comparableSettings(log) === comparableSettings(known);
  return { log, what: isSame ? "kept" : "changed", partitions, note: refusalNote(known, log) };
}

function refusalNote(before: LogDescription, stored: LogDescription): string | undefined {
  const declared = { compact: false, ...before };
  const names = lessSafeSettings(logSettings, { stored, declared });
  if (names.length === 0) return undefined;
  const options = settingsText(names, declared);
  return `A program that still has ${options} in its option create will be refused.`;
}

/** All settings, with their defaults, in a form that can be compared. */
function comparableSettings(log: LogDescription): string {
  return JSON.stringify([retentionText(log), log.keys === true, removalRows(log), localText(log)]);
}
