/**
 * The page of one job: its state, its attempts, its value and its result.
 *
 * These come from three logs, each with its own permissions and retention. So each part is fetched
 * by itself, and one that is missing never hides the others.
 */
import type { VNode } from "preact";

import { timesOf } from "../../common/api/queues/attempt-times.ts";
import { detailsMark } from "../../common/api/queues/job-error.ts";
import type { HistoryPage } from "../../common/api/queues/job-events.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import type { JobStatus, QueueStatus } from "../../common/api/queues/queues.ts";
import { Refusal, useRefusal } from "../components/actions.tsx";
import { Card, Facts, Heading, LoadStatus, Step } from "../components/basics.tsx";
import type { Fact } from "../components/basics.tsx";
import { StateChip } from "./record-jobs.tsx";
import { Whole } from "../components/record.tsx";
import { isLoading } from "../components/stable-layout.tsx";
import { paged, Table } from "../components/table.tsx";
import { linkTo, pathOf } from "../data/address.ts";
import { count, duration, fullTime, known } from "../data/format.ts";
import { recordAt, rereadMs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import type { Load, Polled } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { AddJob } from "./job-form.tsx";
import { JobResult } from "./job-result.tsx";
import { Blocking, Buttons, jobPath, LastError } from "./jobs.tsx";
import { EventsOffer } from "./events.tsx";

const historyPagesMax = 10;

/** The page of the job at this offset, in the queue with this name. */
export function JobPage(props: {
  readonly log: string;
  readonly name: string;
  readonly offset: number;
}): VNode {
  const { log, name, offset } = props;
  const path = ["logs", log, "queues", name];
  const polled = usePoll(
    pathOf(path),
    async (round) => ({
      queue: await round.json<QueueStatus>(pathOf(path)),
      log: await round.json<LogDescription>(pathOf(["logs", log])),
    }),
    { everyMs: 10_000 },
  );
  const above = [
    ["Queues", linkTo(["queues"])],
    [log, linkTo(["logs", log], { tab: "queues" })],
    [name, linkTo(path)],
  ] as const;
  const heading = { title: `Job ${count(offset)}`, above };
  const { value, problem } = polled;
  if (value && problem?.code.startsWith("unknown-") !== true)
    return <Job key={value.queue.id} {...value} offset={offset} heading={heading} />;
  return (
    <>
      <Heading {...heading} />
      <LoadStatus of={{ problem }} what="this job" />
    </>
  );
}

function Job(props: {
  readonly queue: QueueStatus;
  readonly log: LogDescription;
  readonly offset: number;
  readonly heading: Parameters<typeof Heading>[0];
}): VNode {
  const { queue, log, offset } = props;
  const refusal = useRefusal(log.name);
  const path = pathOf(jobPath(queue, offset), { id: queue.id });
  const status = usePoll(path, async (round) => round.json<JobStatus>(path));
  const recordPath = pathOf(["logs", log.name, "data"], { id: log.id, offset });
  // It's read again, because an open page must not keep showing what has been erased.
  const read = usePoll(recordPath, recordAt(log, recordPath), { everyMs: rereadMs });
  const [job, record] = [status.value, read.value];
  const history = useHistory(queue, offset, job);
  const { state, outcome = "unknown" } = job ?? {};
  const chip = state && <StateChip word={outcome === "unknown" ? state : outcome} />;
  const last = history.value?.events.at(-1);
  const mayBeDone = state === "finished" && (outcome === "done" || outcome === "unknown");
  const inLog = (
    <a href={linkTo(["logs", log.name], { from: offset, record: offset })}>Show in the log</a>
  );
  return (
    <>
      <Heading {...props.heading} beside={chip}>
        {record?.key !== undefined && !isLoading(status) && (
          <Step
            to={linkTo(["logs", log.name, "queues", queue.name], {
              tab: "unfinished",
              key: record.key,
            })}
          >
            Jobs of this key
          </Step>
        )}
        {record && !isLoading(status) && (
          <AddJob queue={queue} log={log} original={record} refusal={refusal} />
        )}
        {state && state !== "finished" && (
          <Buttons queue={queue} list={state} offset={offset} refusal={refusal} />
        )}
      </Heading>
      <LoadStatus of={status} what="this job" />
      <Refusal reason={refusal} />
      {job && state !== "finished" && <State queue={queue} job={job} />}
      {queue.events == null ? (
        <EventsOffer queue={queue} refusal={refusal} />
      ) : (
        <Attempts history={history} />
      )}
      <div class="pair">
        {(job ?? record) && (
          <Card id="value" title="Value" tools={inLog}>
            <LoadStatus of={read} what="the value" />
            {record && <Whole record={record} path={recordPath} />}
          </Card>
        )}
        {!isLoading(history) && (mayBeDone || last?.result) && (
          <JobResult queue={queue} job={record} last={last} />
        )}
      </div>
    </>
  );
}

/** The leader may have to search many events, so a round is bounded, and the next one goes on. */
function useHistory(queue: QueueStatus, offset: number, job?: JobStatus): Polled<HistoryPage> {
  const load: Load<HistoryPage> = async (round, before) => {
    let from = before?.next ?? undefined;
    const events = before && from !== undefined ? [...before.events] : [];
    for (let left = historyPagesMax; ; left -= 1) {
      const path = pathOf([...jobPath(queue, offset), "history"], { id: queue.id, from });
      const { next, ...page } = await round.json<HistoryPage>(path);
      events.push(...page.events);
      if (next === null || left === 1) return { events, next };
      from = next;
    }
  };
  const interval = { everyMs: 15_000, isPaused: queue.events == null };
  // The end of an attempt changes the job's state, and the events are then read at once.
  return usePoll([queue.events, job?.state, job?.attempt].join(), load, interval);
}

function State(props: { readonly queue: QueueStatus; readonly job: JobStatus }): VNode {
  const { state, attempt, atMs, worker, priority, progress, error, blockedBy, blocks } = props.job;
  const facts: Fact[] = [
    [state === "dead" ? "Died" : "Due", known(atMs, fullTime)],
    [state === "active" ? "Attempt" : "Failed attempts", count(attempt)],
  ];
  if ((blockedBy ?? blocks) !== undefined) facts.push(["Order", <Blocking {...props} />]);
  if (worker !== undefined) facts.push(["Worker", visible(worker)]);
  if (priority !== undefined) facts.push(["Priority", priority]);
  if (progress !== undefined)
    facts.push(["Progress", <code class="json">{visible(JSON.stringify(progress))}</code>]);
  if (error !== null) facts.push(["Last error", <LastError text={error} />]);
  return (
    <Card id="state" title="State">
      <div class="card-body">
        <Facts as="list" facts={facts} />
      </div>
    </Card>
  );
}

function Attempts({ history }: { readonly history: Polled<HistoryPage> }): VNode {
  const all = history.value?.events.map((event, at, events) => ({
    ...event,
    ...timesOf(event, events[at - 1]),
    at,
  }));
  const page = all && paged(all);
  return (
    <Card id="attempts" title="Attempts">
      <LoadStatus of={history} what="the attempts" />
      <Table
        title="Attempts"
        columns={[
          {
            title: "Attempt",
            kind: "tight",
            cell: ({ attempt, outcome }) => (
              <>
                {count(attempt)} <StateChip word={outcome} />
              </>
            ),
          },
          { title: "Ended", kind: "tight", cell: ({ endedAtMs }) => fullTime(endedAtMs) },
          { title: "Waited", kind: "number", cell: ({ waitMs }) => known(waitMs, duration) },
          { title: "Ran", kind: "number", cell: ({ runMs }) => known(runMs, duration) },
          { title: "Worker", cell: ({ worker = "–" }) => visible(worker) },
          {
            title: "Error",
            kind: "wide",
            cell: ({ error, errorDetails }) =>
              error && (
                <LastError text={errorDetails ? error + detailsMark + errorDetails : error} />
              ),
          },
        ]}
        rows={page?.rows}
        hasFailed={history.problem !== undefined}
        idOf={({ at }) => at}
        empty="This job has no events. If events are on, one is recorded when each attempt ends."
      />
      {history.value?.next != null && <p class="notice plain">Still looking for more events.</p>}
      {page?.foot}
    </Card>
  );
}
