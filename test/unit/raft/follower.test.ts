/**
 * A follower in rare orders of appends, cuts, snapshots and reads: what it keeps, and what it
 * answers.
 */
import { describe, expect, test } from "vitest";

import type { Effect, Entry } from "../../../src/raft/index.ts";
import { LoneCore, commands, only, sent } from "./lone-core.ts";
import { configurationOf } from "./network.ts";

/** The voters 1, 2 and 3, and one learner. */
function withLearner(id: number) {
  return configurationOf(["1", "2", "3"], [String(id)]);
}

/** An entry of term 1 whose learner has the entry's index plus 10 as its id. */
function configurationAt(index: number): Entry {
  const configuration = withLearner(10 + index);
  return { index, term: 1, kind: "configuration", configuration, data: Buffer.alloc(0) };
}

function install(core: LoneCore, index: number, configuration = withLearner(9)): Effect[] {
  return core.step({ type: "snapshotFetched", index, term: 1, configuration });
}

describe("the configuration in force", () => {
  test("is the last one before a cut, however many the cut removes", () => {
    const core = new LoneCore();
    core.append({ entries: [1, 2, 3].map(configurationAt) });
    const effects = core.append({ term: 2, prevIndex: 1, prevTerm: 1, entries: commands(2, 3, 2) });
    expect(only(effects, "configured")).toMatchObject([
      { index: 1, configuration: withLearner(11) },
    ]);
  });

  test("survives an earlier snapshot, and reverts to the snapshot's if its entry is truncated", () => {
    const core = new LoneCore();
    core.append({ entries: [configurationAt(1), ...commands(2, 3), configurationAt(4)] });
    expect(only(install(core, 2, withLearner(11)), "configured")).toMatchObject([
      { index: 4, configuration: withLearner(14) },
    ]);
    core.append({ term: 2, prevIndex: 3, prevTerm: 1, entries: commands(4, 4, 2) });
    expect(core.raft.status().configuration).toEqual(withLearner(11));
  });

  test.each([
    ["holds", 3],
    ["lacks", 0],
  ])("keeps a node that a snapshot removes from campaigning, if it %s the entries", (_, last) => {
    const core = new LoneCore();
    const configuration = configurationOf(["2", "3"]);
    const entries = [
      configurationAt(1),
      configurationAt(2),
      { ...configurationAt(3), configuration },
    ];
    core.append({ entries: entries.slice(0, last) });
    install(core, 3, configuration);
    core.sync();
    expect(sent(core.tick(30), "voteRequest")).toEqual([]);
  });

  test("keeps a removed node from campaigning, if one append commits several changes", () => {
    const core = new LoneCore();
    const removal = { ...configurationAt(2), configuration: configurationOf(["2", "3"]) };
    core.append({ entries: [configurationAt(1), removal], commitIndex: 2 });
    core.sync();
    expect(sent(core.tick(30), "voteRequest")).toEqual([]);
  });
});

describe("an offer of a snapshot", () => {
  test("puts off the next campaign, even if the snapshot is already being fetched", () => {
    const core = new LoneCore();
    core.offer({});
    core.sync();
    core.tick(9);
    core.offer({});
    core.tick(9);
    expect(core.raft.status()).toMatchObject({ role: "follower", leaderId: "2" });
  });

  test("tells a node who leads its term, so that this leader hears of the installation", () => {
    const core = new LoneCore();
    core.askVote({ from: "3", term: 1 });
    core.offer({});
    expect(sent(install(core, 7), "snapshotResponse")).toMatchObject([
      { to: "2", index: 7, after: core.token },
    ]);
  });

  test("from an older term fetches nothing, and tells its sender the newer term", () => {
    const core = new LoneCore();
    core.append({ from: "3", term: 2 });
    const effects = core.offer({ term: 1 });
    expect(only(effects, "fetchSnapshot")).toEqual([]);
    expect(sent(effects, "appendResponse")).toMatchObject([
      { to: "2", term: 2, rejected: true, after: 1 },
    ]);
  });

  test("of committed entries is answered with all that is committed, once this is durable", () => {
    const core = new LoneCore();
    core.append({ entries: commands(1, 2) });
    core.sync();
    core.append({ prevIndex: 2, prevTerm: 1, entries: commands(3, 4), commitIndex: 3 });
    expect(sent(core.offer({ index: 2, round: 6 }), "snapshotResponse")).toMatchObject([
      { index: 3, round: 6, after: 2 },
    ]);
  });

  test("is fetched if the snapshot that has just arrived doesn't reach that far", () => {
    const core = new LoneCore();
    for (const index of [5, 9]) core.offer({ index });
    install(core, 5);
    expect(only(core.offer({ index: 9 }), "fetchSnapshot")).toMatchObject([{ index: 9 }]);
  });
});

