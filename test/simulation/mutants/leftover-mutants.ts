/**
 * Planted bugs of three kinds that no seed finds: something stays behind after the request that
 * needed it, learners count as voters, or a request that can't succeed any more hangs.
 */
import type { Mutant } from "./mutant.js";

export const leftoverMutants: readonly Mutant[] = [
  {
    name: "forwarded-reads-outlive-a-transfer",
    rule: "R-Q3",
    why: "reads hang for seconds on a node that takes over leadership in a planned transfer",
    file: "src/raft/election.ts",
    find: "  rejectForwardedReads(state);\n  state.leaderId = null;\n",
    replace: "  if (!isTransfer) rejectForwardedReads(state);\n  state.leaderId = null;\n",
    killer: "test/unit/raft/waits.test.ts",
  },
  {
    name: "leadership-handed-to-a-learner",
    rule: "R-T2",
    why: "a transfer without a target fails, because it goes to a node that can't lead",
    file: "src/raft/transfer.ts",
    find: "for (const { id } of state.configuration.voters) {",
    replace:
      "for (const { id } of [...state.configuration.voters, ...state.configuration.learners]) {",
    killer: "test/unit/raft/waits.test.ts",
  },
  {
    name: "failed-load-blocks-its-follower",
    rule: "R-S8",
    why: "a follower gets no more entries if the leader finds damage in entries that the leader hasn't applied",
    file: "src/raft/replication.ts",
    find: "  progress.loading = false;\n  if (state.appliedIndex < progress.nextIndex) return;\n",
    replace:
      "  if (state.appliedIndex < progress.nextIndex) return;\n  progress.loading = false;\n",
    killer: "test/unit/raft/catching-up.test.ts",
  },
  {
    name: "awaited-records-stay-in-the-gateway",
    rule: "R-S9",
    why: "a gateway keeps all records that readers have waited for, until it runs out of memory",
    file: "src/gateway/log.ts",
    find: "this.read(offset).finally(() => this.#sharedReads.delete(offset));",
    replace: "this.read(offset);",
    killer: "test/unit/gateway/waits.test.ts",
  },
  {
    name: "learners-counted-into-the-majority",
    rule: "R-C6",
    why: "an append that asks for two copies is acknowledged with only one",
    file: "src/service/records/write-concern.ts",
    find: "const majority = quorumCount(voters.length);",
    replace: "const majority = quorumCount(memberCount);",
    killer: "test/unit/service/records/write-concern.test.ts",
  },
  {
    name: "added-authority-ignored",
    rule: "R-M8",
    why: "nodes refuse each other while their authority is replaced",
    file: "src/wire/tls-files.ts",
    find: "return one.ca === other.ca && one.cert === other.cert && one.key === other.key;",
    replace: "return one.cert === other.cert && one.key === other.key;",
    killer: "test/unit/wire/tls-files.test.ts",
  },
];
