/**
 * The ways to find a queue's jobs: by offset, by key, by key prefix, and dead ones by their error.
 * A filter is in the address. It limits the lists, and their buttons for all jobs.
 */
import type { VNode } from "preact";

import { goToFound } from "../components/actions.tsx";
import { fieldOf, Step } from "../components/basics.tsx";
import { isLoading, Pending } from "../components/stable-layout.tsx";
import { address, go, linkTo, linkWith, pathOf } from "../data/address.ts";
import { errorKinds } from "./error-kinds.ts";
import { count, counted, offsetOf } from "../data/format.ts";
import type { OffsetPage } from "../data/last-page.ts";
import { usePoll } from "../data/poll.ts";
import type { Round } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { Problem, problemOf } from "../data/requests.ts";
import { jobPath } from "./jobs.tsx";
import type { InQueue } from "./jobs.tsx";

const typed = { type: "text", spellcheck: false, autocapitalize: "off" } as const;
const firstPage = { from: "", retriesFrom: "" };
const sampledJobsMax = 500;
const errorLengthMax = 200;

/** The offset of a key's newest job. Without an index, only unfinished jobs can be found. */
async function findByKey(
  round: Round,
  { log, name, id }: InQueue["queue"],
  key: string,
): Promise<number> {
  const read = async (list: string, range = {}): Promise<OffsetPage> =>
    round.json(pathOf(["logs", log, "queues", name, list], { id, key, ...range }));
  let detail = `No job has the key ${key}.`;
  let code = "page";
  let jobs: OffsetPage["jobs"];
  try {
    ({ jobs } = await read("jobs"));
  } catch (error) {
    if (problemOf(error).code !== "keys-not-kept") throw error;
    const page = await read("unfinished", { limit: sampledJobsMax });
    // The newest job may be on a later page.
    if (page.next !== null) throw error;
    ({ jobs } = page);
    detail = `No unfinished job has the key ${key}. Finding others needs "Index by key".`;
    code = "keys-not-kept";
  }
  if (jobs.length === 0) throw new Problem({ detail, code, log });
  return Math.max(...jobs.map(({ offset }) => offset));
}

/** Opens the page of the job with an offset or a key. A key of digits needs quotes. */
export function OpenJob({ queue }: Pick<InQueue, "queue">): VNode {
  return (
    <form
      class="joined"
      autocomplete="off"
      onSubmit={(event) => {
        event.preventDefault();
        const text = fieldOf(event.currentTarget, "job");
        const key = text.trim().replace(/^"(.+)"$/, "$1");
        void goToFound(async (round) =>
          linkTo(jobPath(queue, offsetOf(text) ?? (await findByKey(round, queue, key)))),
        );
      }}
    >
      <input
        name="job"
        {...typed}
        required
        size={12}
        pattern=".*\S.*"
        title='If the key is a number, put it in quotes: "1042"'
        aria-label="Offset or key of a job"
        placeholder="Offset or key"
      />
      <button type="submit">Open job</button>
    </form>
  );
}

/** The fields of the filter. */
export function JobFilter({ hasError }: { readonly hasError: boolean }): VNode {
  const { key = "", prefix = "", error = "" } = address.value.query;
  return (
    <form
      class="row"
      role="search"
      autocomplete="off"
      onSubmit={(event) => {
        const form = event.currentTarget;
        event.preventDefault();
        const keys = { key: fieldOf(form, "key"), prefix: fieldOf(form, "prefix") };
        go(linkWith({ ...keys, error: fieldOf(form, "error"), ...firstPage }));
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
      <input
        key={`prefix ${prefix}`}
        name="prefix"
        {...typed}
        aria-label="Only jobs whose key starts with this text, such as one tenant's"
        placeholder="Key prefix"
        defaultValue={prefix}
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
      {key + prefix !== "" && (
        <Step to={linkWith({ key: "", prefix: "", ...firstPage })}>All keys</Step>
      )}
      {hasError && error !== "" && (
        <Step to={linkWith({ error: "", ...firstPage })}>All errors</Step>
      )}
    </form>
  );
}

/** Links that filter by the most frequent errors. The list of jobs reports a failed request. */
export function FrequentErrors({ queue }: Pick<InQueue, "queue">): VNode {
  const { key, prefix, error: chosen } = address.value.query;
  const parameters = { id: queue.id, key, keyPrefix: prefix, limit: sampledJobsMax };
  const path = pathOf(["logs", queue.log, "queues", queue.name, "dead"], parameters);
  const polled = usePoll(
    `${path} ${queue.dead > 0}`,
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
  const { value } = polled;
  return (
    <>
      <nav id="errors" class="row" aria-label="Frequent errors">
        <span class="note">
          Frequent errors{value?.among}
          {value?.kinds.length === 0 && ": none"}
        </span>
        {value?.kinds.map(({ text, count: jobs }) => (
          <a
            class="button"
            href={linkWith({ error: text, ...firstPage })}
            aria-current={text === chosen ? "true" : undefined}
          >
            <code>
              {visible(text, errorLengthMax)}
              {text.length > errorLengthMax && "…"}
            </code>{" "}
            <span class="count">{count(jobs)}</span>
          </a>
        ))}
      </nav>
      {isLoading(polled) && <Pending />}
    </>
  );
}
