/**
 * The list of Kafka's groups: of all topics as a page, together with the cursors of all logs, and
 * of one topic as a part of its page. Only the leader knows the members of groups.
 */
import type { VNode } from "preact";

import { isStopped } from "../../common/api/concerns.ts";
import type { GroupSummary } from "../../common/api/kafka/topics.ts";
import type { CursorDescription } from "../../common/api/log-description.ts";
import { Chip, Concerns, Heading, Lag, LoadStatus } from "../components/basics.tsx";
import { isLoading } from "../components/stable-layout.tsx";
import { List } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { Holders, holdersOf } from "../cursors/cursors.tsx";
import { linkTo } from "../data/address.ts";
import {
  cursorConcerns,
  groupConcerns,
  severityOf,
  topicRates,
  withLagMs,
} from "../data/concerns.ts";
import type { Concern, RatedLog } from "../data/concerns.ts";
import { count, counted } from "../data/format.ts";
import { useCursors } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";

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
      <GroupList groups={useGroups()} logs={logs} hasCursors />
    </>
  );
}

/** A group of Kafka's, or a cursor. */
interface Row extends Pick<CursorDescription, "name" | "lag" | "lagMs" | "deleted"> {
  readonly id: string;
  readonly kind: string;
  readonly link: string;
  readonly concerns: readonly Concern[];
  readonly consumers: VNode;
  readonly reads: VNode;
  /** What the filter finds, besides the name. */
  readonly words: string;
}

function groupRow(group: GroupSummary, rates: ReadonlyMap<string, number>): Row {
  const { name, state, memberCount, topics } = group;
  return {
    ...group,
    id: `group ${name}`,
    kind: "Kafka group",
    link: linkTo(["groups", name]),
    concerns: groupConcerns(group, rates),
    consumers: (
      <>
        <GroupState state={state} /> <span class="sub">{counted(memberCount, "member")}</span>
      </>
    ),
    reads: <Topics topics={topics} />,
    words: topics.map(({ topic }) => topic).join(" "),
  };
}

function cursorRow(cursor: CursorDescription, rate: number | null): Row {
  const { log } = cursor;
  const unshared = isStopped(cursor) ? "Group or cursor" : "Cursor";
  return {
    ...cursor,
    id: `cursor ${cursor.id}`,
    kind: cursor.consumers === undefined ? unshared : "Shared cursor",
    link: linkTo(["logs", log], { tab: "cursors" }),
    concerns: cursorConcerns(cursor, rate),
    consumers: <Holders {...cursor} />,
    reads: <a href={linkTo(["logs", log])}>{visible(log)}</a>,
    words: `${log} ${holdersOf(cursor)}`,
  };
}

const columns: readonly Column<Row>[] = [
  {
    title: "Name",
    cell: ({ name, kind, link }) => (
      <>
        <a href={link}>{visible(name)}</a> <span class="sub">{kind}</span>
      </>
    ),
    rank: ({ name }) => name,
  },
  {
    title: "Status",
    kind: "wide",
    cell: ({ concerns }) => <Concerns of={concerns} />,
    rank: ({ concerns }) => severityOf(concerns),
  },
  { title: "Consumers", kind: "long", cell: ({ consumers }) => consumers },
  { title: "Lag", kind: "number", cell: (row) => <Lag {...row} />, rank: ({ lag }) => lag },
  { title: "Reads", kind: "long", cell: ({ reads }) => reads },
];

/** A table of groups. The rates of the logs decide which lag needs attention. */
export function GroupList(props: {
  readonly groups: Polled<GroupSummary[]>;
  readonly logs: readonly RatedLog[];
  /** True: also list the cursors that belong to none of Kafka's groups. */
  readonly hasCursors?: boolean;
}): VNode {
  const { groups, logs, hasCursors = false } = props;
  const cursors = useCursors();
  const [ofTopics, ofLogs] = [topicRates(logs), new Map(logs.map((log) => [log.name, log.rate]))];
  const own = cursors.value?.filter(({ group, consumers }) => consumers ?? group === undefined);
  const rows = [
    ...withLagMs(groups.value ?? [], cursors.value).map((group) => groupRow(group, ofTopics)),
    ...(hasCursors && own ? own : []).map((one) => cursorRow(one, ofLogs.get(one.log) ?? null)),
  ];
  const hasFailed = (groups.problem ?? cursors.problem) !== undefined;
  // Without a leader, only the cursors are known.
  const isKnown = !isLoading(groups) && !isLoading(cursors) && (rows.length > 0 || !hasFailed);
  return (
    <>
      <LoadStatus of={groups} what="the groups" />
      <LoadStatus of={cursors} what="the cursors" />
      <List
        title={hasCursors ? "Groups and cursors" : "All consumer groups"}
        columns={columns}
        rows={isKnown ? rows : undefined}
        hasFailed={hasFailed}
        idOf={({ id }) => id}
        textOf={({ name, words }) => `${name} ${words}`}
        order="Status"
        empty={
          hasCursors
            ? "There are no groups or cursors. One appears when a consumer first commits."
            : "Kafka's clients have no groups. Each partition lists its own cursors."
        }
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
