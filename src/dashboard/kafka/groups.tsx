/**
 * The list of Kafka's groups: of all topics as a page, and of one topic as a part of its page.
 * Only the leader knows their members.
 */
import type { VNode } from "preact";

import type { GroupSummary } from "../../common/api/kafka/topics.js";
import { Chip, Concerns, Heading, Lag, LoadStatus } from "../components/basics.js";
import { List } from "../components/table.js";
import type { Column } from "../components/table.js";
import { AllCursors } from "../cursors/cursors.js";
import { linkTo } from "../data/address.js";
import { groupConcerns, severityOf, topicRates } from "../data/concerns.js";
import type { RatedLog } from "../data/concerns.js";
import { count } from "../data/format.js";
import { usePoll } from "../data/poll.js";
import type { Polled } from "../data/poll.js";
import { visible } from "../data/record-text.js";

const topicsShownMax = 5;
const stateTones = { stable: "good", rebalancing: "warn", empty: "plain" } as const;

/** Polls the groups that read a topic, or all groups. */
export function useGroups(topic = ""): Polled<GroupSummary[]> {
  return usePoll(topic, async (round) => round.list<GroupSummary>(["groups"], { topic }));
}

/** The state of a group, in Kafka's words. */
export function GroupState({ state }: Pick<GroupSummary, "state">): VNode {
  return <Chip tone={stateTones[state]}>{state}</Chip>;
}

/** The groups of all topics, and the cursors of all logs. */
export function GroupsPage({ logs }: { readonly logs: readonly RatedLog[] }): VNode {
  return (
    <>
      <Heading title="Consumer groups" />
      <GroupList groups={useGroups()} logs={logs} />
      <AllCursors logs={logs} />
    </>
  );
}

/** A table of groups. The rates of the logs decide which lag needs attention. */
export function GroupList(props: {
  readonly groups: Polled<GroupSummary[]>;
  readonly logs: readonly RatedLog[];
}): VNode {
  const { groups } = props;
  const rates = topicRates(props.logs);
  const columns: Column<GroupSummary>[] = [
    {
      title: "Name",
      cell: ({ name }) => <a href={linkTo(["groups", name])}>{visible(name)}</a>,
      rank: ({ name }) => name,
    },
    {
      title: "Status",
      kind: "wide",
      cell: (group) => <Concerns of={groupConcerns(group, rates)} />,
      rank: (group) => severityOf(groupConcerns(group, rates)),
    },
    { title: "State", cell: ({ state }) => <GroupState state={state} /> },
    {
      title: "Members",
      kind: "number",
      cell: ({ memberCount }) => count(memberCount),
      rank: ({ memberCount }) => memberCount,
    },
    { title: "Lag", kind: "number", cell: (group) => <Lag {...group} />, rank: ({ lag }) => lag },
    { title: "Topics", kind: "long", cell: ({ topics }) => <Topics topics={topics} /> },
  ];
  return (
    <>
      <LoadStatus of={groups} what="the groups" />
      <List
        title="All consumer groups"
        columns={columns}
        rows={groups.value}
        hasFailed={groups.problem !== undefined}
        idOf={({ name }) => name}
        textOf={({ name, topics }) => [name, ...topics.map(({ topic }) => topic)].join(" ")}
        order="Status"
        empty="Kafka's clients have no groups. Groups with shared: true are under Cursors."
      />
    </>
  );
}

function Topics({ topics }: Pick<GroupSummary, "topics">): VNode {
  const more = topics.length - topicsShownMax;
  return (
    <span class="row">
      {topics.slice(0, topicsShownMax).map(({ topic }) => (
        <a href={linkTo(["topics", topic])}>{visible(topic)}</a>
      ))}
      {more > 0 && <span class="note">and {count(more)} more</span>}
      {topics.length === 0 && "–"}
    </span>
  );
}
