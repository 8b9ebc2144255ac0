/**
 * Without a leader, several parts of a page fail for one reason. The frame's notice gives that
 * reason once, and names the parts.
 */
import type { VNode } from "preact";
import { useEffect, useId } from "preact/hooks";

import type { Problem } from "../data/requests.ts";
import { Signal, useSignal } from "../data/signal.ts";

const codes = ["no-leader", "no-quorum", "cannot-confirm", "unavailable"];
const list = new Intl.ListFormat("en", { type: "disjunction" });

/** True while the frame's notice says that there is no leader or no quorum. */
export const isLeaderless = new Signal(false);

interface Part {
  readonly verb: "show" | "update";
  readonly what: string;
}

const parts = new Signal(new Map<string, Part>());

/** True if the frame's notice explains this problem. */
export function useIsExplained(problem: Problem | undefined): boolean {
  return useSignal(isLeaderless) && codes.includes(problem?.code ?? "");
}

/** Adds a part to the frame's notice. */
export function NeedsLeader({ verb, what }: Part): null {
  const id = useId();
  useEffect(() => {
    const all = parts.value;
    parts.set(all.set(id, { verb, what }));
    return () => {
      all.delete(id);
      parts.set(all);
    };
  }, [verb, what]);
  return null;
}

/** The sentences that name the parts. */
export function MissingParts(): VNode {
  const all = [...useSignal(parts).values()];
  const sentences = ["show", "update"].map((verb) => {
    const names = new Set(all.filter((part) => part.verb === verb).map(({ what }) => what));
    return names.size === 0 ? "" : ` Can't ${verb} ${list.format(names)}.`;
  });
  return <>{sentences.join("")}</>;
}
