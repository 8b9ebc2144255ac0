/** Which readers the dashboard marks, although only a few records wait for them. */
import { expect, test } from "vitest";

import {
  groupConcerns,
  logRows,
  readerConcerns,
  stuckConsumers,
  watched,
  withLagMs,
} from "../../../src/dashboard/data/concerns.ts";

const behind = [{ tone: "warn", text: "Consumer behind" }];
const cursor = { log: "a", name: "c", id: 1, offset: 0, holder: null, epoch: 0, movedAt: "" };
const old = { lag: 3, lagMs: 28 * 60_000, stalledMs: 28 * 60_000 };

test.each([
  [60_000, 60_000, behind],
  [old.lagMs, 59_000, []],
  [59_000, old.lagMs, []],
])("a record is %i ms old, and its cursor moved %i ms ago: %j", (lagMs, nowMs, concerns) => {
  const reader = { ...cursor, lag: 3, lagMs, movedAt: new Date(0).toISOString() };
  expect(readerConcerns(watched(reader, nowMs), 0)).toEqual(concerns);
});

test("its log needs attention, even if another reader has a larger lag", () => {
  const sizes = { bytes: 0, retentionBytes: 0, retentionMs: 0, rate: 0 };
  const log = { name: "a", id: 1, startOffset: 0, endOffset: 1000, ...sizes };
  const busy = { ...cursor, name: "busy", lag: 50, stalledMs: 10 };
  const [row] = logRows([log], [busy, { ...cursor, ...old }], []);
  expect([row?.slowest?.name, row?.concerns]).toEqual(["c", behind]);
});

test("a group of Kafka's is as far behind as its oldest cursor", () => {
  const group = { name: "g", state: "empty", memberCount: 0, lag: 3, topics: [] } as const;
  const cursors = [old, { lag: 1, lagMs: 5 }].map((one) => ({ ...cursor, ...one, group: "g" }));
  const groups = withLagMs([group, { ...group, name: "h" }], cursors);
  expect(groups.map((one) => groupConcerns(one, new Map()))).toEqual([behind, []]);
});

test.each([
  [[7, 0], 9000, []],
  [[7, 0], 10_000, [7]],
  [[7, 7], 10_000, []],
  [[7, 7], 60_000, [7, 7]],
])("of consumers with the lags %j, after %i ms, %j are stuck", (lags, stalledMs, stuck) => {
  const consumers = lags.map((lag) => ({ holder: "w", shardCount: 128, lag }));
  const group = { lag: 7, lagMs: old.lagMs, stalledMs, consumers };
  expect(stuckConsumers(group).map(({ lag }) => lag)).toEqual(stuck);
  expect(readerConcerns(group, 0)).toEqual(stuck.length > 0 ? behind : []);
});
