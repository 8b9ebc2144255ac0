/** Planted bugs in the room that compaction and erasure take on a disk. */
import type { Mutant } from "./mutant.ts";

export const diskSpaceMutants: readonly Mutant[] = [
  {
    name: "room-removal-waits-for-a-checkpoint",
    rule: "R-S11",
    why: "a member that has filled its disk during a transfer never catches up",
    file: "src/replica/replica-disk.ts",
    find: "this.#loop.checkpointer.free(async () => logs.removal.retry(this.isLow));",
    replace: "",
  },
  {
    name: "room-rewrites-outrun-checkpoints",
    rule: "R-S11",
    why: "a member that has missed erasures needs several times the size of its log",
    file: "src/replica/applier.ts",
    find: "this.#parts.admits?.(entry) === false",
    replace: "false",
    also: [
      {
        file: "src/replica/applier.ts",
        find: "if (this.#parts.logs.isBehind) {",
        replace: "if (this.#parts.logs.isBehind && this.#read.length === 0) {",
      },
    ],
  },
];
