/**
 * Describes what needs attention in a log or a queue, and makes the rows of the overview.
 * It doesn't touch the page.
 */
import {
  cursorConcernOf,
  isStopped,
  lostCountOf,
  queuesByConcern,
} from "../../common/api/concerns.ts";
import type { WatchedReader } from "../../common/api/concerns.ts";
import { topicOf } from "../../common/api/log-description.ts";
import type { CursorDescription, LogDescription } from "../../common/api/log-description.ts";
import type { QueueStatus } from "../../common/api/queues/queues.ts";
import { mayHaveHoles } from "../../common/api/record-count.ts";
import { queuesOnFirstPartition } from "../../common/api/kafka/topics.ts";
import type { GroupSummary } from "../../common/api/kafka/topics.ts";
import type { Tone } from "./cluster-health.ts";
import { counted, duration } from "./format.ts";
import { sumOf } from "./samples.ts";

type Reader = WatchedReader & Pick<CursorDescription, "lagMs">;

/** Something that needs attention. */
export interface Concern {
  readonly tone: Tone;
  readonly text: string;
}

/** A log with its records per second, which is null until there are two samples. */
export interface RatedLog extends LogDescription {
  readonly rate: number | null;
}

/** A row of the overview: a log, or a topic with the sums of its partitions. */
export interface LogRow extends Pick<RatedLog, "name" | "id" | "bytes" | "rate"> {
  readonly records: number;
  /** True if `records` is only an upper limit. */
  readonly hasHoles: boolean;
  readonly partitions: number;
  /** The reader that is furthest behind, with its lag in all partitions together. */
  readonly slowest: CursorDescription | undefined;
  readonly concerns: readonly Concern[];
  /** False while the cursors or the queues aren't known, so that there may be more concerns. */
  readonly isChecked: boolean;
}

/** What needs attention in these queues together, most serious first. */
export function queueConcerns(...queues: readonly QueueStatus[]): Concern[] {
  const { paused, unserved, slow, limited, ...failed } = queuesByConcern(queues);
  const dead = sumOf(failed.dead, (queue) => queue.dead);
  const skipped = sumOf(failed.skipped, lostCountOf);
  const concerns: Concern[] = [];
  if (dead > 0) concerns.push({ tone: "bad", text: counted(dead, "dead job") });
  const blocked = sumOf(queues, (queue) => queue.blocked ?? 0);
  if (blocked > 0) concerns.push({ tone: "bad", text: counted(blocked, "blocked job") });
  if (skipped > 0) concerns.push({ tone: "bad", text: counted(skipped, "skipped job") });
  if (paused.length > 0) concerns.push({ tone: "warn", text: "Paused" });
  if (unserved.length > 0) concerns.push({ tone: "warn", text: "No workers" });
  if (slow.length > 0) {
    const oldestMs = Math.max(...slow.map((queue) => queue.oldestMs));
    concerns.push({ tone: "warn", text: `Jobs wait ${duration(oldestMs)}` });
  }
  if (limited.length > 0) {
    const oldestMs = Math.max(...limited.map((queue) => queue.oldestMs));
    concerns.push({ tone: "plain", text: `Limited: jobs wait ${duration(oldestMs)}` });
  }
  return concerns;
}

/** What needs attention in a reader of a log that gets this many records per second. */
export function readerConcerns(reader: Reader, rate: number | null): Concern[] {
  const concern = cursorConcernOf(reader, rate ?? 0);
  if (concern === "deleted") return [{ tone: "bad", text: "Unread records deleted" }];
  return concern === "behind" ? [{ tone: "warn", text: "Consumer behind" }] : [];
}

/** The status of a cursor. One whose consumers have stopped is never just "OK". */
export function cursorConcerns(cursor: CursorDescription, rate: number | null): Concern[] {
  const concerns = readerConcerns(cursor, rate);
  return isStopped(cursor) ? [...concerns, { tone: "plain", text: "Consumers stopped" }] : concerns;
}

/** Higher for what is more serious; 0 if nothing needs attention. */
export function severityOf(concerns: readonly Concern[]): number {
  const severities = { good: 0, plain: 1, warn: 2, bad: 3 };
  return Math.max(0, ...concerns.map(({ tone }) => severities[tone]));
}

