# Unit tests of the alerts on rehearsals for `promtool test rules`. AlertsTest runs them. One value stands for six hours.
rule_files: [murmur-alerts.yml]
evaluation_interval: 6h
tests:
  - name: a rehearsal is missing only where backups exist, and the operator has not declined it
    interval: 6h
    input_series:
      - series: 'murmur_backup_age_seconds{namespace="missing"}'
        values: '60x16'
      - series: 'murmur_backup_age_seconds{namespace="rehearsed"}'
        values: '60x16'
      - series: 'murmur_backup_rehearsal_age_seconds{namespace="rehearsed"}'
        values: '60x16'
      - series: 'murmur_backup_age_seconds{namespace="declined"}'
        values: '60x16'
      - series: 'murmur:backup_expected{namespace="declined", task="rehearsal"}'
        values: '0x16'
      - series: 'murmur:backup_expected{namespace="no-backups", task="rehearsal"}'
        values: '1x16'
    promql_expr_test:
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 66h
        exp_samples: []
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 78h
        exp_samples:
          - { labels: '{alertname="MurmurRehearsalMissing", namespace="missing"}', value: 1 }
  - name: rehearsals stop, from the age of eight days
    interval: 6h
    input_series:
      - series: 'murmur_backup_rehearsal_age_seconds{namespace="stopped"}'
        values: '691200+21600x8'
      - series: 'murmur:backup_expected{namespace="stopped", task="rehearsal"}'
        values: '1x8'
      - series: 'murmur_backup_rehearsal_age_seconds{namespace="declined"}'
        values: '691200+21600x8'
      - series: 'murmur:backup_expected{namespace="declined", task="rehearsal"}'
        values: '0x8'
    promql_expr_test:
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 24h
        exp_samples: []
      - expr: 'count by (alertname, namespace) (ALERTS{alertstate="firing"})'
        eval_time: 42h
        exp_samples:
          - { labels: '{alertname="MurmurRehearsalOld", namespace="stopped"}', value: 1 }
