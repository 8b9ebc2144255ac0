/** Checks which differences count, and which members may outvote the others. */
import { expect, test } from "vitest";

import { finish } from "../../../src/common/work-budget.ts";
import type { MemberAnswer } from "../../../src/service/consistency-check/collect-checksums.ts";
import { differing, isMajority } from "../../../src/service/consistency-check/difference.ts";
import { digestOf } from "../../../src/state-machine/state-digest.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";

const membersOf = (ids: string) =>
  [...ids].map((id) => ({ id, name: id, rpcAddr: "", httpAddr: "" }));

test.each([
  { side: "ab", outvoted: "", learners: "", is: true },
  { side: "ab", outvoted: "b", learners: "", is: false },
  { side: "abc", outvoted: "b", learners: "", is: true },
  { side: "ab", outvoted: "", learners: "xy", is: false },
  { side: "axy", outvoted: "", learners: "xy", is: false },
  { side: "abx", outvoted: "", learners: "xy", is: true },
])("a majority has most serving voters and members: %j", ({ side, outvoted, learners, is }) => {
  const answers = [...side].map((id) => ({ id, isOutvoted: id === outvoted }) as MemberAnswer);
  expect(isMajority(answers, { voters: membersOf("abc"), learners: membersOf(learners) })).toBe(is);
});

test.each<[string, (state: object) => object]>([
  ["0", (state) => state],
  ["7", (state) => ({ named: { logs: [{ row: { log: 7 }, state }] } })],
])("members differ if log %s starts at different offsets", (log, withLog) => {
  const digests = [0, 1].map((startOffset) =>
    finish(digestOf({ ...emptyCheckpoint, ...withLog({ startOffset, endOffset: 5 }) })),
  );
  expect(differing(digests.map(({ tables }) => tables))).toEqual(["logs"]);
  expect(differing(digests.map(({ logs }) => logs))).toEqual([log]);
});
