/**
 * The jobs of a queue that are in one state, in pages, with the buttons that run or drop them.
 * The page asks before it drops a job, and before it changes all jobs at once.
 */
import type { VNode } from "preact";

import { errorSummary, jobErrorOf } from "../../../common/api/job-error.js";
import type { QueueStatus } from "../../../common/api/queues.js";
import { address, linkTo, linkWith, pathOf } from "../data/address.js";
import { count, counted } from "../data/format.js";
import { usePoll } from "../data/poll.js";
import { pageOf, visible } from "../data/record-text.js";
import type { ShownRecord } from "../data/record-text.js";
import { requestChange } from "../data/requests.js";
import { Action } from "../parts/actions.js";
import { Card, Step, Time, Trouble } from "../parts/basics.js";
import { Key, Preview } from "../parts/record.js";
import { Table } from "../parts/table.js";
import type { Column } from "../parts/table.js";

const pageJobs = 25;

const states = {
  dead: { title: "Dead jobs", time: "Died", run: "Retry", route: "retry" },
  delayed: { title: "Delayed jobs", time: "Due", run: "Run", route: "run" },
  waiting: { title: "Waiting jobs", time: "Due", run: undefined, route: "" },
  active: { title: "Active jobs", time: "Due", run: undefined, route: "" },
} as const;

/** The states whose jobs can be listed. */
export const listedStates = Object.keys(states) as (keyof typeof states)[];

const workerColumn: Column<ShownRecord> = {
  title: "Worker",
  cell: ({ worker = "–" }) => visible(worker),
};

interface JobsProps {
  readonly queue: QueueStatus;
  readonly state: keyof typeof states;
  readonly refusal: string | undefined;
}

/** The table of jobs. */
export function Jobs(props: JobsProps): VNode {
  const { queue, state } = props;
  const { from } = address.value.query;
  const parameters = { id: queue.id, from, limit: pageJobs };
  const path = pathOf(["logs", queue.log, "queues", queue.name, state], parameters);
  const polled = usePoll(path, async (round) => pageOf(await round.text(path)));
  const { title, time } = states[state];
  const columns: Column<ShownRecord>[] = [
    {
      title: "Offset",
      kind: "tight",
      cell: ({ offset }) => (
        <a href={linkTo(["logs", queue.log], { from: offset, record: offset })}>{count(offset)}</a>
      ),
    },
    { title: "Key", cell: (job) => <Key record={job} /> },
    {
      title: "Value and last error",
      kind: "wide",
      cell: (job) => (
        <>
          <Preview record={job} />
          {job.error != null && <LastError text={job.error} />}
        </>
      ),
    },
    ...(state === "active" ? [workerColumn] : []),
    { title: "Attempts", kind: "number", cell: ({ attempt = 0 }) => count(attempt) },
    { title: time, kind: "tight", cell: ({ diedAt, dueAt = "" }) => <Time at={diedAt ?? dueAt} /> },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ offset }) => <Buttons {...props} offset={offset} />,
    },
  ];
  const next = polled.value?.next ?? undefined;
  return (
    <Card id="jobs" title={title} tools={queue[state] > 0 && <Buttons {...props} />}>
      <Trouble of={polled} what="the jobs" />
      <Table
        title={title}
        columns={columns}
        rows={polled.value?.records}
        hasFailed={polled.problem !== undefined}
        idOf={({ offset }) => offset}
        empty={`There are no ${from === undefined ? "" : "more "}${state} jobs.`}
      />
      {(from !== undefined || next !== undefined) && (
        <div class="card-foot">
          <Step to={from !== undefined && linkWith({ from: "" })}>First</Step>
          <Step to={next !== undefined && linkWith({ from: next })}>Next</Step>
        </div>
      )}
    </Card>
  );
}

/** The buttons for the job with this offset, or for all jobs. */
function Buttons({
  queue,
  state,
  refusal,
  offset,
}: JobsProps & { readonly offset?: number }): VNode {
  const { run, route } = states[state];
  const isAll = offset === undefined;
  const which = isAll ? `all ${state} jobs` : `job ${offset}`;
  const path = ["logs", queue.log, "queues", queue.name, state];
  const send = async (method: "POST" | "DELETE", segments: string[]): Promise<string> => {
    const answer = await requestChange(pathOf(segments, { id: queue.id, offsets: offset }), {
      method,
    });
    return counted((JSON.parse(await answer.text()) as { count: number }).count, "job");
  };
  const there = isAll ? `The queue has ${counted(queue[state], `${state} job`)}. ` : "";
  const runs = <p>{there}Workers get them as soon as they are free.</p>;
  const stops = state === "active" && "The worker is told to stop, but may have done the work. ";
  const drops = (
    <p>
      {there}
      {stops}A dropped job never runs again. Its record stays in the log.
    </p>
  );
  return (
    <>
      {run && (
        <Action
          change={async () => `${await send("POST", [...path, route])} will run now.`}
          refusal={refusal}
          label={`${run} ${which}`}
          {...(isAll && { question: { title: `${run} ${which}?`, body: runs, verb: run } })}
        >
          {isAll ? `${run} all` : run}
        </Action>
      )}
      <Action
        change={async () => `Dropped ${await send("DELETE", path)}.`}
        refusal={refusal}
        label={`Drop ${which}`}
        question={{ title: `Drop ${which}?`, body: drops, verb: "Drop" }}
        isDangerous
      >
        {isAll ? "Drop all" : "Drop"}
      </Action>
    </>
  );
}

/** An error on one line. Its other lines are folded, so that they don't fill the table. */
function LastError({ text }: { readonly text: string }): VNode {
  const summary = errorSummary(jobErrorOf(text));
  return (
    <>
      <code class="error">{visible(summary)}</code>
      {summary !== text && (
        <details>
          <summary>Show the whole error</summary>
          <code class="error">{visible(text)}</code>
        </details>
      )}
    </>
  );
}
