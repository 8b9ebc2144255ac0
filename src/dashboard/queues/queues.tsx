/**
 * The list of queues: of all logs as a page, and of one log as a part of its page.
 * Only the leader knows the counts.
 */
import type { ComponentChildren, VNode } from "preact";

import { topicOf } from "../../common/api/log-description.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import type { QueueStatus } from "../../common/api/queues/queues.ts";
import { queuesOnFirstPartition } from "../../common/api/kafka/topics.ts";
import { Concerns, Facts, Heading, LoadStatus } from "../components/basics.tsx";
import type { Fact } from "../components/basics.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { linkTo } from "../data/address.ts";
import { partialConcern, queueConcerns, severityOf } from "../data/concerns.ts";
import type { Concern } from "../data/concerns.ts";
import { count, counted, known } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { sumOf } from "../data/samples.ts";
import { CreateQueue } from "./settings.tsx";

const counting: Concern = { tone: "plain", text: "Still counting" };

const counts: readonly (readonly [string, (queue: QueueStatus) => number])[] = [
  ["Waiting", ({ waiting }) => waiting],
  ["Active", ({ active }) => active],
  ["Delayed", ({ delayed }) => delayed],
  ["Dead", ({ dead }) => dead],
  ["Done", ({ done }) => done],
  ["Workers", ({ workers }) => workers.length],
];

/** @param partial The queues that cover only a part of a topic. */
function columnsOf(partial: ReadonlySet<QueueStatus>): Column<QueueStatus>[] {
  const concernsOf = (queue: QueueStatus): Concern[] =>
    queueConcerns(queue).concat(partial.has(queue) ? partialConcern : []);
  return [
    {
      title: "Name",
      cell: ({ log, name }) => (
        <>
          <a href={linkTo(["logs", log, "queues", name])}>{visible(name)}</a>
          <span class="sub">{visible(log)}</span>
        </>
      ),
      rank: ({ name }) => name,
    },
    {
      title: "Status",
      kind: "wide",
      cell: (queue) => <Concerns of={concernsOf(queue).concat(queue.counting ? counting : [])} />,
      rank: (queue) => severityOf(concernsOf(queue)),
    },
    ...counts.map(([title, rank]): Column<QueueStatus> => {
      const cell = (queue: QueueStatus): ComponentChildren =>
        title === "Dead" ? deadCount([queue]) : count(rank(queue));
      return { title, kind: "number", cell, rank };
    }),
  ];
}

/** Polls the queues of a log, or of all logs. */
export function useQueues(log?: string): Polled<QueueStatus[]> {
  const path = log === undefined ? ["queues"] : ["logs", log, "queues"];
  return usePoll(path.join("/"), async (round) => round.list<QueueStatus>(path));
}

/** The number of dead jobs, as a link to them. If several queues have some, it links to a list. */
export function deadCount(queues: readonly QueueStatus[]): ComponentChildren {
  const [first, ...others] = queues.filter(({ dead }) => dead > 0);
  const sum = sumOf(queues, ({ dead }) => dead);
  if (first === undefined) return count(sum);
  const link =
    others.length === 0
      ? linkTo(["logs", first.log, "queues", first.name], { tab: "dead" })
      : linkTo(["queues"], { sort: "Dead" });
  return (
    <a href={link} aria-label={`Show ${counted(sum, "dead job")}`}>
      {count(sum)}
    </a>
  );
}

/** The counts of these queues together. */
export function countsOf(queues: readonly QueueStatus[] | undefined): Fact[] {
  return counts.map(([title, numberOf]) => {
    const sum = queues && sumOf(queues, numberOf);
    if (title === "Dead" && queues && sum) return [title, deadCount(queues), "bad"];
    return [title, known(sum, count)];
  });
}

/** The queues of all logs. */
export function QueuesPage({ logs }: { readonly logs: readonly LogDescription[] }): VNode {
  const queues = useQueues();
  return (
    <>
      <Heading title="Queues">
        <CreateQueue logs={logs} />
      </Heading>
      <Facts as="tiles" facts={countsOf(queues.value)} />
      <QueueList queues={queues} logs={logs} />
    </>
  );
}

/** A table of queues. */
export function QueueList(props: {
  readonly queues: Polled<QueueStatus[]>;
  /** All logs, if these are all queues. */
  readonly logs?: readonly LogDescription[];
  readonly tools?: ComponentChildren;
}): VNode {
  const { queues, logs = [], tools } = props;
  const sizes = new Map(logs.map(({ name, partitions }) => [topicOf(name), partitions]));
  const partial = queuesOnFirstPartition(queues.value ?? [], (log) => sizes.get(log) ?? 1);
  return (
    <>
      <LoadStatus of={queues} what="the queues" />
      <List
        title="All queues"
        columns={columnsOf(new Set(partial))}
        tools={tools}
        rows={queues.value}
        hasFailed={queues.problem !== undefined}
        idOf={({ id }) => id}
        textOf={({ log, name }) => `${log}/${name}`}
        order="Status"
        empty="There are no queues. Create one, or start a worker."
      />
    </>
  );
}
