/**
 * Makes the Grafana dashboard from the table of panels below, and copies the dashboard and the
 * alert rules into the Helm chart, which can only read its own files.
 *
 * scripts/gen.ts uses it.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { format, resolveConfig } from "prettier";

const root = resolve(import.meta.dirname, "..");
const chartFiles = "deploy/helm/proglog/files";

interface Panel {
  readonly title: string;
  readonly description?: string;
  /** One of Grafana's units. The default is a plain number. */
  readonly unit?: string;
  readonly kind?: "stat" | "names";
  /** The queries, by the legend of their lines. */
  readonly lines: Readonly<Record<string, string>>;
}

/**
 * All nodes of the chosen cluster, for values that any of them knows. Outside of Kubernetes the
 * namespace is empty, which matches series without this label.
 */
const cluster = 'job="$job",namespace="$namespace"';
/** The chosen nodes of that cluster. */
const nodes = `${cluster},instance=~"$instance"`;

function rate(metric: string, selector = nodes): string {
  return `rate(${metric}{${selector}}[$__rate_interval])`;
}

function quantile(share: number, metric: string, labels = "le", selector = nodes): string {
  return `histogram_quantile(${share}, sum by (${labels}) (${rate(`${metric}_bucket`, selector)}))`;
}

/** The ten largest values of a metric that only the leader has. */
function largest(labels: string, query: string): string {
  return `topk(10, max by (${labels}) (${query}))`;
}

function jobs(state: string): string {
  return `proglog_queue_jobs{${cluster},state="${state}"}`;
}

const appliedAppends = `${nodes},outcome="applied"`;

