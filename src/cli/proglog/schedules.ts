/**
 * `proglog schedules`: lists, sets and deletes schedules.
 *
 * `set` replaces the whole schedule. So it needs the rule and the value each time.
 */
import type { Argv } from "yargs";

import { formatDuration } from "../../agent/options/duration.js";
import { UsageError } from "../../common/usage-error.js";
import { hasCode } from "../../client/core/errors.js";
import { JsonValue } from "../../client/grpc/record.js";
import type { Schedule, ScheduleRule } from "../../common/api/schedules.js";
import { everyMsRange } from "../../common/api/schedules.js";
import { ProglogError } from "../../common/errors.js";
import { timestampText } from "../../http/response/representation.js";
import type { SplitArguments } from "../proglog-node/node-flags.js";
import type { ProglogCommand, Session } from "./command.js";
import { noneIfForbidden } from "./command.js";
import { exitCodes } from "./exit-codes.js";
import { durationOf, isOn, logFlag, pairsOf, textFlag, textOf } from "./flags.js";
import { isJson } from "./json-lines.js";
import { notePartition } from "./topics/partition-notes.js";
import { harmless } from "./queue-lines.js";
import { fewAtOnce } from "./records/partitions.js";
import { tableLines } from "./table.js";

const setFlags = {
  cron: { ...textFlag, describe: 'set: when it runs: "0 6 * * *"' },
  "time-zone": { ...textFlag, describe: "set: for --cron; by default UTC" },
  every: { ...textFlag, describe: "set: an interval instead of --cron: 5m" },
  key: { ...textFlag, describe: "set: key of its records; by default its name" },
  header: { ...textFlag, describe: "set: header as name=value; repeat it for more" },
  "value-json": { boolean: true, describe: "set: store the value as JSON" },
} as const;

/** Does an action. Returns its result for `--json`, and the lines for people. */
type Step = (session: Session) => Promise<readonly [result: object, lines: readonly string[]]>;

