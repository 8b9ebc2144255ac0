/**
 * The overview of all logs, with the reader of each that is furthest behind. A topic is one row.
 * Cursors and queues decide the order of the rows, so the page waits briefly for their lists.
 */
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";

import type { ClusterStatus } from "../../common/api/cluster-status.ts";
import type { CursorDescription } from "../../common/api/log-description.ts";
import { Concerns, Facts, Heading, LoadStatus } from "../components/basics.tsx";
import { BucketFindings } from "../bucket/bucket.tsx";
import { Plot } from "../components/plot.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { linkTo } from "../data/address.ts";
import { healthOf } from "../data/cluster-health.ts";
import { logRows, severityOf } from "../data/concerns.ts";
import type { LogRow } from "../data/concerns.ts";
import { count, counted, known, recordCount, recordsTitle, short, size } from "../data/format.ts";
import { useCursors } from "../data/logs.ts";
import type { RatedLogs } from "../data/logs.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { sumOf } from "../data/samples.ts";
import { CreateLog } from "./log-settings.tsx";
import { deadCount, useQueues } from "../queues/queues.tsx";

const recordsOf = ({ records }: LogRow): number => records;
const lagOf = ({ slowest }: LogRow): number => slowest?.lag ?? -1;

const columns: readonly Column<LogRow>[] = [
  {
    title: "Name",
    cell: ({ name, partitions }) => (
      <>
        <a href={linkTo([partitions > 1 ? "topics" : "logs", name])}>{visible(name)}</a>
        {partitions > 1 && <span class="sub">{counted(partitions, "partition")}</span>}
      </>
    ),
    rank: ({ name }) => name,
  },
  {
    title: "Status",
    kind: "wide",
    cell: ({ concerns, isChecked }) =>
      isChecked || concerns.length > 0 ? <Concerns of={concerns} /> : "–",
    // Small lags change all the time, and mustn't shuffle the rows.
    rank: (row) => severityOf(row.concerns) * 1e15 + (row.concerns.length > 0 ? lagOf(row) : 0),
  },
  {
    title: "Records/s",
    kind: "number",
    cell: ({ rate }) => known(rate, short),
    rank: ({ rate }) => rate ?? 0,
  },
  {
    title: "Records",
    kind: "number",
    cell: (row) => recordCount(row.records, row.hasHoles),
    rank: recordsOf,
  },
  { title: "Size", kind: "number", cell: ({ bytes }) => size(bytes), rank: ({ bytes }) => bytes },
  {
    title: "Slowest consumer",
    kind: "long",
    cell: ({ slowest }) => (slowest ? <Reader cursor={slowest} /> : "–"),
  },
  { title: "Lag", kind: "number", cell: ({ slowest }) => known(slowest?.lag, count), rank: lagOf },
];

function Reader({ cursor }: { readonly cursor: CursorDescription }): VNode {
  const { log, name, group } = cursor;
  const link =
    group === undefined ? linkTo(["logs", log], { tab: "cursors" }) : linkTo(["groups", group]);
  return <a href={link}>{visible(group ?? name)}</a>;
}

/** The first page. */
export function Overview({
  logs,
  status,
}: {
  readonly logs: Polled<RatedLogs>;
  readonly status: ClusterStatus | undefined;
}): VNode {
  // The cursors wait for the logs, so that they don't delay the first rows.
  const cursors = useCursors(undefined, { isPaused: logs.value === undefined });
  const queues = useQueues();
  const rows = useMemo(
    () => logs.value && logRows(logs.value.logs, cursors.value, queues.value),
    [logs.value, cursors.value, queues.value],
  );
  // While the cluster refuses writes, every log is affected.
  const isStopped = status !== undefined && healthOf(status).tone === "bad";
  const troubled =
    cursors.value && rows?.filter(({ concerns }) => isStopped || concerns.length > 0).length;
  const lag = cursors.value && sumOf(cursors.value, (cursor) => cursor.lag);
  const hasHoles = rows?.some((row) => row.hasHoles) === true;
  const dead = queues.value && sumOf(queues.value, (queue) => queue.dead);
  return (
    <>
      <Heading title="Logs">
        <CreateLog />
      </Heading>
      <LoadStatus of={logs} what="the logs" />
      <LoadStatus of={cursors} what="the cursors" />
      <LoadStatus of={queues} what="the queues" />
      <div class="summary">
        <Facts
          as="tiles"
          facts={[
            ["Logs", known(rows?.length, count)],
            [recordsTitle(hasHoles), known(rows && sumOf(rows, recordsOf), count)],
            ["Size", known(rows && sumOf(rows, ({ bytes }) => bytes), size)],
            [
              "Need attention",
              known(troubled, count),
              isStopped ? "bad" : Boolean(troubled) && "warn",
            ],
            ["Total lag", known(lag, count)],
            ["Dead jobs", queues.value ? deadCount(queues.value) : "–", Boolean(dead) && "bad"],
          ]}
        />
        <RatePlot title="Appends to all logs" of={logs.value} />
      </div>
      <List
        title="All logs"
        columns={columns}
        rows={rows}
        hasFailed={logs.problem !== undefined}
        idOf={({ id }) => id}
        textOf={({ name, slowest }) => `${name} ${slowest?.group ?? slowest?.name ?? ""}`}
        order="Status"
        empty="There are no logs that you may read."
      />
      <BucketFindings />
    </>
  );
}

/** The plot of the records per second. */
export function RatePlot(props: {
  readonly title: string;
  readonly of: RatedLogs | undefined;
}): VNode {
  const lines = [["Records/s", "blue"]] as const;
  return <Plot title={props.title} lines={lines} points={props.of?.points} format={short} />;
}
