/** The leader knows which keys are in flight, without reading a large append in one turn. */
import { expect, test, vi } from "vitest";

import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { InFlightKeys } from "../../../../src/service/keys/in-flight-keys.ts";

function recordsOf(from: number, count: number): Buffer {
  const value = Buffer.alloc(0);
  return encodeRecords(Array.from({ length: count }, (_, at) => ({ key: `${from + at}`, value })));
}

test.each([
  ["one large append", 1, 40_000],
  ["many small appends", 400, 100],
])("the keys of %s are read in steps, once a condition needs them", async (_, appends, count) => {
  const lane = new WorkBudget(systemClock).lane("reads");
  const take = vi.spyOn(lane, "take");
  const keys = new InFlightKeys(lane);
  const settles = Array.from({ length: appends }, (__, at) =>
    keys.add(1, recordsOf(at * count, count)),
  );
  expect(take).not.toHaveBeenCalled();
  expect(keys.blockerOf(2, ["39999"])).toBeUndefined();
  const reading = keys.blockerOf(1, ["other"]);
  expect(reading).toBeInstanceOf(Promise);
  await reading;
  expect(take.mock.calls.length).toBeGreaterThanOrEqual(10);
  expect(keys.blockerOf(1, ["other"])).toBeUndefined();

  const listener = vi.fn();
  for (const key of ["0", "39999"]) {
    const blocker = keys.blockerOf(1, ["other", key]);
    if (typeof blocker === "function") blocker(() => void listener(key));
  }
  for (const settle of settles) settle();
  expect(listener.mock.calls).toEqual([["0"], ["39999"]]);
  expect(keys.blockerOf(1, ["0", "39999"])).toBeUndefined();
});
