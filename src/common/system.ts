/**
 * The clock and the source of randomness of Node.js. Entry points import them and pass them on, so
 * that tests and the simulator can replace them everywhere else.
 */
import { randomUUID } from "node:crypto";
import { uptime } from "node:os";
import { performance } from "node:perf_hooks";
import { nextTick } from "node:process";
import { clearTimeout as clearReal, setImmediate, setTimeout as setReal } from "node:timers";

import type { Clock, EventLoop } from "./clock.ts";
import type { Random } from "./random.ts";
import { WorkBudget } from "./work-budget.ts";

export const systemClock: Clock = {
  now: () => performance.now(),
  wallNow: () => Date.now(),
  activeMs: systemActiveMs,
  uptimeMs() {
    try {
      return uptime() * 1000;
    } catch {
      // Some sandboxes hide it. A sleep then looks like any other jump of the wall clock.
      return undefined;
    }
  },
  setTimer(delayMs, fire) {
    const timer = setTimeout(fire, delayMs);
    timer.unref();
    return {
      cancel: () => {
        clearTimeout(timer);
      },
    };
  },
  defer(run) {
    void currentTurn().ended.then(run);
  },
};

interface Turn {
  /** Resolves after the turn's I/O, for the messages that have arrived in it. */
  readonly arrived: Promise<void>;
  /** Resolves once these have come as far as they can, for the deferred steps. */
  readonly ended: Promise<void>;
}

let turn: Turn | undefined;

/**
 * Node.js runs all promise callbacks after each immediate or chunk, so it would take one call
 * through all its layers before the next. With one immediate for all, the calls take each step
 * together, while that step's code and data are in the processor's caches (ADR-0083).
 */
export function currentTurn(): Turn {
  return (turn ??= {
    arrived: new Promise((resolve) => setImmediate(resolve)),
    ended: new Promise((resolve) => setImmediate(() => resolve((turn = undefined)))),
  });
}

/** All nodes and gateways of a process share its event loop. */
export const systemBudget = /* @__PURE__ */ new WorkBudget(systemClock);

/** The total time in which the event loop didn't wait for events, in milliseconds. */
export function systemActiveMs(): number {
  return performance.eventLoopUtilization().active;
}

/** A test may replace these functions later with fake timers. */
const real = { nextTick, setTimeout: setReal, clearTimeout: clearReal };
const resolved = Promise.resolve();

/** Calls `run` when the queue of promise callbacks is empty. */
function afterPromises(run: () => void): void {
  void resolved.then(() => real.nextTick(run));
}

export const systemEventLoop: EventLoop = {
  nextTurn: (run) => systemClock.defer(run),
  // The first round lets the callbacks of `process.nextTick` run, with their promises.
  thisTurn: (run) => afterPromises(() => afterPromises(run)),
  setTimer(delayMs, fire) {
    const timer = real.setTimeout(fire, delayMs);
    return { cancel: () => real.clearTimeout(timer) };
  },
};

export const systemRandom: Random = {
  next: () => Math.random(),
  uuid: () => randomUUID(),
};
