/**
 * The page of a topic: its partitions, a search in all of them, its groups and its settings.
 * Everything on it covers all partitions. Each partition links to the page of its log.
 */
import type { VNode } from "preact";

import { partitionOf } from "../../common/api/log-description.ts";
import { mayHaveHoles } from "../../common/api/record-count.ts";
import type { TopicDescription } from "../../common/api/kafka/topics.ts";
import { Card, Chip, Facts, Heading, LoadStatus, Tabs } from "../components/basics.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { address, linkTo, pathOf } from "../data/address.ts";
import type { RatedLog } from "../data/concerns.ts";
import { count, counted, known, recordCount, recordsTitle, short, size } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { sumOf } from "../data/samples.ts";
import { useTopic } from "./topics.ts";
import { GroupList, useGroups } from "./groups.tsx";
import { LogSettings } from "../pages/log-settings.tsx";
import { Removal } from "../cleaning/removal.tsx";
import { Search } from "../pages/search.tsx";

const recordsOf = ({ startOffset, endOffset }: RatedLog): number => endOffset - startOffset;

type Format = (value: number, hasHoles: boolean) => string;

const numbers: readonly (readonly [string, (log: RatedLog) => number, Format])[] = [
  ["Records/s", ({ rate }) => rate ?? 0, short],
  ["Records", recordsOf, recordCount],
  ["Size", ({ bytes }) => bytes, size],
  ["Start offset", ({ startOffset }) => startOffset, count],
  ["End offset", ({ endOffset }) => endOffset, count],
];

const columns: readonly Column<RatedLog>[] = [
  {
    title: "Name",
    cell: ({ name }) => (
      <>
        <a href={linkTo(["logs", name])}>Partition {partitionOf(name)}</a>
        <span class="sub">{visible(name)}</span>
      </>
    ),
    rank: ({ name }) => name,
  },
  ...numbers.map(([title, rank, format]): Column<RatedLog> => {
    return { title, kind: "number", cell: (log) => format(rank(log), mayHaveHoles(log)), rank };
  }),
];

/** The page of the topic with this name. */
export function TopicPage({ name }: { readonly name: string }): VNode {
  const polled = useTopic(name);
  const isGone = polled.problem?.code === "unknown-log";
  const logs = isGone ? undefined : polled.value?.logs;
  return (
    <>
      <Heading
        title={name}
        above={[["Logs", linkTo([])]]}
        beside={logs && <Chip>Topic with {counted(logs.length, "partition")}</Chip>}
      />
      <LoadStatus of={isGone ? { problem: polled.problem } : polled} what="this topic" />
      {logs && <Parts key={logs[0]?.id} name={name} logs={logs} />}
    </>
  );
}

function Parts({
  name,
  logs,
}: {
  readonly name: string;
  readonly logs: readonly RatedLog[];
}): VNode {
  const groups = useGroups(name);
  const named = address.value.query.tab;
  const tab =
    ["search", "groups", "removal", "settings"].find((one) => one === named) ?? "partitions";
  const rate = logs[0]?.rate === null ? null : sumOf(logs, (log) => log.rate ?? 0);
  const lags = groups.value?.flatMap(({ topics }) => topics.filter(({ topic }) => topic === name));
  const lag = lags?.length ? Math.max(...lags.map((one) => one.lag)) : undefined;
  return (
    <>
      <Facts
        as="tiles"
        facts={[
          ["Records/s", known(rate, short)],
          [recordsTitle(logs.some(mayHaveHoles)), count(sumOf(logs, recordsOf))],
          ["Size", size(sumOf(logs, ({ bytes }) => bytes))],
          ["Partitions", count(logs.length)],
          ["Consumer groups", known(groups.value?.length, count)],
          ["Largest lag", known(lag, count)],
        ]}
      />
      <Tabs
        current={tab}
        tabs={[
          ["partitions", "Partitions", count(logs.length)],
          ["search", "Search"],
          ["groups", "Consumer groups", known(groups.value?.length, count)],
          ["removal", "Compact and erase"],
          ["settings", "Settings"],
        ]}
      />
      {tab === "partitions" && (
        <List
          title="Partitions"
          columns={columns}
          rows={logs}
          idOf={({ id }) => id}
          textOf={(log) => `partition ${partitionOf(log.name)} ${log.name}`}
          order="Name"
          empty=""
        />
      )}
      {tab === "search" && <Search logs={logs} />}
      {tab === "groups" && <GroupList groups={groups} logs={logs} />}
      {tab === "removal" && <Removal name={name} />}
      {tab === "settings" && <LogSettings topic={name} />}
      {tab === "settings" && <KafkaSettings name={name} />}
    </>
  );
}

function KafkaSettings({ name }: { readonly name: string }): VNode | null {
  const path = pathOf(["topics", name]);
  const { value } = usePoll(path, async (round) => round.json<TopicDescription>(path), {
    everyMs: 10_000,
  });
  const config = Object.entries(value?.config ?? {});
  if (config.length === 0) return null;
  return (
    <Card title="Settings from Kafka's clients">
      <div class="card-body">
        <Facts as="list" facts={config.map(([key, text]) => [visible(key), visible(text)])} />
      </div>
    </Card>
  );
}
