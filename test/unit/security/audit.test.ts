/** Which calls belong in the audit trail. */
import { expect, test } from "vitest";

import { isAudited } from "../../../src/security/audit.ts";

test.each([
  [{}, true],
  [{ epoch: 0 }, true],
  [{ from: 0 }, false],
  [{ epoch: 1 }, false],
  [{ from: 0, reset: true }, true],
  [{ epoch: 1, reset: true }, true],
])("a move with %j is in the trail: %s", (terms, isIn) => {
  const move = { type: "put", log: "a", name: "c", offset: 1, ...terms } as const;
  expect(isAudited("changeCursor", move)).toBe(isIn);
});

test.each([
  ["deleteLog", { log: "a" }, true],
  ["deleteLog", { log: "a", dryRun: true }, false],
  ["findLog", { log: "a" }, false],
  ["bucketTask", { index: 0 }, true],
  ["bucketTask", { index: 1 }, false],
  ["changeCursor", { type: "delete", log: "a", name: "c", epoch: 1 }, true],
] as const)("%s with %j is in the trail: %s", (name, request, isIn) => {
  expect(isAudited(name, request as never)).toBe(isIn);
});
