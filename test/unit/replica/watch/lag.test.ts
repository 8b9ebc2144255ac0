/** A follower's lag: what its leader has committed, compared to what is applied here. */
import { expect, test } from "vitest";

import type { Message } from "../../../../src/raft/index.ts";
import { Lag } from "../../../../src/replica/watch/lag.ts";
import { manualClock } from "../../storage/simulated.ts";

function heartbeat(commitIndex: number): Message {
  const common = { from: "a", to: "b", term: 1, round: 0, prevIndex: 0, prevTerm: 0 } as const;
  return { type: "appendRequest", ...common, entries: [], commitIndex };
}

const leadership = { hasLeader: () => true, electionMs: 1000 };

test("counts what the leader has committed, not what has arrived", () => {
  const clock = manualClock();
  let appliedIndex = 100;
  const lag = new Lag(clock, () => appliedIndex, leadership);
  lag.hear(heartbeat(150));
  expect(lag).toMatchObject({ entries: 50, ms: Infinity });
  appliedIndex = 149;
  expect(lag).toMatchObject({ entries: 1, ms: Infinity });
  appliedIndex = 150;
  expect(lag).toMatchObject({ entries: 0, ms: 0 });
});

test("is the age of the newest state that is fully applied, while more keeps coming", () => {
  const clock = manualClock();
  let appliedIndex = 10;
  const lag = new Lag(clock, () => appliedIndex, leadership);
  for (let committed = 10; committed < 100; committed += 10) {
    lag.hear(heartbeat(committed));
    clock.advance(100);
    appliedIndex = committed - 5;
  }
  expect(lag.entries).toBe(5);
  expect(lag.ms).toBeLessThanOrEqual(300);
  clock.advance(10_000);
  lag.hear(heartbeat(1000));
  expect(lag.ms).toBeGreaterThan(10_000);
});

test("is also known from an offer of a snapshot", () => {
  const lag = new Lag(manualClock(), () => 1, leadership);
  const common = { from: "a", to: "b", term: 1, round: 0, snapshotTerm: 1 } as const;
  lag.hear({ type: "snapshotOffer", ...common, index: 500 });
  expect(lag).toMatchObject({ entries: 499, ms: Infinity });
});

test("doesn't fall while the follower stays the same time behind", () => {
  const clock = manualClock();
  let appliedIndex = 0;
  const lag = new Lag(clock, () => appliedIndex, leadership);
  for (let second = 1; second <= 30; second += 1) {
    lag.hear(heartbeat(second));
    appliedIndex = Math.max(0, second - 10);
    clock.advance(1000);
  }
  expect(lag.ms).toBeGreaterThan(9000);
  expect(lag.ms).toBeLessThan(30_000);
});

test("is known as soon as the first state is applied, without another message", () => {
  const clock = manualClock();
  let appliedIndex = 0;
  const lag = new Lag(clock, () => appliedIndex, leadership);
  lag.hear(heartbeat(10));
  clock.advance(100);
  lag.hear(heartbeat(20));
  appliedIndex = 10;
  expect(lag).toMatchObject({ entries: 10, ms: 100 });
});

test("isn't lowered by a new leader that doesn't know yet how far the log is committed", () => {
  const lag = new Lag(manualClock(), () => 120, leadership);
  lag.hear(heartbeat(150));
  lag.hear(heartbeat(120));
  expect(lag.entries).toBe(30);
});

test("is 0 on a node that has applied more than a leader has reported", () => {
  const lag = new Lag(manualClock(), () => 120, leadership);
  expect(lag).toMatchObject({ entries: 0, ms: 0 });
  lag.hear(heartbeat(100));
  expect(lag).toMatchObject({ entries: 0, ms: 0 });
});
