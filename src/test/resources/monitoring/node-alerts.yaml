# Unit tests of the alerts on nodes for `promtool test rules`. AlertsTest runs them. One value stands for one minute.
rule_files: [murmur-alerts.yml]
tests:
  - name: a pod restarts, and is later removed although its node has not left
    interval: 1m
    input_series:
      - series: 'murmur_peers{namespace="prod",pod="murmur-0"}'
        values: '3x10'
      - series: 'murmur_peers_reachable{namespace="prod",pod="murmur-0"}'
        values: '3 2 3 3 3 2x5'
    alert_rule_test:
      - { alertname: MurmurNodeUnreachable, eval_time: 1m }
      - alertname: MurmurNodeUnreachable
        eval_time: 6m
        exp_alerts:
          - exp_labels: { namespace: prod, severity: warning }
            exp_annotations: { summary: a node is down or unreachable. Run bin/murmur status to see which one }
  - name: a cluster grows from one node, whose configuration is corrected only after an hour
    interval: 1m
    input_series:
      - series: 'murmur_lone_founders{instance="n1"}'
        values: '1x64 0x10'
      - series: 'murmur_lone_founders{instance="n2"}'
        values: '1x64 0x10'
    alert_rule_test:
      - { alertname: MurmurSecondClusterPossible, eval_time: 59m }
      - alertname: MurmurSecondClusterPossible
        eval_time: 60m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: a member's configuration names no other member, so it could form a second cluster. Run bin/murmur status for the line to add
              runbook: src/docs/operate/recovery.md#the-first-node-lost-its-disk
      - { alertname: MurmurSecondClusterPossible, eval_time: 66m }
  - name: a pod is removed after its node has left
    interval: 1m
    input_series:
      - series: 'murmur_peers{pod="murmur-0"}'
        values: '3 3 2x8'
      - series: 'murmur_peers_reachable{pod="murmur-0"}'
        values: '3 3 2x8'
      - series: 'murmur_ready{pod="murmur-3"}'
        values: '1 1 0 stale'
      - series: 'murmur_ready{pod="murmur-0"}'
        values: '1x10'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
  - name: all pods of one of two clusters stop
    interval: 1m
    input_series:
      - { series: 'murmur_ready{namespace="prod",pod="murmur-0"}', values: '1 1 stale' }
      - { series: 'murmur_ready{namespace="prod",pod="murmur-1"}', values: '1 1 stale' }
      - { series: 'murmur_ready{namespace="test",pod="murmur-0"}', values: '1x20' }
    alert_rule_test:
      - { alertname: MurmurNoNodeReports, eval_time: 3m }
      - alertname: MurmurNoNodeReports
        eval_time: 20m
        exp_alerts:
          - exp_labels: { namespace: prod, severity: critical }
            exp_annotations: { summary: "all nodes are down, or Prometheus cannot read their metrics" }
  - name: a healthy node, which gets every kind of fault after 70 minutes
    interval: 1m
    input_series:
      - { series: 'murmur_ready{pod="murmur-0"}', values: '1x69 0x70' }
      - { series: 'murmur_partitions_short{pod="murmur-0"}', values: '0x69 8x70' }
      - { series: 'murmur_partitions_degraded{pod="murmur-0"}', values: '0x69 8x70' }
      - { series: 'murmur_disk_reserve_bytes{pod="murmur-0"}', values: '100x140' }
      - { series: 'murmur_disk_free_bytes{pod="murmur-0"}', values: '200x69 199x70' }
      - { series: 'murmur_scrub_flaws_total{pod="murmur-0",kind="object_unreadable"}', values: '0x69 0+1x70' }
      - { series: 'murmur_storage_damaged_total{pod="murmur-1"}', values: '0x69 0+1x70' }
      - { series: 'murmur_scrub_age_seconds{pod="murmur-0"}', values: '90000x69 260000x70' }
      - { series: 'murmur_exchange_agreement_age_seconds{pod="murmur-0"}', values: '10x69 10+60x70' }
      - { series: 'murmur_repair_oversized_keys{pod="murmur-0"}', values: '0x69 1x70' }
      - { series: 'murmur_clock_lead_seconds{pod="murmur-0"}', values: '0.2x69 -0.3x70' }
      - { series: 'murmur_clock_written_ahead_seconds{pod="murmur-0"}', values: '0x69 600x70' }
      - { series: 'murmur_tls_expiry_seconds{pod="murmur-0"}', values: '2596200-60x140' }
      - { series: 'murmur_tls_flawed{pod="murmur-0",reason="host"}', values: '_x70 1x70' }
      - { series: 'murmur_redis_connections_rejected_total{pod="murmur-0"}', values: '0x69 0+5x70' }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 69m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 135m
        exp_samples:
          - { labels: '{alertname="MurmurNodeDoesNotServe"}', value: 1 }
          - { labels: '{alertname="MurmurWritesFail"}', value: 1 }
          - { labels: '{alertname="MurmurReplicaMissing"}', value: 1 }
          - { labels: '{alertname="MurmurDiskNearlyFull"}', value: 1 }
          - { labels: '{alertname="MurmurCorruptRows"}', value: 2 }
          - { labels: '{alertname="MurmurScrubOld"}', value: 1 }
          - { labels: '{alertname="MurmurReplicasDiffer"}', value: 1 }
          - { labels: '{alertname="MurmurKeyTooLargeToRepair"}', value: 1 }
          - { labels: '{alertname="MurmurClockWrong"}', value: 1 }
          - { labels: '{alertname="MurmurClocksWereAhead"}', value: 1 }
          - { labels: '{alertname="MurmurCertificateExpires"}', value: 1 }
          - { labels: '{alertname="MurmurCertificateRefused"}', value: 1 }
          - { labels: '{alertname="MurmurClientsRefused"}', value: 1 }
  - name: a link is cut, and is slow afterwards
    interval: 1m
    input_series:
      - series: 'murmur_link_up{instance="n1",link="west"}'
        values: '1 0x20 1x20'
      - series: 'murmur_link_behind_seconds{instance="n1",link="west"}'
        values: '0+60x42'
      - series: 'murmur_link_disk_full_seconds{instance="n1",link="west"}'
        values: 'stale 3600x20 stale'
      - series: 'murmur_link_clock_offset_seconds{instance="n1",link="west"}'
        values: '0x21 -2x20'
      - series: 'murmur_link_fault{instance="n1",link="west",direction="incoming",cause="login",member="west/n2"}'
        values: '1x41'
      - series: 'murmur_link_degraded{instance="n1",link="west"}'
        values: '0x21 1x20'
    alert_rule_test:
      - alertname: MurmurLinkDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1, link: west }
            exp_annotations:
              summary: "n1 has no link to the region west (direction incoming, node west/n2, cause login). Run bin/murmur status to see why"
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="MurmurLinkDown"}', value: 1 }
          - { labels: '{alertname="MurmurCutFillsDisk"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="MurmurLinkBehind"}', value: 1 }
          - { labels: '{alertname="MurmurLinkDegraded"}', value: 1 }
          - { labels: '{alertname="MurmurRegionClocksDiffer"}', value: 1 }
  - name: two nodes refuse a command until the namespace is changed
    interval: 1m
    input_series:
      - series: 'murmur_redis_refusals_total{instance="n1",key_namespace="default",command="LPOP",needs="best-effort-or-raft"}'
        values: '1x5 stale'
      - series: 'murmur_redis_refusals_total{instance="n2",key_namespace="default",command="LPOP",needs="best-effort-or-raft"}'
        values: '1+9x5 stale'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname="MurmurCommandsRefused"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="MurmurCommandsRefused"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname="MurmurCommandsRefused"})'
        eval_time: 8m
        exp_samples: []
