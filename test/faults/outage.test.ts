import { expect, test } from "vitest";

import { longestOutage } from "./outage.ts";
import { figuresOf } from "./report.ts";

const span = { startMs: 0, endMs: 9_000 };
const noMajority = { startMs: 2_000, endMs: 7_000 };

test.each([
  ["is the whole gap if a majority stays healthy", [1_000, 1_900, 8_500], undefined, 1_900, 8_500],
  ["starts when a majority is back", [1_000, 1_900, 8_500], noMajority, 7_000, 8_500],
  ["ends when the majority is lost", [100, 7_500, 8_500], noMajority, 100, 2_000],
  ["lasts to the end if the cluster doesn't recover", [1_000], noMajority, 7_000, 9_000],
])("an outage %s", (_, ackTimesMs, down, startMs, endMs) => {
  expect(longestOutage(ackTimesMs, { span, noMajority: down })).toEqual({ startMs, endMs });
});

test("the report gives the time without a majority apart from the outage", () => {
  const outage = { startMs: 7_000, endMs: 8_500 };
  expect(figuresOf({ acknowledged: 3, timeline: { outage, noMajority } })).toBe(
    "3 appends acknowledged, longest outage 1.5 s, plus 5.0 s without a majority",
  );
});

test("the report gives no outage if it's unknown when a majority was healthy", () => {
  expect(figuresOf({ acknowledged: 3 })).toBe("3 appends acknowledged");
});