const rows: Readonly<Record<string, readonly Panel[]>> = {
  Cluster: [
    {
      title: "Leader",
      kind: "names",
      lines: { "{{instance}}": `proglog_raft_is_leader{${cluster}} == 1` },
    },
    {
      title: "Members",
      kind: "stat",
      lines: {
        running: `max(proglog_members_alive{${cluster}})`,
        all: `max(proglog_members{${cluster}})`,
      },
    },
    {
      title: "Records in all logs",
      description: "Before compression, and without the records that are only in the bucket.",
      unit: "bytes",
      kind: "stat",
      lines: { size: `max(proglog_records_bytes{${cluster}})` },
    },
    {
      title: "Damaged segments",
      description: "Segments that aren't repaired yet.",
      kind: "stat",
      lines: { segments: `sum(proglog_segments_unrepaired{${cluster}})` },
    },
  ],
  Appends: [
    {
      title: "Records per second",
      lines: { records: `sum(${rate("proglog_append_records_total")})` },
    },
    {
      title: "Time of an append",
      unit: "s",
      lines: {
        median: quantile(0.5, "proglog_append_seconds", "le", appliedAppends),
        "99 %": quantile(0.99, "proglog_append_seconds", "le", appliedAppends),
      },
    },
    {
      title: "Time in each stage",
      description: "On average. The stages sync and replicate run at the same time.",
      unit: "s",
      lines: {
        "{{stage}}": ["sum", "count"]
          .map((part) => `sum by (stage) (${rate(`proglog_append_stage_seconds_${part}`)})`)
          .join(" / "),
      },
    },
    {
      title: "Appends per second by outcome",
      lines: { "{{outcome}}": `sum by (outcome) (${rate("proglog_append_seconds_count")})` },
    },
    {
      title: "Oldest idempotency key",
      description: "A repeat of an older append isn't recognized.",
      unit: "s",
      lines: { age: `min(proglog_idempotency_key_oldest_seconds{${cluster}})` },
    },
  ],
  "Logs and cursors": [
    {
      title: "Records per second by log",
      lines: {
        "{{log}}": largest(
          "log",
          `deriv(proglog_per_log_end_offset{${cluster}}[$__rate_interval])`,
        ),
      },
    },
    {
      title: "Largest logs",
      description: "Without the records that are only in the bucket.",
      unit: "bytes",
      lines: { "{{log}}": largest("log", `proglog_per_log_bytes{${cluster}}`) },
    },
    {
      title: "Cursors furthest behind",
      description: "Records that the reader hasn't finished.",
      lines: { "{{log}} {{cursor}}": largest("log, cursor", `proglog_cursor_lag{${cluster}}`) },
    },
    {
      title: "Use of limits",
      description: "From 80 % on, proglog status --explain names the largest users.",
      unit: "percentunit",
      lines: {
        "{{limit}}": `max by (limit) (proglog_limit_used{${cluster}} / proglog_limit_max{${cluster}})`,
      },
    },
    {
      title: "Series left out",
      description: "Above 0, some logs, cursors or queues are missing. Raise --metrics-series-max.",
      lines: { series: `max(proglog_series_left_out{${cluster}})` },
    },
  ],
  Queues: [
    {
      title: "Jobs done per second",
      lines: {
        "{{log}} {{queue}}": largest("log, queue", `deriv(${jobs("done")}[$__rate_interval])`),
      },
    },
    {
      title: "Waiting jobs",
      lines: { "{{log}} {{queue}}": largest("log, queue", jobs("waiting")) },
    },
    {
      title: "Oldest waiting job",
      unit: "s",
      lines: {
        "{{log}} {{queue}}": largest("log, queue", `proglog_queue_oldest_seconds{${cluster}}`),
      },
    },
    {
      title: "Dead and skipped jobs",
      description: "Retention by size has deleted the skipped jobs before they were done.",
      lines: {
        "{{log}} {{queue}} dead": largest("log, queue", jobs("dead")),
        "{{log}} {{queue}} skipped": largest("log, queue", jobs("skipped")),
      },
    },
    {
      title: "Late schedules",
      description: "How long the oldest run without a record has been due.",
      unit: "s",
      lines: { overdue: `max(proglog_schedule_overdue_seconds{${cluster}})` },
    },
  ],
  "Compaction and erasure": [
    {
      title: "Not compacted yet",
      unit: "bytes",
      lines: { records: `max(proglog_compaction_pending_bytes{${cluster}})` },
    },
    {
      title: "Freed per second",
      unit: "Bps",
      lines: { "{{instance}}": rate("proglog_rewrite_freed_bytes_total") },
    },
    {
      title: "Erasures that aren't done",
      lines: { "{{state}}": `max by (state) (proglog_erasures{${cluster}})` },
    },
    {
      title: "Time that work has been due",
      description: "Above an hour, compaction falls behind, or an erasure is stuck.",
      unit: "s",
      lines: {
        compaction: `max(proglog_compaction_due_seconds{${cluster}})`,
        erasure: `max(proglog_erasure_stuck_seconds{${cluster}})`,
      },
    },
  ],
  Bucket: [
    {
      title: "Lag of the backup",
      description: "A restore wouldn't bring back the changes of this time. Needs --bucket.",
      unit: "s",
      lines: { lag: `max(proglog_backup_lag_seconds{${cluster}})` },
    },
    {
      title: "Not uploaded yet",
      description: "Sealed segments. They can't be offloaded before their upload.",
      unit: "bytes",
      lines: { segments: `max(proglog_bucket_pending_bytes{${cluster}})` },
    },
    {
      title: "Time that requests have failed",
      unit: "s",
      lines: { "{{instance}}": `proglog_bucket_failing_seconds{${nodes}}` },
    },
    {
      title: "Time since the backup was found whole",
      unit: "s",
      lines: { age: `time() - max(proglog_backup_verified_timestamp_seconds{${cluster}})` },
    },
    {
      title: "Faults of the bucket",
      description: "Above 0, run proglog status --explain.",
      lines: {
        "missing objects": `max(proglog_bucket_missing_objects{${cluster}})`,
        "damaged backup": `max(proglog_backup_is_damaged{${cluster}})`,
        "objects of a copy": `max(proglog_bucket_foreign_objects{${cluster}})`,
        "unused by the leader": `max(proglog_bucket_is_unused{${cluster}})`,
      },
    },
  ],
  Members: [
    {
      title: "Behind the leader",
      description: "How long each node has lacked committed entries, or heard from no leader.",
      unit: "s",
      lines: { "{{instance}}": `proglog_lag_seconds{${nodes}}` },
    },
    {
      title: "Unconfirmed entries",
      description: "Entries that the leader has and the member hasn't confirmed.",
      lines: { "{{member}}": `max by (member) (proglog_member_lag_entries{${cluster}})` },
    },
    {
      title: "Round trip from the leader",
      description: "With the member's sync, if it was sent entries.",
      unit: "s",
      lines: { "{{member}}": `max by (member) (proglog_member_round_trip_seconds{${cluster}})` },
    },
    {
      title: "Nodes that aren't fit to lead",
      description: "A fit majority replaces such a leader.",
      lines: { "{{reason}}": `sum by (reason) (proglog_raft_is_unfit{${cluster}})` },
    },
    {
      title: "Elections and lost leaderships",
      lines: Object.fromEntries(
        ["elections", "leaderships_lost"].map((event) => [
          `${event.split("_")[0]}: {{cause}}`,
          `sum by (cause) (increase(proglog_${event}_total{${cluster}}[$__rate_interval]))`,
        ]),
      ),
    },
  ],
  Disk: [
    {
      title: "Time of a sync",
      description: "99 % of the syncs are faster.",
      unit: "s",
      lines: { "{{instance}}": quantile(0.99, "proglog_raft_log_sync_seconds", "instance, le") },
    },
    {
      title: "Time spent on checkpoints and snapshots",
      unit: "percentunit",
      lines: {
        "{{instance}} checkpoints": rate("proglog_checkpoint_seconds_sum"),
        "{{instance}} snapshots {{direction}}": rate("proglog_snapshot_seconds_sum"),
      },
    },
    {
      title: "Used",
      unit: "bytes",
      lines: {
        "{{instance}} records": `proglog_records_bytes{${nodes}}`,
        "{{instance}} indexes by key": `proglog_key_index_bytes{${nodes}}`,
        "{{instance}} Raft log": `proglog_raft_log_bytes{${nodes}}`,
      },
    },
    {
      title: "Free",
      unit: "bytes",
      lines: { "{{instance}}": `proglog_disk_free_bytes{${nodes}}` },
    },
  ],
  Processes: [
    {
      title: "Busy time of the event loop",
      description: "Above 90 %, the leader is saturated.",
      unit: "percentunit",
      lines: { "{{instance}}": `proglog_event_loop_busy_ratio{${nodes}}` },
    },
    {
      title: "Delay of the event loop",
      description: "The longest delay since the previous scrape.",
      unit: "s",
      lines: { "{{instance}}": `nodejs_eventloop_lag_max_seconds{${nodes}}` },
    },
    {
      title: "Processors",
      lines: { "{{instance}}": rate("process_cpu_seconds_total") },
    },
    {
      title: "Memory",
      unit: "bytes",
      lines: { "{{instance}}": `process_resident_memory_bytes{${nodes}}` },
    },
    {
      title: "Open streams",
      lines: { "{{instance}} {{protocol}}": `proglog_streams{${nodes}}` },
    },
  ],
};

