/**
 * The dashboard: the frame around the pages, and which page an address shows.
 *
 * The frame asks the node for the cluster's state on every page. If the node doesn't answer, the
 * page keeps showing the last data, and says how old they are.
 */
import { render } from "preact";
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";

import type { ClusterStatus } from "../common/api/cluster-status.ts";
import { topicOf } from "../common/api/log-description.ts";
import type { LogDescription } from "../common/api/log-description.ts";
import { Dialogs } from "./components/actions.tsx";
import { Chip, Heading, LiveRegion } from "./components/basics.tsx";
import { keepFocus } from "./components/focus.ts";
import { isLeaderless, MissingParts } from "./components/no-leader.tsx";
import { SignIn } from "./components/sign-in.tsx";
import { Floating, Tray } from "./components/stable-layout.tsx";
import { address, linkTo } from "./data/address.ts";
import { healthOf } from "./data/cluster-health.ts";
import type { ClusterHealth } from "./data/cluster-health.ts";
import { offsetOf, zonedTime, zoneName } from "./data/format.ts";
import { rated } from "./data/logs.ts";
import type { RatedLogs } from "./data/logs.ts";
import { refresh, usePoll } from "./data/poll.ts";
import type { Polled } from "./data/poll.ts";
import { visible } from "./data/record-text.ts";
import { access, followWithToken, serverName, signOut } from "./data/requests.ts";
import { useSignal } from "./data/signal.ts";
import { AllSchedules } from "./queues/all-schedules.tsx";
import { ClusterPage } from "./pages/cluster.tsx";
import { GroupPage } from "./kafka/group.tsx";
import { GroupsPage } from "./kafka/groups.tsx";
import { JobPage } from "./queues/job.tsx";
import { LogPage } from "./pages/log.tsx";
import { Overview } from "./pages/overview.tsx";
import { QueuePage } from "./queues/queue.tsx";
import { QueuesPage } from "./queues/queues.tsx";
import { TopicPage } from "./kafka/topic.tsx";

/** The title, the path and the picture of each section. */
const sections = [
  ["Logs", [], "M4 6h16M4 12h16M4 18h10"],
  ["Queues", ["queues"], "M3 8l9-4 9 4-9 4zM3 12.5l9 4 9-4M3 17l9 4 9-4"],
  ["Schedules", ["schedules"], "M12 3a9 9 0 100 18 9 9 0 000-18M12 7v5l3 2"],
  [
    "Consumer groups",
    ["groups"],
    "M9 5a3 3 0 100 6 3 3 0 000-6M3 20a6 6 0 0112 0M16 5.3a3 3 0 010 5.4M21 20a6 6 0 00-3-5.2",
  ],
  ["Cluster", ["cluster"], "M4 4h16v7H4zM4 14h16v7H4zM8 7.5h.1M8 17.5h.1"],
] as const;

function App(): VNode {
  const { state, token } = useSignal(access);
  const server = useSignal(serverName);
  if (state !== "open") return <SignIn server={server} isRefused={state === "refused"} />;
  return <Frame server={server} hasToken={token !== ""} />;
}

function Frame(props: { readonly server: string; readonly hasToken: boolean }): VNode {
  const { path } = useSignal(address);
  const cluster = usePoll("cluster", async (round) =>
    round.json<ClusterStatus>("cluster", { timeoutMs: 5000 }),
  );
  const verdict = cluster.value && healthOf(cluster.value);
  const isLost = cluster.problem !== undefined;
  const main = useRef<HTMLElement>(null);
  const page = path.join("/");
  const shown = useRef(page);
  useEffect(() => {
    const state = isLost ? "No answer" : `${props.server}: ${verdict?.title ?? "Connecting"}`;
    document.title = visible([state, ...path.slice(-1), "proglog"].join(" · "));
    if (shown.current === page) return;
    shown.current = page;
    main.current?.focus();
    scrollTo(0, 0);
  });
  return (
    <div class={isLost ? "frame stale" : "frame"}>
      <button type="button" class="skip" onClick={() => main.current?.focus()}>
        Skip to the content
      </button>
      <Side {...props} cluster={cluster} verdict={verdict} />
      <main ref={main} tabIndex={-1}>
        {isLost && (
          <Floating>
            <Banner cluster={cluster} />
          </Floating>
        )}
        {!isLost && cluster.value && page !== "cluster" && <Trouble status={cluster.value} />}
        <Page status={cluster.value} />
        <Tray />
      </main>
      <footer>
        {["cluster", "metrics", "readyz?verbose", "openapi.json"].map((target) => (
          <a href={target} onClick={followWithToken}>
            /{target.replace("?verbose", "")}
          </a>
        ))}
        <span class="note">Times are in {zoneName}</span>
      </footer>
      <Dialogs />
      <LiveRegion
        text={verdict && !isLost ? `${verdict.title}. ${verdict.text}` : ""}
        everyMs={4000}
      />
    </div>
  );
}

