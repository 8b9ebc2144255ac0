/**
 * Planted bugs in the code around the core (src/replica, src/state-machine, src/service):
 * proposals, reads, the outbox, checkpoints, snapshots, the state machine and the services.
 */
import type { Mutant } from "./mutant.ts";
import { keepNothing } from "./tunings.ts";

export const hostMutants: readonly Mutant[] = [
  {
    name: "outbox-waits-for-nothing",
    rule: "R-P1",
    why: "votes and acknowledgements leave before the disk holds what they promise",
    file: "src/replica/outbox.ts",
    find: "if (after <= this.#durableToken) {",
    replace: "if (after >= 0) {",
  },
  {
    name: "vote-not-written",
    rule: "R-P2",
    why: "the disk holds the term but not the vote",
    file: "src/replica/loop.ts",
    find: '{ hardState: { term: hardState.term, vote: hardState.vote ?? "" } }),',
    replace: '{ hardState: { term: hardState.term, vote: "" } }),',
  },
  {
    name: "vote-forgotten-at-the-start",
    rule: "R-E2",
    why: "a restarted node votes again in its term",
    file: "src/replica/open-replica.ts",
    find: 'hardState: { term, vote: vote === "" ? null : vote },',
    replace: "hardState: { term, vote: null },",
  },
  {
    name: "apply-before-commit",
    rule: "R-Q5",
    why: "readers see records that are cut later",
    file: "src/replica/loop.ts",
    find: "this.applier.committed(effect.to);",
    replace: "this.applier.committed(this.raft.status().lastIndex);",
  },
  {
    name: "answered-with-the-place-of-another",
    rule: "R-C6",
    why: "an append is called applied although another leader's entry took its place",
    file: "src/replica/proposals.ts",
    find: "if (group.term !== term) {",
    replace: "if (group.term > term) {",
    needs: ({ faults, options, clients }) =>
      faults.has("usurpers") && clients.timeoutMs >= 2000 && options.requestTimeoutMs > 1000,
    tuning: [
      {
        file: "src/replica/loop.ts",
        find: "this.proposals.leadershipLost(electionTicks * tickMs);",
        replace: "this.proposals.leadershipLost(20 * electionTicks * tickMs);",
      },
    ],
  },
  {
    name: "called-not-applied-on-losing-leadership",
    rule: "R-C6",
    why: "the next leader commits what the client was told to send again",
    file: "src/replica/proposals.ts",
    find: "      for (const pending of group.pending) pending.deadline = Math.min(pending.deadline, deadline);",
    replace:
      '      for (const pending of group.pending) this.#finish(pending, refusalError("leadership-lost"));',
  },
  {
    name: "unknown-called-applied",
    rule: "R-C6",
    why: "an append that timed out is acknowledged",
    file: "src/replica/proposals.ts",
    find: "for (const pending of group.pending) check(pending, unknownOutcome);",
    replace:
      "for (const pending of group.pending) check(pending, () => ({ offset: 0, count: 1, timestampMs: 0 }) as never);",
  },
  {
    name: "condition-looked-at-when-proposed",
    rule: "R-C6",
    why: "a condition is checked when the append arrives, and no longer holds when it is applied",
    file: "src/state-machine/state-machine.ts",
    find: "if (expectedOffset !== undefined && expectedOffset !== offset) {",
    replace: "if (expectedOffset !== undefined && expectedOffset < 0) {",
    also: [
      {
        file: "src/replica/replica.ts",
        find: "const { pendingBytes, isEmpty: isAlone }",
        replace:
          "if ((append.expectedOffset ?? this.logs.default.endOffset) !== this.logs.default.endOffset)\n" +
          '  return done(new ProglogError("expected-offset-mismatch", "", { fields: { actualOffset: 0 } }));\n' +
          "const { pendingBytes, isEmpty: isAlone }",
      },
    ],
  },
  {
    name: "conditions-count-dropped-records",
    rule: "R-C6",
    why: "an expected offset is compared with a wrong one, because refused records count",
    file: "src/state-machine/state-machine.ts",
    find: "part.droppedCount += count;",
    replace: "",
    needs: ({ clients, link }) =>
      clients.conditionalRate > 0.5 && clients.writers > 3 && link.gridMs === 40,
  },
  {
    name: "answers-count-dropped-records",
    rule: "R-C6",
    why: "an append is acknowledged at an offset that isn't its own",
    file: "src/replica/proposals.ts",
    find: "this.#droppedCount += 1;",
    replace: "this.#droppedCount += 1; this.#offset += count;",
  },
  {
    name: "read-not-awaiting-apply",
    rule: "R-Q1",
    why: "a node knows how far the log reaches, and answers before it has applied that much",
    file: "src/replica/reads.ts",
    find: "if (read.index > appliedIndex) left.push(read);",
    replace: "if (read.index < 0) left.push(read);",
  },
  {
    name: "checkpoint-before-the-commit-log-is-synced",
    rule: "R-S3",
    why: "a checkpoint names records that a power cut removes",
    file: "src/replica/checkpointer.ts",
    find: "    await logs.sync();\n",
    replace: "",
  },
  {
    name: "snapshot-keeps-the-log-on-disk",
    rule: "R-S2",
    why: "disk and memory differ, and entries of another history come back",
    file: "src/replica/snapshot/snapshot-installer.ts",
    find: "if (!snapshot.keepsSuffix) {",
    replace: "if (!snapshot.keepsSuffix && snapshot.index < 0) {",
    needs: ({ faults, options }) =>
      faults.has("usurpers") && faults.has("kills") && options.raftLogKeepBytes === 0,
  },
  {
    name: "two-transfers-in-one-place",
    rule: "R-S4",
    why: "a snapshot is fetched into the files of another snapshot, which is being installed",
    file: "src/replica/snapshot/snapshot-installer.ts",
    find: "this.#installing !== undefined || this.#isRefused",
    replace: "this.#isRefused",
    tuning: [
      ...keepNothing,
      {
        file: "src/raft/replication.ts",
        find: "progress.offeredTick >= electionTicks;",
        replace: "progress.offeredTick >= 1;",
      },
    ],
    needs: ({ faults, diskLatencyMsMax }) => faults.has("usurpers") && diskLatencyMsMax > 2,
  },
  {
    name: "producers-left-out-of-the-checkpoint",
    rule: "R-S1",
    why: "a retry after a restart, or on a node built from a snapshot, is appended again",
    file: "src/state-machine/state-machine.ts",
    find: "producers: this.#producers.states(),",
    replace: "producers: [],",
  },
];
