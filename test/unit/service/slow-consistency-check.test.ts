/** Consistency checks on a node that is very slow to compute its checksums. */
import { expect, test, vi } from "vitest";

import { WorkBudget } from "../../../src/common/work-budget.ts";
import { RetainedStates } from "../../../src/replica/retained-states.ts";
import { collectChecksums } from "../../../src/service/consistency-check/collect-checksums.ts";
import type { ChecksumRoundParts } from "../../../src/service/consistency-check/collect-checksums.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { manualClock } from "../storage/simulated.ts";

const { signal } = new AbortController();

test("a consistency check waits for checksums that take a minute, instead of asking for new ones", async () => {
  const clock = manualClock();
  // An entry is applied every second, so each index is also a time.
  const lastIndex = (): number => clock.now() / 1000;
  const plain = { clusterId: "c", format: 10, isAlarmed: false, isOutvoted: false, logs: {} };
  const ask: ChecksumRoundParts["ask"] = async (members, { index = 0 }) => {
    const tables = lastIndex() >= index + 60 ? { logs: 1 } : {};
    const answer = { ...plain, appliedIndex: lastIndex(), hasPassed: false, tables };
    return Promise.resolve(members.map((member) => ({ ...answer, id: member.id, member })));
  };
  const members = ["a", "b"].map((id) => ({ id, name: id, rpcAddr: "", httpAddr: "" }));
  const onEnd = vi.fn();
  void collectChecksums({ ask, lastIndex, clock, signal }, members).then(onEnd);
  while (onEnd.mock.calls.length === 0) {
    await new Promise(setImmediate);
    clock.advance(1000);
  }
  expect(onEnd.mock.calls).toMatchObject([[{ index: 0, answers: [{ id: "a" }, { id: "b" }] }]]);
});

test("the work on checksums ends when nobody asks for them any more", async () => {
  const clock = manualClock();
  const retired = [{ name: "long".repeat(100_000), index: 1, atMs: 0 }];
  const machine = { appliedIndex: 1, capture: () => ({ ...emptyCheckpoint, retired }) };
  const lane = new WorkBudget(clock).lane("background");
  const states = new RetainedStates({ machine: () => machine, clock, lane });
  states.keep(1);
  const digest = states.digestAt(1, signal);
  clock.advance(60_000);
  states.expire();
  expect(await digest).toBeUndefined();
});
