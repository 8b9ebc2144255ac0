/** Planted bugs in schedules, in the limits of queues, and in dropping and cancelling jobs. */
import type { Mutant } from "./mutant.ts";

export const scheduleMutants: readonly Mutant[] = [
  {
    name: "schedule-moves-after-its-append",
    rule: "R-L12",
    why: "if the leader ends between the two entries, a planned time gets a second record",
    file: "src/service/queues/schedules/runner.ts",
    find: "schedule: step, forwarded: true });",
    replace: 'forwarded: true });\nawait replica.change("schedules", { type: "move", ...step });',
  },
  {
    name: "schedule-catches-up",
    rule: "R-L12",
    why: "after an outage, every missed time gets a record",
    file: "src/service/queues/schedules/runner.ts",
    find: "Math.max(fromMs, replica.nowMs(), last?.atMs ?? 0)",
    replace: "Math.max(fromMs, last?.atMs ?? 0)",
  },
  {
    name: "schedule-restarts-with-a-new-record",
    rule: "R-L12",
    why: "declaring the same rule with another record moves the next run",
    file: "src/state-machine/queues/schedule-table.ts",
    find: "isSameRule(before, change) ? before.nextMs : change.nextMs",
    replace: "false ? before.nextMs : change.nextMs",
    needs: ({ model }) => model?.schedules?.changeRate === 0.4,
  },
  {
    name: "limit-forgets-earlier-leases",
    family: "takeovers",
    rule: "R-L13",
    why: "a new leader gives out activeMax jobs beside those that still run",
    file: "src/service/queues/throttle.ts",
    find: "activeMax - holders.leases.size",
    replace:
      "activeMax - [...holders.leases.values()].filter(({ key }) => key !== undefined).length",
  },
  {
    name: "limit-forgets-earlier-starts",
    rule: "R-L13",
    why: "a new leader begins with an empty period",
    file: "src/service/queues/throttle.ts",
    find: "this.#inherit();",
    replace: "",
    needs: ({ model }) =>
      model?.queues?.settings.startsMax === 2 && model.queues.settings.startsPerMs === 2500,
  },
  {
    name: "newest-job-is-swept-away",
    rule: "R-L14",
    why: "the jobs behind a replaced one are dropped without a look at their keys",
    file: "src/service/queues/newest-only.ts",
    find: "await this.#dropReplaced(later.filter(",
    replace: "await this.#parts.backlog.cancel(later.filter(",
    needs: ({ model }) => model?.queues?.settings.only === "newest",
  },
  {
    name: "cancel-spares-running-jobs",
    rule: "R-L15",
    why: "a job that was cancelled while it ran is tried again",
    file: "src/service/queues/job-states.ts",
    find: '? now !== "finished" :',
    replace: '? now !== "finished" && now !== "active" :',
    needs: ({ model }) => model?.queues?.slowRate === 0.3,
  },
];
