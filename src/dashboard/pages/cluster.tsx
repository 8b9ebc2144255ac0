/**
 * The cluster as the node describes it: its health, the facts, the members, and how fast it
 * appends. On a gateway, the description comes from a member.
 */
import type { VNode } from "preact";

import { webClock } from "../../client/core/support/web-system.ts";
import type { ClusterStatus, MemberStatus } from "../../common/api/cluster-status.ts";
import { memberLabel } from "../../common/api/member-label.ts";
import { Card, Chip, Facts, Heading } from "../components/basics.tsx";
import { BucketCard } from "../bucket/bucket.tsx";
import { FindingsCard, useExplanation } from "../components/findings.tsx";
import { Plot } from "../components/plot.tsx";
import { Table } from "../components/table.tsx";
import type { Column } from "../components/table.tsx";
import { dashboardOf, healthOf } from "../data/cluster-health.ts";
import { count, duration } from "../data/format.ts";
import type { RatedLogs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { serverName } from "../data/requests.ts";
import { latencyOf, percentile, withPoint } from "../data/samples.ts";
import type { Histogram, Point } from "../data/samples.ts";
import { RatePlot } from "./overview.tsx";

/** A member with this many entries of lag is marked as behind. */
const lagWarned = 1000;
/** Percentiles cover the appends of this time, because a single sample may have too few. */
const windowMs = 5000;

interface OfCluster {
  readonly status: ClusterStatus;
}

/** The page of the cluster. */
export function ClusterPage(props: {
  readonly status: ClusterStatus | undefined;
  readonly logs: Polled<RatedLogs>;
}): VNode {
  const { status } = props;
  const explanation = useExplanation(status === undefined);
  if (status === undefined) return <Heading title="Cluster" />;
  const { tone, title, text } = healthOf(status);
  const isRefused = status.readOnly || status.leader === null;
  return (
    <>
      <Heading title="Cluster">
        <span class="note">
          Id <code>{status.clusterId ?? "none yet"}</code>
        </span>
      </Heading>
      <p id="verdict" class={`notice ${tone}`}>
        <strong>{title}.</strong> {visible(text)}
      </p>
      <Facts
        as="tiles"
        facts={[
          ["Leader", visible(status.leader?.name ?? "none")],
          ["Writes", isRefused ? "refused" : "accepted", isRefused && "bad"],
          ["Term", count(status.term)],
          ["Commit index", count(status.commitIndex)],
          ["Applied index", count(status.appliedIndex)],
          ["Default log's end", count(status.endOffset)],
        ]}
      />
      <Members status={status} />
      <div class="pair">
        <RatePlot title="Appends to all logs" of={props.logs.value} />
        <Latency status={status} />
      </div>
      <BucketCard of={explanation} />
      <FindingsCard findings={explanation?.findings ?? []} />
    </>
  );
}

const isSelf = ({ node }: ClusterStatus, id: string | undefined): boolean =>
  id === node.id && node.name === serverName.value;

function MemberLink(props: { readonly name: string; readonly httpAddr: string }): VNode {
  const href = dashboardOf(props.httpAddr, location);
  return href === undefined ? <>{visible(props.name)}</> : <a href={href}>{visible(props.name)}</a>;
}

/** Lets a long host name wrap at its dots, instead of inside a word. IP addresses stay whole. */
function breakable(text: string): VNode[] {
  return visible(text)
    .split(/(?=\.[a-z])/i)
    .map((part) => (
      <>
        {part}
        <wbr />
      </>
    ));
}

function unknownOr(value: number | null): VNode {
  if (value !== null) return <>{count(value)}</>;
  return <span class="note">unknown</span>;
}

const columns: readonly Column<MemberStatus>[] = [
  {
    title: "Role",
    cell: ({ role, voter, isStandby }) => (
      <>
        <span class={`chip ${role}`}>{role}</span>
        <span class="sub">{voter ? "voter" : isStandby === true ? "standby" : "no vote"}</span>
      </>
    ),
  },
  {
    title: "Health",
    kind: "tight",
    cell: ({ alive, lastContactMs: ms, fitness = "fit" }) => (
      <>
        <Chip tone={alive ? "good" : "bad"}>{alive ? "reachable" : "unreachable"}</Chip>
        {fitness !== "fit" && (
          <b class="sub warn">
            Not fit to lead:
            <br />
            {visible(fitness)}
          </b>
        )}
        <span class="sub">{ms === null ? "" : ms === 0 ? "now" : `${duration(ms)} ago`}</span>
      </>
    ),
  },
  {
    title: "Lag in entries",
    kind: "number",
    cell: ({ lag }) =>
      (lag ?? 0) < lagWarned ? unknownOr(lag) : <b class="warn">{unknownOr(lag)}</b>,
  },
  { title: "Match index", kind: "number", cell: ({ matchIndex }) => unknownOr(matchIndex) },
  { title: "gRPC address", cell: ({ rpcAddr }) => <code>{breakable(rpcAddr)}</code> },
];

function Members({ status }: OfCluster): VNode {
  const { members, node, leader, source } = status;
  const viewer = visible(memberLabel(node, members));
  const alone = `As only ${viewer} sees them, because it has no contact with a leader`;
  const ofOthers = source === "leader" ? "As the leader sees them" : alone;
  const caption = isSelf(status, leader?.id) ? "As this node, the leader, sees them" : ofOthers;
  const nameOf = (member: MemberStatus): VNode => {
    const tags = Object.entries(member.tags ?? {}).map((tag) => tag.join("="));
    return (
      <>
        {isSelf(status, member.id) ? visible(member.name) : <MemberLink {...member} />}
        {isSelf(status, member.id) && <span class="note"> this node</span>}
        {[member.httpAddr, ...tags].map((line) => (
          <code class="sub">{breakable(line)}</code>
        ))}
      </>
    );
  };
  return (
    <Card id="members" title="Members" tools={<span class="note">{caption}</span>}>
      <Table
        title="Members"
        columns={[{ title: "Member", cell: nameOf }, ...columns]}
        rows={members.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }))}
        idOf={({ id }) => id}
        empty="This node doesn't belong to a cluster yet."
      />
    </Card>
  );
}

