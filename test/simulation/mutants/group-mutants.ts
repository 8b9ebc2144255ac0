/** Planted bugs in shared cursors (ADR-0123). */
import type { Plan } from "../plan.js";
import type { Mutant } from "./mutant.js";

const rules = "src/state-machine/cursors/shares.ts";
const consumer = "src/client/core/cursors/shared-cursor.ts";
const isMoved = ({ model }: Plan): boolean => model?.group?.isMoved === true;

export const groupMutants: readonly Mutant[] = [
  {
    name: "group-share-starts-at-its-fastest-shard",
    rule: "R-L22",
    why: "a consumer skips the backlog of the keys that it inherits",
    file: rules,
    find: "row.offset : Math.min(...offsetsOf(row, shards))",
    replace: "row.offset : Math.max(...offsetsOf(row, shards))",
  },
  {
    name: "group-commit-moves-all-shards",
    rule: "R-L22",
    why: "one consumer's commit skips the records of the others",
    file: rules,
    find: "for (const shard of share.shards) offsets[shard]",
    replace: "for (const shard of allShards) offsets[shard]",
  },
  {
    name: "group-commit-moves-shards-back",
    rule: "R-L22",
    why: "keys that were ahead of an inherited backlog are repeated",
    file: rules,
    find: "offsets[shard] = Math.max(offsets[shard] ?? 0, offset);",
    replace: "offsets[shard] = offset;",
  },
  {
    name: "group-move-leaves-shares-alone",
    needs: isMoved,
    rule: "R-L22",
    why: "running consumers undo a rewind, or process skipped records",
    file: rules,
    find: "next = withShareChanged(next, share, { ...share, isMoved: true });",
    replace: "next = withShareChanged(next, share, share);",
  },
  {
    name: "group-takes-the-shards-of-a-late-share",
    rule: "R-L22",
    why: "two consumers work on one key",
    file: "src/state-machine/cursors/table.ts",
    find: 'change.type === "late" ? ({ ...old, isLate: true } as const) : undefined',
    replace: 'change.type === "late" ? { ...old, shards: [] } : undefined',
  },
  {
    name: "group-consumer-ignores-the-offsets-of-shards",
    rule: "R-L22",
    why: "records that an earlier consumer has done are repeated",
    file: consumer,
    find: "firsts[shard] = offsets[nth] ?? Infinity;",
    replace: "firsts[shard] = 0;",
  },
  {
    name: "group-allows-plain-commits",
    rule: "R-L22",
    why: "a consumer of the previous deploy skips the group's records",
    file: "src/state-machine/cursors/table.ts",
    find: "if (shares !== undefined) return isOfAll && epoch === 0;",
    replace: "if (shares !== undefined) return true;",
  },
];
