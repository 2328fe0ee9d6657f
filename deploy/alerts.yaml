# Alerting rules for Prometheus: name this file under rule_files. docs/operating/operating.md, "Alerts", says what to do about each.
# An instance is a daemon; its job should be scraped every 15 to 60 seconds.
groups:
  - name: evidenced
    rules:
      - alert: EvidencedGone
        expr: absent(evidenced_ready)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No daemon is scraped
          description: No daemon is running, or Prometheus cannot reach admin-listen.

      - alert: EvidencedNotServing
        # Looks back, so that a daemon that starts and ends again and again does not begin `for` anew each time. A job that
        # was given up is forgotten after three days.
        expr: >-
          group by (namespace, job) (last_over_time(evidenced_ready[3d]))
          unless max by (namespace, job) (max_over_time(evidenced_ready[2m])) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No daemon of {{ $labels.job }} has been ready for three minutes
          description: The daemons are down or crash at start-up, or the store is unreachable, full or recovering. Acknowledged work is safe.

      - alert: EvidencedFewer
        # Than in most of the last day.
        expr: >-
          count by (namespace, job) (evidenced_ready)
          < quantile_over_time(0.5, count by (namespace, job) (evidenced_ready)[1d:5m])
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Only {{ $value }} daemons of {{ $labels.job }} are scraped, fewer than usual
          description: Redundancy is reduced. After an intended scale-down this alert clears by itself.

      - alert: EvidencedNotReady
        expr: evidenced_ready == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: The /readyz response gives the reason.

      - alert: EvidencedReadinessFlickers
        # A counter, because most lapses fall between two scrapes. One failover or restart does not reach the threshold.
        expr: increase(evidenced_unready_total[30m]) > 3
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps losing its readiness"
          description: The log's not-ready events give the reasons. Check the store's commit time and the network to it.

      - alert: EvidencedRestarts
        expr: changes(process_start_time_seconds[30m]) > 2 and on (namespace, job, instance) last_over_time(evidenced_ready[30m])
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} was restarted {{ $value }} times in half an hour"
          description: Read the log before each `listening` event. If it has no error, the process was killed, possibly for lack of memory.

      - alert: EvidencedCorrupt
        # Stays until the restart that follows the restoration.
        expr: sum by (namespace, job, instance) (evidenced_requests_total{outcome="StoreCorrupt"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} found a corrupt record"
          description: Keep the store for analysis and restore a backup that verifies.

      - alert: EvidencedIntegrityFailed
        expr: max by (namespace, job) (evidenced_integrity_projects{state="failed"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} projects of {{ $labels.job }} failed the integrity check"
          description: The log's integrity-checked events name them. Run evidencectl verify on each.

      - alert: EvidencedFilesDamaged
        expr: evidenced_store_damaged_files > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} files in the store of {{ $labels.instance }} are damaged or missing"
          description: The Server page and evidencectl verify name them. Keep the older backups.

      - alert: EvidencedBackupFailed
        expr: evidenced_backup_last_failure_timestamp_seconds > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The latest backup of {{ $labels.instance }} failed
          description: The Server page and the log's backup-ended event give the cause.

      - alert: EvidencedBackupMissing
        # Only the embedded store has free bytes. MongoDB is backed up with its own tools.
        expr: evidenced_backup_last_success_timestamp_seconds == 0 and evidenced_store_free_bytes > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has never been backed up"
          description: Run evidenced-backup now, and schedule it daily.

      - alert: EvidencedBackupOld
        expr: time() - (evidenced_backup_last_success_timestamp_seconds != 0) > 48 * 3600
        labels: { severity: warning }
        annotations:
          summary: The last good backup of {{ $labels.instance }} is over two days old
          description: Check evidenced-backup.timer, or whatever else starts the backups.

      - alert: EvidencedPurgeOverdue
        expr: evidenced_store_purge_oldest_seconds > 3600
        labels: { severity: warning }
        annotations:
          summary: Erased data is still on the disk of {{ $labels.instance }}
          description: evidencectl store purge names the cause.

      - alert: EvidencedReadOnly
        expr: max by (namespace, job) (evidenced_integrity_projects{state="read_only"}) > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} projects of {{ $labels.job }} are read-only after a restore"
          description: The log's integrity-checked events name them. Run evidencectl verify on each.

      - alert: EvidencedRestoreUnconfirmed
        expr: max by (namespace, job, access) (evidenced_restore_unconfirmed) > 0
        labels: { severity: critical }
        annotations:
          summary: "Nobody has confirmed who may use {{ $labels.job }} after its restore, and access is {{ $labels.access }}"
          description: Repeat the changes of access that were made after the backup. Then run evidencectl access confirm.

      - alert: EvidencedWorkOverdue
        expr: max by (namespace, job) (evidenced_integrity_projects{state="overdue"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} projects of {{ $labels.job }} have overdue background work"
          description: The log's integrity-checked events name them. Run evidencectl verify on each.

      - alert: EvidencedDiskFails
        expr: increase(evidenced_store_recoveries_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: The disk of {{ $labels.instance }} failed a write or a sync
          description: The store recovered and acknowledged work is safe. Check the disk.

      - alert: EvidencedDiskFills
        # A store in other processes says 0.
        expr: predict_linear(evidenced_store_free_bytes[6h], 2 * 86400) < 2^30 and evidenced_store_free_bytes > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The disk of {{ $labels.instance }} will be full within two days
          description: Below free-mib, commands are refused with StoreFull.

      - alert: EvidencedOperationStuck
        expr: evidenced_operations_stuck > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} operations of {{ $labels.instance }} are stuck"
          description: A record they need cannot be read; `operation-stuck` in the log names them.

      - alert: EvidencedBulkUpdateQuarantined
        expr: evidenced_operations_quarantined > 0
        labels: { severity: critical }
        annotations:
          summary: "A bulk update on {{ $labels.instance }} could not roll back"
          description: Its studies stay locked until it is released; `operation-stalled` in the log names it.

      - alert: EvidencedClockSkew
        expr: max by (namespace, job) (evidenced_clock_skew_seconds) - min by (namespace, job) (evidenced_clock_skew_seconds) > 0.25
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The daemons' clocks differ by more than 250 ms
          description: Leases expire early or late. Fix time synchronisation; evidenced_clock_skew_seconds shows the host.

      - alert: EvidencedClockSkewCritical
        expr: max by (namespace, job) (evidenced_clock_skew_seconds) - min by (namespace, job) (evidenced_clock_skew_seconds) > 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The daemons' clocks differ by more than one second
          description: Leases expire early or late. Fix time synchronisation; evidenced_clock_skew_seconds shows the host.

      - alert: EvidencedClockBehind
        expr: increase(evidenced_clock_drift_total[10m]) > 0
        labels: { severity: critical }
        annotations:
          summary: The clock of {{ $labels.instance }} is over a minute behind stored stamps
          description: Commands are refused as ClockDrift. Either this clock is slow, or one that wrote before was ahead.

      - alert: EvidencedClockJumped
        expr: evidenced_clock_step_seconds != 0 or increase(evidenced_clock_steps_total[1h]) > 3
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The clock of {{ $labels.instance }} keeps jumping, or has jumped away from MongoDB's
          description: Writes wait or are refused as ClockDrift. Fix time synchronisation; clock-stepped in the log has the size.

      - alert: EvidencedHeldBack
        expr: evidenced_may_write == 0 and on (namespace, job, instance) evidenced_ready == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is read-only"
          description: An incompatible older version is still running. Finish the upgrade.

      - alert: EvidencedUpgradeHeld
        expr: time() - min by (namespace, job) (evidenced_activation_held_timestamp_seconds != 0) > 14 * 86400
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The upgrade of {{ $labels.job }} has been held for over two weeks
          description: What needs the new level stays off. Run `evidencectl upgrade activate`, or go back.

      - alert: EvidencedFails
        expr: >-
          sum by (namespace, job) (rate(evidenced_requests_total{outcome=~"StoreUnavailable|StoreFull|OutOfMemory|OutcomeUnknown"}[10m]))
          > 0.01 * sum by (namespace, job) (rate(evidenced_requests_total[10m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} fails over 1% of requests"
          description: Clients keep their drafts and retry. Check the request counts by outcome.

      - alert: EvidencedBusy
        expr: >-
          sum by (namespace, job) (rate(evidenced_requests_total{outcome=~"Busy|RetryableConflict"}[10m]))
          > 0.05 * sum by (namespace, job) (rate(evidenced_requests_total[10m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} rejects over 5% of requests as Busy"
          description: Too few workers, a slow store, or one caller sending too many requests.

      - alert: EvidencedMemoryShort
        expr: rate(evidenced_memory_refusals_total[5m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps refusing large work for lack of memory"
          description: Saves go on. Raise the memory limit and memory-mib.

      - alert: EvidencedTokensRejected
        expr: sum by (namespace, job, reason) (rate(evidenced_tokens_rejected_total{reason=~"key_.*|algorithm|signature|issuer|audience|too_large|not_yet_valid|issued_later"}[10m])) > 0.01
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} keeps rejecting tokens: {{ $labels.reason }}"
          description: Users may be locked out by a change at the identity provider or a wrong clock.

      - alert: EvidencedKeysStale
        expr: increase(evidenced_key_refresh_failures_total[5m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot refresh its token keys"
          description: The last good keys are in use. The next key rotation will lock users out.

      - alert: EvidencedSlow
        expr: >-
          histogram_quantile(0.95, sum by (namespace, job, le)
          (rate(evidenced_request_duration_seconds_bucket{command=~"Save|Complete|PutDraft|PatchDraft"}[10m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The p95 Save latency of {{ $labels.job }} is {{ $value | humanizeDuration }}
          description: Check store latency and queue lengths on the dashboard.

      - alert: EvidencedStoreSlow
        # `for` exceeds the window, so that one slow commit on a quiet daemon does not fire it.
        expr: histogram_quantile(0.9, rate(evidenced_store_commit_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The p90 commit time of {{ $labels.instance }} is {{ $value | humanizeDuration }}
          description: Commands wait for the store. Check the disk, or MongoDB's load and replication lag.

      - alert: EvidencedLogLost
        expr: increase(evidenced_log_lines_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has dropped log lines"
          description: The reader of its standard error is too slow.
