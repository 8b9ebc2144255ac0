/**
 * Tells the user if a queue covers only the first partition of a topic, because lists show that
 * partition under the topic's name. A note never changes the output or the exit code.
 */
import { partitionName, topicOf } from "../../../common/api/log-description.ts";
import type { LogDescription } from "../../../common/api/log-description.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import { queuesOnFirstPartition } from "../../../common/api/kafka/topics.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Session } from "../command.ts";

/** Maximum number of queues that get a note. */
const notesMax = 5;

/** The number of partitions of each topic. */
export function partitionCounts(logs: readonly LogDescription[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { name } of logs) counts.set(topicOf(name), (counts.get(topicOf(name)) ?? 0) + 1);
  return counts;
}

async function countsOf(session: Session, prefix: string): Promise<Map<string, number>> {
  const { client, timeoutMs, stopping: signal } = session;
  try {
    return partitionCounts(await client.logs({ prefix, timeoutMs, signal }));
  } catch (error) {
    // The command has done its work, so a note that is missing mustn't make it fail.
    if (error instanceof ProglogError || signal.aborted) return new Map();
    throw error;
  }
}

function mayHaveOthers(log: string): boolean {
  return log !== "default" && topicOf(log) === log;
}

function othersText(topic: string, count: number): string {
  const last = partitionName(topic, count - 1);
  return count === 2
    ? `The other is the log ${last}.`
    : `The others are the logs ${topic}~1 to ${last}.`;
}

/** Call this after a command has listed the queues of all logs. */
export async function noteQueues(session: Session, queues: readonly QueueStatus[]): Promise<void> {
  if (!queues.some(({ log }) => mayHaveOthers(log))) return;
  const counts = await countsOf(session, "");
  const countOf = (log: string): number => counts.get(log) ?? 1;
  const partial = queuesOnFirstPartition(queues, countOf);
  for (const { log, name } of partial.slice(0, notesMax)) {
    const what = `The queue ${name} covers only partition 0 of the topic ${log}`;
    session.context.complain(
      `${what}, which has ${countOf(log)}. ${othersText(log, countOf(log))}`,
    );
  }
  const rest = partial.length - notesMax;
  if (rest > 0) session.context.complain(`The same is true of ${rest} more.`);
}
