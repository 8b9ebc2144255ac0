/** Planted bugs in strict order. The family `strict` finds them. */
import type { Plan } from "../plan.ts";
import type { Mutant } from "./mutant.ts";

const hasOldDead = ({ model }: Plan): boolean => model?.queues?.oldDeadCount !== undefined;

export const strictMutants: readonly Mutant[] = [
  {
    name: "strict-dead-job-stops-nothing",
    rule: "R-L5",
    why: "later jobs of a key overtake a dead one",
    file: "src/service/queues/ready-jobs.ts",
    find: "if (dead === Infinity) return offsets[0];",
    replace: "return offsets[0];",
  },
  {
    name: "strict-new-leader-forgets-dead-jobs",
    rule: "R-L5",
    why: "after an election, jobs overtake one that died before it",
    file: "src/service/queues/ready-jobs.ts",
    find: "      this.unreadDead.add(dead);",
    replace: "      continue;",
  },
  {
    name: "strict-release-forgets-parked-jobs",
    rule: "R-L5",
    why: "blocked jobs never run, or newer ones overtake them, once their dead job is gone",
    file: "src/service/queues/blocked-jobs.ts",
    find: "return jobs.chains.released.has(chain) ? jobs.chains.firstOf(chain) : undefined;",
    replace: "return undefined;",
  },
  {
    name: "strict-new-leader-forgets-released-jobs",
    rule: "R-L5",
    why: "jobs that were released before an election never run",
    file: "src/service/queues/priority-class.ts",
    find: "yield* this.#blockedJobs.load();",
    replace: "return;",
    needs: (plan) => hasOldDead(plan) && plan.faults.has("transfers") && plan.faultMeanMs <= 800,
  },
  {
    name: "strict-dead-job-expires",
    rule: "R-L6",
    why: "deadMs drops a dead job, so that later jobs of its key run without it",
    file: "src/service/queues/blocked-jobs.ts",
    find: "readyJobs.addDead({ offset, key: known });\n    return true;",
    replace: "readyJobs.addDead({ offset, key: known });\n    return false;",
    needs: ({ model }) => model?.queues?.settings.deadMs === 300,
  },
  {
    name: "strict-dead-job-keeps-the-chain-it-took-over",
    rule: "R-L5",
    why: "after a key's second dead job is gone, the jobs behind the first one never run",
    file: "src/service/queues/blocked-jobs.ts",
    find: "if (job.chain !== undefined) this.#release(job.chain);",
    replace: "",
    needs: hasOldDead,
  },
];
