/** What an idle consumer with a filter asks the nodes. */
import { expect, test, vi } from "vitest";

import { LagCheck } from "../../../../src/client/grpc/consume/lag-check.js";

const { signal } = new AbortController();

test.each([
  ["stands still", [5, 5], "other"],
  ["doesn't answer", [], "other"],
  ["has the record a moment later", [5, 6], undefined],
])("if another node has more, and the loop's own %s", async (_, ends, better) => {
  const ownEnd = vi.fn(async () => Promise.resolve(ends.shift()));
  const ask = { next: 0, signal, ownEnd, holderOf: async () => Promise.resolve("other") };
  const check = new LagCheck();
  const at = async (nowMs: number) => check.betterThan("own", { now: () => nowMs }, ask);
  expect(await at(0)).toBe(better);
  // Other loops share only a good result, and only for a moment.
  expect([await at(100), await at(1000)]).toEqual([better, "other"]);
});

test("loops that fall silent together ask once, and each can stop waiting", async () => {
  const ownEnd = vi.fn(async () => Promise.resolve(5));
  const ask = { next: 0, ownEnd, holderOf: async () => Promise.resolve(undefined) };
  const check = new LagCheck();
  const loops = [signal, signal, AbortSignal.abort()].map(async (own) =>
    check.betterThan("own", { now: () => 0 }, { ...ask, signal: own }).catch(() => "left"),
  );
  expect(await Promise.all(loops)).toEqual([undefined, undefined, "left"]);
  expect(ownEnd).toHaveBeenCalledOnce();
});
