/**
 * The state of a record's job in each queue of its log.
 * Each queue takes a request to the leader, so only the first few are shown.
 */
import type { VNode } from "preact";

import { errorSummary, jobErrorOf } from "../../common/api/queues/job-error.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import type { JobStatus, QueuesPage } from "../../common/api/queues/queues.ts";
import { linkTo, pathOf } from "../data/address.ts";
import type { Tone } from "../data/cluster-health.ts";
import { counted, fullTime } from "../data/format.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { Chip, Facts, LoadStatus } from "../components/basics.tsx";
import type { Fact } from "../components/basics.tsx";

const queuesMax = 10;
const tones: Readonly<Record<string, Tone>> = {
  done: "good",
  retry: "warn",
  blocked: "warn",
  dead: "bad",
  failed: "bad",
};

/** Shows nothing if the log has no queues. */
export function RecordJobs(props: {
  readonly log: LogDescription;
  readonly offset: number;
}): VNode {
  const { log, offset } = props;
  const path = ["logs", log.name, "queues"];
  const list = pathOf(path, { logId: log.id, limit: queuesMax });
  const polled = usePoll(`${list} ${offset}`, async (round) => {
    const { queues, next } = await round.json<QueuesPage>(list);
    const asking = queues.map(async ({ name, id }) => {
      const job = await round.json<JobStatus>(pathOf([...path, name, "jobs", `${offset}`], { id }));
      return { name, job };
    });
    return { jobs: await Promise.all(asking), hasMore: next !== null };
  });
  const facts = (polled.value?.jobs ?? []).map(({ name, job }): Fact => {
    return [visible(name), <State job={job} link={linkTo([...path, name, "jobs", `${offset}`])} />];
  });
  return (
    <>
      <LoadStatus of={polled} what="its jobs" />
      {facts.length > 0 && (
        <div class="card-body" id="record-jobs">
          <h3>Jobs, by queue</h3>
          <Facts as="list" facts={facts} />
          {polled.value?.hasMore && <p class="note">These are the first {queuesMax} queues.</p>}
        </div>
      )}
    </>
  );
}

/** The state or the outcome of a job, or of an attempt. */
export function StateChip({ word }: { readonly word: string }): VNode {
  return <Chip tone={tones[word] ?? "plain"}>{visible(word, 20)}</Chip>;
}

function State({ job, link }: { readonly job: JobStatus; readonly link: string }): VNode {
  const { state, outcome = "unknown", attempt, atMs = 0, worker, error } = job;
  const word = outcome === "unknown" ? state : outcome;
  const notes = [
    word === "finished" && "outcome unknown",
    attempt > 0 && counted(attempt, "attempt"),
    state === "delayed" && `until ${fullTime(atMs)}`,
    worker !== undefined && `at ${visible(worker)}`,
  ];
  return (
    <>
      <a href={link}>
        <StateChip word={word} />
      </a>{" "}
      <span class="note">{notes.filter(Boolean).join(", ")}</span>
      {error !== null && (
        <div>
          <code class="error">{visible(errorSummary(jobErrorOf(error)))}</code>
        </div>
      )}
    </>
  );
}
