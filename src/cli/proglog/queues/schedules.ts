/**
 * `proglog schedules`: shows, sets, runs and deletes schedules.
 *
 * A node only replaces whole schedules. So `set` reads the schedule first, and keeps whatever the
 * command line doesn't give.
 */
import type { Argv } from "yargs";

import { formatDuration } from "../../../common/text/duration.ts";
import { UsageError } from "../../../common/usage-error.ts";
import { hasCode } from "../../../client/core/support/errors.ts";
import { JsonValue } from "../../../client/grpc/record.ts";
import { openingName } from "../../../common/api/log-description.ts";
import type {
  ListedSchedule,
  Schedule,
  ScheduleContent,
  ScheduleRule,
} from "../../../common/api/queues/schedules.ts";
import { everyMsRange } from "../../../common/api/queues/schedules.ts";
import { ProglogError } from "../../../common/errors.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";
import { timestampText } from "../../../http/response/representation.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import {
  coversAllLogs,
  durationOf,
  integerOf,
  isOn,
  listLogFlag,
  logAdvice,
  pairsOf,
  refuseMangled,
  textFlag,
  textOf,
  textsOf,
} from "../flags.ts";
import { isJson } from "../json-lines.ts";
import { escapeLine, valueText } from "./lines.ts";
import { tableLines } from "../table.ts";

const setFlags = {
  cron: { ...textFlag, describe: 'set: when it runs: "0 6 * * *"' },
  "time-zone": { ...textFlag, describe: "set: for --cron; by default UTC" },
  every: { ...textFlag, describe: "set: an interval instead of --cron: 5m" },
  key: { ...textFlag, describe: "set: key of its records; by default its name" },
  header: { ...textFlag, describe: "set: name=value, repeatable; --no-header drops all" },
  "value-json": {
    boolean: true,
    describe: "set: store the value as JSON; --no-value-json as text",
  },
} as const;

const actions = ["list", "show", "set", "run", "delete"];
const titles = ["LOG", "NAME", "RULE", "KEY", "NEXT", "LAST", "OFFSET", "VALUE"];
/** Each value takes a request, so a longer list has none. A list shows only the start of each. */
const listedValues = { countMax: 1000, lengthMax: 60 };

/** Does an action. Returns its result for `--json`, and the lines for people. */
type Step = (session: Session) => Promise<readonly [result: object, lines: readonly string[]]>;

