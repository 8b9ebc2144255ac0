/**
 * The dependencies and functions that a leader's bucket tasks share for one term. All tasks propose
 * through `change`, so that a decision from one term is never proposed in another.
 */
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Replica } from "../../replica/replica.ts";
import type { BucketChange } from "../../state-machine/bucket/table.ts";
import type { BucketState } from "../../storage/checkpoint/checkpoint.ts";
import type { BucketClient } from "./bucket-client.ts";
import type { BucketLimits } from "./limits.ts";
import type { Notes } from "./notes.ts";

export interface TermParts {
  readonly replica: Replica;
  readonly access: BucketClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits: BucketLimits;
  readonly term: number;
  /** Aborts when the term ends, or the node stops. */
  readonly signal: AbortSignal;
  readonly notes: Notes;
  /** For each range, when its reads began to time out or be throttled (verify-object.ts). */
  readonly stalls: Map<string, number>;
  /** This node's `--backup-keep-ms`. */
  readonly ownKeepMs: number;
}

/**
 * Proposes a change in this term. When this resolves, the node still leads, so its state is that of
 * the committed entries.
 *
 * @returns False if the change has no effect.
 * @throws ProglogError; the signal's reason.
 */
export async function change(
  { replica, signal }: Pick<TermParts, "replica" | "signal">,
  wanted: BucketChange,
): Promise<boolean> {
  signal.throwIfAborted();
  const hasEffect = await replica.change("bucket", wanted, "names" in wanted ? Infinity : 1);
  signal.throwIfAborted();
  return hasEffect;
}

export function stateOf({ replica }: TermParts): BucketState {
  return present(replica.state.bucket.state, "a leader records the bucket before it uses it");
}

/** How far back a restore can go. 0 keeps no backup. */
export function keepMsOf({ notes, ownKeepMs }: TermParts): number {
  return notes.now.keepMs ?? ownKeepMs;
}

/** Yields to the event loop if the work budget of this turn is used up. */
export async function pause({ replica }: TermParts, work: number): Promise<void> {
  await replica.budget.lane("bucket").take(work);
}
