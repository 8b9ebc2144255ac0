/**
 * Prevents layout shifts, so that late data doesn't move a button or a link away from under the
 * pointer.
 *
 * - A part that is slow, such as a plot of events, comes last on its page, or has a fixed height.
 * - A part that is quick shows `Pending` until it knows its size.
 * - A notice that comes and goes while the page is open is `Floating`.
 */
import type { VNode } from "preact";
import { useEffect, useId, useLayoutEffect, useRef } from "preact/hooks";

import type { Polled } from "../data/poll.ts";
import { Signal, useSignal } from "../data/signal.ts";

/** True while a poll waits for its first answer or failure. */
export function isLoading({ value, problem, isPaused }: Polled<unknown>): boolean {
  return value === undefined && problem === undefined && isPaused !== true;
}

/** How many `Pending` an element contains. */
const pendingCounts = new WeakMap<Element, number>();

/**
 * Hides the rest of the page, for at most the style sheet's `--patience`. It marks the elements
 * around it. With `:has()`, the browser would search the page again for each element that it adds.
 */
export function Pending(): VNode {
  const own = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const part = own.current?.closest("main > *");
    const marked = part?.parentElement ? [part, part.parentElement] : [];
    const add = (change: number): void => {
      for (const element of marked) {
        const count = (pendingCounts.get(element) ?? 0) + change;
        pendingCounts.set(element, count);
        element.toggleAttribute("data-waits", count > 0);
      }
    };
    add(1);
    return () => add(-1);
  }, []);
  return <span ref={own} class="pending" hidden />;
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