test("entries after a snapshot that has replaced the log are acknowledged only once durable", () => {
  const core = new LoneCore();
  core.append({ entries: commands(1, 9) });
  const stale = core.token;
  core.append({ term: 2 });
  core.step({ type: "snapshotFetched", index: 3, term: 2, configuration: withLearner(9) });
  const effects = core.append({ prevIndex: 3, prevTerm: 2, entries: commands(4, 5, 2) });
  expect(sent(effects, "appendResponse")).toMatchObject([{ index: 5, after: core.token }]);
  core.step({ type: "persisted", token: stale });
  expect(core.raft.durableIndex).toBe(0);
});

test("an append that begins inside the snapshot adds only the entries after the snapshot", () => {
  const core = new LoneCore();
  core.append();
  install(core, 4);
  const effects = core.append({ prevIndex: 1, prevTerm: 1, entries: commands(2, 6) });
  expect(only(effects, "persist")).toMatchObject([{ entries: commands(5, 6) }]);
  expect(sent(effects, "appendResponse")).toMatchObject([{ rejected: false, index: 6 }]);
});

test("an answer waits for the write of its own entries, and not for later ones", () => {
  const core = new LoneCore();
  for (const last of [1, 2, 3]) core.append({ entries: commands(1, last) });
  const waits = [1, 2, 3].flatMap((prevIndex) => core.append({ prevIndex, prevTerm: 1 }));
  expect(sent(waits, "appendResponse").map(({ after }) => after)).toEqual([1, 2, 3]);
});

test("entries that aren't applied are never dropped", () => {
  const core = new LoneCore();
  core.append({ entries: commands(1, 4), commitIndex: 4 });
  core.sync();
  core.step({ type: "applied", index: 2 });
  core.step({ type: "compact", index: 4 });
  expect(core.raft.status().snapshotIndex).toBe(2);
});

test("entries that are committed after their sync leave memory when they are applied", () => {
  const core = new LoneCore({ cacheCountMax: 1 });
  core.append({ entries: commands(1, 3) });
  core.sync();
  core.append({ prevIndex: 3, prevTerm: 1, commitIndex: 3 });
  core.step({ type: "applied", index: 3 });
  expect([1, 2, 3].filter((index) => core.raft.entry(index) !== undefined)).toEqual([3]);
});

describe("forwarded reads", () => {
  test("each get an election timeout, while the leader stays in touch", () => {
    const core = new LoneCore();
    core.append();
    for (const readId of [1, 2]) core.step({ type: "read", readId });
    core.tick(5);
    core.append();
    core.step({ type: "read", readId: 3 });
    expect(core.tick(4)).toEqual([]);
    expect(only(core.tick(), "readRejected")).toMatchObject([{ readId: 1 }, { readId: 2 }]);
    core.append();
    expect(core.tick(4)).toEqual([]);
    expect(only(core.tick(), "readRejected")).toMatchObject([{ readId: 3 }]);
  });

  test("are answered once, and then no longer count towards the limit", () => {
    const core = new LoneCore({ readCountMax: 1 });
    core.append();
    const answers = [true, false].flatMap((rejected, readId) => {
      core.step({ type: "read", readId });
      const answer = { type: "readIndexResponse", ...core.head, readId, index: 7 } as const;
      return [1, 2].flatMap(() => core.receive({ ...answer, rejected }));
    });
    expect(answers).toEqual([
      { type: "readRejected", readId: 0 },
      { type: "readReady", readId: 1, index: 7 },
    ]);
  });

  test("are refused by a node that doesn't lead", () => {
    const core = new LoneCore();
    core.append();
    const effects = core.receive({ type: "readIndexRequest", ...core.head, from: "3", readId: 4 });
    expect(sent(effects, "readIndexResponse")).toMatchObject([
      { to: "3", readId: 4, rejected: true },
    ]);
  });
});

test.each([
  [1, 0],
  [2, 2],
])("an answer to a read commits an entry of term %i up to %i (rule R-Q6)", (term, committed) => {
  const core = new LoneCore();
  core.append({ term, entries: commands(1, 2, term) });
  core.append({ term: 2 });
  core.step({ type: "read", readId: 1 });
  core.receive({ type: "readIndexResponse", ...core.head, readId: 1, index: 2, rejected: false });
  expect(core.raft.commitIndex).toBe(committed);
});
