/**
 * Advances the counters in a lost cluster's state, before a restore or a recovery bootstraps a new
 * cluster from it.
 *
 * Programs may keep running meanwhile. They hold numbers of logs and cursors, epochs and
 * generations that the lost cluster gave out after this state was saved. The new cluster must not
 * give them out again.
 */
import { assert } from "../common/assert.ts";
import { formatFor } from "../common/formats.ts";
import { randomInteger } from "../common/random.ts";
import type { Random } from "../common/random.ts";
import { inheritBucket } from "../state-machine/bucket/table.ts";
import { inheritCleaning } from "../state-machine/cleaning/table.ts";
import { inheritCursors } from "../state-machine/cursors/table.ts";
import { inheritGroups } from "../state-machine/kafka/group-table.ts";
import { highest } from "../state-machine/inheritance.ts";
import type { AdvanceCounters, Inherit, Inherited } from "../state-machine/inheritance.ts";
import { inheritQueues, keepingDeadJobs } from "../state-machine/queues/table.ts";
import { inheritSchedules } from "../state-machine/queues/schedule-table.ts";
import type { TableName } from "../state-machine/table.ts";
import { formatOf, formatVersionMax } from "../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";

/** More logs and cursors than the lost cluster is expected to have created since. */
const skipMin = 2 ** 16;
/** The random part keeps apart several clusters that start from the same state. */
const skipRandomMax = 2 ** 22;
/** Entries store the numbers of logs and cursors in 32 bits. */
const numberMax = 2 ** 32 - skipMin;
const epochSkip = 2 ** 20;
/**
 * Epochs and generations are at least the seconds since this date, so they also rise if a state is
 * restored twice.
 */
const epochZeroMs = Date.UTC(2020, 0, 1);

/** Every status lists the former clusters, so only the newest are kept. */
const recoveriesMax = 16;

const nothingNamed = { nextLog: 1, defaultRetention: {}, logs: [], nextCursor: 1 };

const rules: Readonly<Record<TableName, Inherit>> = {
  cursors: inheritCursors,
  queues: inheritQueues,
  groups: inheritGroups,
  schedules: inheritSchedules,
  cleaning: inheritCleaning,
  bucket: inheritBucket,
};

/** Makes the change to queues that the entry for format 13 would make. */
export function withNewestFormat(checkpoint: Checkpoint): Checkpoint {
  const queues =
    formatOf(checkpoint) >= formatFor.keptJobs
      ? checkpoint.queues
      : checkpoint.queues.map((row) => ({ ...row, settings: keepingDeadJobs(row.settings) }));
  return { ...checkpoint, format: formatVersionMax, queues };
}

/**
 * Returns the state for the new cluster, after each table has applied its inheritance rule.
 * Existing logs keep their numbers. The result has the newest disk format, which is safe because
 * the new cluster has only one member.
 */
export function withAdvancedCounters(
  checkpoint: Checkpoint,
  random: Random,
  wallMs: number,
): Checkpoint {
  const skip: AdvanceCounters = {
    number: (counter) => {
      const number = counter + skipMin + randomInteger(random, skipRandomMax);
      assert(number < numberMax, "a new cluster has numbers left for logs and cursors");
      return number;
    },
    epoch: (counter) => Math.max(counter + epochSkip, Math.floor((wallMs - epochZeroMs) / 1000)),
  };
  const named = checkpoint.named ?? { ...nothingNamed, position: checkpoint.endOffset };
  const fromClusterId = checkpoint.formerClusterId ?? checkpoint.clusterId;
  let state: Inherited = {
    ...withNewestFormat(checkpoint),
    named: { ...named, nextLog: skip.number(named.nextLog) },
    restored: {
      position: named.position,
      leaderEpoch: nextLeaderEpoch(checkpoint, wallMs),
      ...(fromClusterId !== "" && { fromClusterId }),
    },
    // Older formats don't say which producers they have forgotten.
    floors: checkpoint.floors ?? { epoch: 0, position: named.position, queue: 0 },
  };
  for (const inherit of Object.values(rules)) state = inherit(state, skip);
  checkCounters(state);
  // Only a recovery has this id. A restore may be a drill, so its caller decides what it replaces.
  return replacing(state, checkpoint.formerClusterId, checkpoint);
}

/**
 * Marks a new cluster as the replacement of another one, so that clients never return there
 * (ADR-0057). It also replaces the clusters that `source` had replaced.
 *
 * @param replacedId Undefined if the new cluster is only a copy.
 */
export function replacing(
  checkpoint: Checkpoint,
  replacedId: string | undefined,
  source: Checkpoint,
): Checkpoint {
  if (replacedId === undefined) return checkpoint;
  assert(checkpoint.restored !== undefined, "only a new cluster replaces another one");
  const ids = new Set([replacedId, ...(source.restored?.recoveredFrom ?? [])]);
  const recoveredFrom = [...ids].slice(0, recoveriesMax);
  return { ...checkpoint, restored: { ...checkpoint.restored, recoveredFrom } };
}

function checkCounters({ named, floors, cursors, queues, schedules }: Inherited): void {
  const logs = named.logs.map(({ row }) => row);
  assert(highest(logs, "log") < named.nextLog, "a new log gets a free number");
  assert(highest(cursors, "cursor") < named.nextCursor, "a new cursor gets a free number");
  assert(highest(queues, "queue") <= floors.queue, "a new queue gets a free number");
  const { schedule = 0 } = floors;
  assert(highest(schedules, "schedule") <= schedule, "a new schedule gets a free number");
}

/** Kafka's clients ignore a leader whose epoch is below one that they have seen. */
function nextLeaderEpoch({ restored }: Checkpoint, wallMs: number): number {
  const seconds = Math.floor((wallMs - epochZeroMs) / 1000);
  // The epoch has 31 bits, which a wrong clock mustn't use up.
  return Math.max((restored?.leaderEpoch ?? 0) + epochSkip, Math.min(seconds, 2 ** 31 - 2 ** 28));
}