/** The records per second of each topic. */
export function topicRates(logs: readonly RatedLog[]): ReadonlyMap<string, number> {
  const topics = grouped(logs, ({ name }) => topicOf(name));
  return new Map(
    [...topics].map(([topic, parts]) => [topic, sumOf(parts, (log) => log.rate ?? 0)]),
  );
}

/** Adds the age of its oldest unread record to each of Kafka's groups. Their cursors have it. */
export function withLagMs<Group extends GroupSummary>(
  groups: readonly Group[],
  cursors: readonly CursorDescription[] = [],
): (Group & Reader)[] {
  const late = grouped(
    cursors.filter((one) => one.group !== undefined && (one.lagMs ?? one.stuckMs) !== undefined),
    ({ group = "" }) => group,
  );
  return groups.map((group) => {
    const own = late.get(group.name);
    return own === undefined ? group : { ...group, ...longestOf(own) };
  });
}

function longestOf(readers: readonly Reader[]): { lagMs: number; stuckMs?: number } {
  const stuck = readers.flatMap(({ stuckMs }) => stuckMs ?? []);
  return {
    lagMs: Math.max(...readers.map(({ lagMs = 0 }) => lagMs)),
    ...(stuck.length > 0 && { stuckMs: Math.max(...stuck) }),
  };
}

/** What needs attention in a group, once for all its partitions. */
export function groupConcerns(
  group: GroupSummary & Reader,
  rates: ReadonlyMap<string, number>,
): Concern[] {
  return readerConcerns(
    group,
    sumOf(group.topics, ({ topic }) => rates.get(topic) ?? 0),
  );
}

/** The concern of a queue that somebody may take for one of a whole topic. */
export const partialConcern: Concern = { tone: "warn", text: "Queue misses partitions" };

/** Joins the logs with their cursors and queues. A topic becomes one row. */
export function logRows(
  logs: readonly RatedLog[],
  cursors: readonly CursorDescription[] | undefined,
  queues: readonly QueueStatus[] | undefined,
): LogRow[] {
  const cursorsOf = grouped(cursors ?? [], ({ log }) => topicOf(log));
  const queuesOf = grouped(queues ?? [], ({ log }) => topicOf(log));
  const isChecked = cursors !== undefined && queues !== undefined;
  return Array.from(
    grouped(logs, (log) => topicOf(log.name)),
    ([name, parts]) => {
      const [first] = parts;
      const rate = first.rate === null ? null : sumOf(parts, (log) => log.rate ?? 0);
      const slowest = slowestOf(cursorsOf.get(name) ?? []);
      const ownQueues = queuesOf.get(name) ?? [];
      const partial = queuesOnFirstPartition(ownQueues, (log) => (log === name ? parts.length : 1));
      return {
        ...{ name, id: first.id, rate, slowest, isChecked, partitions: parts.length },
        records: sumOf(parts, (log) => log.endOffset - log.startOffset),
        hasHoles: parts.some(mayHaveHoles),
        bytes: sumOf(parts, (log) => log.bytes),
        concerns: [
          ...queueConcerns(...ownQueues),
          ...(partial.length > 0 ? [partialConcern] : []),
          ...(slowest === undefined ? [] : readerConcerns(slowest, rate)),
        ],
      };
    },
  );
}

/** The cursors that have one name in several partitions are one reader. */
function slowestOf(cursors: readonly CursorDescription[]): CursorDescription | undefined {
  const readers = Array.from(grouped(cursors, ({ name }) => name).values(), (alike) => ({
    ...alike[0],
    lag: sumOf(alike, ({ lag }) => lag),
    ...longestOf(alike),
    deleted: sumOf(alike, ({ deleted = 0 }) => deleted),
  }));
  return readers.sort(
    (one, other) =>
      other.deleted - one.deleted ||
      Number(other.stuckMs !== undefined) - Number(one.stuckMs !== undefined) ||
      other.lag - one.lag,
  )[0];
}

function grouped<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): Map<string, [Item, ...Item[]]> {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
