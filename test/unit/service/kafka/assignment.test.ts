/** Reading the assignments that Kafka's clients have written. */
import { expect, test } from "vitest";

import { assignedIn } from "../../../../src/service/kafka/assignment.ts";

const first = "000161" + "00000002" + "0000000300000001";
const bytes = Buffer.from(`0001` + `00000002${first}000162` + "00000000" + "ffffffff", "hex");

test("reads topics with their partitions, and ignores what follows", () => {
  expect([...assignedIn(bytes)]).toEqual([
    ["a", [3, 1]],
    ["b", []],
  ]);
});

test("stops where the bytes end early, or a count is too large", () => {
  for (let length = 0; length < 28; length += 1) {
    expect([...assignedIn(bytes.subarray(0, length))]).toHaveLength(length < 21 ? 0 : 1);
  }
  expect([...assignedIn(Buffer.from("00007fffffff000161ffffffff00", "hex"))]).toEqual([]);
});
