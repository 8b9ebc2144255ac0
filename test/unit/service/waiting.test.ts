/** However a wait ends, it leaves no listener and no timer behind. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { waitForCall } from "../../../src/service/waiting.ts";
import { manualClock } from "../storage/simulated.ts";

test.each(["done", "timeout", "aborted"] as const)(
  "a wait that is %s leaves nothing",
  async (end) => {
    const clock = manualClock();
    const stop = new AbortController();
    const listeners = new Set<() => void>();
    const subscribe = (listener: () => void): (() => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    };
    const { signal } = stop;
    const waiting = waitForCall(clock, subscribe, { timeoutMs: 100, signal });
    expect([listeners.size, getEventListeners(signal, "abort").length]).toEqual([1, 1]);
    if (end === "done") for (const listener of listeners) listener();
    if (end === "timeout") clock.advance(100);
    if (end === "aborted") stop.abort();
    expect(await waiting).toBe(end);
    expect([listeners.size, getEventListeners(signal, "abort").length]).toEqual([0, 0]);
  },
);

test("a caller that has already gone waits for nothing", async () => {
  const clock = manualClock();
  const signal = AbortSignal.abort();
  const subscribe = (): never => {
    throw new Error("nobody listens");
  };
  expect(await waitForCall(clock, subscribe, { timeoutMs: 100, signal })).toBe("aborted");
  expect(clock.pendingCount).toBe(0);
});
