# Alerts that need an operator's attention. For their causes and remedies, see src/docs/reference/metrics.md,
# src/docs/operate/runbooks.md and src/docs/operate/operations.md.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: murmur
spec:
  groups:
    - name: murmur
      rules:
        # The other alerts need a node that reports. This one ends a day after the last report, as after an uninstall.
        - alert: MurmurNoNodeReports
          expr: count by (namespace) (last_over_time(murmur_ready[1d])) unless count by (namespace) (murmur_ready)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "all nodes are down, or Prometheus cannot read their metrics"
        - alert: MurmurWritesFail
          expr: max by (namespace) (murmur_partitions_short) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $value }} partitions have too few reachable replicas, so writes to them fail"
        - alert: MurmurNodeDoesNotServe
          expr: murmur_ready == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} is running but not ready. See its log for the reason"
        - alert: MurmurNodeUnreachable
          expr: max by (namespace) (murmur_peers - murmur_peers_reachable) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "a node is down or unreachable. Run bin/murmur status to see which one"
        - alert: MurmurReplicaMissing
          expr: max by (namespace) (murmur_partitions_degraded) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value }} partitions are missing a replica after a node was lost. Run bin/murmur plan to see what they are waiting for"
        - alert: MurmurSecondClusterPossible
          expr: max by (namespace) (murmur_lone_founders) > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "a member's configuration names no other member, so it could form a second cluster. Run bin/murmur status for the line to add"
            runbook: src/docs/operate/recovery.md#the-first-node-lost-its-disk
        - alert: MurmurDiskNearlyFull
          expr: murmur_disk_free_bytes < 2 * murmur_disk_reserve_bytes
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} will soon refuse writes: {{ $value | humanize1024 }}B are free"
        - alert: MurmurCorruptRows
          expr: increase(murmur_scrub_flaws_total[1h]) > 0 or increase(murmur_storage_damaged_total[1h]) > 0
          labels:
            severity: critical
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has found corrupt rows: replace its disk"
        - alert: MurmurScrubOld
          expr: murmur_scrub_age_seconds > 3 * 86400
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has not finished checking its rows for {{ $value | humanizeDuration }}"
        - alert: MurmurLinkDown
          expr: murmur_link_up == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has no link to the region {{ $labels.link }}{{ range printf `murmur_link_fault{instance=%q,link=%q}` $labels.instance $labels.link | query }} (direction {{ .Labels.direction }}, node {{ .Labels.member }}, cause {{ .Labels.cause }}){{ end }}. Run bin/murmur status to see why"
        - alert: MurmurLinkDegraded
          expr: murmur_link_degraded == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the link to the region {{ $labels.link }} is degraded{{ range printf `murmur_link_fault{instance=%q,link=%q}` $labels.instance $labels.link | query }} (direction {{ .Labels.direction }}, node {{ .Labels.member }}, cause {{ .Labels.cause }}){{ end }}. Run bin/murmur status to see why"
        - alert: MurmurLinkBehind
          expr: murmur_link_behind_seconds > 60 and murmur_link_up == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the region {{ $labels.link }} lacks writes of the last {{ $value | humanizeDuration }}"
        - alert: MurmurCutFillsDisk
          expr: murmur_link_disk_full_seconds < 6 * 3600
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "without its link to {{ $labels.link }}, {{ or $labels.pod $labels.instance }} fills its disk in {{ $value | humanizeDuration }}"
        - alert: MurmurRegionClocksDiffer
          expr: abs(murmur_link_clock_offset_seconds) > 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the clocks of the region {{ $labels.link }} differ from this one's by {{ $value | humanizeDuration }}"
        - alert: MurmurReplicasDiffer
          expr: murmur_exchange_agreement_age_seconds > 900
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has not matched another node's data for {{ $value | humanizeDuration }}. Run bin/murmur verify"
        - alert: MurmurKeyTooLargeToRepair
          expr: murmur_repair_oversized_keys > 0
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has too little memory to repair {{ $value }} keys. Its log and bin/murmur verify name them"
        - alert: MurmurClockWrong
          expr: abs(murmur_clock_lead_seconds) > 0.25
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "the clock of {{ or $labels.pod $labels.instance }} is off by {{ $value | humanizeDuration }}"
        - alert: MurmurClocksWereAhead
          expr: max by (namespace) (murmur_clock_written_ahead_seconds) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "some writes have timestamps {{ $value | humanizeDuration }} in the future. Most clocks were ahead then, or are behind now"
        - alert: MurmurCertificateExpires
          expr: murmur_tls_expiry_seconds < 30 * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "a certificate of {{ or $labels.pod $labels.instance }} expires in {{ $value | humanizeDuration }}: renew it"
        - alert: MurmurCertificateRefused
          expr: max by (namespace, pod, instance) (murmur_tls_flawed) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "the certificate files of {{ or $labels.pod $labels.instance }} are not usable. Run bin/murmur status for the reason"
        - alert: MurmurClientsRefused
          expr: rate(murmur_redis_connections_rejected_total[5m]) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} rejects new clients because it has too many connections"
    - name: murmur-self-repair
      rules:
        - alert: MurmurSelfRepairNeedsOperator
          expr: max by (namespace) (murmur_self_repair_state{state="needs-operator"}) > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "a node is missing, and the cluster cannot repair itself. Run bin/murmur status for the reason"
            runbook: src/docs/operate/self-repair.md#when-it-needs-an-operator
        - alert: MurmurNodeRefilled
          expr: max by (namespace) (murmur_self_repair_refilled) > 0
          labels:
            severity: warning
          annotations:
            summary: "self-repair has refilled a node that came back empty. Check that its volume is mounted; bin/murmur status names it"
            runbook: src/docs/operate/self-repair.md#unmounted-volumes
        - alert: MurmurDataSetAside
          expr: murmur_disk_set_aside_bytes > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} keeps {{ $value | humanize1024 }}B from before it was declared lost: delete them"
            runbook: src/docs/operate/self-repair.md#old-data
    - name: murmur-sizes
      rules:
        - alert: MurmurSizeNearLimit
          expr: max by (namespace, scope, name) (murmur_size_unevictable_bytes / murmur_size_limit_bytes) >= 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.scope }} {{ $labels.name }} will soon refuse writes: {{ $value | humanizePercentage }} of its limit cannot be evicted"
            runbook: src/docs/operate/runbooks.md#a-size-limit-is-reached
        - alert: MurmurSizeLimitRefuses
          # The counter catches a limit that was reached only between two scrapes.
          expr: >-
            max by (namespace, scope, name) (murmur_size_refusing > 0
            or (increase(murmur_size_refusals_total[5m]) > 0 and murmur_size_refusing == 0))
          labels:
            severity: critical
          annotations:
            summary: "writes to {{ $labels.scope }} {{ $labels.name }} fail with OOM because a size limit is reached"
            runbook: src/docs/operate/runbooks.md#a-size-limit-is-reached
        - alert: MurmurCommandsRefused
          # A series ends an hour after the last refusal, or when the namespace allows the command.
          expr: sum by (namespace, key_namespace, command, needs) (murmur_redis_refusals_total) > 0
          labels:
            severity: warning
          annotations:
            summary: "namespace {{ $labels.key_namespace }} has refused {{ $labels.command }}, which needs {{ $labels.needs }}"
            runbook: src/docs/operate/runbooks.md#commands-are-refused
        - alert: MurmurTombstonesPileUp
          expr: murmur_tombstones >= 1000000
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} stores {{ $value | humanize }} tombstones of deleted or evicted keys"
            runbook: src/docs/operate/runbooks.md#tombstones-pile-up
    - name: murmur-raft
      rules:
        - alert: MurmurRaftNoLeader
          expr: max by (namespace, raft_namespace) (murmur_raft_no_leader_seconds) > 30
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.raft_namespace }} cannot elect a leader: its commands fail"
            runbook: src/docs/operate/runbooks.md#no-leader
        - alert: MurmurRaftLeaderChangesOften
          expr: >-
            sum by (namespace, raft_namespace) (increase(murmur_raft_leader_changes_total{reason!~"start|handover|moved"}[15m]))
            / max by (namespace, raft_namespace) (murmur_raft_groups) > 3
          labels:
            severity: warning
          annotations:
            summary: "the groups of {{ $labels.raft_namespace }} lost their leader {{ $value | humanize }} times each in 15 minutes"
            runbook: src/docs/operate/runbooks.md#frequent-leader-changes
        - alert: MurmurRaftFollowerLags
          expr: max by (namespace, raft_namespace, follower) (murmur_raft_follower_lag_seconds) > 30
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.follower }} is {{ $value | humanizeDuration }} behind in {{ $labels.raft_namespace }}"
            runbook: src/docs/operate/runbooks.md#a-follower-lags
        - alert: MurmurRaftCatchUpStalled
          expr: murmur_raft_replicas_catching_up > 0 and rate(murmur_raft_snapshot_received_bytes_total[5m]) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} needs a snapshot of {{ $labels.raft_namespace }} but is not receiving one"
            runbook: src/docs/operate/runbooks.md#a-replica-does-not-catch-up
        - alert: MurmurRaftRowsWrong
          # The second term covers a replica that is found wrong before the first scrape of its process.
          expr: increase(murmur_raft_wrong_rows_total[1h]) > 0 or (murmur_raft_wrong_rows_total > 0 unless murmur_raft_wrong_rows_total offset 1h)
          labels:
            severity: critical
          annotations:
            summary: "a Raft replica on {{ or $labels.pod $labels.instance }} had wrong rows: check its memory and disk"
            runbook: src/docs/operate/runbooks.md#rows-do-not-match-the-log
        - alert: MurmurRaftReplicasDiffer
          expr: murmur_raft_differing_groups > 0
          labels:
            severity: critical
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} has found Raft replicas that differ, and no majority can repair them"
            runbook: src/docs/operate/runbooks.md#rows-do-not-match-the-log
        - alert: MurmurRaftReplicasPaused
          expr: murmur_raft_paused > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the Raft and Paxos replicas of {{ or $labels.pod $labels.instance }} are paused because its disk is full or corrupt"
            runbook: src/docs/operate/runbooks.md#replicas-are-paused
        - alert: MurmurRaftLogLarge
          expr: murmur_raft_log_bytes > 2 * 1024 * 1024 * 1024
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "the log of the Raft and Paxos replicas of {{ or $labels.pod $labels.instance }} takes {{ $value | humanize1024 }}B"
            runbook: src/docs/operate/runbooks.md#the-raft-log-is-large
        - alert: MurmurRaftSyncSlow
          expr: histogram_quantile(0.99, rate(murmur_raft_log_sync_seconds_bucket[5m])) > 0.2
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the disk of {{ or $labels.pod $labels.instance }} takes {{ $value | humanizeDuration }} to sync the log of its Raft and Paxos replicas"
            runbook: src/docs/operate/runbooks.md#slow-log-syncs
        - alert: MurmurTransactionsBlocked
          expr: max by (namespace) (murmur_transactions_blocked) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $value }} two-phase transactions wait for their coordinator, and their keys are locked"
            runbook: src/docs/operate/runbooks.md#a-transaction-is-blocked
    - name: murmur-paxos
      rules:
        - alert: MurmurPaxosCatchUpStalled
          expr: murmur_paxos_replicas_catching_up > 0 and rate(murmur_paxos_repairs_total[5m]) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ or $labels.pod $labels.instance }} must fill {{ $value }} Paxos replicas but is not receiving any keys"
            runbook: src/docs/operate/runbooks.md#a-paxos-replica-is-not-filled
    - name: murmur-backup
      rules:
        - alert: MurmurBackupOld
          expr: min by (namespace) (murmur_backup_age_seconds) > 26 * 3600
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the last complete backup is {{ $value | humanizeDuration }} old"
            runbook: src/docs/operate/backup.md#watch-the-age-of-the-last-backup
        - alert: MurmurContinuousBackupBehind
          expr: min by (namespace) (murmur_backup_newest_moment_age_seconds) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the newest moment that can be restored is {{ $value | humanizeDuration }} old"
            runbook: src/docs/operate/runbooks.md#the-continuous-backup-stops
        - alert: MurmurBackupMissing
          expr: count by (namespace) (murmur_ready) unless count by (namespace) (murmur_backup_age_seconds)
          for: 1d
          labels:
            severity: warning
          annotations:
            summary: "the cluster has no online backup"
            runbook: src/docs/operate/backup.md#watch-the-age-of-the-last-backup
        # A change feed may serve only readers, so this alert needs the recording rule murmur:backup_expected with
        # task="follow" and the value 1. The chart has it. A follower that has reported once needs no rule, because
        # the nodes remember it, and MurmurContinuousBackupBehind fires.
        - alert: MurmurContinuousBackupMissing
          expr: >-
            max by (namespace) (murmur_change_feeds) > 0
            and on (namespace) murmur:backup_expected{task="follow"} == 1
            unless on (namespace) murmur_backup_newest_moment_age_seconds
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "no follower has backed up the change feeds"
            runbook: src/docs/operate/runbooks.md#the-continuous-backup-stops
        # The value 0 with task="rehearsal" switches the next two alerts off. Without a follower, the nodes learn of a
        # rehearsal only with the next backup, so both allow an extra day.
        - alert: MurmurRehearsalMissing
          expr: >-
            count by (namespace) (murmur_backup_age_seconds)
            unless on (namespace) murmur_backup_rehearsal_age_seconds
            unless on (namespace) murmur:backup_expected{task="rehearsal"} == 0
          for: 3d
          labels:
            severity: warning
          annotations:
            summary: "the cluster has backups, but no restore was rehearsed"
            runbook: src/docs/operate/runbooks.md#no-rehearsal-succeeds
        - alert: MurmurRehearsalOld
          expr: >-
            min by (namespace) (murmur_backup_rehearsal_age_seconds) > 9 * 86400
            unless on (namespace) murmur:backup_expected{task="rehearsal"} == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the last successful rehearsal of a restore is {{ $value | humanizeDuration }} old"
            runbook: src/docs/operate/runbooks.md#no-rehearsal-succeeds
