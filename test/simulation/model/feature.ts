/**
 * What a feature gives to the model: things that programs do with it, and checks of its promises.
 * Each feature is one file, and is listed in model.ts.
 */
import type { World } from "../world.ts";
import type { Call } from "./call.ts";
import type { Handle } from "./handle.ts";
import type { Ledger, TrueLog } from "./ledger.ts";
import type { Moves } from "./moves.ts";
import type { Program } from "./program.ts";
import type { Settings } from "./settings.ts";
import type { Writes } from "./writes.ts";

/** What all features of a run share. */
export interface Scene {
  readonly world: World;
  readonly ledger: Ledger;
  /** Every append goes through here, so that it is checked. */
  readonly writes: Writes;
  /** Every call that may change a cursor is noted here. */
  readonly moves: Moves;
  /** Every call that may delete a log is noted here. */
  readonly deletions: { readonly name: string; readonly call: Call }[];
  /** The calls of `createLog`. To Kafka's clients, such a log is a topic with one partition. */
  readonly creations: { readonly name: string; readonly call: Call }[];
  readonly erasures: {
    /** Every call of `erase` is noted here. */
    readonly calls: {
      readonly handle: Handle;
      readonly key: string;
      readonly isPrefix?: true;
      readonly call: Call;
    }[];
    /** Makes such a call. Only seeds with the feature `removal` have this. */
    erase?: (program: Program, handle: Handle, key: string) => Promise<void>;
  };
  /** Every call that may change the settings of a log is noted here. */
  readonly logSettings: Settings<TrueLog>;
  /** For the summary of the run. */
  readonly tally: { reads: number };
}

export interface Action {
  /** How often programs choose this action, compared with others. Each seed varies that. */
  readonly weight: number;
  /** True for a loop. Loops cost steps for each record, so a program runs one of each kind. */
  readonly isLong?: boolean;
  /** True if no seed may leave the action out. */
  readonly isEssential?: boolean;
  /** Makes calls, and checks their answers. It must end soon after the program is stopped. */
  readonly run: (program: Program) => Promise<unknown>;
}

export interface Feature {
  readonly actions: Readonly<Record<string, Action>>;
  /** Runs once, when the first program starts. */
  readonly prepare?: (program: Program) => Promise<unknown>;
  /** Runs once, beside the actions. It must end when the program is stopped. */
  readonly accompany?: (program: Program) => Promise<void>;
  /** Makes calls that a healthy quorum must serve. It is repeated until it resolves to true. */
  readonly probe?: (program: Program) => Promise<boolean>;
  /** Like `probe`, for what needs all members. It resolves to what is still missing. */
  readonly finish?: (program: Program) => Promise<string | undefined>;
  /** Starts to watch the code under test. Returns a function that ends the watch. */
  readonly watch?: () => () => void;
  /** Checks the whole history at the end of the run. */
  readonly judge?: () => void;
}
