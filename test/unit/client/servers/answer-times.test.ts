/** A server that still answers, but slowly, gets longer tries instead of more of them. */
import { expect, test, vi } from "vitest";

import { readRules, withRetries } from "../../../../src/client/core/servers/retries.ts";
import { Health } from "../../../../src/client/core/servers/health.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { ManualClock } from "../manual-clock.ts";

function start() {
  const clock = new ManualClock();
  const note = vi.fn();
  const route = { health: new Health(clock), next: () => "a", note, pauseMs: () => 0 };
  /** @returns The timeouts of the call's tries. */
  const call = async (latencyMs: number, timeoutMs = 10_000): Promise<number[]> => {
    const tries: number[] = [];
    const limits = { signal: new AbortController().signal, deadlineMs: clock.now() + timeoutMs };
    withRetries({ clock, route, rules: readRules }, limits, async (_, one) => {
      tries.push(one.timeoutMs);
      await sleep(clock, Math.min(latencyMs, one.timeoutMs));
      if (latencyMs > one.timeoutMs) throw new ProglogError("unavailable", "Late.");
    }).catch(() => undefined);
    await clock.advance(Math.min(timeoutMs, latencyMs + 1));
    return tries;
  };
  return { clock, note, call, answers: route.health };
}

test("a try lasts longer after a slow answer, but leaves half of the time", async () => {
  const { clock, call } = start();
  expect([await call(400), await call(2000), await call(10)]).toEqual([[1000], [3200], [5000]]);
  await clock.advance(3000);
  expect(await call(10)).toEqual([1000]);
});

test.each([
  [10, 1],
  [400, 0],
])("after an answer in %i ms, a timeout counts as %i failures of the server", async (ms, count) => {
  const { note, call } = start();
  await call(ms);
  await call(Infinity, 500);
  expect(note.mock.calls.filter(([, error]) => error !== undefined)).toHaveLength(count);
});

test("a try lasts longer only at the server that has said that it's busy, and not for ever", async () => {
  const { clock, call, answers } = start();
  answers.noteBusy("b");
  expect(await call(10)).toEqual([1000]);
  answers.noteBusy("a");
  expect(await call(10)).toEqual([5000]);
  await clock.advance(6000);
  expect(await call(10)).toEqual([1000]);
});
