/** Planted bugs in joined batches and in reads by shard. */
import type { Mutant } from "./mutant.ts";

export const readingMutants: readonly Mutant[] = [
  {
    name: "reading-joined-batch-has-one-timestamp",
    family: "model",
    rule: "R-L1",
    why: "a consumer of a backlog sees wrong times",
    file: "src/common/api/merged-batch.ts",
    find: "times.push(timestampOf(batch, ordinal));",
    replace: "times.push(first.timestampMs);",
  },
  {
    name: "reading-shard-skips-a-record-after-each-chunk",
    family: "groups",
    rule: "R-L22",
    why: "no consumer of a group gets that record",
    file: "src/service/keys/shard-reader.ts",
    find: "return [...batches, progressTo(next)];",
    replace: "return [...batches, progressTo(next + 1)];",
  },
  {
    name: "reading-node-hashes-keys-differently",
    family: "groups",
    rule: "R-L22",
    why: "the node sends a record to a consumer that drops it",
    file: "src/service/keys/shard-filter.ts",
    find: 'records.toString("utf8", start, end)',
    replace: 'records.toString("latin1", start, end)',
  },
];
