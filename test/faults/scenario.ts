/** The types that real and simulated scenarios share. */
import type { Span } from "../e2e/core/soak/summary.ts";
import type { Breach, Guarantee } from "./guarantees.ts";

export interface Named {
  /** No name is a part of another, so `--only NAME` selects one scenario. */
  readonly name: string;
  readonly title: string;
}

export interface Result {
  /** What was done, as a sentence without its full stop. */
  readonly done: string;
  readonly acknowledged: number;
  /** Only real nodes have one, because the simulator doesn't record when a majority is healthy. */
  readonly timeline?: { readonly outage: Span; readonly noMajority: Span | undefined };
  /** What it checked beyond `alwaysChecked`. */
  readonly alsoChecked?: readonly Guarantee[] | undefined;
  /** At most one for each guarantee. Empty if the scenario passed. */
  readonly breaches: readonly Breach[];
  /** Where to find out more about a failure. */
  readonly hint?: string | undefined;
}
