/** Which readers the dashboard marks, although only a few records wait for them. */
import { expect, test } from "vitest";

import {
  cursorConcerns,
  groupConcerns,
  logRows,
  withLagMs,
} from "../../../src/dashboard/data/concerns.ts";

const behind = [{ tone: "warn", text: "Consumer behind" }];
const cursor = { log: "a", name: "c", id: 1, offset: 0, holder: null, epoch: 0, movedAt: "" };
const old = { lag: 3, lagMs: 28 * 60_000, stuckMs: 28 * 60_000 };

test.each([
  [old, ["Consumer behind"]],
  [{ lag: 3, lagMs: old.lagMs }, []],
  [{ lag: 0, epoch: 2 }, ["Consumers stopped"]],
  [{ ...old, epoch: 2 }, ["Consumer behind", "Consumers stopped"]],
  [{ lag: 0, epoch: 2, holder: "w" }, []],
])("a cursor with %j has the status %j", (fields, texts) => {
  expect(cursorConcerns({ ...cursor, ...fields }, 0).map(({ text }) => text)).toEqual(texts);
});

test("its log needs attention, even if another reader has a larger lag", () => {
  const sizes = { bytes: 0, retentionBytes: 0, retentionMs: 0, rate: 0 };
  const log = { name: "a", id: 1, startOffset: 0, endOffset: 1000, ...sizes };
  const busy = { ...cursor, name: "busy", lag: 50 };
  const [row] = logRows([log], [busy, { ...cursor, ...old }], []);
  expect([row?.slowest?.name, row?.concerns]).toEqual(["c", behind]);
});

test("a group of Kafka's is as far behind as its oldest cursor", () => {
  const group = { name: "g", state: "empty", memberCount: 0, lag: 3, topics: [] } as const;
  const cursors = [old, { lag: 1, lagMs: 5 }].map((one) => ({ ...cursor, ...one, group: "g" }));
  const groups = withLagMs([group, { ...group, name: "h" }], cursors);
  expect(groups.map((one) => groupConcerns(one, new Map()))).toEqual([behind, []]);
});
