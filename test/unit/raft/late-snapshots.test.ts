/**
 * A snapshot that arrives after its node's role has changed, or that comes from a newer term, and a
 * leader that contradicts committed entries.
 */
import { describe, expect, test } from "vitest";

import { Raft } from "../../../src/raft/index.ts";
import type { Effect, Entry, Event, LogImage } from "../../../src/raft/index.ts";
import { LoneCore, commands, only, sent } from "./lone-core.ts";
import { configurationOf, testOptions } from "./network.ts";

const five = ["1", "2", "3", "4", "5"];

/** Node 1 is a candidate of term 2 among five voters. It has entry 1, and the vote of node 2. */
function candidate(): LoneCore {
  const core = new LoneCore({}, five);
  core.append({ entries: commands(1, 1) });
  core.sync();
  core.tick(10);
  for (const from of ["2", "3"]) core.voteAnswer({ from, term: 2, preVote: true });
  core.sync();
  core.voteAnswer({ from: "2" });
  expect(core.raft.status()).toMatchObject({ role: "candidate", term: 2 });
  return core;
}

describe("a candidate that gets a snapshot", () => {
  test("doesn't count its votes among the snapshot's voters", () => {
    const core = candidate();
    const configuration = configurationOf(["1", "2", "3"], ["4", "5"]);
    core.step({ type: "snapshotFetched", index: 4, term: 2, configuration });
    core.voteAnswer({ from: "4", granted: false });
    core.voteAnswer({ from: "3" });
    expect(core.raft.status()).toMatchObject({ role: "follower", term: 2, vote: "1" });
  });

  test("can still win if the snapshot is a part of its own log", () => {
    const core = candidate();
    core.step({ type: "snapshotFetched", index: 1, term: 1, configuration: configurationOf(five) });
    core.voteAnswer({ from: "3" });
    expect(core.raft.role).toBe("leader");
  });
});

/**
 * A follower in term 4 that has committed entry 4 of term 3. Only a leader of a newer term can have
 * committed that, if the leader of term 4 has another entry there.
 */
const followers = {
  "has just installed its snapshot": { snapshotIndex: 4, snapshotTerm: 3, termRuns: [] },
  "has restarted with the entries that its snapshot covers": {
    snapshotIndex: 0,
    snapshotTerm: 0,
    termRuns: [
      { index: 1, term: 2 },
      { index: 4, term: 3 },
    ],
  },
} satisfies Record<string, Omit<LogImage, "lastIndex">>;

describe.each(Object.entries(followers))("a follower that %s", (_, log) => {
  const head = { from: "2", to: "1", term: 4, round: 0 };

  function receive(event: Event): Effect[] {
    const raft = new Raft(
      {
        id: "1",
        hardState: { term: 4, vote: "2" },
        log: { ...log, lastIndex: 4 },
        configurations: [{ index: 1, configuration: configurationOf(five) }],
        appliedIndex: 4,
      },
      testOptions,
      { next: () => 0, uuid: () => "" },
    );
    return raft.step(event).filter(({ type }) => type !== "stateChanged");
  }

  function append(prevIndex: number, entries: Entry[], commitIndex: number): Effect[] {
    const rest = { prevIndex, prevTerm: 2, entries, commitIndex };
    return receive({ type: "receive", message: { type: "appendRequest", ...head, ...rest } });
  }

  const contradictions = [
    ["an older entry, and more after it", 3, [...commands(4, 5, 2), ...commands(6, 6, 4)], 4],
    ["an older entry as the previous one", 4, commands(5, 5, 2), 4],
    ["a newer entry before the end of the snapshot", 2, commands(3, 3, 4), 3],
  ] as const;

  test.each(contradictions)("neither stores nor acknowledges %s", (_, prev, entries, index) => {
    expect(append(prev, [...entries], index - 1)).toEqual([]);
  });

  test.each(contradictions)("reports a leader that has committed %s", (_, prev, entries, index) => {
    expect(append(prev, [...entries], index)).toEqual([{ type: "committedLost", index }]);
  });

  test("reports the offer of a snapshot that contradicts it", () => {
    const message = { type: "snapshotOffer", ...head, index: 4, snapshotTerm: 4 } as const;
    expect(receive({ type: "receive", message })).toEqual([{ type: "committedLost", index: 4 }]);
  });

  test("accepts an append that overlaps its committed entries and agrees with them", () => {
    const effects = append(2, [...commands(3, 3, 2), ...commands(4, 5, 3)], 5);
    expect(only(effects, "persist")).toMatchObject([{ entries: [{ index: 5 }] }]);
    expect(sent(effects, "appendResponse")).toMatchObject([{ rejected: false, index: 5 }]);
  });
});

test.each(["preCandidate", "candidate"])("a %s refuses every request", (role) => {
  const core = role === "candidate" ? candidate() : new LoneCore({}, five);
  if (role === "preCandidate") core.tick(10);
  const before = core.raft.status();
  const requests: Event[] = [
    { type: "propose", proposals: [{ id: 1, data: Buffer.alloc(1) }] },
    { type: "appendNoop" },
    { type: "changeConfiguration", id: 2, change: { type: "remove", id: "5" } },
    { type: "transfer", id: 3 },
    { type: "read", readId: 4 },
  ];
  expect(requests.flatMap((request) => core.step(request))).toEqual([
    ...[1, 2, 3].map((id) => ({ type: "rejected", id, reason: "not-leader" })),
    { type: "readRejected", readId: 4 },
  ]);
  expect(core.raft.status()).toEqual({ ...before, role });
});
