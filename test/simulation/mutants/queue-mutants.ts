/** Planted bugs in the rules of work queues. The model's seeds with queues find them. */
import type { Mutant } from "./mutant.ts";

export const queueMutants: readonly Mutant[] = [
  {
    name: "queue-result-leaves-its-job-open",
    rule: "R-L6",
    why: "a job whose result is in the log runs again",
    file: "src/state-machine/state-machine.ts",
    find: "if (job !== undefined) this.#queues.step(job, result ?? { log, offset });",
    replace: "",
  },
  {
    name: "queue-age-trims-parked-jobs",
    rule: "R-L6",
    why: "retention by age deletes jobs that are delayed or dead",
    file: "src/state-machine/queues/job-pages.ts",
    find: "return Math.min(this.floor, page?.firstOffset ?? Infinity);",
    replace: "void page; return this.floor;",
  },
  {
    name: "queue-renewal-forgotten",
    rule: "R-L5",
    why: "the leader confirms a renewal, but lets the lease expire while the handler runs",
    file: "src/service/queues/settlement.ts",
    find: "lease.untilMs = Math.max(lease.untilMs, clock.now() + holders.leaseMsOf(worker));",
    replace: "void lease;",
  },
  {
    name: "queue-retry-after-costs-no-time",
    rule: "R-L6",
    why: "a job that has asked for a later attempt comes back at once",
    file: "src/service/queues/attempts.ts",
    find: "atMs: nowMs + failure.retryMs,",
    replace: "atMs: nowMs,",
  },
  {
    name: "queue-new-leader-awaits-nobody",
    rule: "R-L5",
    why: "after an election, jobs that still run are given out again",
    file: "src/service/queues/holders.ts",
    find: "this.#awaited.set(worker, parts.clock.now() + leaseMs);",
    replace: "void leaseMs;",
    family: "takeovers",
  },
  {
    name: "queue-line-ignores-its-running-job",
    rule: "R-L5",
    why: "a job that has become due starts while a later job of its key runs",
    file: "src/service/queues/ready-jobs.ts",
    find: "if (heldCount > 0) return undefined;",
    replace: "void heldCount;",
    needs: ({ model }) => model?.queues?.delayRate === 0.5 && model.queues.slowRate === 0.3,
  },
  {
    name: "queue-retry-leaves-its-line",
    rule: "R-L5",
    why: "later jobs of a key overtake one that waits for its retry",
    file: "src/service/queues/ready-jobs.ts",
    find: "isEarly(retry)) return undefined;",
    replace: "isEarly(retry)) return offsets[0];",
  },
  {
    name: "queue-runs-what-it-cannot-park",
    rule: "R-L6",
    why: "at the limit of parked jobs, a delayed job runs at once",
    file: "src/service/queues/priority-class.ts",
    find: "const mustPark = this.#parking.mustPark(",
    replace: "const mustPark = this.#parking.room > 0 && this.#parking.mustPark(",
    needs: ({ limits, model }) =>
      model?.queues?.delayRate === 0.5 && limits.queues?.parkedMax === 2,
  },
  {
    name: "queue-worker-outlives-its-lease",
    rule: "R-L5",
    why: "a worker that is cut off doesn't abort its handlers, although their jobs run elsewhere",
    file: "src/client/core/queues/leases.ts",
    find: "if (held.untilMs < nowMs + 1) this.#lose(held);",
    replace: "if (held.untilMs < nowMs + 1) continue;",
    needs: ({ model }) => model?.queues?.slowRate === 0.3 && model.queues.settings.leaseMs <= 400,
  },
  {
    name: "queue-worker-lists-no-leases",
    rule: "R-L5",
    why: "a worker that asks for more jobs gives back those that it still runs",
    file: "src/client/core/queues/job-fetcher.ts",
    find: "const { holding } = this.#leases;",
    replace: "const holding: string[] = [];",
  },
];

