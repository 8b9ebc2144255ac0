/**
 * Buttons that change something, the confirmation dialog or form before a change, and its result.
 *
 * A button that can't be used stays in the tab order, and says why. The dialog lives outside of the
 * tables, so it stays open while their rows change.
 */
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import { address, go, pathOf } from "../data/address.ts";
import { refresh, Round, usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { problemOf } from "../data/requests.ts";
import { Signal, useSignal } from "../data/signal.ts";
import { SettingsLink } from "./basics.tsx";
import type { Parent } from "./basics.tsx";
import { Pending } from "./stable-layout.tsx";

interface Shown {
  readonly title: string;
  readonly body: ComponentChildren;
  /** The text of the button that agrees. */
  readonly verb: string;
  /** The name that the user has to type first. */
  readonly name?: string;
  /** Names what the dialog shows, for `withdraw`. */
  readonly subject?: string | undefined;
}

/** A sentence that says what a change did, and a line for each of its parts. */
export interface Report {
  readonly text: string;
  readonly details?: readonly string[];
}

/** The question before a destructive change. It closes as soon as the user agrees. */
export type Question = Shown;

/** A form stays open until its change has succeeded, so that a mistake loses nothing. */
interface Form extends Shown {
  /** Makes the change, and returns a sentence that says what it did. */
  readonly submit: (form: HTMLFormElement) => Promise<string | Report>;
}

/** Makes a change, and returns a sentence that says what it did. */
type Change = () => Promise<string | Report>;
type OpenDialog = Form | (Question & { readonly change: Change });

interface Result extends Report {
  readonly tone: "good" | "bad";
  readonly settingsOf?: string | undefined;
}

const asked = new Signal<OpenDialog | undefined>(undefined);
const result = new Signal<Result | undefined>(undefined);
address.listen(() => {
  asked.set(undefined);
  result.set(undefined);
});

/** Closes the dialog with this subject if it's open, and says why. */
export function withdraw(subject: string, text: string): void {
  if (asked.value?.subject !== subject) return;
  asked.set(undefined);
  result.set({ tone: "bad", text });
}

const loadingRights = "Your permissions are still loading.";
const unknownRights = "The node hasn't reported your permissions yet.";
const outcomes: Readonly<Record<string, string>> = {
  not_applied: "Nothing was changed.",
  unknown: "The change may have been made.",
};

/** Why the user lacks a permission in this log, or else in every log; undefined if it's granted. */
export function useRefusal(log?: string, right: "write" | "admin" = "write"): string | undefined {
  type Rights = Partial<Record<"reason" | "adminReason", string | null>>;
  const path = pathOf(log === undefined ? ["dashboard", "rights"] : ["logs", log, "rights"]);
  const { value, problem } = usePoll(path, async (round) => round.json<Rights>(path), {
    everyMs: 30_000,
  });
  if (value === undefined) return problem === undefined ? loadingRights : unknownRights;
  return value[right === "write" ? "reason" : "adminReason"] ?? undefined;
}

/** Tells people without a pointer why the buttons are disabled. */
export function Refusal({ reason }: { readonly reason: string | undefined }): VNode | null {
  if (reason === loadingRights) return <Pending />;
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

/** Makes a question that needs facts from the node. */
type FindQuestion = (round: Round) => Promise<Question>;

type ActionProps = Parent & {
  /** Why it is disabled. */
  readonly refusal: string | undefined;
  /** For screen readers, if the text alone doesn't say what the button changes. */
  readonly label?: string;
  readonly isDangerous?: boolean;
  readonly isPrimary?: boolean;
} & (
    | { readonly change: Change; readonly question?: Question | FindQuestion }
    | { readonly form: Form }
  );

/** A button that makes a change, after a question or a form if there is one. */
export function Action(props: ActionProps): VNode {
  const { refusal } = props;
  const [isBusy, setBusy] = useState(false);
  const press = async (): Promise<void> => {
    // A phone or a keyboard can't show the title.
    if (refusal !== undefined) result.set({ tone: "bad", text: refusal });
    if (refusal !== undefined || isBusy) return;
    result.set(undefined);
    if ("form" in props) asked.set(props.form);
    else if (typeof props.question === "function") {
      setBusy(true);
      const question = await withRound(props.question);
      setBusy(false);
      // The user may have opened another dialog meanwhile.
      if (question && asked.value === undefined) asked.set({ ...question, change: props.change });
    } else if (props.question) asked.set({ ...props.question, change: props.change });
    else {
      setBusy(true);
      result.set(await make(props.change));
      setBusy(false);
    }
  };
  return (
    <button
      type="button"
      class={props.isDangerous ? "danger" : props.isPrimary ? "primary" : undefined}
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

/** Goes to a view that has to be looked up first, or says why it can't. */
export async function goToFound(find: (round: Round) => Promise<string>): Promise<void> {
  const link = await withRound(find);
  if (link !== undefined) go(link);
}

/** Does work that needs the node, or says why it can't. The work ends if the user leaves. */
export async function withRound<Value>(
  work: (round: Round) => Promise<Value>,
): Promise<Value | undefined> {
  const left = new AbortController();
  const stop = address.listen(() => left.abort());
  try {
    const value = await work(new Round(left.signal));
    return left.signal.aborted ? undefined : value;
  } catch (error) {
    const { message, settingsOf } = problemOf(error);
    if (!left.signal.aborted) result.set({ tone: "bad", text: message, settingsOf });
    return undefined;
  } finally {
    stop();
  }
}

async function make(change: Change): Promise<Result> {
  try {
    const report = await change();
    return { tone: "good", ...(typeof report === "string" ? { text: report } : report) };
  } catch (error) {
    const { message, outcome, settingsOf } = problemOf(error);
    return { tone: "bad", text: `${message} ${outcomes[outcome ?? ""] ?? ""}`, settingsOf };
  } finally {
    refresh();
  }
}

/** The open question, and the result of the last change. The page has this once. */
export function Dialogs(): VNode {
  const question = useSignal(asked);
  const said = useSignal(result);
  return (
    <>
      {question && <Dialog shown={question} />}
      <div id="result" role="status">
        {said && (
          <p class={`notice ${said.tone}`}>
            <span>
              {visible(said.text, 500)} <SettingsLink log={said.settingsOf} />
              {said.details && (
                <span class="details" tabIndex={0} role="group" aria-label="Details">
                  {said.details.join("\n")}
                </span>
              )}
            </span>
            <button type="button" onClick={() => result.set(undefined)}>
              Dismiss
            </button>
          </p>
        )}
      </div>
    </>
  );
}

function Dialog({ shown }: { readonly shown: OpenDialog }): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [typed, type] = useState("");
  const [state, setState] = useState<Result | "busy" | undefined>(undefined);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const { name } = shown;
  const isReady = state !== "busy" && (name === undefined || typed.trim() === name);
  // The browser reports a close later, when another question may be open.
  const close = (): void => {
    dialog.current?.close();
    if (asked.value === shown) asked.set(undefined);
  };
  const agree = async (form: HTMLFormElement): Promise<void> => {
    setState("busy");
    if ("change" in shown) close();
    const made = await make("change" in shown ? shown.change : async () => shown.submit(form));
    if (made.tone === "bad" && dialog.current?.open === true) {
      setState(made);
      return;
    }
    close();
    result.set(made);
  };
  return (
    <dialog ref={dialog} aria-labelledby="question" onClose={close}>
      <form
        autocomplete="off"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) void agree(event.currentTarget);
        }}
      >
        <h2 id="question">{shown.title}</h2>
        {shown.body}
        {name !== undefined && <Confirmation name={name} onType={type} />}
        {typeof state === "object" && (
          <p class="notice bad" role="alert">
            {visible(state.text, 500)} <SettingsLink log={state.settingsOf} />
          </p>
        )}
        <div class="row end">
          <button type="button" onClick={close}>
            Cancel
          </button>
          <button
            type="submit"
            class={"change" in shown ? "primary danger" : "primary"}
            aria-disabled={!isReady}
          >
            {shown.verb}
          </button>
        </div>
      </form>
    </dialog>
  );
}

function Confirmation(props: {
  readonly name: string;
  readonly onType: (typed: string) => void;
}): VNode {
  return (
    <label>
      <span>
        Type <code>{visible(props.name)}</code> to confirm
      </span>
      <input
        type="text"
        spellcheck={false}
        autocapitalize="off"
        onInput={(event) => props.onType(event.currentTarget.value)}
      />
    </label>
  );
}
