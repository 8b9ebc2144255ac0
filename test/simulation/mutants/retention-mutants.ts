/**
 * Planted bugs in the trimming of old records: who decides it, and when their bytes leave the disk.
 */
import type { Mutant } from "./mutant.ts";

export const retentionMutants: readonly Mutant[] = [
  {
    name: "each-node-trims-for-itself",
    rule: "R-S9",
    why: "one node still serves records that another has trimmed, and their checkpoints differ",
    file: "src/replica/retention/retention.ts",
    find:
      "    if (trim.length === 0 || !replica.isLeader) return;\n" +
      "    await replica.trim(trim);\n",
    replace: "    for (const [log, startOffset] of trim) replica.logs.trim(log, startOffset);\n",
    also: [
      {
        file: "src/replica/retention/retention.ts",
        find: "    if (!replica.isLeader) return;\n",
        replace: "",
      },
    ],
  },
  {
    name: "leader-trims-what-is-not-committed",
    rule: "R-S9",
    why: "a deposed leader has dropped records that all others keep",
    file: "src/replica/replica.ts",
    find: "    return (await this.#command(frameKinds.logs, { trim, terms }))",
    replace:
      "    for (const [one, offset] of trim) this.logs.trim(one, offset);\n" +
      "    return (await this.#command(frameKinds.logs, { trim, terms }))",
  },
  {
    name: "trimmed-bytes-gone-before-the-checkpoint",
    rule: "R-S10",
    why: "after a crash, the checkpoint in force names segments that are gone",
    file: "src/replica/checkpointer.ts",
    find: "    await checkpoints.save({ ...checkpoint, raftFile });\n",
    replace:
      "    await logs.removeTrimmed(checkpoint);\n" +
      "    await checkpoints.save({ ...checkpoint, raftFile });\n",
  },
  {
    name: "install-drops-what-the-old-checkpoint-names",
    rule: "R-S10",
    why: "a crash during an install leaves neither the old log nor the new one",
    file: "src/storage/commit-log/commit-log.ts",
    find: "await this.#restore(state, trimmed.flatMap(filesOf));",
    replace: "await this.#restore(state);",
    needs: ({ faults, options }) =>
      faults.has("install-crashes") && options.retentionBytes + options.retentionMs > 0,
  },
  {
    name: "trim-overlooks-parked-jobs",
    rule: "R-L6",
    why: "a trim without force deletes jobs that are delayed or dead",
    family: "trims",
    file: "src/state-machine/cleaning/trims.ts",
    find: "const offset = jobs.firstKept;",
    replace: "const offset = jobs.floor;",
    needs: ({ model }) => model?.queues !== undefined,
  },
  {
    name: "trim-overlooks-cursors",
    rule: "R-S9",
    why: "a trim without force deletes records that a consumer hasn't read",
    family: "trims",
    file: "src/state-machine/cleaning/trims.ts",
    find: "[...ofQueues, ...ofCursors]",
    replace: "[...ofQueues, ...ofCursors.slice(0, 0)]",
  },
];
