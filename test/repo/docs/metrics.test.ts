/** Compares the metrics of a node and a gateway with the tables in docs/reference/metrics.md. */
import { expect, test } from "vitest";

import { boundedGaugeTable } from "../../../src/observability/bounded-gauges.ts";
import { GatewayMetrics, gatewayGaugeTable } from "../../../src/observability/gateway-metrics.ts";
import { Metrics, eventMetrics, gaugeTable } from "../../../src/observability/metrics.ts";
import type { NodeReading } from "../../../src/observability/metrics.ts";
import { promtool, whyNoPrometheus } from "../../deploy/monitoring/promtool.ts";
import { skipWithout } from "../../support/needs.ts";
import { codeIn, rowsUnder } from "./tables.ts";

const helpOf = (table: Readonly<Record<string, { readonly help: string }>>) =>
  Object.fromEntries(Object.entries(table).map(([name, { help }]) => [name, help]));

/** The metrics of a node, with their help texts. */
const own: Readonly<Record<string, string>> = {
  ...helpOf(gaugeTable),
  ...helpOf(boundedGaugeTable),
  ...eventMetrics,
};

const rows = rowsUnder("docs/reference/metrics.md", "name", "type", "meaning");

/** Each name that breaks Prometheus's rules, with the name that replaces it. */
const oldNames = rowsUnder("docs/reference/metrics.md", "old name", "use instead").map(
  ([name, twin]) => [codeIn(name), codeIn(twin)] as const,
);

/** Expects `# HELP` and `# TYPE` in a scrape, with the type that the document says. */
function expectShown(scrape: string, name: string): void {
  const shown = oldNames.find(([old]) => old === name)?.[1] ?? name;
  const type = rows.find(([cell]) => codeIn(cell) === shown)?.[1];
  expect(scrape).toContain(`# HELP ${name} `);
  expect(scrape).toContain(`# TYPE ${name} ${type}\n`);
}

test("docs/reference/metrics.md lists exactly the metrics of nodes and gateways, with their help texts", () => {
  const listed = Object.fromEntries(rows.map(([name, , meaning]) => [codeIn(name), meaning]));
  const old = oldNames
    .filter(([name]) => !name.startsWith("nodejs_"))
    .map(([name, twin]) => [name, `Old name of ${twin}.`]);
  const all = { ...own, ...helpOf(gatewayGaugeTable) };
  expect({ ...listed, ...Object.fromEntries(old) }).toEqual(all);
});

/** A node's metrics after some events. */
function nodeMetrics(): Metrics {
  const metrics = new Metrics(() => ({
    term: 7,
    isLeader: true,
    hasLeader: true,
    hasQuorum: true,
    commitIndex: 5,
    appliedIndex: 4,
    lastIndex: 6,
    startOffset: 0,
    endOffset: 3,
    raftLogBytes: 1024,
    recordBytes: 4096,
    diskFreeBytes: undefined,
    pendingAppendBytes: 0,
    copyWaitCount: 0,
    idempotencyKeyCount: 9,
    idempotencyKeyCountMax: 10,
    scrub: { completedMs: 0, ageMs: 0, dueMs: 1000 },
    idempotencyKeyOldestMs: 2500,
    busyShare: 0.25,
    isDiskLow: false,
    fitness: "fit",
    memberCount: 3,
    aliveMemberCount: 2,
    membersDiffer: false,
    isOutvoted: false,
    comparedIndex: 0,
    damagedCount: 1,
    uncompressedBytes: 0,
    unindexedCount: 0,
    indexBytes: 0,
    ...{ uncompactedBytes: 512, compactionDueMs: 0, erasureStuckMs: 4000 },
    ...{ pendingErasureCount: 1, valuesRemovedCount: 2 },
    lagMs: 1500,
    followers: [
      { name: "n2", lagEntries: 4, roundTripMs: 2 },
      { name: "n3", lagEntries: 6, roundTripMs: undefined },
    ],
    bucket: {
      ...{ backupLagMs: 1500, intervalMs: 1000, pendingBytes: 64 },
      ...{ failingMs: 0, missingCount: 0, isUnused: false },
      ...{ wholeMs: 1000, isDamaged: false, foreignCount: 0, isKeepLowered: false },
    },
    limits: [{ name: "logs", used: 8, max: 10 }],
    scheduleCount: 2,
    scheduleOverdueMs: 0,
    httpStreamCount: 3,
    grpcStreamCount: 0,
    certificateExpiresMs: 2_000_000_000_000,
  }));
  metrics.appended(0.004, "applied", 12);
  metrics.entryApplied({ arrivedMs: 10, takenMs: 11, durableMs: 14, committedMs: 13 }, 15);
  metrics.raftLogSynced(3);
  metrics.roleChanged("leader-silent");
  metrics.roleChanged("no-quorum");
  metrics.checkpointEnded(20, true);
  metrics.checkpointEnded(20, false);
  metrics.snapshotEnded("sent", 2000);
  metrics.damageFound();
  metrics.segmentsRewritten(300);
  metrics.segmentsRewritten(-8);
  metrics.scheduleRan(250);
  return metrics;
}

