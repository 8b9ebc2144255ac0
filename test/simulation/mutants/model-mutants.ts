/**
 * Planted bugs that show only if features are used together, or at their limits. The seeds of the
 * simulator's model find them.
 */
import type { Mutant } from "./mutant.ts";
import { readingMutants } from "./reading-mutants.ts";

export const modelMutants: readonly Mutant[] = [
  ...readingMutants,
  {
    name: "epochs-of-a-deleted-cursor-forgotten",
    rule: "R-L3",
    why: "after a cursor is deleted, a new holder gets a lower epoch than an old one",
    file: "src/state-machine/cursors/table.ts",
    find: "return Math.max(epoch, this.epochFloor ?? 0) + 1;",
    replace: "return epoch + 1;",
  },
  {
    name: "silent-consumer-loses-its-claim",
    rule: "R-L3",
    why: "a consumer that blocks for longer than its lease fails, although it has no rival",
    file: "src/service/cursors/leases.ts",
    find: 'this.end(lease, "lapse")',
    replace: "this.end(lease)",
  },
  {
    name: "old-handle-moves-new-cursors",
    rule: "R-L1",
    why: "a program that has the handle of a deleted log changes the cursors of a new log",
    file: "src/service/logs/replicated-logs.ts",
    find: "if (known !== undefined && known.id === (id ?? known.id)) return known;",
    replace: "if (known !== undefined) return known;",
    needs: ({ model }) =>
      model?.logNames.length === 1 && model.httpRate === 0 && model.waveMs === 60,
  },
  {
    name: "commit-undoes-a-reset",
    rule: "R-L3",
    why: "a running loop moves its cursor past records that an operator wanted read again",
    file: "src/state-machine/cursors/table.ts",
    find: "if (!isSet && before < (change.from ?? 0))",
    replace: "if (!isSet && before < 0)",
  },
  {
    name: "forgotten-client-taken-for-a-new-one",
    rule: "R-C6",
    why: "if many clients append while an answer is lost, the retry appends the records again",
    file: "src/state-machine/producers.ts",
    find: "return kind.appendsOf(id).length === 0 && since < this.#forgottenBelow(kind);",
    replace: "return false;",
  },
  {
    name: "repeat-refused-under-load",
    rule: "R-L4",
    why: "a repeat is refused because its own first try changed the key, so update appends twice",
    file: "src/service/keys/guard.ts",
    find: "const repeat = at === 0 ?",
    replace: "const repeat = at === 0 && !this.#replica.mayForgetUnapplied ?",
    also: [
      {
        file: "src/service/records/log-appends.ts",
        find: "if (producer === undefined || this.#log.isOther) return undefined;",
        replace:
          "if (producer === undefined || this.#log.isOther || this.#replica.mayForgetUnapplied) return undefined;",
      },
    ],
    needs: ({ faults, limits }) =>
      limits.producers?.clients === 6 && faults.has("silent-connections"),
  },
  {
    name: "deposed-leader-judges-keys",
    rule: "R-L4",
    why: "a leader that was paused refuses an append because of keys as they once were",
    file: "src/service/keys/guard.ts",
    find: "if (!confirmation.isDone) {",
    replace: "if (false) {",
    needs: ({ faults, model }) =>
      faults.has("stale-leaders") && faults.size <= 3 && model?.retentionRate === 0,
  },
  {
    name: "index-finds-nothing-where-it-was-trimmed",
    rule: "R-L4",
    why: "a slow loop by key skips trimmed records without an error",
    file: "src/storage/keys/key-index.ts",
    find: "if (from < start) return { offsets: undefined, to: start };",
    replace: "",
    needs: ({ options, limits, model }) =>
      model?.retentionRate === 1 &&
      options.segmentBytes === 256 &&
      limits.replica?.recentKeysMax === 3,
  },
  {
    name: "memory-keeps-an-older-record-of-a-key",
    rule: "R-L4",
    why: "last() returns a record that has been replaced",
    file: "src/replica/keys/newest-records.ts",
    find: "places.set(key, { batch, ordinal, position });",
    replace: "if (!places.has(key)) places.set(key, { batch, ordinal, position });",
  },
  {
    name: "paused-disks-depose-the-leader",
    rule: "R-R10",
    why: "a pause of all disks causes an election",
    family: "slow",
    file: "src/raft/fitness.ts",
    find: 'state.fitness !== "fit" || !state.isLeaderFailing',
    replace: "!state.isLeaderFailing",
    also: [
      {
        // Nodes whose disks hang neither poll nor grant polls.
        file: "src/raft/election.ts",
        find: "state.durableToken && !isDiskStalled(state);",
        replace: "state.durableToken;",
      },
      { file: "src/raft/election.ts", find: "request.isUnfit !== true && ", replace: "" },
    ],
  },
  {
    name: "unanswered-entries-are-sent-again",
    rule: "R-R10",
    why: "repeats fill a thin link",
    family: "slow",
    file: "src/raft/replication.ts",
    find: "progress.ackTick = state.tickCount;",
    replace: "progress.becomeProbe(progress.matchIndex + 1);",
  },
  {
    name: "heartbeats-keep-the-lead",
    rule: "R-E13",
    why: "a leader whose entries don't arrive stays, and nothing commits",
    file: "src/raft/fitness.ts",
    find: " && !isUnserved(id));",
    replace: ");",
    needs: ({ faults, healsQuorumFirst }) => healsQuorumFirst && faults.has("silent-connections"),
    also: [
      {
        file: "src/raft/election.ts",
        find: 'if (state.role === "leader") checkCommits(state);',
        replace: "",
      },
    ],
  },
  {
    name: "refusal-overtakes-its-first-try",
    rule: "R-L4",
    why: "an append is refused as not applied, and is in the log",
    family: "slow",
    file: "src/service/keys/guard.ts",
    find: "const tryName = tryNameOf(append, checks);",
    replace: "const tryName = undefined;",
  },
  {
    name: "cursor-forgets-its-filter",
    rule: "R-L3",
    why: "a consumer with another filter moves the cursor past records that the first one needs",
    file: "src/state-machine/cursors/table.ts",
    find: "if (filter !== null) return this.#changed({ ...answer.row, filter });",
    replace: "",
  },
];
