/**
 * A leader in rare orders of proposals, answers and reads from its disk: what it counts, and what
 * it sends.
 */
import { describe, expect, test } from "vitest";

import type { Effect } from "../../../src/raft/index.ts";
import { LoneCore, commands, only, sent } from "./lone-core.ts";
import { configurationOf } from "./network.ts";

/** The index of each accepted proposal, or the reason for its refusal. */
function verdictsOf(effects: readonly Effect[]): (number | string)[] {
  return effects.flatMap<number | string>((effect) => {
    if (effect.type === "accepted") return [effect.index];
    return effect.type === "rejected" ? [effect.reason] : [];
  });
}

describe("proposals", () => {
  test("can fill the byte limit exactly, and a refused one uses neither bytes nor an index", () => {
    const core = new LoneCore({ uncommittedBytesMax: 10 }).lead();
    expect(verdictsOf(core.propose(1, 10))).toEqual([2, "overloaded"]);
    core.sync();
    const effects = core.propose(3, 6, 1);
    expect(verdictsOf(effects)).toEqual([3, 4, "overloaded"]);
    expect(only(effects, "persist")[0]?.entries.map(({ data }) => data.length)).toEqual([3, 6]);
  });

  test("of one step don't overtake a refused one", () => {
    const core = new LoneCore({ uncommittedBytesMax: 10 }).lead();
    expect(verdictsOf(core.propose(4, 7, 1))).toEqual([2, "overloaded", "overloaded"]);
  });

  test("free exactly their own bytes of the limit when they are committed", () => {
    const core = new LoneCore({ uncommittedBytesMax: 10 }).lead();
    core.propose(1, 2, 3, 4);
    core.sync();
    core.appendAnswer({ index: 3 });
    expect(verdictsOf([...core.propose(4), ...core.propose(3)])).toEqual(["overloaded", 6]);
    core.appendAnswer({ index: 4 });
    expect(verdictsOf([...core.propose(4), ...core.propose(3)])).toEqual(["overloaded", 7]);
  });

  test("of one step are each refused by a follower and during a transfer", () => {
    expect(verdictsOf(new LoneCore().propose(1, 1))).toEqual(["not-leader", "not-leader"]);
    const core = new LoneCore().lead();
    core.step({ type: "transfer", id: 9, target: "2" });
    expect(verdictsOf(core.propose(1, 1))).toEqual(["transferring", "transferring"]);
  });
});

describe("a read from disk for a slow follower", () => {
  /** The entries up to 5 are applied, and the leader reads them for node 3, from 2 on. */
  function loading(): LoneCore {
    const core = new LoneCore({ cacheBytesMax: 0 }).lead();
    core.propose(1, 1, 1, 1);
    core.sync();
    core.appendAnswer({ index: 5 });
    core.step({ type: "applied", index: 5 });
    core.step({ type: "unreachable", peer: "3" });
    expect(only(core.appendAnswer({ from: "3", index: 1 }), "load")).toMatchObject([{ from: 2 }]);
    return core;
  }

  const loaded = { type: "loaded", peer: "3", entries: commands(2, 4) } as const;

  test("doesn't keep a leader with a hung disk from stepping down, although nothing commits", () => {
    const core = loading();
    core.propose(1);
    const effects = Array.from({ length: 32 }, () => [
      ...core.appendAnswer({
        from: "2",
        index: core.raft.status().lastIndex,
        fitness: "reads-stuck",
      }),
      // It has advanced since it lost entries, so only the read excuses it.
      ...core.appendAnswer({ from: "3", index: 2 }),
      ...core.tick(),
    ]).flat();
    expect(only(effects, "stateChanged")).toMatchObject([{ cause: "disk-stalled" }]);
  });

  test("isn't sent if the follower has acknowledged some of its entries in the meantime", () => {
    const core = loading();
    expect(only(core.appendAnswer({ from: "3", index: 3 }), "load")).toEqual([]);
    expect(core.step(loaded)).toEqual([]);
    expect(only(core.appendAnswer({ from: "3", index: 3 }), "load")).toMatchObject([{ from: 4 }]);
  });

  test("isn't sent if the entry before it has been dropped in the meantime", () => {
    const core = loading();
    core.step({ type: "compact", index: 2 });
    expect(core.step(loaded)).toEqual([]);
    expect(sent(core.appendAnswer({ from: "3", index: 1 }), "snapshotOffer")).toHaveLength(1);
  });

  test("that fails in a later term of the same leader offers no snapshot", () => {
    const core = loading();
    core.append({ term: 2 });
    core.sync();
    core.lead();
    core.step({ type: "applied", index: 6 });
    core.propose(1);
    core.sync();
    core.appendAnswer({ index: 7 });
    core.step({ type: "applied", index: 7 });
    core.step({ type: "unreachable", peer: "3" });
    expect(core.step({ type: "loadFailed", peer: "3" })).toEqual([]);
  });

  describe("that finds damage leads to a snapshot offer", () => {
    function offering(): LoneCore {
      const core = loading();
      core.step({ type: "loadFailed", peer: "3" });
      return core;
    }

    test("which is repeated once per election timeout, and still covers the damage", () => {
      const core = offering();
      const offers = Array.from({ length: 25 }, () => {
        core.appendAnswer({ index: 5 });
        return sent(core.tick(), "snapshotOffer");
      });
      const offer = { to: "3", index: 5, snapshotTerm: 1 };
      expect(offers.flat()).toMatchObject([offer, offer]);
    });

    test("whose answer counts as a sign of life, and confirms a round of reads", () => {
      const core = offering();
      core.step({ type: "read", readId: 1 });
      core.tick(8);
      const effects = core.offerAnswer({ from: "3", index: 5, round: 1 });
      expect(only(effects, "readReady")).toMatchObject([{ readId: 1, index: 5 }]);
      core.tick(8);
      expect(core.raft.role).toBe("leader");
    });

    test("whose refusal acknowledges nothing", () => {
      const core = offering();
      core.offerAnswer({ from: "3", index: 5, rejected: true });
      expect(core.raft.status().followers[1]).toMatchObject({ matchIndex: 1, state: "snapshot" });
    });

    test("whose answer lets a waiting transfer go on at once", () => {
      const core = offering();
      core.step({ type: "transfer", id: 1, target: "3" });
      const effects = core.offerAnswer({ from: "3", index: 5 });
      expect(sent(effects, "timeoutNow")).toMatchObject([{ to: "3" }]);
    });
  });
});

