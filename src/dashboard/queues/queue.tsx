/**
 * The page of one queue: its counts over time, its jobs, workers and settings, and the schedules
 * of its log.
 * Changes name the queue's id, so they never reach a newer queue with the same name.
 */
import type { VNode } from "preact";

import { webClock } from "../../client/core/support/web-system.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import type { QueueStatus } from "../../common/api/queues/queues.ts";
import { Action, Refusal, useRefusal } from "../components/actions.tsx";
import { Card, Concerns, Facts, Heading, LoadStatus, Tabs } from "../components/basics.tsx";
import { PartitionNotice } from "../kafka/partition.tsx";
import { Plot } from "../components/plot.tsx";
import { Floating, isLoading, Pending } from "../components/stable-layout.tsx";
import { Table } from "../components/table.tsx";
import { address, linkTo, pathOf } from "../data/address.ts";
import { queueConcerns } from "../data/concerns.ts";
import { count, duration, short } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { requestChange } from "../data/requests.ts";
import { rateOf, withPoint } from "../data/samples.ts";
import type { Point } from "../data/samples.ts";
import { AddJob } from "./job-form.tsx";
import { FrequentErrors, JobFilter, OpenJob } from "./job-search.tsx";
import { DelayedJobs, FinishedJobs, Jobs, listedStates, UnfinishedJobs } from "./jobs.tsx";
import { EventsOffer, Trends } from "./events.tsx";
import { QueueSettings } from "./settings.tsx";
import { countsOf } from "./queues.tsx";
import { Schedules } from "./schedules.tsx";

const jobLines = [
  ["Waiting", "blue"],
  ["Active", "green"],
  ["Delayed", "amber"],
  ["Dead", "red"],
] as const;

interface History {
  readonly queue: QueueStatus;
  readonly jobs: readonly Point[];
  readonly rates: readonly Point[];
}

function withStatus(queue: QueueStatus, earlier: History | undefined): History {
  const isSame = earlier?.queue.id === queue.id && earlier.queue.rewoundAtMs === queue.rewoundAtMs;
  const before = isSame ? earlier : undefined;
  const atMs = webClock.wallNow();
  const { waiting, active, delayed, dead, done } = queue;
  const rate = rateOf(
    done - (before?.queue.done ?? 0),
    atMs - (before?.rates.at(-1)?.atMs ?? atMs),
  );
  return {
    queue,
    jobs: withPoint(before?.jobs, { atMs, values: [waiting, active, delayed, dead] }),
    rates: withPoint(before?.rates, { atMs, values: [rate] }),
  };
}

/** The page of the queue with this name. */
export function QueuePage({ log, name }: { readonly log: string; readonly name: string }): VNode {
  const path = pathOf(["logs", log, "queues", name]);
  const polled = usePoll<History>(path, async (round, before) =>
    withStatus(await round.json<QueueStatus>(path), before),
  );
  const logPath = pathOf(["logs", log]);
  const polledLog = usePoll(logPath, async (round) => round.json<LogDescription>(logPath), {
    everyMs: 10_000,
  });
  const ofLog = polledLog.value;
  const refusal = useRefusal(log);
  const isGone = polled.problem?.code.startsWith("unknown-") === true;
  // The log adds a button and a notice, which would move the rest.
  const history = isGone || isLoading(polledLog) ? undefined : polled.value;
  const queue = history?.queue;
  const toggle = async (): Promise<string> => {
    const body = JSON.stringify({ id: queue?.id, paused: !queue?.paused });
    await requestChange(path, { method: "PUT", body });
    return queue?.paused ? "The queue has resumed." : "The queue is paused. Active jobs finish.";
  };
  const above = [
    ["Queues", linkTo(["queues"])],
    [log, linkTo(["logs", log], { tab: "queues" })],
  ] as const;
  return (
    <>
      <Heading title={name} above={above} beside={queue && <Concerns of={queueConcerns(queue)} />}>
        {queue && <OpenJob queue={queue} />}
        {queue && (
          <Action change={toggle} refusal={refusal}>
            {queue.paused ? "Resume" : "Pause"}
          </Action>
        )}
        {queue && ofLog && <AddJob queue={queue} log={ofLog} refusal={refusal} />}
      </Heading>
      <LoadStatus of={isGone ? { problem: polled.problem } : polled} what="this queue" />
      {queue && ofLog && (
        <PartitionNotice log={ofLog}>This queue doesn't read the other partitions.</PartitionNotice>
      )}
      {queue?.counting && (
        <Floating>
          <p id="counting" class="notice plain">
            <strong>The leader is still counting.</strong> Until it has finished, some delayed jobs
            count as waiting.
          </p>
        </Floating>
      )}
      {isLoading(polledLog) && <Pending />}
      <Refusal reason={refusal} />
      {history && <Parts key={queue?.id} {...history} log={ofLog} refusal={refusal} />}
    </>
  );
}

