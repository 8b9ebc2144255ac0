/**
 * `proglog groups`: lists consumer groups, shows one, or resets it for a whole topic. It covers
 * Kafka's groups, and shared cursors.
 *
 * The names of groups and members come from Kafka's clients, so they are written as plain text.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import { isStopped } from "../../../common/api/concerns.ts";
import type {
  GroupDescription,
  GroupMember,
  GroupReset,
  GroupSummary,
} from "../../../common/api/kafka/topics.ts";
import type { CursorDescription } from "../../../common/api/log-description.ts";
import { ProglogError } from "../../../common/errors.ts";
import { counted } from "../../../service/explain/types.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { ProglogCommand, RunCommand, Session } from "../command.ts";
import { noneIfForbidden } from "../command.ts";
import { isOn, textFlag, textOf } from "../flags.ts";
import { escapeLine } from "../queues/lines.ts";
import { tableLines } from "../table.ts";
import { parseTime, timeForms } from "../time-flag.ts";
import { printCommand } from "./print-command.ts";

/** A row of the list names at most this many topics. */
const topicsShownMax = 5;

/** A shared cursor, in the form of Kafka's groups. Its log is its only topic. */
interface SharedGroup extends Omit<GroupSummary, "state"> {
  readonly state: "shared" | "stopped";
  readonly consumers: NonNullable<CursorDescription["consumers"]>;
}

