/**
 * The form that adds a job, empty or as a copy of another one.
 * If the answer is lost, the user can send the form again, and the job is still added only once.
 */
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";

import type { LogDescription } from "../../common/api/log-description.ts";
import { Action, withdraw } from "../components/actions.tsx";
import { wrongInput } from "../components/setting-fields.tsx";
import { go, linkTo } from "../data/address.ts";
import { count } from "../data/format.ts";
import { copyOf } from "./job-copy.ts";
import { visible } from "../data/record-text.ts";
import type { ShownRecord } from "../data/record-text.ts";
import { attemptOf, bodyOf, Fields, sendAppend } from "../pages/append.tsx";
import type { Attempt } from "../pages/append.tsx";
import { jobPath } from "./jobs.tsx";
import type { InQueue } from "./jobs.tsx";

const unfit = "The form can't hold this job exactly, for example because it isn't text.";

/** The button that opens the form. The new job's page follows. */
export function AddJob(
  props: InQueue & { readonly log: LogDescription; readonly original?: ShownRecord },
): VNode {
  const { queue, log, original } = props;
  const attempt = useRef<Attempt | undefined>(undefined);
  const draft = original ? copyOf(original) : { form: "JSON" };
  const subject = original && `job ${log.id}/${original.offset}`;
  useEffect(() => {
    if (subject === undefined || original?.isRemoved !== true) return;
    withdraw(subject, "The form was closed, because the job's record has been removed.");
  }, [subject, original?.isRemoved]);
  const submit = async (form: HTMLFormElement): Promise<string> => {
    const sent = bodyOf(form);
    if (typeof sent !== "string") throw wrongInput(sent.fault);
    const { offset } = await sendAppend(log, (attempt.current = attemptOf(sent, attempt.current)));
    go(linkTo(jobPath(queue, offset)));
    return `Added job ${count(offset)}.`;
  };
  const body = draft && (
    <>
      <Fields draft={draft} />
      <p class="note">
        Every queue of the log {visible(log.name)} gets the job.{" "}
        {original && "The original stays as it is."}
      </p>
    </>
  );
  const title = original ? `Add a copy of job ${count(original.offset)}` : "Add a job";
  return (
    <Action
      form={{ title, body, verb: "Add", submit, subject }}
      refusal={props.refusal ?? (draft ? undefined : unfit)}
      isPrimary={!original}
    >
      {original ? "Copy and edit" : title}
    </Action>
  );
}
