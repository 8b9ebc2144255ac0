/**
 * The result of a job that is done. Its last event says where that is.
 * Without the event, the user names the log, because the cluster doesn't know it.
 */
import type { VNode } from "preact";

import { isTooNew } from "../../common/api/queues/attempt-times.ts";
import type { JobEvent } from "../../common/api/queues/job-events.ts";
import type { FoundResult } from "../../common/api/queues/job-results.ts";
import type { QueueStatus } from "../../common/api/queues/queues.ts";
import { Card, fieldOf, LoadStatus } from "../components/basics.tsx";
import { Whole } from "../components/record.tsx";
import { address, go, linkTo, linkWith, pathOf } from "../data/address.ts";
import { count } from "../data/format.ts";
import { rereadMs } from "../data/logs.ts";
import { usePoll } from "../data/poll.ts";
import { recordOf, visible } from "../data/record-text.ts";
import type { ShownRecord } from "../data/record-text.ts";

/** A card with the result. */
export function JobResult(props: {
  readonly queue: QueueStatus;
  readonly job: ShownRecord | undefined;
  readonly last: JobEvent | undefined;
}): VNode | null {
  const { queue, job, last } = props;
  if (last?.result) return <Stored {...last.result} event={last} queueId={queue.id} />;
  if (last?.outcome !== "done") return job ? <Search queueId={queue.id} job={job} /> : null;
  return (
    <Card id="job-result" title="Result">
      <p class="empty">The job has stored no result.</p>
    </Card>
  );
}

function Stored({
  log,
  offset,
  event,
  queueId,
}: NonNullable<JobEvent["result"]> & {
  readonly event?: JobEvent;
  readonly queueId: number;
}): VNode {
  const path = pathOf(["logs", log, "data"], { offset });
  const read = usePoll(path, async (round) => recordOf(await round.text(path)), {
    everyMs: rereadMs,
  });
  const isGone =
    event &&
    read.value &&
    isTooNew({ ...read.value, timestampMs: Date.parse(read.value.timestamp) }, event, queueId);
  const link = (
    <a href={linkTo(["logs", log], { from: offset, record: offset })}>
      Record {count(offset)} of {visible(log)}
    </a>
  );
  return (
    <Card id="job-result" title="Result" tools={link}>
      <LoadStatus of={read} what="the result" />
      {isGone && (
        <p class="empty">
          That record was written after the job ended. The result was probably deleted with its log.
        </p>
      )}
      {read.value && !isGone && <Whole record={read.value} path={path} />}
    </Card>
  );
}

function Search({ queueId, job }: { readonly queueId: number; readonly job: ShownRecord }): VNode {
  const { results: log = "" } = address.value.query;
  const { offset, key = `${queueId}/${offset}`, timestamp } = job;
  const search = { queueId, job: offset, key, fromMs: Date.parse(timestamp) };
  // Each round takes the search one step further.
  const polled = usePoll<FoundResult>(
    log,
    async (round, before) =>
      before?.next === null
        ? before
        : round.json(pathOf(["logs", log, "job-result"], { ...search, from: before?.next })),
    { everyMs: 1000, isPaused: log === "" },
  );
  if (polled.value?.offset != null)
    return <Stored log={log} offset={polled.value.offset} queueId={queueId} />;
  return (
    <Card id="job-result" title="Result">
      <LoadStatus of={polled} what="the result" />
      <form
        class="card-body"
        onSubmit={(event) => {
          event.preventDefault();
          go(linkWith({ results: fieldOf(event.currentTarget, "results").trim() }));
        }}
      >
        <p class="note">
          No event says where the result is. If the worker stores results, name their log.
        </p>
        <div class="joined">
          <input
            name="results"
            type="text"
            required
            spellcheck={false}
            autocapitalize="off"
            aria-label="Log of the results"
            placeholder="Log of the results"
            defaultValue={log}
          />
          <button type="submit">Find</button>
        </div>
        <p role="status">
          {polled.value &&
            (polled.value.next === null ? "That log has no result of this job." : "Searching…")}
        </p>
      </form>
    </Card>
  );
}
