/**
 * Decides when a node must turn Kafka's clients away.
 *
 * Clients keep asking the broker that they are connected to, for as long as it answers. So a node
 * that is cut off, removed or far behind must look like a broker that is down. An ordinary election
 * must not count, and a leader is unavailable only if it's outvoted.
 */
import type { Clock } from "../common/clock.ts";

export interface UnavailabilitySources {
  /** True if this node leads, or knows its leader and keeps up with it. */
  readonly isInTouch: () => boolean;
  /** True if this node has stopped serving. Even its list of topics may be wrong. */
  readonly isOutvoted: () => boolean;
  readonly electionTimeoutMs: number;
}

const graceMsMin = 2000;
/** An election whose first round fails takes up to this many timeouts more. */
const graceTimeouts = 2;

export class Unavailability {
  readonly #sources: UnavailabilitySources;
  readonly #clock: Clock;
  /** When the node was first seen to be out of touch. */
  #sinceMs: number | undefined;

  constructor(sources: UnavailabilitySources, clock: Clock) {
    this.#sources = sources;
    this.#clock = clock;
  }

  /** True if the node is outvoted, or has been out of touch for too long. Call this regularly. */
  check(): boolean {
    const { isInTouch, isOutvoted, electionTimeoutMs } = this.#sources;
    if (isOutvoted()) return true;
    const nowMs = this.#clock.now();
    this.#sinceMs = isInTouch() ? undefined : (this.#sinceMs ?? nowMs);
    const graceMs = Math.max(graceMsMin, graceTimeouts * electionTimeoutMs);
    return nowMs - (this.#sinceMs ?? nowMs) >= graceMs;
  }
}
