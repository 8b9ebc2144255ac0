/**
 * The alert rules, tested with `promtool test rules`: which alerts fire in which situation. Nothing
 * else may fire.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { beforeEach, expect, test } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { alertRules, rulesPath } from "./alerts.ts";
import { promtool, whyNoPrometheus } from "./promtool.ts";

/** The situation lasts this long. Every alert must have fired by then. */
const minutes = 90;
const nodes = ["n1", "n2", "n3"] as const;

/**
 * The values of each series on the three nodes, in promtool's notation: `start+step`, once a
 * minute. `_` is no value.
 */
type Series = Readonly<Record<string, readonly [string, string, string]>>;

function everywhere(values: string): readonly [string, string, string] {
  return [values, values, values];
}

const appends = (outcome: string): string => `proglog_append_seconds_count{outcome="${outcome}"}`;
const syncs = (le: string): string => `proglog_raft_log_sync_seconds_bucket{le="${le}"}`;

const lag = 'proglog_cursor_lag{log="orders",cursor="billing"}';
const lagSeconds = lag.replace("lag", "lag_seconds");
const oldest = 'proglog_queue_oldest_seconds{log="mails",queue="senders"}';
const tenantLimited = 'proglog_queue_tenant_limited{log="mails",queue="senders"}';
const jobs = (state: string): string =>
  `proglog_queue_jobs{log="mails",queue="senders",state="${state}"}`;

function onLeader(values: string): readonly [string, string, string] {
  return [values, "_", "_"];
}

/** The second node leads for the last minutes. Before that, nobody leads for a minute. */
function afterElection(before: string, after: string): readonly [string, string, string] {
  return [`${before}x85 stale`, `_x87 ${after}x3`, "_"];
}

/** Three nodes that take appends and lack nothing. The first one leads. */
const atRest: Series = {
  up: everywhere("1+0"),
  process_start_time_seconds: everywhere("1000+0"),
  proglog_raft_term: everywhere("3+0"),
  proglog_raft_has_leader: everywhere("1+0"),
  proglog_raft_is_leader: ["1+0", "0+0", "0+0"],
  proglog_event_loop_busy_ratio: everywhere("0.5+0"),
  proglog_idempotency_keys: everywhere("1048576+0"),
  proglog_idempotency_keys_max: everywhere("1048576+0"),
  proglog_idempotency_key_oldest_seconds: everywhere("600+0"),
  'proglog_limit_used{limit="logs"}': everywhere("799+0"),
  'proglog_limit_max{limit="logs"}': everywhere("1000+0"),
  proglog_members: everywhere("3+0"),
  proglog_members_alive: everywhere("3+0"),
  proglog_lag_seconds: ["0+0", "0.2+0", "0+0"],
  proglog_disk_is_low: everywhere("0+0"),
  proglog_segments_unrepaired: everywhere("0+0"),
  proglog_scrub_overdue_seconds: everywhere("0+0"),
  proglog_access_problems: everywhere("0+0"),
  // Without TLS.
  proglog_certificate_expiry_timestamp_seconds: everywhere("0+0"),
  [appends("applied")]: ["0+6000", "0+0", "0+0"],
  [appends("expected-offset-mismatch")]: ["0+3000", "0+0", "0+0"],
  [appends("overloaded")]: ["0+6", "0+0", "0+0"],
  [syncs("0.01")]: everywhere("0+600"),
  [syncs("0.25")]: everywhere("0+600"),
  [syncs("+Inf")]: everywhere("0+600"),
  [lag]: onLeader("10 500 80 ".repeat(31).trim()),
  [lagSeconds]: onLeader("0 20 3 ".repeat(31).trim()),
  [oldest]: onLeader("30+0"),
  [jobs("done")]: onLeader("0+600"),
  [jobs("dead")]: onLeader("0+0"),
  [jobs("skipped")]: onLeader("0+0"),
};

