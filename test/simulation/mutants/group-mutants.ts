/** Planted bugs in shared cursors (ADR-0123). */
import type { DeployPlan } from "../model/groups/plan.ts";
import type { Plan } from "../plan.ts";
import type { Mutant } from "./mutant.ts";

const rules = "src/state-machine/cursors/shares.ts";
const consumer = "src/client/core/cursors/shared-cursor.ts";
const isMoved = ({ model }: Plan): boolean => model?.group?.isMoved === true;
const deploys =
  (isWanted: (deploy: DeployPlan) => boolean) =>
  ({ model }: Plan): boolean =>
    model?.group?.deploy !== undefined && isWanted(model.group.deploy);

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
  {
    name: "group-takes-busy-consumers-for-late",
    needs: deploys(({ batchMs, consumerCount }) => batchMs > 5000 && consumerCount > 1),
    rule: "R-L22",
    why: "a group with slow batches never settles after a deploy",
    file: "src/service/cursors/late-shares.ts",
    find: "> 2 * groupLongest;",
    replace: "> 0;",
  },
  {
    name: "group-waits-for-a-consumer-that-hangs",
    needs: deploys(({ hasHang, consumerCount }) => hasHang && consumerCount > 1),
    rule: "R-L22",
    why: "the keys of a consumer that has left stay unread",
    file: "src/service/cursors/late-shares.ts",
    find: "> 2 * groupLongest;",
    replace: "> Infinity;",
  },
  {
    name: "group-collects-its-backlog-again",
    needs: deploys(({ batchMs, waitMs }) => batchMs < 1000 && waitMs > 10_000),
    rule: "R-L22",
    why: "a record waits for waitMs once more at each consumer that inherits it",
    file: consumer,
    find: "const backlogEnd = share.offset + share.lag;",
    replace: "const backlogEnd = 0;",
  },
  {
    name: "group-gives-lagging-commits-a-fixed-time",
    needs: deploys(({ batchMs }) => batchMs > 10_000),
    rule: "R-L22",
    why: "a rebalance fails the commits of a slow stream",
    file: "src/client/core/cursors/commit-pace.ts",
    find: "this.#isLagging ? this.#patienceMs : 0",
    replace: "0",
  },
  {
    name: "group-leaves-before-onhandover-has-ended",
    needs: deploys(({ batchMs }) => batchMs > 100),
    rule: "R-L22",
    why: "a consumer's keys move while it flushes their records",
    file: consumer,
    find: "await this.#parts.onHandover?.();",
    replace: "void this.#parts.onHandover?.();",
  },
];
