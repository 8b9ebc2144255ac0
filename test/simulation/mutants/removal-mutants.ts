/**
 * Planted bugs in compaction and erasure: which records go, who still serves them, and when their
 * last copy is gone.
 */
import type { Mutant } from "./mutant.ts";

export const removalMutants: readonly Mutant[] = [
  {
    name: "removal-of-a-tombstone-with-its-records",
    rule: "R-L16",
    why: "a reader that is a moment behind never hears of the deletion (KAFKA-4529)",
    file: "src/service/cleaning/compaction-pass.ts",
    find: "offset < below.expiredBelow && !isLast",
    replace: "!isLast",
    needs: ({ model }) =>
      model?.removal?.compactRate === 1 &&
      model.removal.delays.every(({ tombstoneMs }) => tombstoneMs === 600),
  },
  {
    name: "removal-of-later-records-by-an-erasure",
    rule: "R-L16",
    why: "what a key has got since its erasure is lost",
    file: "src/service/cleaning/eraser.ts",
    find: "keys.get(records, position) > offset",
    replace: "keys.get(records, position) >= 0",
    needs: ({ options, model }) =>
      model?.removal?.compactRate === 0 && options.segmentBytes === 4096,
  },
  {
    name: "removal-by-prefix-misses-a-key",
    rule: "R-L16",
    why: "a key's records stay, although the erasure of its prefix has succeeded",
    file: "src/service/cleaning/prefix-erasure.ts",
    find: "some.map(start)",
    replace: "some.slice(1).map(start)",
  },
  {
    name: "removal-by-prefix-takes-other-keys",
    rule: "R-L16",
    why: "the erasure of one tenant takes the keys of others",
    file: "src/service/cleaning/prefix-erasure.ts",
    find: "this.#match = { keyPrefix };",
    replace: "this.#match = { keyPrefix: keyPrefix.slice(0, 1) };",
  },
  {
    name: "removal-changes-the-time-of-survivors",
    rule: "R-L16",
    why: "reads by time, retention and delays go wrong",
    file: "src/storage/commit-log/cleaning/compacted-frames.ts",
    find: "run.laterMs = timestampMs - frame.runMs;",
    replace: "run.laterMs = 0;",
  },
  {
    name: "removal-skips-the-next-job-too",
    rule: "R-L16",
    why: "an erasure loses a job of another key",
    file: "src/state-machine/queues/table.ts",
    find: "offset < to; offset += 1",
    replace: "offset <= to; offset += 1",
  },
  {
    name: "removal-leaves-the-cache",
    rule: "R-L17",
    why: "a node goes on serving removed records from its memory",
    file: "src/storage/commit-log/commit-log.ts",
    find: "this.#cached(offset, bytesMax);",
    replace: "this.#tail.read(offset, bytesMax);",
    also: [
      {
        file: "src/storage/commit-log/commit-log.ts",
        find: "this.#tail.trim(segment.endOffset);",
        replace: "",
      },
    ],
  },
  {
    name: "removal-hides-the-cache-of-earlier-segments",
    rule: "R-L16",
    why: "a follower that catches up reports records as damaged which it hasn't written yet",
    file: "src/storage/commit-log/commit-log.ts",
    find: "return generation === 0 ? cached.filter(",
    replace: "return false ? cached.filter(",
  },
  {
    name: "removal-of-tombstones-hidden-from-tables",
    rule: "R-L17",
    why: "a table that was cut off keeps a deleted key for ever",
    file: "src/service/records/log-reads.ts",
    find: "row.purgeCount > known && row.purgedOffset > offset",
    replace: "false",
  },
  {
    name: "removal-done-when-one-member-has-wiped",
    rule: "R-L18",
    why: "an erasure is reported as done while a member has the records",
    file: "src/service/cleaning/wipe-coordinator.ts",
    find: "Math.min(...answers",
    replace: "Math.max(...answers",
  },
  {
    name: "removal-leaves-a-recycled-raft-file",
    rule: "R-L18",
    why: "erased records stay behind the newest frames of a Raft file",
    file: "src/storage/raft-log/raft-file-pool.ts",
    find: "isZeroed: !isReused",
    replace: "isZeroed: true",
  },
  {
    name: "removal-leaves-the-index-by-key",
    rule: "R-L18",
    why: "an erased key stays on the disk",
    file: "src/replica/keys/indexes.ts",
    find: ".purge(true);",
    replace: ";",
  },
  {
    name: "old-tables-judge-a-snapshots-holes",
    rule: "R-L17",
    why: "a table keeps an erased key",
    file: "src/service/records/log-reads.ts",
    find: "this.#log.requireTables();",
    replace: "",
    needs: ({ options, model }) =>
      options.raftLogKeepBytes === 0 && model?.removal?.compactRate === 1,
  },
];