export const groupsCommand: ProglogCommand = {
  usage: "groups [action] [name]",
  summary: "Show or reset consumer groups",
  examples: [
    ["proglog groups", "each group, with its lag"],
    ["proglog groups show stats", "its members and partitions"],
    ["proglog groups reset stats --topic t --to -1h", "read the last hour again"],
    ["proglog groups reset stats --topic t --to latest", "skip what it hasn't read"],
  ],
  actions: ["list", "show", "reset"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, show or reset" })
      .positional("name", { type: "string", describe: "Name of the group" })
      .option("topic", { ...textFlag, describe: "reset: the topic; list: only its groups" })
      .option("to", { ...textFlag, describe: "reset: earliest, latest, or the time of an append" })
      .option("name", { ...textFlag, describe: "Name of the group; --name=-x if it starts with -" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: planOf,
};

/** @throws UsageError */
function planOf(split: SplitArguments): RunCommand {
  const { action = "list" } = split;
  const [name, topic, isJson] = [
    textOf(split, "name"),
    textOf(split, "topic"),
    isOn(split, "json"),
  ];
  if (action !== "list" && action !== "show" && action !== "reset") {
    const range = "list, show or reset";
    throw new UsageError(`Unknown action ${JSON.stringify(action)} for groups; use ${range}.`);
  }
  if ("to" in split && action !== "reset") throw new UsageError("Only groups reset takes --to.");
  if (action === "list") {
    if (name !== undefined) throw new UsageError("groups list takes no name; use groups show.");
    return printCommand(
      isJson,
      async (calls, session) => {
        const shared = await sharedGroups(session, ({ log }) => log === (topic ?? log));
        return [...(await calls.groups(topic)), ...shared];
      },
      listLines,
    );
  }
  if (name === undefined) throw new UsageError(`groups ${action} needs the name of a group.`);
  if (action === "show") {
    if (topic !== undefined) throw new UsageError("groups show doesn't take --topic.");
    return printCommand(
      isJson,
      async (calls, session) =>
        calls.group(name).catch(async (error: unknown) => {
          const isMissing = error instanceof ProglogError && error.code === "unknown-cursor";
          const shared = isMissing ? await sharedGroups(session, (one) => one.name === name) : [];
          if (shared.length === 0) throw error;
          return shared;
        }),
      (found) => (Array.isArray(found) ? sharedLines(found) : groupLines(found)),
    );
  }
  const text = textOf(split, "to");
  if (topic === undefined || text === undefined) {
    throw new UsageError("groups reset needs --topic and --to.");
  }
  targetOf(text, 0);
  return printCommand(
    isJson,
    async (calls, { clock }) =>
      calls.reset({ name, log: topic, to: targetOf(text, clock.wallNow()) }),
    resetLines,
  );
}

async function sharedGroups(
  { client, timeoutMs, stopping: signal }: Session,
  isWanted: (cursor: CursorDescription) => boolean,
): Promise<SharedGroup[]> {
  const cursors = (await client.allCursors({ timeoutMs, signal }).catch(noneIfForbidden)) ?? [];
  return cursors.filter(isWanted).flatMap((cursor) => {
    const { log, name, lag, deleted, consumers = [] } = cursor;
    if (consumers.length === 0 && !isStopped(cursor)) return [];
    const state = consumers.length > 0 ? "shared" : "stopped";
    const sums = { memberCount: consumers.length, lag, ...(deleted !== undefined && { deleted }) };
    return { name, state, ...sums, topics: [{ topic: log, lag }], consumers };
  });
}

/** @throws UsageError */
function targetOf(text: string, nowMs: number): "earliest" | "latest" | number {
  if (text === "earliest" || text === "latest") return text;
  const ms = parseTime(text, nowMs);
  if (ms !== undefined) return Math.max(0, Math.floor(ms));
  const range = `earliest, latest or ${timeForms}`;
  throw new UsageError(`--to can't be ${JSON.stringify(text)}; it takes ${range}.`);
}

/** A table whose column DELETED appears only if a row has something in it. */
function lagTable(
  titles: readonly string[],
  rows: readonly (readonly (string | number | null | undefined)[])[],
): string[] {
  const at = titles.indexOf("DELETED");
  const isShown = rows.some((row) => row[at] !== undefined);
  return tableLines(
    [titles, ...rows].map((row) =>
      row
        .filter((_, column) => isShown || column !== at)
        .map((cell) => escapeLine(`${cell ?? "-"}`)),
    ),
  );
}

function listLines(groups: readonly (GroupSummary | SharedGroup)[]): string[] {
  const rows = groups.map(({ name, state, memberCount, lag, deleted, topics }) => {
    const named = topics.slice(0, topicsShownMax).map(({ topic }) => topic);
    const more = topics.length > named.length ? ` and ${topics.length - named.length} more` : "";
    return [name, state, memberCount, lag, deleted, `${named.join(", ")}${more}` || null];
  });
  return lagTable(["NAME", "STATE", "MEMBERS", "LAG", "DELETED", "TOPICS"], rows);
}

/** Several logs can have a shared cursor with the same name. */
function sharedLines(groups: readonly SharedGroup[]): string[] {
  const rows = groups.flatMap(({ topics, consumers }) =>
    consumers.map(({ holder, shardCount, lag }) => [topics[0]?.topic, holder, shardCount, lag]),
  );
  if (rows.length === 0) return listLines(groups);
  return [...listLines(groups), "", ...lagTable(["LOG", "CONSUMER", "SHARDS", "LAG"], rows)];
}

function groupLines(group: GroupDescription): string[] {
  const { name, state, protocol, memberCount, lag, deleted, members, partitions } = group;
  const hidden =
    members.length < memberCount ? ", hidden because you can't read all of their topics" : "";
  const unknownCount = partitions.filter(({ offset }) => offset === null).length;
  const left =
    unknownCount > 0
      ? `, not counting ${counted(unknownCount, "partition")} without an offset`
      : "";
  const summary = tableLines([
    ["group", name],
    ["state", protocol === "" ? state : `${state}, assigned by ${protocol}`],
    ["members", `${memberCount}${hidden}`],
    ["lag", `${lag}${left}`],
    ...(deleted === undefined ? [] : [["deleted", counted(deleted, "unread record")]]),
  ]);
  const places = lagTable(
    ["TOPIC", "PARTITION", "OFFSET", "END", "LAG", "DELETED", "MOVED", "MEMBER"],
    partitions.map((one) => [
      ...[one.topic, one.partition, one.offset, one.endOffset],
      ...[one.lag, one.deleted, one.movedAt, one.member],
    ]),
  );
  const memberLines = tableLines([
    ["MEMBER", "INSTANCE", "HOST", "PARTITIONS"],
    ...members.map(rowOf),
  ]);
  return [
    ...summary,
    ...(members.length > 0 ? ["", ...memberLines] : []),
    ...(partitions.length > 0 ? ["", ...places] : []),
  ];
}

function rowOf({ id, instanceId, host, assigned }: GroupMember): string[] {
  const owned = assigned.map(({ topic, partitions }) => `${topic}: ${partitions.join(",")}`);
  return [id, escapeLine(instanceId ?? "-"), host, owned.join("; ") || "-"];
}

function resetLines({ group, topic, isNew, partitions }: GroupReset): string[] {
  const rows = partitions.map(({ partition, before, offset, lag }) =>
    [partition, before ?? "-", offset, lag].map(String),
  );
  const where = `${counted(partitions.length, "partition")} of ${topic}`;
  const name = JSON.stringify(group);
  return [
    isNew
      ? `created offsets for ${name} in ${where}; it had none there`
      : `reset ${name} in ${where}`,
    ...tableLines([["PARTITION", "BEFORE", "OFFSET", "LAG"], ...rows]),
  ];
}
