/**
 * A node campaigns early after a refused vote, and if it's told to, after a start. But it never
 * does so twice in a row, so votes from slow disks have time to arrive.
 */
import { expect, test } from "vitest";

import { Raft, raftDefaults } from "../../../src/raft/index.ts";
import { emptyLogImage } from "../../../src/raft/log.ts";
import { configurationOf } from "./network.ts";

function candidateOf(voters: readonly string[], { term = 0, campaignsSoon = false } = {}) {
  const raft = new Raft(
    {
      id: "1",
      hardState: { term, vote: null },
      log: emptyLogImage,
      configurations: [{ index: 0, configuration: configurationOf(voters, []) }],
      appliedIndex: 0,
    },
    { ...raftDefaults, electionTicks: 10, campaignsSoon },
    { next: () => 0, uuid: () => "" },
  );
  const tick = (count: number): void => {
    for (let nth = 0; nth < count; nth += 1) raft.step({ type: "tick" });
  };
  const answer = (from: string, preVote: boolean, granted: boolean, term: number): void => {
    const message = { type: "voteResponse", from, to: "1", term, granted, preVote } as const;
    raft.step({ type: "receive", message });
  };
  /**
   * The node wins the poll. Of the votes, only a refusal arrives, because the others wait for their
   * disks.
   */
  const campaign = (term: number): void => {
    expect(raft.term).toBe(term - 1);
    for (const from of ["2", "3"]) answer(from, true, true, term);
    expect([raft.role, raft.term]).toEqual(["candidate", term]);
    raft.step({ type: "persisted", token: term });
    answer("5", false, false, term);
  };
  return { raft, tick, answer, campaign };
}

test("the campaign after an early one gets a full timeout", () => {
  const { raft, tick, answer, campaign } = candidateOf(["1", "2", "3", "4", "5"]);
  tick(10);
  campaign(1);
  tick(3);
  campaign(2);
  tick(9);
  for (const from of ["2", "3"]) answer(from, true, true, 3);
  expect([raft.role, raft.term]).toEqual(["candidate", 2]);
  for (const from of ["2", "3"]) answer(from, false, true, 2);
  expect(raft.role).toBe("leader");
});

test("only the first campaign after a start can come early", () => {
  const { raft, tick, answer, campaign } = candidateOf(["1", "2", "3", "4", "5"], {
    term: 1,
    campaignsSoon: true,
  });
  tick(2);
  expect(raft.role).toBe("follower");
  tick(1);
  campaign(2);
  tick(9);
  for (const from of ["2", "3"]) answer(from, true, true, 3);
  expect([raft.role, raft.term]).toEqual(["candidate", 2]);
  tick(1);
  campaign(3);
});
