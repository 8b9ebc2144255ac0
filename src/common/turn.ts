/**
 * The end of the real event loop's current turn, for the real clock and for real sockets.
 *
 * Node.js runs all promise callbacks after each immediate or chunk, so it would take one call
 * through all its layers before the next. With one immediate for all, the calls take each step
 * together, while that step's code and data are in the processor's caches (ADR-0083).
 */
import timers from "node:timers";

/** Fake timers may replace it later. A turn that never ended would stop every client and node. */
const { setImmediate } = timers;

interface Turn {
  /** Resolves after the turn's I/O, for the messages that have arrived in it. */
  readonly arrived: Promise<void>;
  /** Resolves once these have come as far as they can, for the deferred steps. */
  readonly ended: Promise<void>;
}

let turn: Turn | undefined;

export function currentTurn(): Turn {
  return (turn ??= {
    arrived: new Promise((resolve) => setImmediate(resolve)),
    ended: new Promise((resolve) => setImmediate(() => resolve((turn = undefined)))),
  });
}