export const schedulesCommand: ProglogCommand = {
  usage: "schedules [action] [name] [value]",
  takesLog: true,
  summary: "List, set, run or delete schedules",
  examples: [
    ["proglog schedules", "schedules of all logs"],
    ["proglog schedules --log reports", "their next and last runs"],
    ['proglog schedules set daily go --cron "0 6 * * *"', "append go at 06:00 UTC"],
    ["proglog schedules set poll tick --every 5s", "append tick every 5 s"],
    ["proglog schedules set poll --every 1m", "change only its rule"],
    ["proglog schedules run daily", "append one run now"],
    ["proglog schedules delete poll", "its records stay"],
  ],
  actions,
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: actions.join(", ") })
      .positional("name", { type: "string", describe: "Name of the schedule" })
      .positional("value", { type: "string", describe: "set: the value of its records" })
      .options({ log: listLogFlag, ...setFlags })
      .option("all", { boolean: true, describe: "list: all logs, despite $PROGLOG_LOG" })
      .option("limit", { ...textFlag, describe: "list: how many; by default all" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => {
    const step = stepOf(split);
    return async (session) => {
      const [result, lines] = await step(session);
      for (const line of isOn(split, "json") ? [JSON.stringify(result)] : lines) {
        await session.output.line(escapeLine(line));
      }
      return exitCodes.done;
    };
  },
};

/** @throws UsageError */
function stepOf(split: SplitArguments): Step {
  const { action = "list", name, value } = split;
  if (typeof action !== "string" || !actions.includes(action)) {
    const range = actions.join(", ");
    throw new UsageError(
      `Unknown action ${JSON.stringify(action)} for schedules; use ${range}. ${logAdvice}`,
    );
  }
  const stray = Object.keys(setFlags).find((flag) => flag in split && action !== "set");
  if (stray !== undefined) throw new UsageError(`schedules ${action} doesn't take --${stray}.`);
  if (isOn(split, "all") && (action !== "list" || "log" in split)) {
    throw new UsageError("--all only lists schedules, and takes no --log.");
  }
  if (action === "list") {
    const limit = integerOf(split, "limit", { min: 0, max: Number.MAX_SAFE_INTEGER });
    if (name === undefined) return async (session) => list(split, limit, session);
    throw new UsageError(
      `schedules list shows all schedules of the log; it takes no name. ${logAdvice}`,
    );
  }
  if ("limit" in split) throw new UsageError(`schedules ${action} doesn't take --limit.`);
  if (typeof name !== "string") {
    throw new UsageError(`schedules ${action} needs the name of a schedule.`);
  }
  if (action === "set") return setStep(split, name);
  if (value !== undefined) throw new UsageError(`schedules ${action} takes no value.`);
  if (action === "show") return async (session) => show(name, session);
  if (action === "run") return async (session) => run(name, session);
  return async ({ client, logName, timeoutMs, stopping: signal }) => {
    if (await client.log(logName).unschedule(name, { timeoutMs, signal })) {
      return [{ deleted: name }, [`deleted ${name}`]];
    }
    throw unknownSchedule({ log: logName, name });
  };
}

type Named = Pick<Schedule, "log" | "name">;

function unknownSchedule({ log, name }: Named): ProglogError {
  const detail = `The log ${log} has no schedule ${JSON.stringify(name)}.`;
  return new ProglogError("unknown-schedule", detail);
}

async function run(name: string, session: Session): ReturnType<Step> {
  const { client, logName, timeoutMs, stopping: signal } = session;
  const { offset } = await client.log(logName).runSchedule(name, { timeoutMs, signal });
  return [{ offset }, [`appended a run of ${name} at offset ${offset}`]];
}

async function show(name: string, session: Session): ReturnType<Step> {
  const named = { log: session.logName, name };
  const schedule = await withContent(named, session);
  if (schedule === undefined) throw unknownSchedule(named);
  const rows = rowOf(schedule).map((cell, at) => [titles[at]?.toLowerCase() ?? "", cell]);
  const headers = Object.entries(schedule.content?.headers ?? {});
  return [schedule, tableLines([...rows, ...headers.map((pair) => ["header", pair.join("=")])])];
}

async function withContent(
  { log, name }: Named,
  { client, timeoutMs, stopping: signal }: Session,
): Promise<ListedSchedule | undefined> {
  // Loading the client's code at the start would slow down the help.
  const { calls } = (await import("../../../client/core/logs/log-base.ts")).partsOf(client);
  const { schedules } = await calls.run({ timeoutMs, signal }, [], async (limits) =>
    calls.ask("listSchedules", { log, name }, limits),
  );
  return schedules[0];
}

async function list(
  split: SplitArguments,
  limit: number | undefined,
  session: Session,
): ReturnType<Step> {
  const { client, logName, timeoutMs, stopping: signal, context } = session;
  const all = coversAllLogs(split, context.env)
    ? await allSchedules(session)
    : await client.log(logName).schedules({ timeoutMs, signal });
  const some = all.slice(0, limit);
  const schedules =
    some.length > listedValues.countMax
      ? some
      : await mapConcurrent(some, async (one) => (await withContent(one, session)) ?? one);
  const rows = [titles, ...schedules.map((schedule) => rowOf(schedule, listedValues.lengthMax))];
  const hasOthers = schedules.some(({ log }) => log !== logName);
  return [schedules, tableLines(hasOthers ? rows : rows.map((row) => row.slice(1)))];
}

/** Leaves out the logs that the token may not read, and those that are deleted meanwhile. */
async function allSchedules({ client, timeoutMs, stopping: signal }: Session): Promise<Schedule[]> {
  const limits = { timeoutMs, signal };
  const lists = await mapConcurrent(await client.logs(limits), async (log) => {
    try {
      return await client.log(openingName(log)).schedules(limits);
    } catch (error) {
      if (hasCode(error, "unknown-log") || hasCode(error, "permission-denied")) return [];
      throw error;
    }
  });
  return lists.flat();
}

function rowOf(schedule: ListedSchedule, lengthMax = Infinity): string[] {
  const { name, cron, timeZone = "UTC", everyMs = 0, key, nextMs, lastMs, lastOffset } = schedule;
  const rule = cron === undefined ? `every ${formatDuration(everyMs)}` : `${cron} in ${timeZone}`;
  const last = lastMs === null ? "-" : timestampText(lastMs);
  const { log, content } = schedule;
  const value = content ? valueText(Buffer.from(content.message, "base64")) : "-";
  const start = value.length > lengthMax ? `${value.slice(0, lengthMax)}…` : value;
  return [log, name, rule, key, timestampText(nextMs), last, String(lastOffset ?? "-"), start];
}

/** @throws UsageError */
function setStep(split: SplitArguments, name: string): Step {
  refuseMangled(split);
  const givenRule = ruleOf(split);
  const givenKey = textOf(split, "key");
  // For --no-header, yargs gives `false`.
  const pairs = textsOf(split, "header").filter((pair) => pair !== "false");
  const dropsHeaders = [split["header"]].flat().includes(false);
  const givenHeaders = pairsOf(dropsHeaders ? { header: pairs } : split, "header");
  return async (session) => {
    const { client, logName, timeoutMs, stopping: signal } = session;
    const old = await withContent({ log: logName, name }, session);
    const value = valueOf(split, old?.content);
    const headers = { ...(!dropsHeaders && old?.content?.headers), ...givenHeaders };
    const options = { key: givenKey ?? old?.key, headers, timeoutMs, signal };
    const schedule = await client
      .log(logName)
      .schedule(name, mergedRule(givenRule, old), value, options)
      .catch(nameFlag);
    const next = `next runs at ${timestampText(schedule.nextMs)}`;
    return old === undefined
      ? [{ ...schedule, created: true }, [`created ${name}, which ${next}`]]
      : [schedule, [`${name} ${next}`]];
  };
}

/** The given value, or else the stored one. @throws UsageError */
function valueOf(split: SplitArguments, old: ScheduleContent | undefined): Buffer | JsonValue {
  const { value: text } = split;
  const stored = old && Buffer.from(old.message, "base64");
  const bytes = typeof text === "string" ? Buffer.from(text) : stored;
  if (bytes === undefined) {
    throw new UsageError("A new schedule needs a name, and the value to append on each run.");
  }
  const isGiven = "value-json" in split;
  if (!(isGiven ? isOn(split, "value-json") : old?.json === true)) return bytes;
  const json = bytes.toString();
  if (isJson(json)) return new JsonValue(json);
  const why = isGiven
    ? "which --value-json needs"
    : "but the schedule's value is. To store text, add --no-value-json";
  throw new UsageError(`${JSON.stringify(json)} isn't JSON, ${why}.`);
}

/** @throws UsageError */
function ruleOf(split: SplitArguments): ScheduleRule {
  const cron = textOf(split, "cron");
  const everyMs = durationOf(split, "every", everyMsRange);
  if (cron !== undefined && everyMs !== undefined) {
    throw new UsageError("Use either --cron or --every.");
  }
  return { cron, timeZone: textOf(split, "time-zone"), everyMs };
}

/** Fills in what the given rule lacks from the stored one. @throws UsageError */
function mergedRule(given: ScheduleRule, old: ScheduleRule | undefined): ScheduleRule {
  const { cron, everyMs } = (given.cron ?? given.everyMs) === undefined ? (old ?? {}) : given;
  if (cron !== undefined) return { cron, timeZone: given.timeZone ?? old?.timeZone };
  if (everyMs === undefined) throw new UsageError("A new schedule needs --cron or --every.");
  if (given.timeZone === undefined) return { everyMs };
  throw new UsageError("--time-zone needs --cron. It has no effect on --every.");
}

/**
 * Only the leader can judge a cron expression or a zone. Its error names the field, not the flag.
 */
function nameFlag(error: unknown): never {
  if (!(error instanceof ProglogError) || error.code !== "invalid-request") throw error;
  const message = error.message.replace(/^cron /, "--cron ").replace(/^timeZone /, "--time-zone ");
  throw message === error.message ? error : new UsageError(message);
}
