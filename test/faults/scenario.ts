/** The types that real and simulated scenarios share. */
import type { Breach, Guarantee } from "./guarantees.js";

export interface Named {
  /** No name is a part of another, so `--only NAME` selects one scenario. */
  readonly name: string;
  readonly title: string;
}

export interface Result {
  /** What was done, as a sentence without its full stop. */
  readonly done: string;
  readonly acknowledged: number;
  /** The longest time without an acknowledged append. */
  readonly outageMs: number;
  readonly checked: readonly Guarantee[];
  /** At most one for each guarantee. Empty if the scenario passed. */
  readonly breaches: readonly Breach[];
  /** Where to find out more about a failure. */
  readonly hint?: string | undefined;
}
