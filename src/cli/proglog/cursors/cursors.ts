/**
 * `proglog cursors`: lists, sets and deletes the cursors of a log, or lists those of all logs.
 *
 * Like the client's `setCursor`, `set` creates the cursor if it doesn't exist. So you can choose
 * where a new reader starts.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.js";
import type { CursorDescription } from "../../../common/api/log-description.js";
import type { SplitArguments } from "../../proglog-node/node-flags.js";
import type { ProglogCommand, RunCommand } from "../command.js";
import { noneIfForbidden } from "../command.js";
import { exitCodes } from "../exit-codes.js";
import { isOn, logAdvice, logFlag } from "../flags.js";
import { notePartition } from "../kafka/partition-notes.js";
import { escapeLine } from "../queues/lines.js";
import { tableLines } from "../table.js";

type Action =
  | { readonly type: "list"; readonly isAll: boolean }
  | {
      readonly type: "set";
      readonly name: string;
      readonly offset: number;
      readonly reset: boolean;
    }
  | { readonly type: "delete"; readonly name: string };

const groupsAdvice = "To see or reset a group as a whole, use proglog groups.";

export const cursorsCommand: ProglogCommand = {
  usage: "cursors [action] [name] [offset]",
  takesLog: true,
  summary: "List, set or delete cursors of a log",
  examples: [
    ["proglog cursors --log orders", "each consumer's position"],
    ["proglog cursors --all", "the cursors of all logs"],
    ["proglog cursors set billing 120", "create a cursor, or move it forward"],
    ["proglog cursors set billing 0 --reset", "replay from the start"],
    ["proglog cursors delete billing", "delete it"],
  ],
  actions: ["list", "set", "delete"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, set or delete" })
      .positional("name", { type: "string", describe: "Name of the cursor" })
      .positional("offset", { type: "string", describe: "The next record to read" })
      .option("log", logFlag)
      .option("all", { boolean: true, describe: "List the cursors of all logs" })
      .option("reset", { boolean: true, describe: "Allow moving the cursor backwards" })
      .option("json", {
        boolean: true,
        describe: "Print the cursors, or the changed one, as JSON",
      }),
  plan: (split) => {
    const action = actionOf(split);
    return talkOf(action, isOn(split, "json"));
  },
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
    if (name === undefined) return { type, isAll };
    throw new UsageError(
      `cursors list shows all cursors of the log; it takes no name. ${logAdvice}`,
    );
  }
  if (typeof name !== "string") throw new UsageError(`cursors ${type} needs the name of a cursor.`);
  if (type === "delete") {
    if (offset === undefined) return { type, name };
    throw new UsageError("cursors delete takes no offset.");
  }
  const value = /^\d{1,16}$/.test(String(offset)) ? Number(offset) : NaN;
  if (Number.isSafeInteger(value)) return { type, name, offset: value, reset };
  throw new UsageError("cursors set needs the offset of the next record to read.");
}

function talkOf(action: Action, isJsonPrinted: boolean): RunCommand {
  return async (session) => {
    const { client, logName, timeoutMs, stopping: signal, output, context } = session;
    const limits = { timeoutMs, signal };
    const log = client.log(logName);
    if (action.type === "list") {
      const cursors = await (action.isAll ? client.allCursors(limits) : log.cursors(limits));
      const lines = isJsonPrinted ? [JSON.stringify(cursors)] : cursorLines(cursors, action.isAll);
      for (const line of lines) await output.line(escapeLine(line));
      if (action.isAll && !isJsonPrinted && cursors.some(({ group }) => group !== undefined)) {
        context.complain(`A Kafka group has a cursor in each partition. ${groupsAdvice}`);
      }
    } else if (action.type === "set") {
      const { name, offset, reset } = action;
      const all = await log.cursors(limits).catch(noneIfForbidden);
      const before = all?.find((known) => known.name === name);
      const cursor = await log.setCursor(name, offset, { ...limits, reset });
      const isNew = all !== undefined && before === undefined;
      const text = `${isNew ? `created ${name}, which` : name} is at offset ${cursor.offset}`;
      const json = JSON.stringify(isNew ? { ...cursor, created: true } : cursor);
      await output.line(isJsonPrinted ? json : text);
      if (cursor.offset > offset) {
        context.complain(`Nothing changed: add --reset to move ${name} backwards.`);
      } else if (!reset && before?.offset === offset) {
        context.complain(`Nothing changed: ${name} was already there.`);
      }
    } else {
      await log.deleteCursor(action.name, limits);
      if (!isJsonPrinted) await output.line(`deleted ${action.name}`);
    }
    if (action.type !== "list" || !action.isAll) await notePartition(session, groupsAdvice);
    return exitCodes.done;
  };
}

function cursorLines(cursors: readonly CursorDescription[], hasLogs: boolean): string[] {
  const hasDeleted = cursors.some(({ deleted }) => deleted !== undefined);
  const ifDeleted = (cell: string): string[] => (hasDeleted ? [cell] : []);
  const hasGroups = cursors.some(({ group }) => group !== undefined);
  const ifGroups = (cell: string): string[] => (hasGroups ? [cell] : []);
  const rows = cursors.map(({ log, name, offset, lag, deleted = 0, holder, movedAt, group }) => [
    ...[log, name, String(offset), String(lag), ...ifDeleted(String(deleted))],
    ...[holder ?? "-", movedAt, ...ifGroups(group ?? "-")],
  ]);
  const titles = ["LOG", "NAME", "OFFSET", "LAG", ...ifDeleted("DELETED"), "HOLDER", "MOVED"];
  const table = [[...titles, ...ifGroups("GROUP")], ...rows];
  return tableLines(table.map((row) => row.slice(hasLogs ? 0 : 1)));
}
