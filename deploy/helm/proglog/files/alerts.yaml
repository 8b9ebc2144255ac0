# Alert rules for Prometheus. docs/operate/monitoring.md explains how to load them. One job in one namespace
# stands for one cluster. Each runbook_url is a path in proglog's repository.
groups:
  - name: proglog
    rules:
      - alert: ProglogDown
        # No node answers Prometheus, but some did within a day. Pods that are gone have no `up`.
        expr: |
          count by (namespace, job) (last_over_time(proglog_raft_term[1d]))
          unless on (namespace, job) up == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.job }} answers.
          description: Writes and reads fail. Find out why the nodes don't run.
          runbook_url: docs/troubleshooting.md#a-node-doesnt-run
      - alert: ProglogNoLeader
        expr: max by (namespace, job) (proglog_raft_has_leader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader."
          description: Writes are refused. Start the missing voters, or repair the network.
          runbook_url: docs/troubleshooting.md#there-is-no-leader
      - alert: ProglogMultipleLeaders
        # Prometheus may repeat a dead leader's last sample for five minutes, so only recent ones count.
        expr: |
          count by (namespace, job) (proglog_raft_is_leader == 1 and last_over_time(proglog_raft_is_leader[2m])) > 1
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} leaders."
          description: Its nodes form separate clusters, which all accept writes. Stop all but one, and keep their data.
          runbook_url: docs/troubleshooting.md#there-are-two-leaders
      - alert: ProglogMemberDown
        expr: max by (namespace, job) (proglog_members - proglog_members_alive) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Silent members of {{ $labels.job }}: {{ $value }}"
          description: Start them, or replace them. If more voters stop, writes may stop too.
          runbook_url: docs/troubleshooting.md#a-member-is-silent
      - alert: ProglogMemberBehind
        expr: proglog_lag_seconds > 60
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is behind the leader."
          description: It shows new records late. It doesn't hear from a leader, or its disk or network is too slow.
          runbook_url: docs/troubleshooting.md#a-member-is-behind
      - alert: ProglogDiskFillingUp
        # Retention makes free space rise and fall, so this compares its low points. The three cases:
        # 1. The last half hour's loss below the past 3 hours' low point would fill the disk in 2 hours.
        # 2. Its loss below the past day's low point would fill it in 6 hours.
        # 3. The loss on each of the last two days would fill it in 4 days.
        # `for` exceeds half an hour, so a single burst or a finished catch-up doesn't count.
        expr: |
          (
            min_over_time(proglog_disk_free_bytes[30m])
              < 4 * (min_over_time(proglog_disk_free_bytes[3h] offset 30m) - min_over_time(proglog_disk_free_bytes[30m]))
            or min_over_time(proglog_disk_free_bytes[30m])
              < 12 * (min_over_time(proglog_disk_free_bytes[1d] offset 30m) - min_over_time(proglog_disk_free_bytes[30m]))
            or min_over_time(proglog_disk_free_bytes[30m])
              < 4 * (min_over_time(proglog_disk_free_bytes[1d] offset 1d) - min_over_time(proglog_disk_free_bytes[1d]))
              < 4 * (min_over_time(proglog_disk_free_bytes[1d] offset 2d) - min_over_time(proglog_disk_free_bytes[1d] offset 1d))
          )
          unless min_over_time(proglog_lag_seconds[10m]) > 60
        for: 40m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} is filling up, and has {{ $value | humanize1024 }}B left.
          description: At this rate, it's full within hours or a few days. Set a retention limit, or enlarge the disk.
          runbook_url: docs/troubleshooting.md#the-disk-is-filling-up
      - alert: ProglogDiskLow
        expr: proglog_disk_is_low == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} is nearly full.
          description: If this node leads, writes are refused. Free some disk space.
          runbook_url: docs/troubleshooting.md#the-disk-is-full
      - alert: ProglogDamage
        expr: proglog_segments_unrepaired > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Damaged segments on {{ $labels.instance }}: {{ $value }}"
          description: The node can't repair them from other members. Its disk may be failing.
          runbook_url: docs/troubleshooting.md#data-is-damaged
      - alert: ProglogScrubOverdue
        expr: proglog_scrub_overdue_seconds > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The scrub on {{ $labels.instance }} is overdue by {{ $value | humanizeDuration }}."
          description: Damage in records that nobody reads may go unnoticed.
          runbook_url: docs/troubleshooting.md#the-scrub-is-overdue
      - alert: ProglogMembersDiffer
        expr: proglog_scrub_mismatches_total > 0
        labels:
          severity: critical
        annotations:
          summary: "Segments of {{ $labels.instance }} that differ from other members: {{ $value }}"
          description: This is a bug, or memory is failing. Keep the data, and report it.
          runbook_url: docs/troubleshooting.md#data-is-damaged
      - alert: ProglogStateDiffers
        expr: max by (namespace, job) (proglog_members_differ) > 0
        labels:
          severity: critical
        annotations:
          summary: Members have different tables, or different ends of logs.
          description: Delete nothing. proglog status --explain names the members.
          runbook_url: docs/troubleshooting.md#members-differ
      - alert: ProglogCertificateExpires
        expr: 0 < proglog_certificate_expiry_timestamp_seconds < time() + 7 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The certificate of {{ $labels.instance }} expires within a week.
          description: Replace its files. The node notices that by itself.
          runbook_url: docs/troubleshooting.md#a-certificate-is-refused
      - alert: ProglogAccessOutdated
        expr: proglog_access_problems > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The access file or an issuer's keys can't be used on {{ $labels.instance }}.
          description: Removed tokens may still work. Its /cluster/explain says what is wrong.
          runbook_url: docs/troubleshooting.md#a-token-is-refused-or-a-removed-one-still-works
      - alert: ProglogAppendsFail
        # Counts only these errors. The others are caused by the request, such as a condition that
        # doesn't hold.
        expr: |
          sum by (namespace, job) (rate(proglog_append_seconds_count{outcome=~"disk-full|no-leader|outcome-unknown|overloaded|unavailable"}[5m]))
          / sum by (namespace, job) (rate(proglog_append_seconds_count[5m])) > 0.01
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the appends to {{ $labels.job }} fail."
          description: The label outcome of proglog_append_seconds_count has the codes of the errors.
          runbook_url: docs/troubleshooting.md#many-appends-fail
      - alert: ProglogSlowSyncs
        expr: histogram_quantile(0.9, rate(proglog_raft_log_sync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync.
          description: Writes are slow, and the cluster may lose its leader.
          runbook_url: docs/troubleshooting.md#writes-time-out
      - alert: ProglogLeaderSaturated
        expr: |
          max by (namespace, job) (proglog_event_loop_busy_ratio and proglog_raft_is_leader == 1) > 0.9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The leader of {{ $labels.job }} is busy {{ $value | humanizePercentage }} of the time.
          description: Requests wait for each other. Append in batches, or move readers to other nodes.
          runbook_url: docs/troubleshooting.md#a-node-is-overloaded
      - alert: ProglogLimitNear
        # Only the leader has some of the limits. The range bridges an election.
        expr: |
          max by (namespace, job, limit) (max_over_time(proglog_limit_used[2m]) / max_over_time(proglog_limit_max[2m])) >= 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} uses {{ $value | humanizePercentage }} of its limit on {{ $labels.limit }}."
          description: proglog status --explain names the largest users, and says how to remove them.
          runbook_url: docs/troubleshooting.md#a-limit-is-nearly-reached
      - alert: ProglogKeysForgotten
        # No key is forgotten until the table is full.
        expr: |
          min by (namespace, job) (
            proglog_idempotency_key_oldest_seconds
            and proglog_idempotency_keys >= proglog_idempotency_keys_max
          ) < 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} forgets idempotency keys after {{ $value | humanizeDuration }}."
          description: A later repeat is appended again. Find the program that uses so many keys.
          runbook_url: docs/troubleshooting.md#repeats-are-appended-again
      - alert: ProglogRestarts
        expr: |
          changes(process_start_time_seconds[30m]) > 3
          and on (namespace, job, instance) last_over_time(proglog_raft_term[30m])
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} restarts again and again."
          description: The last line on its standard error says why.
          runbook_url: docs/troubleshooting.md#a-node-doesnt-run
      # Only the leader has the metrics below. Each rule looks at a range of time on all nodes, so
      # that it outlasts a change of leader.
      - alert: ProglogCursorBehind
        # The smallest recent lag is above the largest earlier one, so a single burst doesn't count.
        expr: |
          min by (namespace, job, log, cursor) (min_over_time(proglog_cursor_lag[10m]))
          > max by (namespace, job, log, cursor) (max_over_time(proglog_cursor_lag[10m] offset 20m))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The cursor {{ $labels.cursor }} of the log {{ $labels.log }} keeps falling behind.
          description: Its lag is at least {{ $value | humanize }} records. Its reader has stopped, or is too slow.
          runbook_url: docs/troubleshooting.md#a-reader-falls-behind
      # On a quiet log, a dead reader's lag hardly grows. A reader that catches up doesn't count.
      - alert: ProglogCursorStuck
        expr: |
          max by (namespace, job, log, cursor) (max_over_time(proglog_cursor_lag_seconds[2m])) > 600
          unless
          max by (namespace, job, log, cursor) (max_over_time(proglog_cursor_lag_seconds[2m]))
          < max by (namespace, job, log, cursor) (max_over_time(proglog_cursor_lag_seconds[2m] offset 10m))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A record has waited {{ $value | humanizeDuration }} for the cursor {{ $labels.cursor }} of the log {{ $labels.log }}.
          description: Its reader has stopped, hangs, or is too slow. If it's retired, delete the cursor.
          runbook_url: docs/troubleshooting.md#a-reader-falls-behind
      # Once retention passes a cursor, its lag stops growing, and the alerts above may end.
      - alert: ProglogUnreadDeleted
        expr: max by (namespace, job, log, cursor) (max_over_time(proglog_cursor_deleted[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Records deleted before the cursor {{ $labels.cursor }} of the log {{ $labels.log }} reached them: {{ $value }}"
          description: Move the cursor to the start of the log, or delete it.
          runbook_url: docs/troubleshooting.md#a-reader-falls-behind
      - alert: ProglogJobsWait
        expr: >-
          max by (namespace, job, log, queue) (max_over_time(proglog_queue_oldest_seconds[2m])) > 900
          unless on (namespace, job, log, queue) max_over_time(proglog_queue_tenant_limited[2m])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A job in the queue {{ $labels.queue }} of the log {{ $labels.log }} has waited for {{ $value | humanizeDuration }}.
          description: The queue is paused, is at its limit, has too few workers, or an earlier job of the same key waits for its retry.
          runbook_url: docs/troubleshooting.md#jobs-dont-run
      - alert: ProglogJobsDead
        expr: max by (namespace, job, log, queue) (max_over_time(proglog_queue_jobs{state="dead"}[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Dead jobs in the queue {{ $labels.queue }} of the log {{ $labels.log }}: {{ $value }}"
          description: Look at their errors, and then retry or drop them.
          runbook_url: docs/troubleshooting.md#jobs-dont-run
      - alert: ProglogJobsSkipped
        expr: |
          max by (namespace, job, log, queue) (max_over_time(proglog_queue_jobs{state="skipped"}[2m]))
          - min by (namespace, job, log, queue) (min_over_time(proglog_queue_jobs{state="skipped"}[1h])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Jobs that the queue {{ $labels.queue }} of the log {{ $labels.log }} has lost within an hour: {{ $value }}"
          description: Retention by size deleted them before they were done. Keep more bytes, or run more workers.
          runbook_url: docs/troubleshooting.md#jobs-dont-run
      - alert: ProglogScheduleLate
        expr: max by (namespace, job) (max_over_time(proglog_schedule_overdue_seconds[2m])) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The run of a schedule is {{ $value | humanizeDuration }} late.
          description: The leader can't append its record, or has too many runs. proglog status --explain names the schedule.
          runbook_url: docs/troubleshooting.md#a-schedule-is-late
      - alert: ProglogCompactionBehind
        expr: max by (namespace, job) (max_over_time(proglog_compaction_due_seconds[5m])) > 3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Compaction in {{ $labels.job }} has been due for {{ $value | humanizeDuration }}.
          description: It is slower than the appends, or it fails. proglog status --explain names the log.
          runbook_url: docs/troubleshooting.md#compaction-falls-behind
      - alert: ProglogErasureStuck
        expr: max by (namespace, job) (max_over_time(proglog_erasure_stuck_seconds[5m])) > 3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: An erasure in {{ $labels.job }} has been held up for {{ $value | humanizeDuration }}.
          description: A member still has erased data. proglog status --explain says what the erasure waits for.
          runbook_url: docs/troubleshooting.md#an-erasure-doesnt-end
      # Only nodes with a bucket have the metrics below.
      - alert: ProglogBackupBehind
        expr: |
          max by (namespace, job) (max_over_time(proglog_backup_lag_seconds[2m]))
          > max by (namespace, job) (proglog_backup_interval_seconds) + 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The backup of {{ $labels.job }} is {{ $value | humanizeDuration }} behind.
          description: A restore wouldn't bring back newer changes. proglog status --explain says why.
          runbook_url: docs/troubleshooting.md#the-bucket-fails
      - alert: ProglogUploadsBehind
        # As for a cursor: a backlog that shrinks doesn't count, however large it is.
        expr: |
          min by (namespace, job) (min_over_time(proglog_bucket_pending_bytes[10m])) > 0
          >= max by (namespace, job) (max_over_time(proglog_bucket_pending_bytes[10m] offset 20m))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize1024 }}B of segments of {{ $labels.job }} wait for their upload."
          description: They can't be offloaded, so the disks may fill up. The bucket fails, or is too slow.
          runbook_url: docs/troubleshooting.md#the-bucket-fails
      - alert: ProglogBucketFails
        expr: proglog_bucket_failing_seconds > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The requests of {{ $labels.instance }} to the bucket fail.
          description: The bucket is down, is full, or refuses them. proglog status --explain has the error.
          runbook_url: docs/troubleshooting.md#the-bucket-fails
      - alert: ProglogBucketObjectsMissing
        expr: max by (namespace, job) (max_over_time(proglog_bucket_missing_objects[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "Offloaded segments of {{ $labels.job }} that the bucket lacks: {{ $value }}"
          description: Their records can't be read. Put the objects back, and find out what deletes them.
          runbook_url: docs/troubleshooting.md#the-bucket-fails
      - alert: ProglogBackupDamaged
        expr: max by (namespace, job) (max_over_time(proglog_backup_is_damaged[2m])) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The backup of {{ $labels.job }} has lost an object, and has no new base yet.
          description: A restore may fail. proglog status --explain says what holds the base up.
          runbook_url: docs/troubleshooting.md#the-backup-is-in-doubt
      - alert: ProglogBackupUnverified
        expr: time() - max by (namespace, job) (max_over_time(proglog_backup_verified_timestamp_seconds[2m])) > 70 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The backup of {{ $labels.job }} was last found whole over 70 days ago.
          description: Run proglog status --explain and proglog bucket check.
          runbook_url: docs/troubleshooting.md#the-backup-is-in-doubt
      - alert: ProglogBackupKeepLowered
        expr: max by (namespace, job) (max_over_time(proglog_backup_keep_is_lowered[2m])) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The nodes of {{ $labels.job }} have a lower --backup-keep-ms.
          description: If that is a mistake, correct it within a day. Otherwise run proglog bucket expire.
          runbook_url: docs/troubleshooting.md#the-backup-is-in-doubt
      - alert: ProglogBucketForeignObjects
        expr: max by (namespace, job) (max_over_time(proglog_bucket_foreign_objects[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A copy of {{ $labels.job }} may have written to its bucket.
          description: Deletions and erasures wait. proglog status --explain says what to do.
          runbook_url: docs/troubleshooting.md#the-backup-is-in-doubt
      - alert: ProglogBucketUnused
        expr: max by (namespace, job) (max_over_time(proglog_bucket_is_unused[2m])) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The leader of {{ $labels.job }} doesn't use the cluster's bucket.
          description: Nothing is backed up or offloaded. proglog status --explain says why.
          runbook_url: docs/troubleshooting.md#the-bucket-isnt-used
