/**
 * Planted bugs in the code around the core (src/replica, src/machine, src/service): proposals,
 * reads, the outbox, checkpoints, snapshots, the state machine and the services.
 */
import type { Mutant } from "./mutant.js";
import { keepNothing } from "./tunings.js";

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
    name: "relayed-again-without-an-answer",
    killer: "test/unit/service/records/replicated-log.test.ts",
    rule: "R-C6",
    why: "an append whose answer was lost is in the log twice",
    file: "src/service/records/replicated-log.ts",
    find: "return this.#peers.produce(leader, { ...request, timeoutMs, forwarded: true }, signal);",
    replace:
      "const again = { ...request, timeoutMs, forwarded: true };\n" +
      "    return this.#peers.produce(leader, again).catch(() => this.#peers.produce(leader, again));",
  },
  {
    name: "condition-looked-at-when-proposed",
    rule: "R-C6",
    why: "a condition is checked when the append arrives, and no longer holds when it is applied",
    file: "src/machine/state-machine.ts",
    find: "if (expectedOffset !== undefined && expectedOffset !== offset) {",
    replace: "if (expectedOffset !== undefined && expectedOffset < 0) {",
    also: [
      {
        file: "src/replica/replica.ts",
        find: "    } else {\n      const { pendingBytes, isEmpty: isAlone } = this.#loop.proposals;",
        replace:
          "    } else if ((append.expectedOffset ?? this.commitLog.endOffset) !== this.commitLog.endOffset) {\n" +
          '      done(new ProglogError("expected-offset-mismatch", "", { fields: { actualOffset: 0 } }));\n' +
          "    } else {\n      const { pendingBytes, isEmpty: isAlone } = this.#loop.proposals;",
      },
    ],
  },
  {
    name: "never-said-and-not-decided",
    killer: "test/unit/service/records/outcome.test.ts",
    rule: "R-C6",
    why: "a copy of an append is applied after its client was told that it never would be",
    file: "src/service/records/outcome.ts",
    find: "  if (known !== undefined) return known;\n  const isCertain",
    replace:
      '  if (known !== undefined || timeoutMs > 0) return known ?? { type: "never" };\n  const isCertain',
  },
  {
    name: "conditions-count-dropped-records",
    rule: "R-C6",
    why: "an expected offset is compared with a wrong one, because refused records count",
    file: "src/machine/state-machine.ts",
    find: "const actualOffset = offset + condition.firstRecord - droppedCount;",
    replace: "const actualOffset = offset + condition.firstRecord;",
  },
  {
    name: "answers-count-dropped-records",
    rule: "R-C6",
    why: "an append is acknowledged at an offset that isn't its own",
    file: "src/replica/proposals.ts",
    find: "const offset = result.offset + pending.firstRecord - droppedCount;",
    replace: "const offset = result.offset + pending.firstRecord;",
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
    name: "snapshot-not-synced",
    killer: "test/unit/replica/snapshot/snapshot-install.test.ts",
    rule: "R-S3",
    why: "a power cut removes records from the middle of the log",
    file: "src/replica/snapshot/incoming-segments.ts",
    find: "      await syncFile(file);\n",
    replace: "",
    tuning: keepNothing,
  },
  {
    name: "snapshot-keeps-the-log-on-disk",
    rule: "R-S2",
    why: "disk and memory differ, and entries of another history come back",
    file: "src/replica/snapshot/snapshot-installing.ts",
    find: "if (!snapshot.keepsSuffix) {",
    replace: "if (!snapshot.keepsSuffix && snapshot.index < 0) {",
  },
  {
    name: "damage-noticed-and-not-repaired",
    killer: "test/unit/replica/repair/segment-repair.test.ts",
    rule: "R-D9",
    why: "damage stays on its node until the last good copy is lost too",
    file: "src/replica/repair/segment-repair.ts",
    find: "    onDamaged();\n    this.#schedule();\n",
    replace: "    onDamaged();\n",
  },
];
