/**
 * Prints the logs, queues and schedules of a cluster in the form that `apply` reads.
 *
 * Invariant: applying the output to the same cluster changes nothing.
 */
import { Document, visit } from "yaml";

import { logDefaults } from "../../../client/core/apply/differences.js";
import { scheduleFields } from "../../../client/core/apply/schedule-fields.js";
import { Stored } from "../../../client/core/apply/stored.js";
import { partsOf } from "../../../client/core/log-base.js";
import { settingNames as queueNames } from "../../../client/core/queues/queue-checks.js";
import { topicOf } from "../../../common/api/log-description.js";
import { settingNames } from "../../../common/api/log-settings.js";
import { newerQueueDefaults } from "../../../common/api/queues.js";
import type { Session } from "../command.js";
import { exitCodes } from "../exit-codes.js";
import { withUnit } from "./with-unit.js";

type Entries = (readonly [string, unknown])[];

/** With `paused: false` in the file, each deployment would undo an operator's pause. */
const unmentioned = { ...logDefaults, ...newerQueueDefaults, paused: false };

export async function describe(session: Session, isJson: boolean): Promise<number> {
  const { client, output, timeoutMs, stopping: signal } = session;
  const { complain } = session.surroundings;
  const limits = { timeoutMs, signal };
  const stored = new Stored(partsOf(client).calls, limits);
  const written = (fields: Entries): object =>
    Object.fromEntries(isJson ? fields : fields.map(([name, one]) => [name, withUnit(name, one)]));
  const allQueues = await stored.allQueues();
  const logs: Entries = [];
  for (const log of await client.logs(limits)) {
    const isPartition = topicOf(log.name) !== log.name;
    const fields = isPartition ? [] : settingsIn(log, settingNames);
    const queues = allQueues
      .filter((queue) => queue.log === log.name)
      .map((queue) => [queue.name, written(settingsIn(queue, queueNames))] as const);
    const schedules: Entries = [];
    for (const { name } of await client.log(log.name).schedules(limits)) {
      const schedule = await stored.schedule(log.name, name);
      if (schedule) schedules.push([name, written(Object.entries(scheduleFields(name, schedule)))]);
    }
    if (queues.length > 0) fields.push(["queues", Object.fromEntries(queues)]);
    if (schedules.length > 0) fields.push(["schedules", Object.fromEntries(schedules)]);
    if (fields.length > 0) logs.push([log.name, written(fields)]);
    if (!isPartition && log.partitions !== undefined) {
      const remedy = "In another cluster, create it with a Kafka client before you apply this.";
      complain(`The topic ${log.name} has ${log.partitions} partitions. ${remedy}`);
    }
  }
  for (const { log, name } of allQueues.filter(({ paused }) => paused))
    complain(`The queue ${name} of ${log} is paused. Applying this will pause it again.`);
  const spec = { logs: Object.fromEntries(logs) };
  await output.line(isJson ? JSON.stringify(spec, undefined, 2) : yamlOf(spec));
  return exitCodes.done;
}

function settingsIn(source: object, names: readonly string[]): Entries {
  return names
    .map((name) => [name, Reflect.get(source, name) as unknown] as const)
    .filter(([name, value]) => value != null && value !== Reflect.get(unmentioned, name));
}

/**
 * A text with line breaks or unusual characters is quoted, so that an editor can't change it.
 * Without quotes, the name `<<` would merge its value into the object.
 */
function yamlOf(spec: object): string {
  const document = new Document(spec);
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === "string" && /[^ -~]|^<<$/.test(node.value))
        node.type = "QUOTE_DOUBLE";
    },
  });
  return document.toString({ lineWidth: 0, doubleQuotedAsJSON: true }).trimEnd();
}
