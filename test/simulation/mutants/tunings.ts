/** Limits other than the released ones, but just as correct, under which some bugs show sooner. */
import type { Edit } from "./mutant.ts";

/** One entry per append, so that a new leader often has a last entry that no other node has. */
export const oneEntryAMessage: Edit = {
  file: "src/raft/state.ts",
  find: "appendBytesMax: 256 * 1024,",
  replace: "appendBytesMax: 1,",
};

/** Election timeouts close together, so that several candidates in a term are normal. */
export const closeTimeouts: Edit = {
  file: "src/raft/state.ts",
  find: "electionTicks + Math.floor(this.random.next() * electionTicks);",
  replace: "electionTicks + Math.floor(this.random.next() * 4);",
};

/**
 * A checkpoint after almost every entry, and no entries kept behind it, so that every node that
 * lags gets a snapshot.
 */
export const keepNothing: readonly Edit[] = [
  {
    file: "src/replica/checkpointer.ts",
    find: "if (this.#bytes < options.checkpointBytes + bytesPerLog * logs.unsyncedCount) return;",
    replace: "if (this.#bytes < 200) return;",
  },
  {
    file: "src/replica/checkpointer.ts",
    find: "const unkept = raftLog.indexBehind(options.keepBytes);",
    replace: "const unkept = Infinity;",
  },
];
