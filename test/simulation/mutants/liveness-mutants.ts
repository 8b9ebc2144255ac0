/** Planted bugs that keep a healthy majority from serving. */
import type { Mutant } from "./mutant.js";

const check = {
  rule: "R-E14",
  file: "src/raft/stalls.ts",
  find: 'if (state.role === "leader") checkCommits(state);',
};

export const livenessMutants: readonly Mutant[] = [
  {
    ...check,
    name: "leader-with-thin-links-stays",
    why: "no append commits in time, although the others have a good link",
    replace: 'if (state.role === "leader" && isDiskStalled(state)) checkCommits(state);',
  },
  {
    ...check,
    name: "leader-with-hung-disk-stays",
    why: "the leader can't read what a member lacks, so nothing commits",
    replace: 'if (state.role === "leader" && !isDiskStalled(state)) checkCommits(state);',
    also: [
      {
        // It leaves only if the others commit. Each of the other reasons would hide the bug.
        file: check.file,
        find: "if (progress === undefined) return false;",
        replace:
          "if (progress === undefined) return false;" +
          "if (isDiskStalled(state)) return progress.matchIndex >= index;",
      },
    ],
    needs: ({ fillsDisks }) => fillsDisks !== true,
  },
  {
    name: "only-the-leaders-disk-is-checked",
    rule: "R-E15",
    why: "appends use up the reserve of the followers, so no deletion can commit",
    file: "src/replica/replica-disk.ts",
    find: "if (fullVoters.length === 0) return undefined;",
    replace: "return undefined;",
    needs: ({ fillsDisks }) => fillsDisks === true,
  },
  {
    name: "one-full-voter-stops-appends",
    rule: "R-E15",
    why: "appends are refused although a majority has room",
    file: "src/raft/room.ts",
    find: "if (hasQuorum(configuration.voters, stores)) return [];",
    replace: "",
    needs: ({ fillsDisks }) => fillsDisks === true,
  },
];
