/**
 * Finds the partitions of a topic, and says so if a command covers only the first of them. Both use
 * the list of logs.
 */
import { partitionName, topicOf } from "../../../common/api/log-description.ts";
import type { LogDescription } from "../../../common/api/log-description.ts";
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
  if (count > 0) return Array.from({ length: count }, (_, at) => partitionName(topic, at));
  throw new ProglogError("unknown-log", `There is no topic ${JSON.stringify(topic)}.`);
}

/** The logs of a topic that may have holes, by name. Empty if the cluster can't list them. */
export async function logsWithHoles(
  topic: string,
  session: Session,
): Promise<Map<string, LogDescription>> {
  const { client, timeoutMs, stopping: signal } = session;
  try {
    const logs = await client.logs({ prefix: topic, timeoutMs, signal });
    return new Map(logs.filter(mayHaveHoles).map((log) => [log.name, log]));
  } catch (error) {
    // The command still works without a leader. It then counts offsets.
    if (error instanceof ProglogError) return new Map();
    throw error;
  }
}

/**
 * If the command's log is the first partition of several, says so.
 *
 * @param advice What follows the number of partitions in the message.
 */
export async function warnOfPartitions(session: Session, advice: string): Promise<void> {
  const { client, logName, timeoutMs, stopping: signal, context } = session;
  // The default log can't have more, and the name of a later partition says what it is.
  if (logName === "default" || topicOf(logName) !== logName) return;
  try {
    const { length } = await client.logs({ prefix: `${logName}~`, timeoutMs, signal });
    if (length === 0) return;
    context.complain(`The topic ${logName} has ${length + 1} partitions. ${advice}`);
  } catch (error) {
    // The command may still work: without a leader, or without permission to list logs.
    if (!(error instanceof ProglogError)) throw error;
  }
}
