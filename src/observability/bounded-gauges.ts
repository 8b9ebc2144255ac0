/**
 * The gauges whose labels are names that users choose. Only the leader has values for them. There
 * can be 100 000 series, so their text is written in short steps, without prom-client.
 *
 * Invariant: together, they never have more than `--metrics-series-max` series. A subject, such as
 * a queue, is shown with all of its series or with none.
 */
import { lostCountOf } from "../common/api/attention.js";
import type { QueueStatus } from "../common/api/queues.js";
import { jobStates } from "../common/api/queues.js";
import type { Steps } from "../common/work-budget.js";

export const boundedGaugeTable = {
  proglog_per_log_end_offset: {
    help: "Offset after the last committed record, by log, on the leader.",
  },
  proglog_per_log_bytes: { help: "Size of the files with the records, by log, on the leader." },
  proglog_cursor_lag: {
    help: "Unread records that still exist, by log and cursor, on the leader.",
  },
  proglog_cursor_deleted: {
    help: "Unread records that were deleted, by log and cursor, on the leader.",
  },
  proglog_queue_jobs: { help: "Jobs by log, queue and state, on the leader." },
  proglog_queue_oldest_seconds: {
    help: "Time since the oldest waiting job became due, by log and queue, on the leader.",
  },
  proglog_series_left_out: {
    help: "Series that are missing from this scrape, because there are too many.",
  },
} as const;

type Labels = Readonly<Record<string, string>>;
type Series = readonly [name: keyof typeof boundedGaugeTable, labels: Labels, value: number];

export interface CursorReading {
  readonly log: string;
  readonly cursor: string;
  readonly lag: number;
  /** Missing if there are none. The cursor then has only one series. */
  readonly deleted?: number;
}

export interface LogReading {
  readonly log: string;
  readonly endOffset: number;
  readonly bytes: number;
}

export interface BoundedReading {
  readonly seriesMax: number;
  readonly queues: readonly QueueStatus[];
  /** The number of queues that weren't even read. */
  readonly unreadQueueCount: number;
  readonly cursors: readonly CursorReading[];
  readonly logs: readonly LogReading[];
}

/** What a node shows that doesn't lead. */
export const emptyReading: BoundedReading = {
  seriesMax: 0,
  queues: [],
  unreadQueueCount: 0,
  cursors: [],
  logs: [],
};

export const seriesPerQueue = jobStates.length + 1;
const seriesPerLog = 2;

/** The gauges in Prometheus's text format. */
export function* boundedText(reading: BoundedReading): Steps<string> {
  const { seriesMax, queues, unreadQueueCount, cursors, logs } = reading;
  const texts = new Map<string, string>();
  const add = ([name, labels, value]: Series): void => {
    texts.set(name, `${texts.get(name) ?? ""}${name}${labelsText(labels)} ${value}\n`);
  };
  // Sorting takes about 1 µs for each subject.
  yield (queues.length + cursors.length + logs.length) / 10;
  let shown = 0;
  for (const subject of byUrgency(reading)) {
    if (shown === seriesMax) break;
    const series = seriesOf(subject);
    yield series.length / 4;
    if (shown + series.length > seriesMax) continue;
    shown += series.length;
    series.forEach(add);
  }
  const queueCount = queues.length + unreadQueueCount;
  const ofCursors = cursors.length + cursors.filter(({ deleted }) => deleted !== undefined).length;
  const all = queueCount * seriesPerQueue + ofCursors + logs.length * seriesPerLog;
  add(["proglog_series_left_out", {}, all - shown]);
  return Object.entries(boundedGaugeTable)
    .map(([name, { help }]) => {
      return `\n# HELP ${name} ${help}\n# TYPE ${name} gauge\n${texts.get(name) ?? ""}`;
    })
    .join("");
}

type Subject = QueueStatus | CursorReading | LogReading;

/** The readers that are furthest behind come first, queues before cursors. Logs come last. */
function byUrgency({ queues, cursors, logs }: BoundedReading): Subject[] {
  const backlogOf = (reader: QueueStatus | CursorReading): number =>
    "lag" in reader
      ? reader.lag + (reader.deleted ?? 0)
      : reader.waiting + reader.active + reader.dead;
  const readers = [...queues, ...cursors].sort((one, other) => backlogOf(other) - backlogOf(one));
  return [...readers, ...[...logs].sort((one, other) => other.bytes - one.bytes)];
}

function seriesOf(subject: Subject): Series[] {
  const { log } = subject;
  if ("lag" in subject) {
    const { cursor, lag, deleted } = subject;
    const series: Series[] = [["proglog_cursor_lag", { log, cursor }, lag]];
    if (deleted !== undefined) series.push(["proglog_cursor_deleted", { log, cursor }, deleted]);
    return series;
  }
  if ("bytes" in subject) {
    return [
      ["proglog_per_log_end_offset", { log }, subject.endOffset],
      ["proglog_per_log_bytes", { log }, subject.bytes],
    ];
  }
  const queue = subject.name;
  return [
    ...jobStates.map((state): Series => [
      "proglog_queue_jobs",
      { log, queue, state },
      state === "skipped" ? lostCountOf(subject) : subject[state],
    ]),
    ["proglog_queue_oldest_seconds", { log, queue }, subject.oldestMs / 1000],
  ];
}

function labelsText(labels: Labels): string {
  const escaped = (value: string): string => value.replace(/["\\]/g, "\\$&").replace(/\n/g, "\\n");
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escaped(value)}"`);
  return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}
