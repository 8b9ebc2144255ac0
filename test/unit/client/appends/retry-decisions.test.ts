/** What follows a failed try, for the append itself and for the calls that wait for it. */
import { expect, test, vi } from "vitest";

import {
  afterAppends,
  AppendOrder,
  OpenAppends,
} from "../../../../src/client/core/writes/append-order.ts";
import { CallTracker, isUndelivered } from "../../../../src/client/core/appends/call-tracker.ts";
import { Delivery } from "../../../../src/client/core/writes/delivery.ts";
import { UnknownOutcomes } from "../../../../src/client/core/writes/unknown-outcomes.ts";
import { KnownPosition } from "../../../../src/client/core/servers/known-position.ts";
import { Readiness } from "../../../../src/client/core/writes/workload.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { refusal } from "../grpc/fake-cluster.ts";
import { watch } from "../grpc/manual-nodes.ts";
import { ManualClock, turns } from "../manual-clock.ts";

const parts = [
  { expectedOffset: 1 },
  {
    expectedOffset: 5,
    ifUnchanged: [
      { key: "a", lastOffset: 1 },
      { key: "b", lastOffset: 5 },
    ],
  },
];
const endsAt = (actualOffset: number) =>
  refusal("expected-offset-mismatch", { fields: { part: 1, actualOffset } });
const keyAt = (lastOffset: number | null) =>
  refusal("key-changed", { fields: { part: 1, key: "b", lastOffset } });
const tooOld = refusal("sequence-too-old");
const unknown = "outcome-unknown unknown";

test.each<[string, ProglogError, { newestSince?: number; isNamed?: true }?]>([
  [unknown, endsAt(5)],
  ["expected-offset-mismatch not_applied", endsAt(6)],
  ["fence", keyAt(null)],
  ["fence", keyAt(5)],
  ["key-changed not_applied", keyAt(6)],
  ["renumber", tooOld, { newestSince: 7 }],
  [unknown, tooOld, { newestSince: 8 }],
  [unknown, tooOld, { newestSince: 6 }],
  ["sequence-too-old unknown", tooOld],
  ["sequence-too-old unknown", tooOld, { newestSince: 7, isNamed: true }],
  [unknown, refusal("sequence-too-old", { fields: { position: 9 } }), { newestSince: 7 }],
  [unknown, refusal("record-too-large")],
  ["write-concern-timeout applied", refusal("write-concern-timeout")],
  ...(["cursor-taken", "unknown-cursor", "job-finished", "lease-lost"] as const).map(
    (code): [string, ProglogError] => [`${code} unknown`, refusal(code)],
  ),
])("after a lost try, refusal %# gives %s", (expected, error, { isNamed, newestSince } = {}) => {
  const delivery = new Delivery({
    named: isNamed && { names: ["a"], outcomes: new UnknownOutcomes() },
    parts,
  });
  delivery.begin(7);
  delivery.ended("unknown");
  delivery.begin(8);
  const verdict = delivery.failed(error, newestSince);
  expect(typeof verdict === "string" ? verdict : `${verdict.code} ${verdict.outcome}`).toBe(
    expected,
  );
  expect([delivery.mayBeApplied, delivery.maySplit(error)]).toEqual([
    expected !== "renumber",
    false,
  ]);
});

test("a client remembers the first `since` of its newest 225 000 unknown outcomes at least", () => {
  const outcomes = new UnknownOutcomes();
  for (let nth = 0; nth <= 250_000; nth += 1) outcomes.remember([`${nth}`], nth);
  outcomes.remember(["25000"], 999_999);
  expect([outcomes.sinceOf(["0"]), outcomes.sinceOf(["30000", "25000"])]).toEqual([
    undefined,
    25_000,
  ]);
});

test("a failure before the first try leaves no doubt", () => {
  const delivery = new Delivery({ parts });
  expect([delivery.failed(refusal("outcome-unknown")), delivery.mayBeApplied]).toEqual([
    "retry",
    false,
  ]);
});

test.each([
  refusal("disk-full"),
  refusal("outcome-unknown"),
  refusal("unavailable", { retryable: false }),
])("$code fails all later gates", async (loss) => {
  const open = new OpenAppends();
  const calls = [0, 1, 2].map(() => ({
    group: open.enter(),
    gate: watch(open.gate()?.opened ?? turns()),
  }));
  for (const [nth, { group }] of calls.toReversed().entries())
    open.leave(group, nth === 1 ? loss : undefined);
  await turns();
  expect(calls.map(({ gate }) => gate.end)).toMatchObject([
    undefined,
    { cause: loss },
    { cause: loss },
  ]);
  expect([isUndelivered(loss), open.gate()]).toEqual([true, undefined]);
});

test("a step waits for the appends of every kind", async () => {
  const { all, plain, moving } = new AppendOrder();
  const entered = [plain, moving, moving].map((open) => ({ open, group: open.enter() }));
  const step = watch(afterAppends(Promise.resolve({} as never), all));
  for (const { open, group } of entered) {
    expect(step.end).toBe("open");
    open.leave(group, undefined);
    await turns();
  }
  expect(step.end).toEqual({});
});

test("a position outlasts servers that don't tell theirs, and is asked for again", async () => {
  const [clock, ask] = [new ManualClock(), vi.fn().mockRejectedValue(refusal("unavailable"))];
  const position = new KnownPosition({
    clock,
    ask,
    servers: () => ["a", "b"],
    clusterId: () => "c",
  });
  position.hear("c", 7);
  for (const askedCount of [2, 4]) {
    await clock.advance(2001);
    position.hear("c", undefined);
    expect(position.isStale).toBe(true);
    await Promise.all([position.renew(), position.renew()]);
    expect([position.value, position.isStale, ask.mock.calls.length]).toEqual([
      7,
      false,
      askedCount,
    ]);
  }
});

test("equal calls on both sides of a gate are counted apart", () => {
  const order = new AppendOrder();
  const lane = new CallTracker({ role: "ordered", order, readiness: new Readiness() });
  const enter = () =>
    lane.enter(
      { isAlone: false, fitsSeries: false, options: {}, move: undefined },
      { share: 1, amount: 1 },
    );
  const [first, gate, second] = [enter(), order.plain.gate(), enter()];
  lane.leave(second, undefined);
  expect(gate?.isOpen).toBe(false);
  lane.leave(first, undefined);
  expect([gate?.isOpen, lane.readiness.workloads.size]).toEqual([true, 0]);
});
