/**
 * A follower asks for a snapshot, becomes leader, and then receives it.
 */
import { expect, test } from "vitest";

import { Raft, raftDefaults } from "../../../src/raft/index.ts";
import type { Effect, Message } from "../../../src/raft/index.ts";
import { configurationOf } from "./network.ts";

test("a deposed leader installs a snapshot that contradicts its own proposals", () => {
  const configuration = configurationOf(["1", "2", "3", "4", "5"], []);
  const raft = new Raft(
    {
      id: "1",
      hardState: { term: 4, vote: null },
      // Entries from an earlier leader, which arrived while the snapshot was being fetched.
      log: { snapshotIndex: 0, snapshotTerm: 0, lastIndex: 2, termRuns: [{ index: 1, term: 1 }] },
      configurations: [{ index: 1, configuration }],
      appliedIndex: 1,
    },
    raftDefaults,
    { next: () => 0, uuid: () => "" },
  );
  const offer = { type: "snapshotOffer", from: "2", to: "1", term: 4, index: 2 } as const;
  raft.step({ type: "receive", message: { ...offer, snapshotTerm: 1, round: 0 } });
  const run = (effects: Effect[]): void => {
    for (const effect of effects) {
      if (effect.type === "persist") run(raft.step({ type: "persisted", token: effect.token }));
      if (effect.type !== "send" || effect.message.type !== "voteRequest") continue;
      const { to: from, term, preVote } = effect.message;
      const answer: Message = { type: "voteResponse", from, to: "1", term, granted: true, preVote };
      run(raft.step({ type: "receive", message: answer }));
    }
  };
  for (let tick = 0; tick < 100 && raft.role !== "leader"; tick += 1)
    run(raft.step({ type: "tick" }));
  expect(raft.status()).toMatchObject({ role: "leader", term: 5, lastIndex: 3 });
  raft.step({ type: "propose", proposals: [{ id: 1, data: Buffer.from("a") }] });
  // The leader of term 6 has committed an entry of term 4 at index 3, and a member has a checkpoint
  // there.
  raft.step({ type: "snapshotFetched", index: 3, term: 4, configuration });
  expect(raft.status()).toMatchObject({ role: "follower", term: 5, commitIndex: 3, lastIndex: 3 });
});