/** The same nodes, with a bucket that works. */
const withBucket: Series = {
  proglog_backup_lag_seconds: onLeader("1.2+0"),
  proglog_backup_interval_seconds: everywhere("1+0"),
  proglog_bucket_pending_bytes: onLeader("0 67108864 0 ".repeat(31).trim()),
  proglog_bucket_failing_seconds: everywhere("0+0"),
  proglog_bucket_missing_objects: everywhere("0+0"),
  proglog_backup_verified_timestamp_seconds: onLeader("0+0"),
  proglog_backup_is_damaged: onLeader("0+0"),
  proglog_backup_keep_is_lowered: onLeader("0+0"),
  proglog_bucket_foreign_objects: onLeader("0+0"),
  proglog_bucket_is_unused: everywhere("0+0"),
};

const silent = everywhere("_");

/** Each situation: what differs from the state at rest, and how often each alert fires. */
const situations: Readonly<
  Record<string, { readonly differs: Series; readonly fires: Readonly<Record<string, number>> }>
> = {
  "nothing is wrong": { differs: {}, fires: {} },
  "every node has stopped after a while": {
    differs: {
      ...Object.fromEntries(Object.keys(atRest).map((name) => [name, silent])),
      up: everywhere("0+0"),
      proglog_raft_term: everywhere("3 _"),
    },
    fires: { ProglogDown: 1 },
  },
  "all pods are gone, so that Prometheus has no targets": {
    differs: Object.fromEntries(Object.keys(atRest).map((name) => [name, everywhere("1 1 stale")])),
    fires: { ProglogDown: 1 },
  },
  "two of three nodes have stopped": {
    differs: {
      ...Object.fromEntries(
        Object.entries(atRest).map(([name, [values]]) => [name, [values, "_", "_"]]),
      ),
      up: ["1+0", "0+0", "0+0"],
      proglog_raft_has_leader: ["0+0", "_", "_"],
      proglog_members_alive: ["1+0", "_", "_"],
    },
    fires: { ProglogNoLeader: 1, ProglogMemberDown: 1 },
  },
  "one node doesn't hear the leader": {
    differs: {
      proglog_raft_has_leader: ["1+0", "1+0", "0+0"],
      proglog_members_alive: ["2+0", "2+0", "3+0"],
    },
    fires: { ProglogMemberDown: 1 },
  },
  "a node falls behind": {
    differs: { proglog_lag_seconds: ["0+0", "0+0", "0+60"] },
    fires: { ProglogMemberBehind: 1 },
  },
  "a node has never caught up": {
    differs: { proglog_lag_seconds: ["0+0", "0+0", "Inf+0"] },
    fires: { ProglogMemberBehind: 1 },
  },
  "two nodes lead": {
    differs: { proglog_raft_is_leader: ["1+0", "0+0x85 1+0x4", "0+0"] },
    fires: { ProglogMultipleLeaders: 1 },
  },
  "scrapes see both leaders of an election": {
    differs: { proglog_raft_is_leader: ["1+0", "0+0x88 1 1", "0+0"] },
    fires: {},
  },
  "a dead leader's last sample isn't marked as stale": {
    differs: { proglog_raft_is_leader: ["0 1+0x85", "0+0x85 1+0x4", "0+0"] },
    fires: {},
  },
  "a disk is full in three hours": {
    differs: { proglog_disk_free_bytes: ["270-1x90", "9000-1x90", "270+0"] },
    fires: { ProglogDiskFillingUp: 1 },
  },
  "a disk is nearly full": {
    differs: { proglog_disk_is_low: ["0+0", "1+0", "0+0"] },
    fires: { ProglogDiskLow: 1 },
  },
  "a damaged segment isn't repaired": {
    differs: { proglog_segments_unrepaired: ["0+0", "0+0", "1+0"] },
    fires: { ProglogDamage: 1 },
  },
  "members have different data": {
    differs: { proglog_scrub_mismatches_total: ["0+0", "0+0", "1+0"] },
    fires: { ProglogMembersDiffer: 1 },
  },
  "members have different tables": {
    differs: { proglog_members_differ: ["0+0", "1+0", "1+0"] },
    fires: { ProglogStateDiffers: 1 },
  },
  "certificates expire within a week": {
    differs: { proglog_certificate_expiry_timestamp_seconds: everywhere("500000+0") },
    fires: { ProglogCertificateExpires: 3 },
  },
  "a node can't use its access file": {
    differs: { proglog_access_problems: ["0+0", "1+0", "0+0"] },
    fires: { ProglogAccessOutdated: 1 },
  },
  "certificates expire later": {
    differs: { proglog_certificate_expiry_timestamp_seconds: everywhere("5000000+0") },
    fires: {},
  },
  "the leader can't take all appends": {
    differs: { [appends("overloaded")]: ["0+600", "0+0", "0+0"] },
    fires: { ProglogAppendsFail: 1 },
  },
  "a disk syncs slowly": {
    differs: { [syncs("0.01")]: ["0+600", "0+300", "0+600"] },
    fires: { ProglogSlowSyncs: 1 },
  },
  "the leader is always busy": {
    differs: { proglog_event_loop_busy_ratio: ["0.97+0", "0.5+0", "0.5+0"] },
    fires: { ProglogLeaderSaturated: 1 },
  },
  "a follower is always busy, and the leader for some minutes": {
    differs: { proglog_event_loop_busy_ratio: ["0.5+0x84 1+0x5", "1+0", "0.5+0"] },
    fires: {},
  },
  "idempotency keys are forgotten after half a minute": {
    differs: { proglog_idempotency_key_oldest_seconds: everywhere("30+0") },
    fires: { ProglogKeysForgotten: 1 },
  },
  "a million idempotency keys last for nine minutes": {
    differs: { proglog_idempotency_key_oldest_seconds: everywhere("540+0") },
    fires: { ProglogKeysForgotten: 1 },
  },
  "idempotency keys are young, but their table isn't full": {
    differs: {
      proglog_idempotency_keys: everywhere("32768+0"),
      proglog_idempotency_key_oldest_seconds: everywhere("30+0"),
    },
    fires: {},
  },
  "a scrub doesn't complete its pass": {
    differs: { proglog_scrub_overdue_seconds: ["0+0", "0+60", "0+0"] },
    fires: { ProglogScrubOverdue: 1 },
  },
  "two limits are nearly reached, one of them across an election": {
    differs: {
      'proglog_limit_used{limit="logs"}': everywhere("800+0"),
      'proglog_limit_used{limit="kafka-groups"}': afterElection("9000+0", "9000+0"),
      'proglog_limit_max{limit="kafka-groups"}': afterElection("10000+0", "10000+0"),
    },
    fires: { ProglogLimitNear: 2 },
  },
  "no program uses idempotency keys": {
    differs: {
      proglog_idempotency_keys: everywhere("0+0"),
      proglog_idempotency_key_oldest_seconds: everywhere("0+0"),
    },
    fires: {},
  },
  "a node restarts every few minutes": {
    differs: { process_start_time_seconds: ["1000+0", "1000+0", "1000+60"] },
    fires: { ProglogRestarts: 1 },
  },
  "a reader has stopped while records arrive": {
    differs: { [lag]: onLeader("0+5") },
    fires: { ProglogCursorBehind: 1 },
  },
  "the reader of a quiet log has stopped": {
    differs: { [lag]: onLeader("1+0"), [lagSeconds]: onLeader("0+60") },
    fires: { ProglogCursorStuck: 1 },
  },
  "a reader replays old records": {
    differs: { [lagSeconds]: onLeader("0+0x29 900000-1000x60") },
    fires: {},
  },
  "retention has passed a reader, so its lag no longer grows": {
    differs: { [lag]: onLeader("500+0"), [lag.replace("lag", "deleted")]: onLeader("1+5") },
    fires: { ProglogUnreadDeleted: 1 },
  },
  "a reader is far behind, but catches up": {
    differs: { [lag]: onLeader("90000-100x90") },
    fires: {},
  },
  "a reader fell behind once, and keeps its distance": {
    differs: { [lag]: onLeader("0+0x70 5000+0x19") },
    fires: {},
  },
  "no worker takes a job": {
    differs: { [oldest]: onLeader("0+60") },
    fires: { ProglogJobsWait: 1 },
  },
  "jobs wait only for their tenants' limits": {
    differs: { [oldest]: onLeader("0+60"), [tenantLimited]: onLeader("1+0") },
    fires: {},
  },
  "jobs waited for their tenants' limits, and now no worker takes them": {
    differs: { [oldest]: onLeader("0+60"), [tenantLimited]: onLeader("1+0x60 stale") },
    fires: { ProglogJobsWait: 1 },
  },
  "a job has died": { differs: { [jobs("dead")]: onLeader("1+0") }, fires: { ProglogJobsDead: 1 } },
  "dead jobs were retried": { differs: { [jobs("dead")]: onLeader("4+0x80 0+0x9") }, fires: {} },
  "a schedule is late": {
    differs: { proglog_schedule_overdue_seconds: onLeader("0+60") },
    fires: { ProglogScheduleLate: 1 },
  },
  "a schedule has caught up after an outage": {
    differs: { proglog_schedule_overdue_seconds: onLeader("0+0x86 3600 0+0x3") },
    fires: {},
  },
  "compaction never catches up": {
    differs: { proglog_compaction_due_seconds: onLeader("0+60") },
    fires: { ProglogCompactionBehind: 1 },
  },
  "an erasure waits for a member": {
    differs: { proglog_erasure_stuck_seconds: onLeader("0+60") },
    fires: { ProglogErasureStuck: 1 },
  },
  "a pass and an erasure take most of an hour": {
    differs: {
      proglog_compaction_due_seconds: onLeader("0+0x34 0+60x55"),
      proglog_erasure_stuck_seconds: onLeader("0+0x34 0+60x55"),
    },
    fires: {},
  },
  "the bucket fails for two minutes, and a large backlog shrinks": {
    differs: {
      ...withBucket,
      proglog_backup_lag_seconds: onLeader("1+0x86 70 130 1 1"),
      proglog_bucket_failing_seconds: onLeader("0+0x86 70 130 0 0"),
      proglog_bucket_pending_bytes: onLeader("90000000-100000x90"),
    },
    fires: {},
  },
  "an idle cluster has a backup with an interval of half an hour": {
    differs: {
      ...withBucket,
      proglog_backup_lag_seconds: onLeader("0+60x30 0+60x30 0+60x30"),
      proglog_backup_interval_seconds: everywhere("1800+0"),
      proglog_bucket_pending_bytes: onLeader("0+0"),
    },
    fires: {},
  },
  "the bucket is down": {
    differs: {
      ...withBucket,
      proglog_backup_lag_seconds: onLeader("0+60"),
      proglog_bucket_failing_seconds: ["0+60", "0+60", "0+0"],
      proglog_bucket_pending_bytes: onLeader("67108864+0"),
    },
    fires: { ProglogBackupBehind: 1, ProglogUploadsBehind: 1, ProglogBucketFails: 2 },
  },
  "the bucket is too slow before and after an election": {
    differs: {
      ...withBucket,
      proglog_backup_lag_seconds: afterElection("0+10", "870+10"),
      proglog_bucket_pending_bytes: afterElection("0+1000", "87000+1000"),
    },
    fires: { ProglogBackupBehind: 1, ProglogUploadsBehind: 1 },
  },
  "something has deleted objects": {
    differs: { ...withBucket, proglog_bucket_missing_objects: ["0+0x88 2 2", "0+0", "0+0"] },
    fires: { ProglogBucketObjectsMissing: 1 },
  },
  "the backup has been damaged for months": {
    differs: {
      ...withBucket,
      proglog_backup_is_damaged: onLeader("1+0"),
      proglog_backup_verified_timestamp_seconds: onLeader("-7000000+0"),
    },
    fires: { ProglogBackupDamaged: 1, ProglogBackupUnverified: 1 },
  },
  "the nodes keep a shorter backup": {
    differs: { ...withBucket, proglog_backup_keep_is_lowered: onLeader("1+0") },
    fires: { ProglogBackupKeepLowered: 1 },
  },
  "a copy has written to the bucket": {
    differs: { ...withBucket, proglog_bucket_foreign_objects: onLeader("2+0") },
    fires: { ProglogBucketForeignObjects: 1 },
  },
  "the leader has another bucket": {
    differs: {
      ...withBucket,
      proglog_backup_lag_seconds: silent,
      proglog_bucket_is_unused: ["1+0", "0+0", "0+0"],
    },
    fires: { ProglogBucketUnused: 1 },
  },
  "retention has deleted jobs": {
    differs: { [jobs("skipped")]: onLeader("0+0x70 12+0x19") },
    fires: { ProglogJobsSkipped: 1 },
  },
  "retention deleted jobs more than an hour ago": {
    differs: { [jobs("skipped")]: onLeader("0+0x10 12+0x79") },
    fires: {},
  },
  "readers are in trouble before and after an election": {
    differs: {
      [lag]: afterElection("0+5", "435+5"),
      [lagSeconds]: afterElection("0+60", "5220+60"),
      [oldest]: afterElection("0+60", "5220+60"),
      [jobs("dead")]: afterElection("1+0", "1+0"),
      [jobs("skipped")]: afterElection("0+1", "87+1"),
    },
    fires: {
      ProglogCursorBehind: 1,
      ProglogCursorStuck: 1,
      ProglogJobsWait: 1,
      ProglogJobsDead: 1,
      ProglogJobsSkipped: 1,
    },
  },
};

