/**
 * `proglog cursors`: lists, sets and deletes the cursors of a log. Without `--log`, the list covers
 * all logs.
 *
 * Like the client's `setCursor`, `set` creates the cursor if it doesn't exist. So you can choose
 * where a new reader starts.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import { noFilter } from "../../../common/api/cursors/filters.ts";
import type { CursorDescription } from "../../../common/api/log-description.ts";
import { present } from "../../../common/assert.ts";
import { ProglogError } from "../../../common/errors.ts";
import { formatDuration } from "../../../common/text/duration.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, RunCommand, Session } from "../command.ts";
import { noneIfForbidden } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { coversAllLogs, isOn, listLogFlag, logAdvice } from "../flags.ts";
import { escapeLine } from "../queues/lines.ts";
import { logsWithHoles } from "../records/partitions.ts";
import { bounded, boundForms, isCountFromEnd, parseBound, pastHoles } from "../records/ranges.ts";
import { tableLines } from "../table.ts";

type Action =
  | { readonly type: "list" }
  | {
      readonly type: "set";
      readonly name: string;
      /** The position, as it was typed. */
      readonly to: string;
      readonly reset: boolean;
    }
  | { readonly type: "delete"; readonly name: string };

const groupsAdvice = "To see or reset a group as a whole, use proglog groups.";

