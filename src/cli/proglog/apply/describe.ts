/**
 * Prints the logs, queues and schedules of a cluster in the form that `apply` reads.
 *
 * Invariant: applying the output to the same cluster changes nothing.
 */
import { Document, visit } from "yaml";

import { byLog, ClusterReader } from "../../../client/core/apply/cluster-reader.ts";
import { conflictsOf } from "../../../client/core/apply/conflicts.ts";
import {
  logDefaults,
  logDifference,
  queueDifference,
} from "../../../client/core/apply/differences.ts";
import { readSpec } from "../../../client/core/apply/read-spec.ts";
import { scheduleFields } from "../../../client/core/apply/schedule-fields.ts";
import type { SpecChange } from "../../../client/core/apply/spec.ts";
import { hasCode } from "../../../client/core/support/errors.ts";
import { partsOf } from "../../../client/core/logs/log-base.ts";
import { isWholeTopic, openingName, topicOf } from "../../../common/api/log-description.ts";
import { settingNames } from "../../../common/api/log-settings.ts";
import { optionalQueueDefaults, queueSettingNames } from "../../../common/api/queues/settings.ts";
import { mapConcurrent } from "../../../common/map-concurrent.ts";
import type { Session } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { mebibytesMax } from "./apply-file.ts";
import { withUnit } from "./with-unit.ts";

type Entries = (readonly [string, unknown])[];

/** With `paused: false` in the file, each deployment would undo an operator's pause. */
const unmentioned = { ...logDefaults, ...optionalQueueDefaults, paused: false };

export async function describe(session: Session, isJson: boolean): Promise<number> {
  const { client, output, timeoutMs, stopping: signal } = session;
  const { complain } = session.context;
  const limits = { timeoutMs, signal };
  const stored = new ClusterReader(partsOf(client).calls, limits);
  const written = (fields: Entries): object =>
    Object.fromEntries(isJson ? fields : fields.map(([name, one]) => [name, withUnit(name, one)]));
  const [allQueues, allLogs] = [await stored.queues(), await stored.logs()];
  const listed = await mapConcurrent(allLogs, async (log) =>
    (await stored.schedules(log)).map(({ name }) => ({ of: log, name })),
  );
  const allSchedules = await mapConcurrent(listed.flat(), async ({ of, name }) => {
    const log = of.name;
    const schedule = await stored.schedule(openingName(of), name);
    return schedule ? { log, name, fields: Object.entries(scheduleFields(name, schedule)) } : [];
  });
  const [queuesByLog, schedulesByLog] = [byLog(allQueues), byLog(allSchedules.flat())];
  const logs: Entries = [];
  for (const log of allLogs) {
    const isPartition = topicOf(log.name) !== log.name;
    const fields = isPartition ? [] : settingsIn(log, settingNames);
    const queues = (queuesByLog.get(log.name) ?? []).map(
      (queue) => [queue.name, written(settingsIn(queue, queueSettingNames))] as const,
    );
    const schedules = (schedulesByLog.get(log.name) ?? []).map(
      (one) => [one.name, written(one.fields)] as const,
    );
    // The settings are those of the whole topic, but each partition has its own queues.
    const own = isWholeTopic(log) ? [] : fields;
    if (queues.length > 0) own.push(["queues", Object.fromEntries(queues)]);
    if (schedules.length > 0) own.push(["schedules", Object.fromEntries(schedules)]);
    if (fields.length > 0) logs.push([log.name, written(fields)]);
    if (own !== fields && own.length > 0) logs.push([openingName(log), written(own)]);
    if (!isPartition && log.partitions !== undefined) {
      const remedy = "In another cluster, create it with a Kafka client before you apply this.";
      complain(`The topic ${log.name} has ${log.partitions} partitions. ${remedy}`);
    }
  }
  for (const { log, name } of allQueues.filter(({ paused }) => paused))
    complain(`The queue ${name} of ${log} is paused. Applying this will pause it again.`);
  const spec = { logs: Object.fromEntries(logs) };
  const text = isJson ? JSON.stringify(spec, undefined, 2) : yamlOf(spec);
  for (const obstacle of await obstaclesOf(spec))
    complain(`Edit this before you apply it to an empty cluster: ${obstacle}`);
  if (Buffer.byteLength(text) >= mebibytesMax * 2 ** 20)
    complain(
      `Split this before you apply it, because a file can have at most ${mebibytesMax} MiB.`,
    );
  await output.line(text);
  return exitCodes.done;
}

/** Why `apply` would refuse a description in an empty cluster. */
async function obstaclesOf(spec: object): Promise<string[]> {
  const changes: SpecChange[] = [];
  try {
    for (const [log, { settings, queues }] of readSpec(spec)) {
      const ofLog = logDifference(undefined, settings);
      if (ofLog) changes.push({ log, ...ofLog });
      for (const [queue, wanted] of queues ?? []) {
        const ofQueue = queueDifference(undefined, undefined, wanted);
        if (ofQueue) changes.push({ log, queue, ...ofQueue });
      }
    }
  } catch (error) {
    if (hasCode(error, "invalid-request")) return [error.message];
    throw error;
  }
  const none = async (): Promise<never[]> => Promise.resolve([]);
  return conflictsOf(
    { log: async () => Promise.resolve(undefined), logs: none, queues: none },
    changes,
  );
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