function inputSeries(series: Series): object[] {
  return Object.entries(series).flatMap(([name, values]) =>
    values.map((each, at) => {
      const labels = `job="log",instance="${nodes[at] ?? ""}"`;
      const withLabels = name.endsWith("}")
        ? name.replace("}", `,${labels}}`)
        : `${name}{${labels}}`;
      const isRepeated = /^\S+\+\S+$/.test(each);
      return { series: withLabels, values: isRepeated ? `${each}x${minutes}` : each };
    }),
  );
}

beforeEach((context) => {
  skipWithout(context, "prometheus", whyNoPrometheus());
});

test.each(Object.entries(situations))("if %s, exactly its alerts fire", (_, situation) => {
  const directory = mkdtempSync(join(tmpdir(), "proglog-alerts-"));
  const file = join(directory, "test.json");
  const firing = {
    expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
    eval_time: `${minutes}m`,
    exp_samples: Object.entries(situation.fires).map(([alertname, value]) => ({
      labels: `{alertname="${alertname}"}`,
      value,
    })),
  };
  const input = inputSeries({ ...atRest, ...situation.differs });
  const group = { interval: "1m", input_series: input, promql_expr_test: [firing] };
  try {
    // JSON is valid YAML.
    writeFileSync(file, JSON.stringify({ rule_files: [rulesPath], tests: [group] }));
    expect(promtool(["test", "rules", file])).toEqual({
      code: 0,
      output: expect.stringContaining("SUCCESS") as string,
    });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

test("each alert fires in one of the situations above", () => {
  const fired = Object.values(situations).flatMap(({ fires }) => Object.keys(fires));
  expect([...new Set(fired)].sort()).toEqual(alertRules.map(({ alert }) => alert).sort());
});
