/** Planted bugs in strict order. The family `strict` finds them. */
import type { Mutant } from "./mutant.ts";

export const strictMutants: readonly Mutant[] = [
  {
    name: "strict-dead-job-stops-nothing",
    rule: "R-L5",
    why: "later jobs of a key overtake a dead one",
    file: "src/service/queues/ready-jobs.ts",
    find: "if (offsets[0] < (this.#dead.firstWith(key) ?? Infinity)) return offsets[0];",
    replace: "if (offsets[0] < Infinity) return offsets[0];",
  },
  {
    name: "strict-new-leader-forgets-dead-jobs",
    rule: "R-L5",
    why: "after an election, jobs overtake one that died before it",
    file: "src/service/queues/priority-class.ts",
    find: "if (key === undefined) this.#blockHash(job);\n    else this.readyJobs.addDead(",
    replace: "if (key !== undefined) this.readyJobs.addDead(",
  },
  {
    name: "strict-release-forgets-parked-jobs",
    rule: "R-L5",
    why: "blocked jobs never run, or newer ones overtake them, once their dead job is gone",
    file: "src/service/queues/blocked-jobs.ts",
    find: "[pageOf(offset), ...queue.jobs.pagesBehind(offset)]",
    replace: "[pageOf(offset)].filter(() => queue.jobs.parked(offset))",
  },
  {
    name: "strict-new-leader-forgets-released-jobs",
    rule: "R-L5",
    why: "jobs that were released before an election never run",
    file: "src/service/queues/backlog.ts",
    find: "for (const priorityClass of classes) priorityClass.loaded();",
    replace: "",
  },
  {
    name: "strict-dead-job-expires",
    rule: "R-L6",
    why: "deadMs drops a dead job, so that later jobs of its key run without it",
    file: "src/service/queues/priority-class.ts",
    find: "this.#dueTimes.jobChanged(offset, undefined);",
    replace: "this.#dueTimes.jobChanged(offset, job);",
    needs: ({ model }) => model?.queues?.settings.deadMs === 300,
  },
];