export const schedulesCommand: ProglogCommand = {
  usage: "schedules [action] [name] [value]",
  summary: "List, set or delete schedules of a log",
  examples: [
    ["proglog schedules", "those of all logs"],
    ["proglog schedules --log reports", "their next and last runs"],
    ['proglog schedules set daily go --cron "0 6 * * *"', "append go at 06:00 UTC"],
    ["proglog schedules set poll tick --every 5s", "append tick every 5 s"],
    ["proglog schedules delete poll", "its records stay"],
  ],
  actions: ["list", "set", "delete"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, set or delete" })
      .positional("name", { type: "string", describe: "Name of the schedule" })
      .positional("value", { type: "string", describe: "set: the value of its records" })
      .options({ log: logFlag, ...setFlags })
      .option("all", { boolean: true, describe: "list: all logs, despite $PROGLOG_LOG" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => {
    const step = stepOf(split);
    return async (session) => {
      const [result, lines] = await step(session);
      for (const line of isOn(split, "json") ? [JSON.stringify(result)] : lines) {
        await session.output.line(harmless(line));
      }
      if (!isOn(split, "all")) await notePartition(session);
      return exitCodes.done;
    };
  },
};

/** @throws UsageError */
function stepOf(split: SplitArguments): Step {
  const { action = "list", name, value } = split;
  if (action !== "list" && action !== "set" && action !== "delete") {
    const range = "list, set or delete";
    throw new UsageError(`Unknown action ${JSON.stringify(action)} for schedules; use ${range}.`);
  }
  const stray = Object.keys(setFlags).find((flag) => flag in split && action !== "set");
  if (stray !== undefined) throw new UsageError(`schedules ${action} doesn't take --${stray}.`);
  if (isOn(split, "all") && (action !== "list" || "log" in split)) {
    throw new UsageError("--all only lists schedules, and takes no --log.");
  }
  if (action === "list") {
    if (name === undefined) return async (session) => list(split, session);
    throw new UsageError("schedules list shows all schedules of the log; it takes no name.");
  }
  if (typeof name !== "string") {
    throw new UsageError(`schedules ${action} needs the name of a schedule.`);
  }
  if (action === "set") return setStep(split, name);
  if (value !== undefined) throw new UsageError("schedules delete takes no value.");
  return async ({ client, logName, timeoutMs, stopping: signal }) => {
    if (await client.log(logName).unschedule(name, { timeoutMs, signal })) {
      return [{ deleted: name }, [`deleted ${name}`]];
    }
    const detail = `The log ${logName} has no schedule ${JSON.stringify(name)}.`;
    throw new ProglogError("unknown-schedule", detail);
  };
}

async function list(split: SplitArguments, session: Session): ReturnType<Step> {
  const { client, logName, timeoutMs, stopping: signal, surroundings } = session;
  const hasLog = "log" in split || (surroundings.env["PROGLOG_LOG"] ?? "") !== "";
  const schedules =
    hasLog && !isOn(split, "all")
      ? await client.log(logName).schedules({ timeoutMs, signal })
      : await allSchedules(session);
  const titles = ["LOG", "NAME", "RULE", "KEY", "NEXT", "LAST", "OFFSET"];
  const rows = [titles, ...schedules.map((schedule) => [schedule.log, ...rowOf(schedule)])];
  const hasOthers = schedules.some(({ log }) => log !== logName);
  return [schedules, tableLines(hasOthers ? rows : rows.map((row) => row.slice(1)))];
}

/** Leaves out the logs that the token may not read, and those that are deleted meanwhile. */
async function allSchedules({ client, timeoutMs, stopping: signal }: Session): Promise<Schedule[]> {
  const limits = { timeoutMs, signal };
  const lists = await fewAtOnce(await client.logs(limits), async ({ name }) => {
    try {
      return await client.log(name).schedules(limits);
    } catch (error) {
      if (hasCode(error, "unknown-log") || hasCode(error, "permission-denied")) return [];
      throw error;
    }
  });
  return lists.flat();
}

function rowOf(schedule: Schedule): string[] {
  const { name, cron, timeZone = "UTC", everyMs = 0, key, nextMs, lastMs, lastOffset } = schedule;
  const rule = cron === undefined ? `every ${formatDuration(everyMs)}` : `${cron} in ${timeZone}`;
  const last = lastMs === null ? "-" : timestampText(lastMs);
  return [name, rule, key, timestampText(nextMs), last, String(lastOffset ?? "-")];
}

/** @throws UsageError */
function setStep(split: SplitArguments, name: string): Step {
  const { value: text } = split;
  if (typeof text !== "string") {
    throw new UsageError("schedules set needs a name, and then the value of the records.");
  }
  if (isOn(split, "value-json") && !isJson(text)) {
    throw new UsageError(`${JSON.stringify(text)} isn't JSON, which --value-json needs.`);
  }
  const value = isOn(split, "value-json") ? new JsonValue(text) : text;
  const rule = ruleOf(split);
  const record = { key: textOf(split, "key"), headers: pairsOf(split, "header") };
  return async ({ client, logName, timeoutMs, stopping: signal }) => {
    const limits = { timeoutMs, signal };
    const log = client.log(logName);
    const before = await log.schedules(limits).catch(noneIfForbidden);
    const schedule = await log
      .schedule(name, rule, value, { ...record, ...limits })
      .catch(nameFlag);
    const next = `next runs at ${timestampText(schedule.nextMs)}`;
    return before?.some((known) => known.name === name) === false
      ? [{ ...schedule, created: true }, [`created ${name}, which ${next}`]]
      : [schedule, [`${name} ${next}`]];
  };
}

/** @throws UsageError */
function ruleOf(split: SplitArguments): ScheduleRule {
  const cron = textOf(split, "cron");
  const timeZone = textOf(split, "time-zone");
  const everyMs = durationOf(split, "every", everyMsRange);
  if ((cron === undefined) === (everyMs === undefined)) {
    throw new UsageError("schedules set needs either --cron or --every.");
  }
  if (cron === undefined && timeZone !== undefined) {
    throw new UsageError("--time-zone needs --cron. It has no effect on --every.");
  }
  return { cron, timeZone, everyMs };
}

/**
 * Only the leader can judge a cron expression or a zone. Its error names the field, not the flag.
 */
function nameFlag(error: unknown): never {
  if (!(error instanceof ProglogError) || error.code !== "invalid-request") throw error;
  const message = error.message.replace(/^cron /, "--cron ").replace(/^timeZone /, "--time-zone ");
  throw message === error.message ? error : new UsageError(message);
}
