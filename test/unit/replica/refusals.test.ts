/** What a refusal tells a client: the code, what became of the request, and whether to retry. */
import { expect, test } from "vitest";

import type { Refusal } from "../../../src/raft/index.ts";
import { cursorError, refusalError } from "../../../src/replica/refusals.ts";

test("each refusal by the core says whether the same request can succeed later", () => {
  const expected: Record<Refusal, string> = {
    "not-leader": "no-leader not_applied retry",
    transferring: "no-leader not_applied retry",
    "leadership-lost": "no-leader not_applied retry",
    overloaded: "overloaded not_applied retry",
    "change-pending": "unsafe-change not_applied retry",
    "no-commit-in-term": "unsafe-change not_applied retry",
    "address-taken": "unsafe-change not_applied retry",
    "no-live-quorum": "unsafe-change not_applied retry",
    lagging: "unsafe-change not_applied retry",
    "transfer-aborted": "unsafe-change not_applied retry",
    "already-member": "unsafe-change not_applied final",
    "already-voter": "unsafe-change not_applied final",
    "not-voter": "unsafe-change not_applied final",
    "no-other-voter": "unsafe-change not_applied final",
    "no-voter-left": "unsafe-change not_applied final",
    "is-leader": "unsafe-change not_applied final",
    superseded: "unsafe-change not_applied final",
    "unknown-member": "unknown-member not_applied final",
    "transfer-unconfirmed": "outcome-unknown unknown final",
  };
  for (const [reason, text] of Object.entries(expected)) {
    const { code, outcome, retryable } = refusalError(reason as Refusal);
    expect(`${code} ${String(outcome)} ${retryable ? "retry" : "final"}`, reason).toBe(text);
  }
});

test("the refusal of a change of a cursor says where the cursor is, and who holds it", () => {
  const row = { cursor: 1, log: 0, name: "till", offset: 7, epoch: 2, holder: "ann", movedMs: 0 };
  expect([
    cursorError({ row: undefined, fault: "unknown" }),
    cursorError({ row, fault: "taken" }),
    cursorError({ row, fault: "beyond-end" }),
    cursorError({ row: undefined, fault: "beyond-end" }),
    cursorError({ row }),
  ]).toMatchObject([
    { code: "unknown-cursor" },
    { code: "cursor-taken", fields: { holder: "ann", offset: 7 } },
    { code: "invalid-request" },
    { code: "invalid-request" },
    { code: "cursor-moved", fields: { offset: 7 } },
  ]);
});
