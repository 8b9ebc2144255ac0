/**
 * Collects what the findings about queues, schedules and cursors are made from. Only the leader
 * does that, because only it knows the jobs and their workers.
 *
 * Invariant: this takes at most `readMsMax`, because other members wait only two seconds for it.
 */
import type { WatchedQueue } from "../../common/api/attention.js";
import type { CursorDescription } from "../../common/api/log-description.js";
import type { QueueStatus } from "../../common/api/queues.js";
import { sleep } from "../../common/clock.js";
import type { Clock } from "../../common/clock.js";
import type { Replica } from "../../replica/replica.js";
import { unreadAt } from "../cursors/unread.js";
import type { Queues, QueueTrouble } from "../queues/queues.js";
import type { LateSchedule, Schedules } from "../schedules/schedules.js";
import { waitFor } from "../waiting.js";

/** The waiting jobs are counted in this many queues: those that have the most. */
const readCountMax = 1000;
const readMsMax = 1400;
/** How long the rate of a log is measured. */
const rateMs = 250;
/** A queue is at `startsMax` from this share on, because starts become free all the time. */
const fullShare = 0.9;

export interface WatchedCursor extends Pick<CursorDescription, "log" | "name" | "lag" | "deleted"> {
  /** The records per second that its log gets. */
  readonly rate: number;
}

export interface ReaderFacts {
  readonly queues: readonly (WatchedQueue & {
    /** The number of expired records that retention keeps for this queue. */
    readonly heldCount: number;
  })[];
  readonly troubles: readonly QueueTrouble[];
  /** False if the waiting jobs couldn't be counted in time. */
  readonly areJobsCounted: boolean;
  readonly cursors: readonly WatchedCursor[];
  readonly latestSchedule: LateSchedule | undefined;
}

export interface ReaderParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly queues: Pick<Queues, "readings" | "troubles">;
  readonly schedules: Pick<Schedules, "latest">;
  /** The offset below which a log's records have expired, if a queue keeps some of them. */
  readonly expiredBelow: (log: number) => number | undefined;
}

/** @returns Undefined unless this node leads, and knows everything that earlier leaders did. */
export async function readerFacts(parts: ReaderParts): Promise<ReaderFacts | undefined> {
  const { replica, clock, queues } = parts;
  const isLeading = (): boolean => replica.isLeader && replica.hasAppliedInTerm;
  if (!isLeading()) return undefined;
  const earlier = new Map(replica.cursors.rows().map(({ log }) => [log, endsOf(replica, log)]));
  const startMs = clock.now();
  let readings: readonly QueueStatus[] | undefined;
  const reading = queues.readings(readCountMax).then(
    (read) => (readings = read),
    // The findings say that the jobs weren't counted.
    () => undefined,
  );
  await Promise.all([waitFor(clock, reading, { timeoutMs: readMsMax }), sleep(clock, rateMs)]);
  if (!isLeading()) return undefined;
  const seconds = (clock.now() - startMs) / 1000;
  const cursors = replica.cursors.rows().map(({ log, name, offset }) => {
    const ends = endsOf(replica, log);
    const rate = (ends.endOffset - (earlier.get(log) ?? ends).endOffset) / seconds;
    return { log: replica.logTable.nameOf(log) ?? "", name, rate, ...unreadAt(offset, ends) };
  });
  return {
    cursors,
    queues: watchedQueues(parts, readings ?? []),
    latestSchedule: parts.schedules.latest,
    troubles: queues.troubles(),
    areJobsCounted: readings !== undefined,
  };
}

function endsOf({ logs }: Replica, log: number): Parameters<typeof unreadAt>[1] {
  return logs.has(log) ? logs.stateOf(log) : { startOffset: 0, endOffset: 0 };
}

/** All queues. Those without a reading have what the cluster stores about them. */
function watchedQueues(
  { replica, expiredBelow }: ReaderParts,
  readings: readonly QueueStatus[],
): ReaderFacts["queues"] {
  const byId = new Map(readings.map((reading) => [reading.id, reading]));
  return replica.queues.all().map(({ queue, log, name, settings, skipped, jobs, reserved }) => {
    const { paused, activeMax = 0, startsMax = 0 } = settings;
    const { waiting = 0, active = 0, oldestMs = 0, workers = [] } = byId.get(queue) ?? {};
    const expired = expiredBelow(log);
    return {
      ...{ log: replica.logTable.nameOf(log) ?? "", name, paused, activeMax, startsMax },
      ...{ dead: jobs.deadCount, skipped, waiting, active, oldestMs, workers },
      // The leader keeps the starts of the last period reserved, and few others.
      hasStartsLeft: (reserved ?? 0) < fullShare * startsMax,
      heldCount: expired === undefined ? 0 : Math.max(0, expired - jobs.firstKept),
    };
  });
}
