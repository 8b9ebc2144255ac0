/**
 * The ways to find a queue's jobs: by offset, by key, and dead ones by their error.
 * A filter is in the address. It limits the lists, and their buttons for all jobs.
 */
import type { VNode } from "preact";

import { address, go, linkTo, linkWith, pathOf } from "../data/address.js";
import { errorKinds } from "../data/error-kinds.js";
import { count, counted, offsetOf } from "../data/format.js";
import { usePoll } from "../data/poll.js";
import { visible } from "../data/record-text.js";
import { fieldOf, Step } from "../parts/basics.js";
import { jobPath } from "./jobs.js";
import type { InQueue } from "./jobs.js";

const typed = { type: "text", spellcheck: false, autocapitalize: "off" } as const;
const firstPage = { from: "", retriesFrom: "" };
const sampledJobsMax = 500;

/** Opens the page of the job with an offset. */
export function OpenJob({ queue }: Pick<InQueue, "queue">): VNode {
  return (
    <form
      class="joined"
      autocomplete="off"
      onSubmit={(event) => {
        event.preventDefault();
        const offset = offsetOf(fieldOf(event.currentTarget, "job"));
        if (offset !== undefined) go(linkTo(jobPath(queue, offset)));
      }}
    >
      <input
        name="job"
        {...typed}
        required
        size={8}
        inputMode="numeric"
        pattern="[0-9\s]+"
        aria-label="Offset of a job"
        placeholder="Offset"
      />
      <button type="submit">Open job</button>
    </form>
  );
}

/** The fields of the filter. */
export function JobFilter({ hasError }: { readonly hasError: boolean }): VNode {
  const { key = "", error = "" } = address.value.query;
  return (
    <form
      class="row"
      role="search"
      autocomplete="off"
      onSubmit={(event) => {
        const form = event.currentTarget;
        event.preventDefault();
        go(linkWith({ key: fieldOf(form, "key"), error: fieldOf(form, "error"), ...firstPage }));
      }}
    >
      <input
        key={`key ${key}`}
        name="key"
        {...typed}
        aria-label="Only jobs with this key"
        placeholder="Key"
        defaultValue={key}
      />
      {hasError && (
        <input
          key={`error ${error}`}
          name="error"
          {...typed}
          aria-label="Only jobs whose error contains this text"
          placeholder="Error contains"
          defaultValue={error}
        />
      )}
      <button type="submit">Filter</button>
      {key !== "" && <Step to={linkWith({ key: "", ...firstPage })}>All keys</Step>}
      {hasError && error !== "" && (
        <Step to={linkWith({ error: "", ...firstPage })}>All errors</Step>
      )}
    </form>
  );
}

/** Links that filter by the most frequent errors. The list of jobs reports a failed request. */
export function FrequentErrors({ queue }: Pick<InQueue, "queue">): VNode | null {
  const { key, error: chosen } = address.value.query;
  const parameters = { id: queue.id, key, limit: sampledJobsMax };
  const path = pathOf(["logs", queue.log, "queues", queue.name, "dead"], parameters);
  const { value } = usePoll(
    path,
    async (round) => {
      const { jobs, next } = await round.json<{
        jobs: { error: string | null }[];
        next: number | null;
      }>(path);
      const kinds = errorKinds(jobs.map(({ error }) => error ?? ""));
      return { kinds, among: next !== null && ` of the first ${counted(jobs.length, "job")}` };
    },
    { everyMs: 10_000, everyMsMax: 120_000 },
  );
  if (!value?.kinds.length) return null;
  return (
    <nav id="errors" class="row" aria-label="Frequent errors">
      <span class="note">Frequent errors{value.among}</span>
      {value.kinds.map(({ text, count: jobs }) => (
        <a
          class="button"
          href={linkWith({ error: text, ...firstPage })}
          aria-current={text === chosen ? "true" : undefined}
        >
          <code>
            {visible(text, 80)}
            {text.length > 80 && "…"}
          </code>{" "}
          <span class="count">{count(jobs)}</span>
        </a>
      ))}
    </nav>
  );
}
