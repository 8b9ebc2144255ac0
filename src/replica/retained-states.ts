/**
 * Keeps this node's state as of certain entries, so that members can compare it at the same entry
 * while they go on applying (ADR-0056). A retained state shares its rows with the tables.
 *
 * Invariant: a state is taken right after its entry, never while a snapshot is being installed.
 */
import type { Clock } from "../common/clock.ts";
import type { Lane, Steps } from "../common/work-budget.ts";
import { digestOf } from "../state-machine/state-digest.ts";
import type { StateDigest } from "../state-machine/state-digest.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";

export interface RetainedStatesParts {
  /** Returns undefined while the state is inconsistent: during an install, or after a failure. */
  readonly machine: () => Pick<StateMachine, "appliedIndex" | "capture"> | undefined;
  readonly clock: Pick<Clock, "now">;
  readonly lane: Lane;
}

interface RetainedState {
  askedMs: number;
  /** Set when the entry is applied, and held until the digest is requested. */
  state?: Checkpoint | undefined;
  digest?: Promise<StateDigest | undefined>;
}

/** Maximum number of kept states. Beyond it, the oldest is dropped, and its comparison restarts. */
const keptMax = 16;
const keptMs = 15_000;

export class RetainedStates {
  readonly #parts: RetainedStatesParts;
  /** The kept states, by the index of their entry. */
  readonly #kept = new Map<number, RetainedState>();

  constructor(parts: RetainedStatesParts) {
    this.#parts = parts;
  }

  /** Keeps the state as of an entry, now or once it's applied. @returns False if it's too late. */
  keep(index: number): boolean {
    const askedMs = this.#parts.clock.now();
    const kept = this.#kept.get(index) ?? { askedMs };
    kept.askedMs = askedMs;
    if ((kept.state ?? kept.digest) !== undefined) return true;
    const { appliedIndex = 0 } = this.#parts.machine() ?? {};
    if (appliedIndex > index) return false;
    const [oldest = 0] = this.#kept.set(index, kept).keys();
    if (this.#kept.size > keptMax) this.#kept.delete(oldest);
    if (appliedIndex === index) this.applied(index);
    return true;
  }

  /** Call this right after each entry. */
  applied(index: number): void {
    const kept = this.#kept.get(index);
    if (kept !== undefined) kept.state = this.#parts.machine()?.capture();
  }

  /** Works out the checksums, in short steps. @returns undefined if the state isn't here. */
  async digestAt(index: number, signal: AbortSignal): Promise<StateDigest | undefined> {
    const kept = this.#kept.get(index);
    if (kept?.state !== undefined) {
      const steps = whileWanted(digestOf(kept.state), () => this.#kept.get(index) === kept);
      kept.digest = this.#parts.lane.run(steps, signal);
      kept.state = undefined;
    }
    return kept?.digest;
  }

  /** Drops the states that nobody asks for any more. */
  expire(): void {
    for (const [index, { askedMs }] of this.#kept) {
      if (this.#parts.clock.now() - askedMs > keptMs) this.#kept.delete(index);
    }
  }
}

/**
 * Stops the steps once nobody wants their result. Otherwise, abandoned work would pile up on a slow
 * node, and delay later comparisons.
 */
function* whileWanted<T>(steps: Steps<T>, isWanted: () => boolean): Steps<T | undefined> {
  while (isWanted()) {
    const step = steps.next();
    if (step.done === true) return step.value;
    yield step.value;
  }
  return undefined;
}