describe("a refused append", () => {
  /** Leads term 5, with entries 1 to 3 of term 1, 4 to 6 of term 3, and the no-op at 7. */
  function probing(): LoneCore {
    const core = new LoneCore();
    core.append({ term: 4, entries: [...commands(1, 3), ...commands(4, 6, 3)] });
    core.sync();
    return core.win();
  }

  test.each([
    ["a short log", { conflictTerm: 0, conflictIndex: 3 }, 2],
    ["a term that the leader has", { conflictTerm: 1, conflictIndex: 1 }, 3],
    ["a term that the leader lacks", { conflictTerm: 2, conflictIndex: 2 }, 1],
    ["an index beyond the refused one", { conflictTerm: 0, conflictIndex: 9 }, 5],
  ])("that names %s moves the probe there, once", (_, hint, prevIndex) => {
    const core = probing();
    const refusal = { rejected: true, index: 6, ...hint };
    expect(sent(core.appendAnswer(refusal), "appendRequest")).toMatchObject([{ prevIndex }]);
    expect(core.appendAnswer(refusal)).toEqual([]);
  });

  test("doesn't make its follower forgetful, unless the follower had acknowledged the entry", () => {
    const core = probing();
    for (let tick = 0; tick < 12; tick += 1) {
      core.appendAnswer({ rejected: true, index: 6, conflictIndex: 3 });
      core.tick();
    }
    expect(core.raft.status().followers[0]?.hasForgotten).toBe(false);
  });
});

test("a late answer doesn't undo a follower's confirmation of a read round", () => {
  const core = new LoneCore({}, ["1", "2", "3", "4", "5"]).lead();
  core.step({ type: "read", readId: 1 });
  core.appendAnswer({ index: 1, round: 1 });
  core.appendAnswer({ index: 1, round: 0 });
  core.offerAnswer({ index: 1, round: 0 });
  expect(only(core.appendAnswer({ from: "3", index: 1, round: 1 }), "readReady")).toHaveLength(1);
});

test("a leader that steps down doesn't mistake the reads of followers for its own", () => {
  const core = new LoneCore().lead();
  for (const readId of [1, 2]) core.receive({ type: "readIndexRequest", ...core.head, readId });
  core.step({ type: "read", readId: 3 });
  expect(only(core.append({ term: 2 }), "readRejected")).toMatchObject([{ readId: 3 }]);
});

test("a leader goes on leading if a snapshot that it asked for as a follower matches its log", () => {
  const core = new LoneCore();
  core.offer({ index: 2 });
  core.append({ entries: commands(1, 3) });
  core.sync();
  core.win();
  const configuration = configurationOf(["1", "2", "3"]);
  core.step({ type: "snapshotFetched", index: 2, term: 1, configuration });
  core.appendAnswer({ index: 4 });
  expect(core.raft.status()).toMatchObject({ role: "leader", snapshotIndex: 2, commitIndex: 4 });
});
