/**
 * Decides when the frequent operations to one node share a stream (ADR-0083). A stream costs as
 * much as a call, so only a caller whose calls succeed and follow each other closely gets one.
 */
import type { Clock } from "../common/clock.js";
import { streamIdleMs } from "./call-stream.js";
import type { CallStream } from "./call-stream.js";

export interface SharedCallsParts {
  readonly clock: Clock;
  readonly open: () => CallStream;
  /** The cluster that a new stream names. */
  readonly clusterId: () => string | null;
}

/** How many calls must follow each other closely. */
const closeCountMin = 3;
/** The pause after a stream wasn't accepted, as by a node of an older release. */
const againMs = 10_000;

export class SharedCalls {
  readonly #parts: SharedCallsParts;
  #stream: CallStream | undefined;
  #clusterId: string | null = null;
  #answeredMs = -Infinity;
  #closeCount = 0;

  constructor(parts: SharedCallsParts) {
    this.#parts = parts;
  }

  /**
   * Returns the stream for a call, or undefined if it should be a unary one.
   *
   * @param isPatient True if the call may wait on purpose. It then waits for a new stream too, and
   *   keeps it open. So an idle worker has a stream when it gets a job.
   */
  find(isPatient: boolean): CallStream | undefined {
    const { clock, open, clusterId } = this.#parts;
    const nowMs = clock.now();
    this.#closeCount = nowMs - this.#answeredMs < streamIdleMs ? this.#closeCount + 1 : 1;
    if (this.#clusterId !== clusterId()) this.#stream?.retire();
    if (this.#stream?.isSpent !== false) {
      const isPaused =
        this.#stream?.wasAccepted === false && nowMs - this.#stream.openedMs < againMs;
      if (this.#closeCount < closeCountMin || isPaused) return undefined;
      this.#stream = open();
      this.#clusterId = clusterId();
    }
    return this.#stream.wasAccepted || isPatient ? this.#stream : undefined;
  }

  /** Notes that a call has succeeded. */
  answered(): void {
    this.#answeredMs = this.#parts.clock.now();
  }
}
