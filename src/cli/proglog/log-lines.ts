/**
 * How `proglog logs` and `proglog topics` show logs and their settings.
 * A number of records says so if it is only an upper limit.
 */
import { formatDuration } from "../../common/text/duration.ts";
import { formatBytes } from "../../agent/options/option-kinds.ts";
import { partitionOf, topicOf } from "../../common/api/log-description.ts";
import type { LogDescription, LogSettings } from "../../common/api/log-description.ts";
import { atMost } from "../../common/api/record-count.ts";
import { removalDefaults } from "../../common/api/cleaning/removal.ts";
import { tableLines } from "./table.ts";

export function isPartition({ name }: LogDescription): boolean {
  return topicOf(name) !== name;
}

/** The table of logs. The last columns are there only if some log has something to say in them. */
export function logLines(logs: readonly LogDescription[]): string[] {
  const topics = new Set(logs.filter(isPartition).map(({ name }) => topicOf(name)));
  const optional = Object.entries<(log: LogDescription) => string>({
    "INDEX BYTES": ({ indexBytes }) => String(indexBytes ?? "-"),
    COMPACTED: (log) => (log.compact === true ? `up to ${log.compactedOffset ?? 0}` : "-"),
    ERASING: ({ erasing }) => String(erasing ?? "-"),
    "ON DISK": ({ localBytesUsed }) => String(localBytesUsed ?? "-"),
    "LOCAL LIMIT": localText,
    PARTITION: ({ name }) =>
      topics.has(topicOf(name)) ? `${partitionOf(name)} of ${topicOf(name)}` : "-",
  }).filter(([, cellOf]) => logs.some((log) => cellOf(log) !== "-"));
  const rows = logs.map((log) => [
    ...[log.name, log.id, log.startOffset, log.endOffset, log.bytes].map(String),
    retentionText(log),
    keysText(log) ?? "-",
    ...optional.map(([, cellOf]) => cellOf(log)),
  ]);
  const titles = ["NAME", "ID", "START", "END", "BYTES", "RETENTION", "KEYS"];
  return tableLines([[...titles, ...optional.map(([title]) => title)], ...rows]);
}

/** Everything about one log. */
export function oneLogLines(log: LogDescription): string[] {
  const { name, id, startOffset, endOffset, bytes, compactedOffset, erasing, partitions } = log;
  const rowOf = (title: string, value: number | undefined, before = ""): string[][] =>
    value === undefined ? [] : [[title, `${before}${value}`]];
  return tableLines([
    ["log", `${name} (${id})`],
    ...rowOf("partition", partitions, `${partitionOf(name)} of `),
    ...rowOf("start", startOffset),
    ...rowOf("end", endOffset),
    ...rowOf("records", endOffset - startOffset, atMost([log])),
    ...rowOf("bytes", bytes),
    ["retention", retentionText(log)],
    ...localRows(log),
    ...rowOf("on disk from", log.localOffset),
    ["keys", keysText(log) ?? "no"],
    ...rowOf("index bytes", log.indexBytes),
    ...removalRows(log),
    ...rowOf("compacted", compactedOffset, "up to "),
    ...rowOf("erasing", erasing),
  ]);
}

function keysText({ keys, indexedOffset }: LogDescription): string | undefined {
  if (indexedOffset !== undefined) return `up to ${indexedOffset}`;
  return keys === true ? "yes" : undefined;
}

/** The settings of compaction and erasure, with their defaults, as rows of a table. */
export function removalRows(settings: LogSettings): string[][] {
  const { compactAfterMs = removalDefaults.compactAfterMs } = settings;
  const { tombstoneMs = removalDefaults.tombstoneMs } = settings;
  return [
    ["compact", settings.compact === true ? "yes" : "no"],
    ["compact after", formatDuration(compactAfterMs)],
    ["tombstones stay", formatDuration(tombstoneMs)],
  ];
}

/** The limits for the disks and what is on them, as rows of a table, if a description has that. */
export function localRows(
  described: LogSettings & { readonly localBytesUsed?: number },
): string[][] {
  if (described.localBytesUsed === undefined) return [];
  return [
    ["local limit", localText(described)],
    ["bytes on disk", String(described.localBytesUsed)],
  ];
}

/** What a log or a topic keeps on the nodes' disks, for a table. */
export function localText({ localBytes, localMs }: LogSettings): string {
  return retentionText({ retentionBytes: localBytes, retentionMs: localMs });
}

/** What a log or a topic keeps, for a table. */
export function retentionText({ retentionBytes = 0, retentionMs = 0 }: LogSettings): string {
  const parts = [
    ...(retentionBytes === 0 ? [] : [formatBytes(retentionBytes)]),
    ...(retentionMs === 0 ? [] : [formatDuration(retentionMs)]),
  ];
  return parts.length === 0 ? "-" : parts.join(", ");
}