/** The notice about the cluster, unless it's healthy. */
function Trouble({ status }: { readonly status: ClusterStatus }): VNode | null {
  const { tone, title, text } = healthOf(status);
  const hasLeader = status.leader !== null && status.quorum;
  useEffect(() => {
    isLeaderless.set(!hasLeader);
    return () => isLeaderless.set(false);
  }, [hasLeader]);
  if (tone === "good") return null;
  return (
    <Floating>
      <p class={`notice ${tone}`}>
        <strong>{title}.</strong> {visible(text)}
        <MissingParts />
      </p>
    </Floating>
  );
}

function Page({ status }: { readonly status: ClusterStatus | undefined }): VNode {
  const { path } = address.value;
  const [section, name, part, queue, jobs, job = ""] = path;
  // Several pages need the rates of all logs, and share their history.
  const logs = usePoll<RatedLogs>(
    "logs",
    async (round, before) => rated(await round.list<LogDescription>(["logs"]), before),
    {
      hasRates: true,
      isPaused: name === undefined ? section === "schedules" : section !== "groups",
    },
  );
  const all = logs.value?.logs ?? [];
  const key = path.join("/");
  if (name === undefined) {
    if (section === undefined || section === "logs" || section === "topics")
      return <Overview logs={logs} status={status} />;
    if (section === "queues") return <QueuesPage logs={all} />;
    if (section === "schedules") return <AllSchedules />;
    if (section === "groups") return <GroupsPage logs={all} />;
    if (section === "cluster") return <ClusterPage status={status} logs={logs} />;
  } else if (part === undefined) {
    if (section === "logs") return <LogPage key={key} name={name} />;
    if (section === "topics") return <TopicPage key={key} name={topicOf(name)} />;
    if (section === "groups") return <GroupPage key={key} name={name} logs={all} />;
  } else if (section === "logs" && part === "queues" && queue) {
    if (jobs === undefined) return <QueuePage key={key} log={name} name={queue} />;
    const offset = jobs === "jobs" ? offsetOf(job) : undefined;
    if (offset !== undefined) return <JobPage key={key} log={name} name={queue} offset={offset} />;
  }
  return <Heading title="There is no such page" above={[["Logs", linkTo([])]]} />;
}

function Side(props: {
  readonly server: string;
  readonly hasToken: boolean;
  readonly cluster: Polled<ClusterStatus>;
  readonly verdict: ClusterHealth | undefined;
}): VNode {
  const { path } = address.value;
  const { problem, atMs } = props.cluster;
  const current = path[2] ?? (path[0] === "logs" || path[0] === "topics" ? undefined : path[0]);
  const old = atMs === undefined ? "No answer" : `As of ${zonedTime(atMs)}`;
  return (
    <header>
      <a class="brand" href={linkTo([])}>
        <img src="dashboard/icon.svg" alt="" width="28" height="28" /> proglog
      </a>
      <nav aria-label="Sections">
        {sections.map(([title, segments, picture]) => (
          <a
            href={linkTo(segments)}
            // Logs and queues have a tab with the same title.
            aria-label={title === "Schedules" ? "Schedules of all logs" : undefined}
            aria-current={segments[0] === current ? "page" : undefined}
          >
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d={picture} />
            </svg>
            {title}
          </a>
        ))}
      </nav>
      <div class="server">
        <span id="server">{props.server}</span>
        <span id="health">
          {problem === undefined ? (
            <Chip tone={props.verdict?.tone ?? "plain"}>
              {props.verdict ? `Cluster: ${props.verdict.title}` : "Connecting"}
            </Chip>
          ) : (
            <Chip tone="bad">{old}</Chip>
          )}
        </span>
        {props.hasToken && (
          <button type="button" onClick={signOut}>
            Forget the token
          </button>
        )}
      </div>
    </header>
  );
}

function Banner({ cluster: { atMs, problem } }: { readonly cluster: Polled<unknown> }): VNode {
  return (
    <div class="notice bad banner" role="alert">
      <p>
        <strong>{atMs === undefined ? "No answer." : "Connection lost."}</strong>{" "}
        {visible(problem?.message ?? "", 500)} The page keeps retrying.{" "}
        {atMs !== undefined && `It shows data from ${zonedTime(atMs)}.`}
      </p>
      <button type="button" onClick={refresh}>
        Retry now
      </button>
    </div>
  );
}

keepFocus();
render(<App />, document.getElementById("app") ?? document.body);