function Parts(
  props: History & {
    readonly log: LogDescription | undefined;
    readonly refusal: string | undefined;
  },
): VNode {
  const { queue, log, refusal } = props;
  const { tab: named, key, prefix, period } = address.value.query;
  const tab =
    [...listedStates, "unfinished", "finished", "workers", "schedules", "settings"].find(
      (one) => one === named,
    ) ?? "dead";
  const state = listedStates.find((one) => one === tab);
  const oldest = queue.waiting === 0 ? "–" : duration(queue.oldestMs);
  return (
    <>
      <Facts as="tiles" facts={[...countsOf([queue]).slice(0, -1), ["Oldest waiting", oldest]]} />
      {queue.events == null && <EventsOffer {...props} />}
      <Tabs
        current={tab}
        kept={{ key, prefix, period }}
        tabs={[
          ["dead", "Dead", count(queue.dead)],
          ...(queue.blocked === undefined
            ? []
            : [["blocked", "Blocked", count(queue.blocked)] as const]),
          ["delayed", "Delayed", count(queue.delayed)],
          ["waiting", "Waiting", count(queue.waiting)],
          ["active", "Active", count(queue.active)],
          ["unfinished", "All states"],
          ["finished", "Finished"],
          ["workers", "Workers", count(queue.workers.length)],
          ["schedules", "Schedules"],
          ["settings", "Settings"],
        ]}
      />
      {(state !== undefined || tab === "unfinished") && <JobFilter hasError={state === "dead"} />}
      {state === "dead" && <FrequentErrors queue={queue} />}
      {state === "delayed" && <DelayedJobs queue={queue} refusal={refusal} />}
      {state && state !== "delayed" && <Jobs queue={queue} list={state} refusal={refusal} />}
      {tab === "unfinished" && <UnfinishedJobs queue={queue} refusal={refusal} />}
      {tab === "finished" && <FinishedJobs queue={queue} />}
      {tab === "workers" && (
        <Card title="Workers">
          <Table
            title="Workers"
            columns={[
              { title: "Name", cell: ({ name }) => visible(name) },
              { title: "Active jobs", kind: "number", cell: ({ active }) => count(active) },
            ]}
            rows={queue.workers.map((worker, at) => ({ ...worker, at }))}
            idOf={({ at }) => at}
            empty="No worker is connected."
          />
        </Card>
      )}
      {tab === "schedules" && log && <Schedules log={log} refusal={refusal} />}
      {tab === "settings" && <QueueSettings queue={queue} refusal={refusal} />}
      <div class="pair">
        <Plot title="Jobs" lines={jobLines} points={props.jobs} format={short} />
        <Plot title="Done" lines={[["Jobs/s", "green"]]} points={props.rates} format={short} />
      </div>
      {queue.events != null && <Trends queue={queue} log={queue.events} />}
    </>
  );
}
