import { expect, test, vi } from "vitest";

import { BusySignal } from "../../../src/common/busy-signal.ts";

function start() {
  const times = { nowMs: 0, activeMs: 0 };
  const signal = new BusySignal({ now: () => times.nowMs, activeMs: () => times.activeMs });
  signal.marks();
  const marksAfter = (ms: number, activeShare: number): boolean => {
    times.nowMs += ms;
    times.activeMs += activeShare * ms;
    return signal.marks();
  };
  return { signal, marksAfter };
}

test("a server passes a node's mark on, but only for a moment", () => {
  const { signal, marksAfter } = start();
  expect(marksAfter(1000, 0)).toBe(false);
  signal.hear();
  expect([marksAfter(50, 0), marksAfter(500, 0)]).toEqual([true, false]);
});

test("a busy server warns again before clients forget it, and an idle one never does", () => {
  const { signal, marksAfter } = start();
  const warn = vi.fn();
  const stop = signal.onWarning(warn);
  const run = (seconds: number, activeShare: number) => {
    for (let nth = 0; nth < 2 * seconds; nth += 1) marksAfter(500, activeShare);
    return warn.mock.calls.length;
  };
  expect([run(10, 0.5), run(1, 1), run(4, 1)]).toEqual([0, 1, 2]);
  stop();
  expect(run(10, 1)).toBe(2);
});
