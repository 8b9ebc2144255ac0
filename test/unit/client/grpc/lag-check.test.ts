/** What a silent loop with a filter asks the nodes. */
import { expect, test, vi } from "vitest";

import { LagCheck } from "../../../../src/client/grpc/consume/lag-check.js";

test.each([
  ["stands still", [5, 5], "other"],
  ["doesn't answer", [], "other"],
  ["has the record a moment later", [5, 6], undefined],
])("if another node has more, and the loop's own %s", async (_, ends, better) => {
  const ownEnd = vi.fn(async () => Promise.resolve(ends.shift()));
  const ask = { next: 0, ownEnd, holderOf: async () => Promise.resolve("other") };
  const check = new LagCheck();
  const at = async (nowMs: number) => check.betterThan("own", { now: () => nowMs }, ask);
  expect(await at(0)).toBe(better);
  // Other loops share only a good result, and only for a moment.
  expect([await at(100), await at(1000)]).toEqual([better, "other"]);
});
