/**
 * Finds the jobs that their handlers have postponed for a long time, with `RetryAfter`. That costs
 * no attempt, so such a job never becomes dead, and nothing else would report it.
 *
 * The table stores when a job was first postponed, so every leader finds the same jobs. The search
 * reads no records, and doesn't visit the jobs that are only planned for later.
 */
import type { Replica } from "../../replica/replica.ts";
import type { Queue } from "../../state-machine/queues/table.ts";

/** A job is reported once it has been postponed for this long. */
const postponedMsMin = 2 * 3_600_000;
/** The costs of visiting a page and a job, in the units of `WorkBudget`. */
const work = { page: 1 / 8, job: 1 / 128 };

/** A queue's long-postponed jobs. */
export interface PostponedJobs {
  readonly log: string;
  readonly name: string;
  readonly count: number;
  /** The job that has been postponed for the longest time, and that time. */
  readonly offset: number;
  readonly postponedMs: number;
}

/** Yields an entry for each queue that has such jobs. */
export async function* postponedJobs(replica: Replica): AsyncGenerator<PostponedJobs, void> {
  for (const queue of replica.state.queues.all()) {
    if (queue.jobs.timedCount === 0) continue;
    const found = await search(replica, queue);
    const log = replica.state.logTable.nameOf(queue.log);
    if (found.count > 0 && log !== undefined) yield { log, name: queue.name, ...found };
  }
}

async function search(
  replica: Replica,
  { jobs }: Queue,
): Promise<Omit<PostponedJobs, "log" | "name">> {
  const nowMs = replica.nowMs();
  const found = { count: 0, offset: 0, postponedMs: 0 };
  for (const page of jobs.pagesWith("timed")) {
    const visitedCount = jobs.eachPostponed(page, (offset, postponedAtMs, dueAtMs) => {
      // Once it's due, a job waits for a worker, or runs. That time isn't its handler's choice.
      const postponedMs = Math.min(nowMs, dueAtMs) - postponedAtMs;
      if (postponedMs < postponedMsMin) return;
      found.count += 1;
      if (postponedMs > found.postponedMs) Object.assign(found, { offset, postponedMs });
    });
    const turn = replica.budget.lane("queues").take(work.page + visitedCount * work.job);
    if (turn !== undefined) await turn;
  }
  return found;
}
