/** Which calls are repeated, and what they report if they fail. */
import { expect, test } from "vitest";

import { readRules, withRetries } from "../../../../src/client/core/servers/retries.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { ManualClock } from "../manual-clock.ts";

const rules = {
  read: readRules,
  repeatable: { kind: "write", repeat: "safe" },
  write: { kind: "write", repeat: "never" },
} as const;

/** Makes a call whose tries fail with these errors in turn. Returns its answer or its error. */
async function endOf(kind: keyof typeof rules, errors: readonly ProglogError[]): Promise<unknown> {
  const clock = new ManualClock();
  const route = { next: () => "a", note: () => undefined, pauseMs: () => 100 };
  const limits = { signal: new AbortController().signal, deadlineMs: clock.now() + 5000 };
  const left = [...errors];
  const end = withRetries({ clock, route, rules: rules[kind] }, limits, async () => {
    const error = left.shift();
    return error === undefined ? Promise.resolve({ code: "the answer" }) : Promise.reject(error);
  }).catch((error: unknown) => error);
  await clock.advance(6000);
  return end;
}

const down = refusal("unavailable");
const broken = refusal("outcome-unknown");
const noLeader = refusal("no-leader");
const taken = refusal("cursor-taken");
/** More refusals than there is time for. */
const always = Array.from({ length: 1000 }, () => noLeader);

test.each([
  ["a read", "is tried again after any passing error", "read", [down, noLeader], "the answer"],
  ["a read", "fails with the last error", "read", [down, ...always], "no-leader"],
  ["a read", "ends with an error that no retry changes", "read", [noLeader, taken], "cursor-taken"],
  ["a change", "is repeated if that is harmless", "repeatable", [broken, noLeader], "the answer"],
  ["a change", "stays unknown", "repeatable", [broken, ...always], "outcome-unknown"],
  ["a change", "that was always refused isn't unknown", "repeatable", always, "no-leader"],
  ["another change", "is tried again after refusals", "write", [noLeader, noLeader], "the answer"],
  ["another change", "is never repeated", "write", [noLeader, broken], "outcome-unknown"],
] as const)("%s %s", async (_what, _does, pace, errors, expected) => {
  expect(await endOf(pace, errors)).toMatchObject({ code: expected });
});

test("a change stays unknown if its repeat is refused for a lasting reason", async () => {
  const end = await endOf("repeatable", [broken, taken]);
  expect(end).toMatchObject({ code: "cursor-taken", outcome: "unknown" });
});

test.each(["read", "write"] as const)(
  "a %s reports a node's answer, not a later silence",
  async (kind) => {
    const end = await endOf(kind, [noLeader, ...always.map(() => down)]);
    expect(end).toMatchObject({ code: "no-leader" });
  },
);

test("the pauses grow for an overloaded node, even if the route keeps them short", async () => {
  const refusals = Array<ProglogError>(20);
  expect(await endOf("read", refusals.fill(noLeader))).toEqual({ code: "the answer" });
  expect(await endOf("read", refusals.fill(refusal("overloaded")))).toMatchObject({
    code: "overloaded",
  });
});
