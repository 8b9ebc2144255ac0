/**
 * Buttons that change something, the question before a destructive change, and its result.
 *
 * A button that can't be used stays in the order of the keyboard, and says why. The question lives
 * outside of the tables, so it stays open while their rows change.
 */
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import { address, pathOf } from "../data/address.js";
import { refresh, usePoll } from "../data/poll.js";
import { visible } from "../data/record-text.js";
import { problemOf } from "../data/requests.js";
import { Signal, useSignal } from "../data/signal.js";
import type { Parent } from "./basics.js";

/** A change. It gets the form of the question, and returns a sentence that says what it did. */
type Change = (form: HTMLFormElement | undefined) => Promise<string>;

interface Question {
  readonly title: string;
  readonly body: ComponentChildren;
  /** The text of the button that agrees. */
  readonly verb: string;
}

const asked = new Signal<(Question & { readonly change: Change }) | undefined>(undefined);
const result = new Signal<{ tone: "good" | "bad"; text: string } | undefined>(undefined);
address.listen(() => {
  asked.set(undefined);
  result.set(undefined);
});

const unknownRights = "The node hasn't said yet what you may do.";
const outcomes: Readonly<Record<string, string>> = {
  not_applied: "Nothing was changed.",
  unknown: "The change may have been made.",
};

/** Why the user may not write to a log; undefined if the user may. */
export function useRefusal(log: string): string | undefined {
  const path = pathOf(["logs", log, "rights"]);
  const { value } = usePoll(path, async (round) => round.json<{ reason: string | null }>(path), {
    everyMs: 30_000,
  });
  return value === undefined ? unknownRights : (value.reason ?? undefined);
}

/** Tells people without a pointer why the buttons are disabled. */
export function Refusal({ reason }: { readonly reason: string | undefined }): VNode | null {
  if (reason === undefined || reason === unknownRights) return null;
  return (
    <p class="notice plain">
      <strong>You can't change anything here.</strong> {reason}
    </p>
  );
}

/**
 * True for the second half of a double click. By then, the first half may have had its effect, and
 * another job's button may be under the pointer.
 */
export function isSecondClick({ detail }: MouseEvent): boolean {
  return detail > 1;
}

/** A button that makes a change, after a question if there is one. */
export function Action(
  props: Parent & {
    readonly change: Change;
    /** Why it is disabled. */
    readonly refusal: string | undefined;
    readonly question?: Question;
    /** For screen readers, if the text alone doesn't say what the button changes. */
    readonly label?: string;
    readonly isDangerous?: boolean;
  },
): VNode {
  const { change, refusal, question } = props;
  const [isBusy, setBusy] = useState(false);
  const press = async (): Promise<void> => {
    // A phone or a keyboard can't show the title.
    if (refusal !== undefined) result.set({ tone: "bad", text: refusal });
    if (refusal !== undefined || isBusy) return;
    if (question !== undefined) {
      asked.set({ ...question, change });
      return;
    }
    setBusy(true);
    await make(change, undefined);
    setBusy(false);
  };
  return (
    <button
      type="button"
      class={props.isDangerous ? "danger" : undefined}
      aria-label={props.label}
      aria-disabled={refusal !== undefined || isBusy}
      title={refusal}
      onClick={(event) => isSecondClick(event) || void press()}
      onKeyDown={(event) => event.repeat && event.key === "Enter" && event.preventDefault()}
    >
      {props.children}
    </button>
  );
}

async function make(change: Change, form: HTMLFormElement | undefined): Promise<void> {
  result.set(undefined);
  try {
    result.set({ tone: "good", text: await change(form) });
  } catch (error) {
    const { message, outcome } = problemOf(error);
    result.set({ tone: "bad", text: `${message} ${outcomes[outcome ?? ""] ?? ""}` });
  }
  refresh();
}

/** The open question, and the result of the last change. The page has this once. */
export function Dialogs(): VNode {
  const question = useSignal(asked);
  const said = useSignal(result);
  return (
    <>
      {question && <Dialog {...question} />}
      <div id="result" role="status">
        {said && (
          <p class={`notice ${said.tone}`}>
            <span>{visible(said.text, 500)}</span>
            <button type="button" onClick={() => result.set(undefined)}>
              Dismiss
            </button>
          </p>
        )}
      </div>
    </>
  );
}

function Dialog({ title, body, verb, change }: Question & { readonly change: Change }): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby="question" onClose={() => asked.set(undefined)}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void make(change, event.currentTarget);
          dialog.current?.close();
        }}
      >
        <h2 id="question">{title}</h2>
        {body}
        <div class="row end">
          <button type="button" onClick={() => dialog.current?.close()}>
            Cancel
          </button>
          <button type="submit" class="primary danger">
            {verb}
          </button>
        </div>
      </form>
    </dialog>
  );
}
