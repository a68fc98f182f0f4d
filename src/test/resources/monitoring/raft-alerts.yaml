# Unit tests of the Raft and Paxos alerts for `promtool test rules`. AlertsTest runs them. One value stands for one minute.
rule_files: [murmur-alerts.yml]
tests:
  - name: an election that keeps failing
    interval: 1m
    input_series:
      - series: 'murmur_raft_no_leader_seconds{instance="n1",raft_namespace="jobs"}'
        values: '0 5 0 40+60x5'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 2m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="MurmurRaftNoLeader"}', value: 1 }
  - name: a leader that is lost every two minutes
    interval: 1m
    input_series:
      - series: 'murmur_raft_groups{instance="n1",raft_namespace="jobs"}'
        values: '1x20'
      - series: 'murmur_raft_leader_changes_total{instance="n1",raft_namespace="jobs",reason="no_answer"}'
        values: '0+0.5x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 3m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="MurmurRaftLeaderChangesOften"}', value: 1 }
  - name: a rolling restart with a spread namespace
    interval: 1m
    input_series:
      - series: 'murmur_raft_groups{instance="n1",raft_namespace="jobs"}'
        values: '256x20'
      - series: 'murmur_raft_leader_changes_total{instance="n1",raft_namespace="jobs",reason="unreachable"}'
        values: '0 85 85 170 170 256x15'
      - series: 'murmur_raft_leader_changes_total{instance="n1",raft_namespace="jobs",reason="handover"}'
        values: '0+100x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
  - name: a follower that is away briefly, then for long
    interval: 1m
    input_series:
      - series: 'murmur_raft_follower_lag_seconds{instance="n1",raft_namespace="jobs",follower="n3"}'
        values: '0 60 120 0 0+60x10'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 3m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{alertname="MurmurRaftFollowerLags"}', value: 1 }
  - name: a snapshot that arrives for 20 minutes, then stalls
    interval: 1m
    input_series:
      - series: 'murmur_raft_replicas_catching_up{instance="n1",raft_namespace="jobs"}'
        values: '1x40'
      - series: 'murmur_raft_snapshot_received_bytes_total{instance="n1",raft_namespace="jobs"}'
        values: '0+1000x20 20000x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 38m
        exp_samples:
          - { labels: '{alertname="MurmurRaftCatchUpStalled"}', value: 1 }
  - name: wrong rows
    interval: 1m
    input_series:
      - series: 'murmur_raft_wrong_rows_total{instance="n1"}'
        values: '0 0 1x90'
      - series: 'murmur_raft_wrong_rows_total{instance="n2"}'
        values: '_ _ 1x90'
      - series: 'murmur_raft_differing_groups{instance="n3"}'
        values: '0 0 1x10 0x80'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 1m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="MurmurRaftRowsWrong"}', value: 2 }
          - { labels: '{alertname="MurmurRaftReplicasDiffer"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 70m
        exp_samples: []
  - name: a full disk
    interval: 1m
    input_series:
      - series: 'murmur_raft_paused{instance="n1"}'
        values: '0 0 1x5'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 1m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="MurmurRaftReplicasPaused"}', value: 1 }
  - name: a log that grows
    interval: 1m
    input_series:
      - series: 'murmur_raft_log_bytes{instance="n1"}'
        values: '0+200000000x30'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 28m
        exp_samples:
          - { labels: '{alertname="MurmurRaftLogLarge"}', value: 1 }
  - name: a disk that turns slow
    interval: 1m
    input_series:
      - series: 'murmur_raft_log_sync_seconds_bucket{instance="n1",le="0.2"}'
        values: '0+100x15 1500x15'
      - series: 'murmur_raft_log_sync_seconds_bucket{instance="n1",le="0.5"}'
        values: '0+100x31'
      - series: 'murmur_raft_log_sync_seconds_bucket{instance="n1",le="+Inf"}'
        values: '0+100x31'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 29m
        exp_samples:
          - { labels: '{alertname="MurmurRaftSyncSlow"}', value: 1 }
  - name: a coordinator that restarts, and later stays away
    interval: 1m
    input_series:
      - series: 'murmur_transactions_blocked{instance="n2"}'
        values: '0 3 0 0 0 3x5'
      - series: 'murmur_transactions_blocked{instance="n3"}'
        values: '0 3 0 0 0 3x5'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 1m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="MurmurTransactionsBlocked"}', value: 1 }
  - name: a Paxos replica that receives keys for 20 minutes, then stalls
    interval: 1m
    input_series:
      - series: 'murmur_paxos_replicas_catching_up{instance="n1"}'
        values: '4x40'
      - series: 'murmur_paxos_repairs_total{instance="n1"}'
        values: '0+1000x20 20000x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 38m
        exp_samples:
          - { labels: '{alertname="MurmurPaxosCatchUpStalled"}', value: 1 }
