/**
 * An append with a condition or a late answer is sent alone, so that it doesn't affect other
 * appends.
 */
import { expect, test } from "vitest";

import { canJoin } from "../../../src/common/api/append-batching.ts";

test("plain appends for the same log with the same timeout may be sent together", () => {
  expect(canJoin({}, {})).toBe(true);
  expect(canJoin({ log: 1, timeoutMs: 5 }, { log: 1, timeoutMs: 5 })).toBe(true);
  expect(canJoin({ log: 1 }, { log: 2 })).toBe(false);
  expect(canJoin({ timeoutMs: 5 }, {})).toBe(false);
});

test.each([
  { expectedOffset: 0 },
  { producer: { id: "p/a", sequence: 1 } },
  { writeConcern: 2 },
  { cursor: { log: "a", name: "b", from: 0, to: 1 } },
])("an append with %o is sent alone", (terms) => {
  expect(canJoin(terms, {})).toBe(false);
  expect(canJoin({}, terms)).toBe(false);
});
