# Unit tests of the alerts on backups for `promtool test rules`. AlertsTest runs them. One value stands for one minute.
rule_files: [murmur-alerts.yml]
# Evaluating all rules for every minute of a day would take many seconds.
evaluation_interval: 10m
tests:
  - name: one node has missed the last backup, and then backups stop
    interval: 1m
    input_series:
      - series: 'murmur_backup_age_seconds{instance="n1"}'
        values: '200000+60x120'
      - series: 'murmur_backup_age_seconds{instance="n2"}'
        values: '90000+60x120'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 30m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="MurmurBackupOld"}', value: 1 }
  - name: the continuous backup stops
    interval: 1m
    input_series:
      - series: 'murmur_backup_newest_moment_age_seconds{instance="n1"}'
        values: '4x30 64+60x30'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 30m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 60m
        exp_samples:
          - { labels: '{alertname="MurmurContinuousBackupBehind"}', value: 1 }
  - name: a cluster without any backup
    interval: 1m
    input_series:
      - series: 'murmur_ready{instance="n1"}'
        values: '1x1500'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 23h
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 25h
        exp_samples:
          - { labels: '{alertname="MurmurBackupMissing"}', value: 1 }
  - name: a follower is missing only where one is expected and a feed is on
    interval: 1m
    input_series:
      - series: 'murmur_change_feeds{namespace="missing"}'
        values: '1x90'
      - series: 'murmur:backup_expected{namespace="missing", task="follow"}'
        values: '1x90'
      - series: 'murmur_change_feeds{namespace="followed"}'
        values: '1x90'
      - series: 'murmur:backup_expected{namespace="followed", task="follow"}'
        values: '1x90'
      - series: 'murmur_backup_newest_moment_age_seconds{namespace="followed"}'
        values: '4x90'
      - series: 'murmur_change_feeds{namespace="readers"}'
        values: '1x90'
      - series: 'murmur_change_feeds{namespace="readers-in-chart"}'
        values: '1x90'
      - series: 'murmur:backup_expected{namespace="readers-in-chart", task="follow"}'
        values: '0x90'
      - series: 'murmur_change_feeds{namespace="switched-off"}'
        values: '1x20 0x70'
      - series: 'murmur:backup_expected{namespace="switched-off", task="follow"}'
        values: '1x90'
    promql_expr_test:
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 50m
        exp_samples: []
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="MurmurContinuousBackupMissing", namespace="missing"}', value: 1 }
