/**
 * The clock and the source of randomness of Node.js. Entry points import them and pass them on, so
 * that tests and the simulator can replace them everywhere else.
 */
import { randomUUID } from "node:crypto";
import { uptime } from "node:os";
import { performance } from "node:perf_hooks";
import { nextTick } from "node:process";
import { clearTimeout as clearReal, setTimeout as setReal } from "node:timers";

import type { Clock, EventLoop } from "./clock.ts";
import type { Random } from "./random.ts";
import { currentTurn } from "./turn.ts";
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
