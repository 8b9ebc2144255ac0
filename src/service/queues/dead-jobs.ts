/**
 * The dead jobs of a queue without `deadMs`. They stay until somebody retries or drops them, or
 * retention deletes their records. Each delays retention for only 14 days after its death, because
 * one forgotten job would otherwise fill the disk. With strict order, a dead job with a key delays
 * it until somebody acts, because deleting the job would let the later ones overtake it.
 */
import { deadJobsHoldMs } from "../../common/api/queues/settings.ts";
import type { QueueSettings } from "../../common/api/queues/settings.ts";
import type { Replica } from "../../replica/replica.ts";
import type { LogTrim } from "../../state-machine/log-table.ts";
import { pageJobs, pageOf } from "../../state-machine/queues/job-pages.ts";
import type { Queue } from "../../state-machine/queues/table.ts";
import { unlimitedMs } from "../../state-machine/queues/table.ts";

export function storedSettings<Settings extends Partial<QueueSettings>>(given: Settings): Settings {
  return given.deadMs === 0 ? { ...given, deadMs: unlimitedMs } : given;
}

export function shownSettings({ settings }: Queue): QueueSettings {
  return settings.deadMs === unlimitedMs ? { ...settings, deadMs: 0 } : settings;
}

/** The first job of a queue that delays retention, or `below` if none before that offset does. */
export function firstHeldBy({ jobs, settings }: Queue, nowMs: number, below: number): number {
  if (settings.deadMs !== unlimitedMs) return Math.min(jobs.firstKept, below);
  const keepsKeyed = settings.order === "strict";
  return jobs.firstKeptAfter({ diedByMs: nowMs - deadJobsHoldMs, below, keepsKeyed });
}

/** Like `firstHeldBy`, for all queues of a log. */
export function firstHeld(replica: Replica, log: number, below: number): number {
  const queues = replica.state.queues.all(log);
  return queues.reduce((first, queue) => firstHeldBy(queue, replica.nowMs(), first), below);
}

/**
 * Drops the dead jobs that a trim by age would otherwise stop at. A job that somebody has just
 * retried isn't dead, so it stays, and so does its record.
 */
export async function dropDeadBefore(replica: Replica, trim: LogTrim): Promise<void> {
  const [log, startOffset, forcedOffset = startOffset] = trim;
  for (const queue of replica.state.queues.all(log)) {
    const { jobs } = queue;
    const end = firstHeldBy(queue, replica.nowMs(), startOffset);
    const dead = { state: "dead" } as const;
    const drop = { type: "drop", queue: queue.queue, rewinds: queue.rewound?.count } as const;
    let offsets: number[] = [];
    for (let from = jobs.seek(forcedOffset, dead); from < end;) {
      const to = Math.min(end, (pageOf(from) + 1) * pageJobs);
      offsets.push(...jobs.select({ from, to }, dead, replica.nowMs()));
      from = jobs.seek(to, dead);
      if (offsets.length === 0 || (offsets.length < pageJobs && from < end)) continue;
      await replica.change("queues", { ...drop, isDead: true, offsets });
      offsets = [];
    }
  }
}
