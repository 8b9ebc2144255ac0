/** What an idle consumer with a filter asks the nodes. */
import { expect, test, vi } from "vitest";

import { LagCheck } from "../../../../src/client/core/consumers/lag-check.ts";

const { signal } = new AbortController();

test.each([
  ["stands still", [5, 5], "other"],
  ["doesn't answer", [], "other"],
  ["has the record a moment later", [5, 6], undefined],
])("if another node has more, and the loop's own %s", async (_, ends, better) => {
  const ownEnd = vi.fn(async () => Promise.resolve(ends.shift()));
  const ask = { next: 0, signal, holderOf: async () => Promise.resolve("other") };
  const clock = { nowMs: 0, now: () => clock.nowMs };
  const check = new LagCheck(clock, ownEnd);
  const at = async (nowMs: number) => {
    clock.nowMs = nowMs;
    return check.betterThan("own", ask);
  };
  expect(await at(0)).toBe(better);
  // Other loops share only a good result, and only for a moment.
  expect([await at(100), await at(1000)]).toEqual([better, "other"]);
});

test("loops that fall silent together ask once, and each can stop waiting", async () => {
  const ownEnd = vi.fn(async () => Promise.resolve(5));
  const ask = { next: 0, holderOf: async () => Promise.resolve(undefined) };
  const check = new LagCheck({ now: () => 0 }, ownEnd);
  const loops = [signal, signal, AbortSignal.abort()].map(async (own) =>
    check.betterThan("own", { ...ask, signal: own }).catch(() => "left"),
  );
  expect(await Promise.all(loops)).toEqual([undefined, undefined, "left"]);
  expect(ownEnd).toHaveBeenCalledOnce();
});
