/**
 * What `proglog-node recover` prints for people. Scripts use `--json` instead, so these lines may
 * change between releases.
 */
import { join } from "node:path";

import type { DroppedEntries } from "../../restore/dropped-entries.ts";
import type { LogExtent, NamedLogExtent } from "../../restore/log-extents.ts";
import type { Recovered } from "../../restore/recover.ts";
import type { Comparison, NodeReport } from "../../restore/surviving-nodes.ts";
import { counted } from "../../service/explain/types.ts";
import { badEntryPage, badEntryText } from "../../storage/entry-error.ts";
import type { BadEntry } from "../../storage/entry-error.ts";

/** Maximum number of named logs that get a line of their own. */
const shownLogsMax = 20;

/** Describes one directory. */
export function nodeReportLines(report: NodeReport): string[] {
  const { directory, nodeId, name, clusterId, role, term, voters, learners, damage } = report;
  const { lastIndex, lastTerm, commitIndex, logs } = report;
  const names = (members: NodeReport["voters"]): string =>
    members.length === 0 ? "none" : members.map((member) => member.name).join(", ");
  const place = role === "none" ? "not a member of its cluster" : `a ${role}`;
  return [
    directory,
    `  node      ${name ?? "?"} (${nodeId}), ${place}`,
    `  cluster   ${clusterId ?? "none yet"}`,
    `  log       up to index ${String(lastIndex)} of term ${String(lastTerm)}; ` +
      `the node is in term ${String(term)}`,
    `  committed at least up to index ${String(commitIndex)}`,
    `  records   ${logs.length === 0 ? "" : "default: "}${reachText(report)}`,
    ...logLines(logs).map((line) => `            ${line}`),
    `  members   voters ${names(voters)}; learners ${names(learners)}`,
    ...damage.map(
      ({ file, position, what }) => `  damage    ${file} at ${String(position)}: ${what}`,
    ),
    ...(report.badEntry
      ? [`  bad entry ${report.badEntry.index}, of kind ${report.badEntry.kind}`]
      : []),
    ...droppedLines(report).map((line, at) => `  ${at === 0 ? "drops" : "     "}     ${line}`),
    "",
  ];
}

/** Names an entry that can't be applied, and the way out. */
export function badEntryLines(entry: BadEntry): string[] {
  return [
    badEntryText(entry),
    `If it stops every node, use proglog-node recover with --before-entry ${entry.index}.`,
    `See ${badEntryPage}`,
  ];
}

/** What a recovery gives up of the things that this directory still has. */
export function droppedLines(report: NodeReport): string[] {
  const { dropped, stranded, lastIndex } = report;
  const readable = "entries after the damage that can still be read";
  return [
    ...(dropped
      ? entryLines(`entries ${dropped.firstIndex} to ${lastIndex}`, dropped, report)
      : []),
    ...(stranded ? entryLines(readable, stranded, report) : []),
    ...(hasRaftDamage(report)
      ? [`any records after entry ${lastIndex}, even readable ones in segments; keep a copy`]
      : []),
  ];
}

function hasRaftDamage({ damage }: NodeReport): boolean {
  return damage.some(({ file }) => /^raft\b/.test(file));
}

function entryLines(what: string, dropped: DroppedEntries, { logs }: NodeReport): string[] {
  const { erasureCount, unreadableCount } = dropped;
  const kinds = Object.entries(dropped.kinds).map(([kind, count]) => `${count} of kind ${kind}`);
  const names = new Map(logs.map(({ id, name }) => [id, name])).set(0, "default");
  const records = Object.entries(dropped.records).map(
    ([id, count]) => `${names.get(Number(id)) ?? `log ${id}`}: up to ${counted(count, "record")}`,
  );
  return [
    `${what}: ${kinds.join(", ")}`,
    ...firstLogs(records),
    ...(erasureCount > 0 ? [`${counted(erasureCount, "erasure")}; erase those keys again`] : []),
    ...(unreadableCount > 0
      ? [`${unreadableCount} of the entries can't be read, so more may be lost`]
      : []),
  ];
}

function reachText({ startOffset, endOffset, endOffsetMax }: LogExtent): string {
  const next =
    endOffset === endOffsetMax
      ? String(endOffset)
      : `at least ${String(endOffset)} and at most ${String(endOffsetMax)}`;
  return `from offset ${String(startOffset)}; the next offset is ${next}`;
}

function logLines(logs: readonly NamedLogExtent[]): string[] {
  return firstLogs(logs.map((log) => `${log.name}: ${reachText(log)}`));
}

/** Shortens a list with one line for each log. */
function firstLogs(all: readonly string[]): string[] {
  const lines = all.slice(0, shownLogsMax);
  const left = all.length - lines.length;
  return left === 0 ? lines : [...lines, `and ${counted(left, "more log")}; --json lists all`];
}

