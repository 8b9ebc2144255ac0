/** A record's own time counts if it has one, and otherwise the time of its batch. */
import { expect, test } from "vitest";

import { encodeRecords, recordAttributes } from "../../../src/common/record.ts";
import { latestTimeOf } from "../../../src/storage/record-time.ts";

test.each([
  [[], -Infinity],
  [[null], 50],
  [[7, 9, 8], 9],
  [[7, null], 50],
  [[60, null], 60],
])("the latest of the times %j is %d", (times, expected) => {
  const records = encodeRecords(
    times.map((ms) =>
      ms === null
        ? { value: Buffer.alloc(0) }
        : { value: Buffer.alloc(8).fill(ms, 7), attributes: recordAttributes.hasTime },
    ),
  );
  expect(latestTimeOf({ offset: 0, count: times.length, timestampMs: 50, records })).toBe(expected);
});