/** A gateway's metrics. */
function gatewayMetrics(): GatewayMetrics {
  const counts = { count: 3, answeringCount: 2, endOffset: 7, rpcConnectionCount: 4 };
  const reading = { ...counts, hasLeader: true, hasQuorum: true, certificateExpiresMs: undefined };
  return new GatewayMetrics(() => reading);
}

test("a node's scrape has each metric with its value", async () => {
  const { body } = await nodeMetrics().text();
  for (const name of Object.keys(own)) expectShown(body, name);
  expect(body).toContain("\nproglog_raft_term 7\n");
  expect(body).toContain("\nproglog_append_records_total 12\n");
  expect(body).toContain('proglog_append_seconds_bucket{le="0.005",outcome="applied"} 1');
  expect(body).toContain("\nproglog_damage_total 1\n");
  expect(body).toContain("\nproglog_certificate_expiry_timestamp_seconds 2000000000\n");
  expect(body).toContain("\nproglog_schedules 2\n");
  expect(body).toContain("\nproglog_idempotency_key_oldest_seconds 2.5\n");
  expect(body).toContain("\nproglog_event_loop_busy_ratio 0.25\n");
  expect(body).toContain("\nproglog_schedule_run_delay_seconds_sum 0.25\n");
  expect(body).toContain("\nproglog_rewrites_total 2\n");
  expect(body).toContain("\nproglog_rewrite_freed_bytes_total 300\n");
  expect(body).toContain('\nproglog_erasures{state="values-removed"} 2\n');
  expect(body).toContain("\nproglog_erasure_stuck_seconds 4\n");
  expect(body).toContain('\nproglog_limit_used{limit="logs"} 8\n');
  expect(body).toContain('\nproglog_limit_max{limit="logs"} 10\n');
  const stages = { wait: "0.001", sync: "0.003", replicate: "0.002", apply: "0.002" };
  for (const [stage, seconds] of Object.entries(stages)) {
    expect(body).toContain(`proglog_append_stage_seconds_sum{stage="${stage}"} ${seconds}\n`);
  }
  expect(body).toContain('\nproglog_elections_total{cause="leader-silent"} 1\n');
  expect(body).toContain('\nproglog_elections_total{cause="handover"} 0\n');
  expect(body).toContain('\nproglog_leaderships_lost_total{cause="no-quorum"} 1\n');
  expect(body).toContain("\nproglog_checkpoint_seconds_count 1\n");
  expect(body).toContain("\nproglog_checkpoints_failed_total 1\n");
  expect(body).toContain('proglog_snapshot_seconds_sum{direction="sent"} 2\n');
  expect(body).toContain('\nproglog_member_lag_entries{member="n3"} 6\n');
  expect(body).toContain('\nproglog_member_round_trip_seconds{member="n2"} 0.002\n');
  expect(body).not.toContain('proglog_member_round_trip_seconds{member="n3"}');
  expect(body).toContain('\nproglog_streams{protocol="http"} 3\n');
});

test("a gateway's scrape has each metric with its value", async () => {
  const { body } = await gatewayMetrics().text();
  for (const name of Object.keys(gatewayGaugeTable)) expectShown(body, name);
  expect(body).toContain("\nproglog_gateway_members_answering_count 2\n");
  expect(body).toContain("\nproglog_gateway_end_offset 7\n");
});

test("the values of a member that has left disappear", async () => {
  let names = ["n2", "n3"];
  const any = { get: (_: object, key: string) => (key in given() ? Reflect.get(given(), key) : 0) };
  const given = () => ({ followers: followers(), bucket: undefined, limits: [] });
  const followers = () => names.map((name) => ({ name, lagEntries: 0, roundTripMs: 1 }));
  const metrics = new Metrics(() => new Proxy({}, any) as NodeReading);
  expect((await metrics.text()).body).toContain('member="n3"');
  names = ["n2"];
  expect((await metrics.text()).body).not.toContain('member="n3"');
});

test("promtool complains only about names that have a successor", async (context) => {
  skipWithout(context, "prometheus", whyNoPrometheus());
  const known = new Set<string>(oldNames.map(([name]) => name));
  for (const metrics of [nodeMetrics(), gatewayMetrics()]) {
    const { body } = await metrics.text();
    const { output } = promtool(["check", "metrics"], body);
    const complaints = output.trimEnd().split("\n");
    expect(complaints.length).toBeGreaterThan(0);
    expect(complaints.filter((line) => !known.has(line.split(" ")[0] ?? ""))).toEqual([]);
  }
});
