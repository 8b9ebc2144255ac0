/**
 * Counts the jobs that are lost if a queue is deleted, alone or with its log.
 * The command, `apply` and the dashboard show this count before they delete.
 */

const states = ["waiting", "active", "delayed", "blocked", "dead"] as const;

/** The part of a queue's status that a deletion is judged by. */
export interface UnfinishedJobs extends Readonly<Partial<Record<(typeof states)[number], number>>> {
  readonly log: string;
  readonly name: string;
}

/** The sums of these queues, such as "2 waiting, 1 dead"; undefined if they have no such job. */
export function unfinishedJobsText(queues: readonly UnfinishedJobs[]): string | undefined {
  const counts = states.flatMap((state) => {
    const count = queues.reduce((sum, queue) => sum + (queue[state] ?? 0), 0);
    return count === 0 ? [] : `${count} ${state}`;
  });
  return counts.length === 0 ? undefined : counts.join(", ");
}
