/**
 * Finds the partitions of a topic, and those of them that may have holes.
 * Both come from the list of logs, which needs no leader.
 */
import {
  listedName,
  openingName,
  partitionName,
  topicOf,
} from "../../../common/api/log-description.ts";
import { mayHaveHoles } from "../../../common/api/record-count.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Session } from "../command.ts";

/** Returns the names of a topic's logs, by partition. @throws ProglogError `unknown-log` */
export async function partitionsOf(
  topic: string,
  { client, timeoutMs, stopping: signal }: Session,
): Promise<string[]> {
  const logs = await client.logs({ prefix: topic, timeoutMs, signal });
  const count = logs.filter(({ name }) => topicOf(name) === topic).length;
  const nameOf = (at: number): string =>
    openingName({ name: partitionName(topic, at), partitions: count });
  if (count > 0) return Array.from({ length: count }, (_, at) => nameOf(at));
  throw new ProglogError("unknown-log", `There is no topic ${JSON.stringify(topic)}.`);
}

/** Tells whether a log of a topic may have holes. False for all if the cluster can't list them. */
export async function logsWithHoles(
  topic: string,
  session: Session,
): Promise<{ has(log: string): boolean }> {
  const { client, timeoutMs, stopping: signal } = session;
  try {
    const logs = await client.logs({ prefix: topicOf(topic), timeoutMs, signal });
    const names = new Set(logs.filter(mayHaveHoles).map(({ name }) => name));
    return { has: (log) => names.has(listedName(log)) };
  } catch (error) {
    // The command still works without a leader. It then counts offsets.
    if (error instanceof ProglogError) return new Set();
    throw error;
  }
}
