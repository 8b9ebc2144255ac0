/**
 * The limits at which a cluster refuses or holds back work. This table serves the gauges
 * `proglog_limit_*`, the alert on them, and the finding `limit-near`. Tables that forget their
 * oldest rows aren't in it, because they are full in every healthy cluster of some age.
 *
 * Invariant: only `users` may walk jobs, schedules or erasures, because each scrape reads the rest.
 */
import { topicOf } from "../../common/api/log-description.ts";
import { seriesPerQueue } from "../../observability/bounded-gauges.ts";
import type { Replica } from "../../replica/replica.ts";
import { pageJobs } from "../../state-machine/queues/job-pages.ts";
import { queueCountMax, workerCountMax } from "../../state-machine/queues/table.ts";
import type { Queue } from "../../state-machine/queues/table.ts";
import {
  bytesOf,
  scheduleBytesMax,
  scheduleCountMax,
} from "../../state-machine/queues/schedule-table.ts";
import { unfinishedMax } from "../cleaning/erasure-quota.ts";
import { cursorCountMax } from "../cursors/cursors.ts";
import type { GroupUsage } from "../kafka/group-members.ts";
import { blockedMaxOf, defaultPagesMax } from "../queues/parking.ts";
import type { QueueLimits } from "../queues/parking.ts";
import { bytesMax as progressBytesMax } from "../queues/progress.ts";
import { queueLimits } from "../queues/queues.ts";
import { ranking, sums } from "./limit-findings.ts";
import type { Limit } from "./limit-findings.ts";
import { listed } from "./reader-findings.ts";
import { timeText } from "./types.ts";

export interface LimitParts {
  readonly replica: Replica;
  readonly options: Readonly<Record<"logsMax" | "metricsSeriesMax", number>>;
  /** Tests make these small. */
  readonly limits?: { readonly cursorsMax?: number; readonly queues?: QueueLimits } | undefined;
  readonly progressBytes: number;
  /** Only a leader with a Kafka port has groups. */
  readonly groups: GroupUsage | undefined;
}

type Row = (parts: LimitParts) => Omit<Limit, "name"> | undefined;

