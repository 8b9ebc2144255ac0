/**
 * Prevents layout shifts, so that late data doesn't move a button or a link away from under the
 * pointer.
 *
 * - A part that is slow, such as a plot of events, comes last on its page, or has a fixed height.
 * - A part that is quick shows `Pending` until it knows its size.
 * - A notice that comes and goes while the page is open is `Floating`.
 */
import type { VNode } from "preact";
import { useEffect, useId } from "preact/hooks";

import type { Polled } from "../data/poll.js";
import { Signal, useSignal } from "../data/signal.js";

/** True while a poll waits for its first answer or failure. */
export function isLoading({ value, problem, isPaused }: Polled<unknown>): boolean {
  return value === undefined && problem === undefined && isPaused !== true;
}

/** Hides the rest of the page, for at most the style sheet's `--patience`. */
export function Pending(): VNode {
  return <span class="pending" hidden />;
}

const notices = new Signal(new Map<string, VNode>());

/** Shows a notice in the `Tray`. */
export function Floating({ children }: { readonly children: VNode }): null {
  const id = useId();
  const all = notices.value;
  useEffect(() => notices.set(all.set(id, children)));
  useEffect(
    () => () => {
      all.delete(id);
      notices.set(all);
    },
    [],
  );
  return null;
}

/** The floating notices, at the bottom of the window. The page has this once. */
export function Tray(): VNode {
  return (
    <div id="tray">
      {[...useSignal(notices)].map(([id, notice]) => (
        <div key={id}>{notice}</div>
      ))}
    </div>
  );
}