const datasource = { type: "prometheus", uid: "${datasource}" };
/** Grafana's grid has 24 columns. */
const gridWidth = 24;
/** A row with more panels takes several lines. */
const linePanelsMax = 4;

function dashboard(): object {
  const panels: object[] = [];
  let y = 0;
  for (const [title, content] of Object.entries(rows)) {
    const gridPos = { x: 0, y, w: gridWidth, h: 1 };
    const id = panels.length + 1;
    panels.push({ id, type: "row", title, collapsed: false, gridPos, panels: [] });
    y += 1;
    const h = content.every(({ kind }) => kind !== undefined) ? 4 : 8;
    const lineCount = Math.ceil(content.length / linePanelsMax);
    const perLine = Math.ceil(content.length / lineCount);
    const w = gridWidth / perLine;
    for (const [at, panel] of content.entries()) {
      const place = { x: (at % perLine) * w, y: y + Math.floor(at / perLine) * h, w, h };
      panels.push({ id: panels.length + 1, ...grafanaPanel(panel), gridPos: place });
    }
    y += lineCount * h;
  }
  return {
    title: "proglog",
    uid: "proglog",
    tags: ["proglog"],
    schemaVersion: 39,
    editable: true,
    refresh: "30s",
    time: { from: "now-1h", to: "now" },
    templating: { list: variables() },
    panels,
  };
}

function grafanaPanel({ title, description, unit = "short", kind, lines }: Panel): object {
  return {
    title,
    description,
    type: kind === undefined ? "timeseries" : "stat",
    datasource,
    fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
    ...(kind === undefined
      ? { options: { tooltip: { mode: "multi" } } }
      : { options: { textMode: kind === "names" ? "name" : "auto", colorMode: "none" } }),
    targets: Object.entries(lines).map(([legendFormat, expr], at) => ({
      refId: String.fromCharCode("A".charCodeAt(0) + at),
      datasource,
      expr,
      legendFormat,
      // Over a range, a tile would also show series that have ended, such as former leaders.
      ...(kind === undefined ? {} : { instant: true, range: false }),
    })),
  };
}

function variables(): object[] {
  const ask = (name: string, label: string, selector: string): object => {
    const query = `label_values(proglog_raft_term${selector}, ${name})`;
    return { name, label, type: "query", datasource, query, refresh: 2, sort: 1 };
  };
  return [
    { name: "datasource", label: "Prometheus", type: "datasource", query: "prometheus" },
    ask("job", "Cluster", ""),
    ask("namespace", "Namespace", '{job="$job"}'),
    {
      ...ask("instance", "Nodes", `{${cluster}}`),
      multi: true,
      includeAll: true,
      current: { text: "All", value: "$__all" },
    },
  ];
}

/** The up-to-date text of each generated file, by its path. */
export async function monitoringFiles(): Promise<ReadonlyMap<string, string>> {
  const path = "deploy/grafana/proglog.json";
  const filepath = join(root, path);
  const text = await format(JSON.stringify(dashboard()), {
    ...(await resolveConfig(filepath)),
    filepath,
  });
  const alerts = readFileSync(join(root, "deploy/prometheus/alerts.yaml"), "utf8");
  return new Map([
    [path, text],
    [`${chartFiles}/dashboard.json`, text],
    [`${chartFiles}/alerts.yaml`, alerts],
  ]);
}