/** The names are values of a metric's label, so they never change. */
export const limitTable: Readonly<Record<string, Row>> = {
  logs: ({ replica, options }) => ({
    used: replica.state.logTable.size,
    max: options.logsMax,
    what: "named logs",
    users: () => logUsers(replica),
    action: "Delete unused logs with proglog logs delete NAME, or raise --logs-max on every node.",
  }),
  cursors: ({ replica, limits }) => ({
    used: replica.state.cursors.size,
    max: limits?.cursorsMax ?? cursorCountMax,
    what: "cursors",
    users: () => [...byLog(replica, replica.state.cursors.rows()), ...idleCursors(replica)],
    action: "Delete unused cursors with proglog cursors delete NAME --log LOG.",
  }),
  queues: ({ replica }) => ({
    used: replica.state.queues.size,
    max: queueCountMax,
    what: "queues",
    users: () => [
      ...byLog(replica, replica.state.queues.all()),
      ...byQueue(
        replica,
        "Queues with the largest backlog and no worker",
        ({ workers, log, jobs }) =>
          workers.size === 0 && replica.logs.has(log)
            ? replica.logs.boundsOf(log).endOffset - jobs.floor
            : 0,
      ),
    ],
    action: "Delete unused queues with proglog queues delete NAME --log LOG.",
  }),
  "queue-workers": ({ replica }) => ({
    used: replica.state.queues.all().reduce((most, { workers }) => Math.max(most, workers.size), 0),
    max: workerCountMax,
    what: "workers in one queue",
    users: () => byQueue(replica, "Queues with the most", ({ workers }) => workers.size),
    action: "Run fewer workers with a higher concurrency.",
  }),
  "parked-jobs": ({ replica, limits }) => ({
    used: replica.state.queues.parkedCount - replica.state.queues.behindCount,
    max: (limits?.queues ?? queueLimits).parkedMax,
    what: "jobs that are delayed, dead or blocked by a retry",
    users: () => [
      ...byQueue(replica, "Queues with the most", ({ jobs }) => jobs.deadCount + jobs.timedCount),
      ...deadShare(replica),
    ],
    action:
      "Fix what makes jobs fail. Drop dead jobs with proglog queues drop NAME --log LOG --all, " +
      "or set the queue's deadMs to let them expire. Add --delayed to cancel delayed jobs instead.",
  }),
  "blocked-jobs": ({ replica, limits }) => ({
    used: replica.state.queues.behindCount,
    max: blockedMaxOf(limits?.queues ?? queueLimits),
    what: "jobs behind a dead job of their key",
    users: () => byQueue(replica, "Queues with the most", ({ jobs }) => jobs.chains.jobCount),
    action:
      "Fix what makes jobs fail, and retry the dead jobs with proglog queues retry NAME " +
      "--log LOG --all. To continue without them, use drop instead of retry.",
  }),
  "job-pages": ({ replica, limits }) => ({
    used: replica.state.queues.pageCount,
    max: limits?.queues?.pagesMax ?? defaultPagesMax,
    what: `pages for jobs that finish out of order (${pageJobs} jobs each)`,
    users: () => byQueue(replica, "Queues with the most", ({ jobs }) => jobs.pageCount),
    action:
      "Let the oldest jobs finish, or cancel those of a busy key with " +
      "proglog queues drop NAME --log LOG --state any --key KEY.",
  }),
  "progress-bytes": ({ replica, progressBytes }) => ({
    used: progressBytes,
    max: progressBytesMax,
    what: "bytes for job progress",
    users: () => byQueue(replica, "Queues with the most workers", ({ workers }) => workers.size),
    action: "Report smaller progress values, or run fewer jobs at once.",
  }),
  schedules: ({ replica }) => ({
    used: replica.state.schedules.size,
    max: scheduleCountMax,
    what: "schedules",
    users: () => byLog(replica, replica.state.schedules.rows()),
    action: "Delete unused schedules with proglog schedules delete NAME --log LOG.",
  }),
  "schedule-bytes": ({ replica }) => ({
    used: replica.state.schedules.bytes,
    max: scheduleBytesMax,
    what: "bytes for the records of schedules",
    users: () => byLog(replica, replica.state.schedules.rows(), bytesOf),
    action: "Use smaller records, or run proglog schedules delete NAME --log LOG.",
  }),
  erasures: ({ replica }) => ({
    used: replica.state.cleaning.unfinishedCount,
    max: unfinishedMax,
    what: "unfinished erasures",
    users() {
      const { cleaning } = replica.state;
      const logs = cleaning.erasedLogs().map((log) => ({ log }));
      return byLog(replica, logs, ({ log }) => cleaning.unfinishedCountOf(log));
    },
    action:
      "See what they wait for with proglog erasures --log LOG. A lower tombstoneMs ends them " +
      "sooner.",
  }),
  "kafka-groups": ({ groups: usage }) =>
    usage && {
      used: usage.groups.length,
      max: usage.limits.groupsMax,
      what: "Kafka groups with members",
      users: () => byGroup(usage, "Groups with the most members", "memberCount"),
      action: "List them with proglog groups, and stop the consumers that you don't need.",
    },
  "kafka-group-members": ({ groups: usage }) =>
    usage && {
      used: usage.groups.reduce((most, { memberCount }) => Math.max(most, memberCount), 0),
      max: usage.limits.membersMax,
      what: "members in one Kafka group",
      users: () => byGroup(usage, "Groups with the most", "memberCount"),
      action: "Stop the consumers that have no partition in proglog groups show NAME.",
    },
  "kafka-member-bytes": ({ groups: usage }) =>
    usage && {
      used: usage.groups.reduce((sum, { bytes }) => sum + bytes, 0),
      max: usage.limits.bytesMax,
      what: "bytes for the members of Kafka groups",
      users: () => byGroup(usage, "Groups with the most", "bytes"),
      action: "Stop the consumers that you don't need, or subscribe them to fewer topics.",
    },
  // The series of logs don't count. They come last, and no alert needs them.
  "metric-series": ({ replica, options }) => ({
    used: replica.state.queues.size * seriesPerQueue + cursorSeriesCount(replica),
    max: options.metricsSeriesMax,
    what: "metric series for queues and cursors",
    users: () => [
      ...byLog(replica, [...replica.state.queues.all(), ...replica.state.cursors.rows()], (row) =>
        "jobs" in row ? seriesPerQueue : 1,
      ),
      ...idleCursors(replica),
    ],
    action:
      "Alerts can't see the series beyond the limit. Raise --metrics-series-max, or delete " +
      "unused cursors and queues (proglog cursors delete, proglog queues delete).",
  }),
};