export const cursorsCommand: ProglogCommand = {
  usage: "cursors [action] [name] [offset]",
  takesLog: true,
  summary: "List, set or delete cursors of a log",
  examples: [
    ["proglog cursors", "the cursors of all logs"],
    ["proglog cursors --log orders", "each consumer's position"],
    ["proglog cursors set billing 120", "create a cursor, or move it forward"],
    ["proglog cursors set billing earliest --reset", "replay from the start"],
    ["proglog cursors set billing -1h --reset", "replay the last hour"],
    ["proglog cursors set billing latest", "skip to the end"],
    ["proglog cursors delete billing", "delete it"],
  ],
  actions: ["list", "set", "delete"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, set or delete" })
      .positional("name", { type: "string", describe: "Name of the cursor" })
      .positional("offset", { type: "string", describe: `The next record to read: ${boundForms}` })
      .option("log", listLogFlag)
      .option("all", { boolean: true, describe: "list: all logs, despite $PROGLOG_LOG" })
      .option("reset", { boolean: true, describe: "Allow moving the cursor backwards" })
      .option("json", {
        boolean: true,
        describe: "Print the cursors, or the changed one, as JSON",
      }),
  plan: (split) => talkOf(actionOf(split), split),
};

/** @throws UsageError */
function actionOf(split: SplitArguments): Action {
  const { action: type = "list", name, offset } = split;
  const reset = isOn(split, "reset");
  if (type !== "list" && type !== "set" && type !== "delete") {
    const range = "list, set or delete";
    throw new UsageError(
      `Unknown action ${JSON.stringify(type)} for cursors; use ${range}. ${logAdvice}`,
    );
  }
  if (reset && type !== "set") throw new UsageError("Only cursors set takes --reset.");
  const isAll = isOn(split, "all");
  if (isAll && type !== "list") throw new UsageError("Only cursors list takes --all.");
  if (isAll && "log" in split) throw new UsageError("Use either --all or --log.");
  if (type === "list") {
    if (name === undefined) return { type };
    throw new UsageError(
      `cursors list shows all cursors of the log; it takes no name. ${logAdvice}`,
    );
  }
  if (typeof name !== "string") throw new UsageError(`cursors ${type} needs the name of a cursor.`);
  if (type === "delete") {
    if (offset === undefined) return { type, name };
    throw new UsageError("cursors delete takes no offset.");
  }
  if (typeof offset === "string" && parseBound(offset, 0) !== undefined)
    return { type, name, to: offset, reset };
  throw new UsageError(`cursors set needs the next record to read: ${boundForms}.`);
}

function talkOf(action: Action, split: SplitArguments): RunCommand {
  const isJsonPrinted = isOn(split, "json");
  return async (session) => {
    const { client, logName, timeoutMs, stopping: signal, output, context } = session;
    const limits = { timeoutMs, signal };
    const log = client.log(logName);
    if (action.type === "list") {
      const asked = { ...limits, withLagMs: true };
      const isAll = coversAllLogs(split, context.env);
      const cursors = await (isAll ? client.allCursors(asked) : log.cursors(asked));
      const hasLogs = isOn(split, "all") || (isAll && cursors.some((one) => one.log !== logName));
      const lines = isJsonPrinted
        ? [JSON.stringify(cursors)]
        : [...cursorLines(cursors, hasLogs), ...consumerLines(cursors, hasLogs)];
      for (const line of lines) await output.line(escapeLine(line));
      if (isAll && !isJsonPrinted && cursors.some(({ group }) => group !== undefined)) {
        context.complain(`A Kafka group has a cursor in each partition. ${groupsAdvice}`);
      }
    } else if (action.type === "set") {
      await set(action, session, isJsonPrinted);
    } else {
      await log.deleteCursor(action.name, limits);
      if (!isJsonPrinted) await output.line(`deleted ${action.name}`);
    }
    return exitCodes.done;
  };
}

async function set(
  { name, to: typed, reset }: Action & { readonly type: "set" },
  session: Session,
  isJsonPrinted: boolean,
): Promise<void> {
  const { client, logName, clock, timeoutMs, stopping: signal, output, context } = session;
  const limits = { timeoutMs, signal };
  const log = client.log(logName);
  const bound = present(parseBound(typed, clock.wallNow()), "the position was checked");
  const hasHoles = isCountFromEnd(bound) && (await logsWithHoles(logName, session)).has(logName);
  const to = await pastHoles({ log, hasHoles }, bound, limits);
  const all = await log.cursors(limits).catch(noneIfForbidden);
  const before = all?.find((known) => known.name === name);
  const cursor = await log.setCursor(name, to, { ...limits, reset });
  const isNew = all !== undefined && before === undefined;
  const isOffset = typeof bound === "number" && bound >= 0;
  const hasStayed = before?.offset === cursor.offset;
  if (!reset && !isNew && bound !== "latest") {
    // A cursor at offset 0 is shown at the oldest record.
    const from = to === 0 ? "earliest" : to;
    const range = { log, partition: undefined, from, next: undefined } as const;
    const wanted = isOffset && bound > 0 ? bound : (await bounded(range, "latest", limits)).next;
    if (cursor.offset > (wanted ?? Infinity)) {
      const what = `${name} is already at offset ${cursor.offset}`;
      const detail = `${what}. Add --reset to move it backwards.`;
      throw new ProglogError("unsafe-change", detail, { retryable: false });
    }
  }
  const old = cursor.before ?? (hasStayed ? undefined : before?.offset);
  const was = old === undefined ? "" : `; it was at ${old}`;
  const text = `${isNew ? `created ${name}, which` : name} is at offset ${cursor.offset}${was}`;
  const json = JSON.stringify(isNew ? { ...cursor, created: true } : cursor);
  await output.line(isJsonPrinted ? json : text);
  if (hasStayed && !reset && !isNew)
    context.complain(`Nothing changed: ${name} was already there.`);
}

function cursorLines(cursors: readonly CursorDescription[], hasLogs: boolean): string[] {
  const ifAny = (field: keyof CursorDescription): ((cell: string) => string[]) => {
    const isShown = cursors.some((cursor) => cursor[field] !== undefined);
    return (cell) => (isShown ? [cell] : []);
  };
  const ifDeleted = ifAny("deleted");
  const ifGroups = ifAny("group");
  const ifBehind = ifAny("lagMs");
  const hasFilters = cursors.some(({ filter }) => (filter ?? noFilter) !== noFilter);
  const rows = cursors.map((cursor) => {
    const { log, name, offset, lag, lagMs, deleted = 0, holder, movedAt, group } = cursor;
    return [
      ...[log, name, String(offset), String(lag), ...ifDeleted(String(deleted))],
      ...[holder ?? (cursor.consumers ? "(shared)" : "-"), movedAt, ...ifGroups(group ?? "-")],
      ...ifBehind(lagMs === undefined ? "-" : ageText(lagMs)),
      ...(hasFilters ? [cursor.filter ?? "-"] : []),
    ];
  });
  const titles = ["LOG", "NAME", "OFFSET", "LAG", ...ifDeleted("DELETED"), "HOLDER", "MOVED"];
  titles.push(...ifGroups("GROUP"), ...ifBehind("BEHIND"), ...(hasFilters ? ["FILTER"] : []));
  const table = [titles, ...rows];
  return tableLines(table.map((row) => row.slice(hasLogs ? 0 : 1)));
}

/** Such as `45s`, `12m` or `3h`. Each unit is used for at least two of it. */
function ageText(ms: number): string {
  const unitMs = [86_400_000, 3_600_000, 60_000].find((unit) => ms >= 2 * unit) ?? 1000;
  return formatDuration(Math.max(1, Math.round(ms / unitMs)) * unitMs);
}

/** A second table, with the consumers of shared cursors. */
function consumerLines(cursors: readonly CursorDescription[], hasLogs: boolean): string[] {
  const rows = cursors.flatMap(({ log, name, consumers = [] }) =>
    consumers.map(({ holder, shardCount, lag }) => [log, name, holder, `${shardCount}`, `${lag}`]),
  );
  const table = [["LOG", "CURSOR", "CONSUMER", "SHARDS", "LAG"], ...rows];
  return rows.length === 0
    ? []
    : ["", ...tableLines(table.map((row) => row.slice(hasLogs ? 0 : 1)))];
}
