/**
 * `proglog topics`: lists Kafka's topics, or shows one with its partitions and settings.
 *
 * It changes nothing, because `proglog logs` already changes and deletes whole topics.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import { atMost } from "../../../common/api/record-count.ts";
import type { TopicDescription } from "../../../common/api/kafka/topics.ts";
import type { ProglogCommand } from "../command.ts";
import { isOn, textFlag, textOf } from "../flags.ts";
import { localRows, removalRows, retentionText } from "../log-lines.ts";
import { tableLines } from "../table.ts";
import { printCommand } from "./print-command.ts";

export const topicsCommand: ProglogCommand = {
  usage: "topics [action] [name]",
  summary: "Show Kafka topics and their partitions",
  examples: [
    ["proglog topics", "each topic, with totals across partitions"],
    ["proglog topics show clicks", "its partitions and settings"],
  ],
  actions: ["list", "show"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list or show" })
      .positional("name", { type: "string", describe: "Name of the topic" })
      .option("prefix", { ...textFlag, describe: "List only topics whose names start with this" })
      .option("json", { boolean: true, describe: "Print JSON" }),
  plan: (split) => {
    const { action = "list", name } = split;
    const prefix = textOf(split, "prefix");
    if (action === "list") {
      if (name !== undefined) throw new UsageError("topics list takes --prefix, not a name.");
      return printCommand(isOn(split, "json"), async (calls) => calls.topics(prefix), listLines);
    }
    if (action !== "show") {
      const range = "list or show. To change or delete a topic, use proglog logs";
      throw new UsageError(`Unknown action ${JSON.stringify(action)} for topics; use ${range}.`);
    }
    if (prefix !== undefined) throw new UsageError("Only topics list takes --prefix.");
    if (typeof name !== "string") throw new UsageError("topics show needs the name of a topic.");
    return printCommand(isOn(split, "json"), async (calls) => calls.topic(name), topicLines);
  },
};

function recordsText(topic: TopicDescription, count = topic.records): string {
  return `${atMost([topic])}${count}`;
}

function listLines(topics: readonly TopicDescription[]): string[] {
  const rows = topics.map((topic) => [
    ...[topic.name, topic.partitions.length, recordsText(topic), topic.bytes].map(String),
    retentionText(topic),
  ]);
  return tableLines([["NAME", "PARTITIONS", "RECORDS", "BYTES", "RETENTION"], ...rows]);
}

function topicLines(topic: TopicDescription): string[] {
  const rows = topic.partitions.map(({ partition, log, startOffset, endOffset, bytes }) => {
    const records = recordsText(topic, endOffset - startOffset);
    return [partition, log, startOffset, endOffset, records, bytes].map(String);
  });
  return [
    ...tableLines([
      ["topic", topic.name],
      ["records", recordsText(topic)],
      ["bytes", String(topic.bytes)],
      ["retention", retentionText(topic)],
      ...localRows(topic),
      ["keys", topic.keys === true ? "yes" : "no"],
      ...((topic.compact ?? topic.tombstoneMs) === undefined ? [] : removalRows(topic)),
      ...Object.entries(topic.config).map(([name, value]) => ["setting", `${name}=${value}`]),
    ]),
    "",
    ...tableLines([["PARTITION", "LOG", "START", "END", "RECORDS", "BYTES"], ...rows]),
  ];
}