/** The present use of each limit. A limit of 0 turns a feature off, so it's left out. */
export function limitsOf(parts: LimitParts): Limit[] {
  return Object.entries(limitTable).flatMap(([name, read]) => {
    const limit = read(parts);
    return limit === undefined || limit.max === 0 ? [] : { name, ...limit };
  });
}

/** A cursor that retention has passed has a second series. */
function cursorSeriesCount({ state: { cursors }, logs }: Replica): number {
  const passed = cursors
    .rows()
    .filter(({ log, offset }) => logs.has(log) && offset < logs.boundsOf(log).startOffset);
  return cursors.size + passed.length;
}

function logName(replica: Replica, log: number): string {
  return replica.state.logTable.nameOf(log) ?? "";
}

function logUsers(replica: Replica): string[] {
  const { logs, state } = replica;
  const named = state.logTable.all().filter((log) => log !== 0 && logs.has(log));
  const topicAt = (log: number): string => topicOf(logName(replica, log));
  const records = sums(named, topicAt, (log) => {
    const { startOffset, endOffset } = logs.boundsOf(log);
    return endOffset - startOffset;
  });
  const empty = [...records].flatMap(([topic, count]) => (count === 0 ? topic : []));
  const bytes = sums(named, topicAt, (log) => logs.bytesOf(log));
  const nameOf = ([topic]: readonly [string, number]): string => topic;
  return [
    ...ranking("Topics with the most partitions", sums(named, topicAt), {
      sizeOf: ([, count]) => (count > 1 ? count : 0),
      nameOf,
    }),
    ...ranking("Logs with the most bytes", bytes, { sizeOf: ([, size]) => size, nameOf }),
    ...(empty.length > 0 ? [`There are no records in ${listed(empty, "log")}.`] : []),
  ];
}

function idleCursors(replica: Replica): string[] {
  const nowMs = replica.nowMs();
  return ranking("Cursors that have been idle longest", replica.state.cursors.rows(), {
    sizeOf: ({ holder, movedMs, usedMs = 0 }) =>
      holder === "" ? nowMs - Math.max(movedMs, usedMs) : 0,
    nameOf: ({ log, name }) => `${logName(replica, log)}/${name}`,
    textOf: timeText,
  });
}

function byLog<Item extends { readonly log: number }>(
  replica: Replica,
  items: Iterable<Item>,
  sizeOf?: (item: Item) => number,
): string[] {
  const sizes = sums(items, ({ log }) => log, sizeOf);
  return ranking("Logs with the most", sizes, {
    sizeOf: ([, size]) => size,
    nameOf: ([log]) => logName(replica, log),
  });
}

function byQueue(replica: Replica, title: string, sizeOf: (queue: Queue) => number): string[] {
  const nameOf = ({ log, name }: Queue): string => `${logName(replica, log)}/${name}`;
  return ranking(title, replica.state.queues.all(), { sizeOf, nameOf });
}

/** Says how many of the parked jobs are dead, because nothing removes those by default. */
function deadShare(replica: Replica): string[] {
  const count = replica.state.queues.all().reduce((sum, { jobs }) => sum + jobs.deadCount, 0);
  const title = `Dead jobs make up ${count} of them, and most are in`;
  return byQueue(replica, title, ({ jobs }) => jobs.deadCount);
}

function byGroup({ groups }: GroupUsage, title: string, size: "memberCount" | "bytes"): string[] {
  return ranking(title, groups, {
    sizeOf: (group) => group[size],
    nameOf: ({ name }) => JSON.stringify(name),
  });
}