/** Says which directory to recover, and what that loses. */
export function verdictLines({ best, missing, isComplete }: Comparison): string[] {
  if (best === undefined) return [];
  const lines = [
    `Recover ${best.name ?? best.nodeId}. It has the most complete log of these nodes.`,
  ];
  if (best.isOutvoted === true) {
    lines.push(
      "But it was outvoted: its state differs from the majority's, and recovery would keep it.",
      "First decide which side is right. See docs/operate/damage.md#members-differ",
    );
  }
  if (best.badEntry !== undefined) return [...lines, ...badEntryLines(best.badEntry)];
  const { dropped } = best;
  if (isComplete && dropped === undefined) {
    // Fewer than half of the voters are missing, so the others are a quorum.
    const count = `${String(best.voters.length - missing.length)} of ${String(best.voters.length)}`;
    lines.unshift(
      `Most voters are here (${count}). Start them, and the cluster continues as it was.`,
      "Only if you can't start them:",
    );
    lines.push(
      "It has every acknowledged record, because fewer than half of the voters are missing.",
    );
  } else if (!isComplete) {
    const names = missing.map(({ name }) => name).join(", ");
    const who = names === "" ? "damaged files" : names;
    lines.push(`Acknowledged records that only ${who} had are lost.`, ...lossLines(best));
  }
  const cut = dropped?.firstIndex ?? (hasRaftDamage(best) ? best.lastIndex + 1 : undefined);
  lines.push(
    cut === undefined
      ? "It keeps all its records, even those that were never acknowledged."
      : `It keeps its entries before ${cut}, and loses the rest, as listed above.`,
  );
  if (best.damage.length > 0) lines.push("Some of its files are damaged. Add --accept-damage.");
  return [...lines, ...backupLines({ best, isComplete })];
}

/** Warns that a restore may lose less. The command never asks the bucket, which may be gone too. */
export function backupLines({
  best,
  isComplete,
}: Pick<Comparison, "best" | "isComplete">): string[] {
  if (best?.backupAddress === undefined || isComplete) return [];
  const place = `${best.backupAddress} --cluster ${best.clusterId ?? "ID"}`;
  return [
    "The backup in the bucket may have records that this node lacks. To compare, run",
    `  proglog bucket check ${place}`,
    `If the backup goes past entry ${best.lastIndex}, or this node is damaged, restore instead.`,
  ];
}

function lossLines({ endOffset, logs }: NodeReport): string[] {
  const from = String(endOffset);
  if (logs.length === 0) return [`From offset ${from} on, records may be missing.`];
  return [
    `In the default log, records may be missing from offset ${from} on.`,
    "Every other log may lack its newest records too, and the newest logs may be missing.",
    "Cursors may be at earlier offsets, and finished jobs may run again.",
  ];
}

function bucketLines({ evictedCount }: Recovered): string[] {
  if (evictedCount === undefined) return [];
  return [
    `It has ${counted(evictedCount, "evicted segment")}, so all its nodes need the same --bucket.`,
    "The leader copies their objects to the new id. Forget the former cluster only after that.",
  ];
}

function keptLines(dataDir: string, { keptDirectory }: Recovered): string[] {
  if (keptDirectory === undefined) return [];
  return [
    `The old Raft files are in ${join(dataDir, keptDirectory)}.`,
    "Move that directory away or delete it. Erasures wait until it's gone.",
  ];
}

/** Says what the recovery has made, and what to do next. */
export function doneLines(dataDir: string, recovered: Recovered): string[] {
  const { clusterId, formerClusterId, endOffset, logs, cursorCount, queueCount } = recovered;
  const all = [recovered, ...logs];
  const count = all.reduce((sum, log) => sum + log.endOffset - log.startOffset, 0);
  const held =
    logs.length === 0
      ? `, and the next offset is ${String(endOffset)}`
      : ` in ${counted(all.length, "log")}`;
  const cursors = `It has ${counted(cursorCount, "cursor")}, and their claims have ended.`;
  return [
    `${dataDir} is now a new cluster of one node: ${clusterId}.`,
    `It replaces ${formerClusterId}.`,
    `It has ${counted(count, "record")}${held}.`,
    ...(cursorCount === 0 ? [] : [cursors]),
    ...(queueCount === 0 ? [] : [`It has ${counted(queueCount, "queue")}.`]),
    "Releases that don't know its disk format can't join it.",
    ...bucketLines(recovered),
    ...keptLines(dataDir, recovered),
    "Start the node, with the other nodes in --join. Then empty their directories, and start them",
    "with --join too.",
  ];
}