interface Latencies {
  readonly samples: readonly { readonly atMs: number; readonly histogram: Histogram }[];
  readonly points: readonly Point[];
}

function withMetrics(text: string, before: Latencies | undefined): Latencies {
  const sample = { atMs: webClock.wallNow(), histogram: latencyOf(text) };
  const { samples = [], points } = before ?? {};
  const recent = samples.filter((one) => one.atMs >= sample.atMs - windowMs);
  const start = recent[0] ?? samples.at(-1);
  const values = [0.5, 0.99]
    .map((share) => percentile(start?.histogram, sample.histogram, share))
    .map((seconds) => seconds && seconds * 1000);
  return { samples: [...recent, sample], points: withPoint(points, { atMs: sample.atMs, values }) };
}

/** Only the leader measures appends, so the plot of another node links to the leader's. */
function Latency({ status }: OfCluster): VNode {
  const { leader } = status;
  const isLeading = isSelf(status, leader?.id);
  const { value, problem } = usePoll<Latencies>(
    "metrics",
    async (round, before) => withMetrics(await round.text("metrics"), before),
    { hasRates: true, weight: 4, isPaused: !isLeading },
  );
  const lines = [
    ["p50", "blue"],
    ["p99", "amber"],
  ] as const;
  return (
    <Plot title="Append latency" lines={lines} points={value?.points} format={duration}>
      {isLeading
        ? (problem?.message ?? "Appends that this node answered, estimated from a histogram.")
        : "Only the leader measures appends."}
      {!isLeading && leader && (
        <>
          {" See "}
          <MemberLink {...leader} />.
        </>
      )}
    </Plot>
  );
}