export const crashMutants: readonly Mutant[] = [
  {
    name: "queue-crash-not-counted",
    rule: "R-L6",
    why: "a job that crashes its leader runs again forever",
    file: "src/service/queues/holders.ts",
    find: "Object.assign(this.#begin(worker, name), { untilMs, isLost: true });",
    replace:
      "if (!queue.jobs.parked(offset)) " +
      "Object.assign(this.#begin(worker, name), { untilMs, isLost: true });",
  },
  {
    name: "queue-crash-kills-bystanders",
    rule: "R-L6",
    why: "a job is dead because it ran beside one that crashed",
    file: "src/service/queues/attempts.ts",
    find: "isLast && failure === crash &&",
    replace: "false &&",
  },
  {
    name: "queue-crash-suspect-not-alone",
    rule: "R-L6",
    why: "another job's crash can cost a suspect its last attempt",
    file: "src/service/queues/crashes.ts",
    find: "return attempt >= attemptsMax &&",
    replace: "return attempt < 0 &&",
  },
  {
    name: "queue-outcome-forgotten",
    rule: "R-L6",
    why: "a cancelled job counts as done",
    file: "src/state-machine/queues/table.ts",
    find: "this.#outcomes.get(queue, offset) ?? unlisted",
    replace: "unlisted",
  },
  {
    name: "queue-late-options-drop-jobs",
    rule: "R-L6",
    why: "latest drops the jobs that came after the first look",
    file: "src/state-machine/queues/table.ts",
    find: "? queue.provisionalEnd : from",
    replace: "? (this.#boundsOf(queue.log)?.endOffset ?? 0) : from",
  },
];

export const jobMutants: readonly Mutant[] = [
  {
    name: "job-id-free-while-parked",
    rule: "R-L6",
    why: "an id gets a second job while the first is delayed or waits for a retry",
    file: "src/service/queues/job-ids.ts",
    find: "if (hasEnded(dispatcher, offset)) return false;",
    replace: "if (!queue.jobs.isOpen(offset)) return false;",
  },
  {
    name: "job-priority-ignored",
    rule: "R-L5",
    why: "the oldest job starts, although a more urgent one is ready",
    file: "src/service/queues/backlog.ts",
    find: "if (!wantsOldest) break;",
    replace: "void wantsOldest;",
  },
  {
    name: "job-priority-ends-with-old-dead-jobs",
    rule: "R-L5",
    why: "pages that have only dead jobs switch priorities off",
    file: "src/service/queues/parking.ts",
    find: "Math.min(pageCount, queue.jobs.pageCount * size)",
    replace: "(pageCount + replica.state.queues.all().filter(({ jobs }) => jobs.deadCount).length)",
    needs: ({ model }) => model?.queues?.oldDeadCount !== undefined,
  },
  {
    name: "job-result-in-its-own-commit",
    rule: "R-L6",
    why: "a job whose returned value is stored can run again",
    file: "src/client/core/queues/results.ts",
    find: "{ after: job }",
    replace: "{}",
  },
];

export const eventMutants: readonly Mutant[] = [
  {
    name: "event-missing-after-expiry",
    rule: "R-L6",
    why: "an attempt whose worker has crashed leaves no event",
    file: "src/service/queues/event-facts.ts",
    find: 'if (state.queues.faultOf(lease) === "job-finished") return null;',
    replace: "if (lease.untilMs <= this.#parts.clock.now()) return null;",
  },
  {
    name: "event-without-key-after-election",
    rule: "R-L6",
    why: "the event of a job that an earlier leader gave out lacks its key",
    file: "src/service/queues/settlement.ts",
    find: "this.#doneChange(some), events.isOn)",
    replace: "this.#doneChange(some), false)",
  },
  {
    name: "event-repeated-with-next-entry",
    rule: "R-L6",
    why: "an attempt's end has a second event",
    file: "src/state-machine/queues/events.ts",
    find: "= [[], []];",
    replace: "= [this.#runs.filter((run) => run.endings.splice(0, 1).length), []];",
  },
];
