# Unit tests of the alerts on self-repair for `promtool test rules`. AlertsTest runs them. One value stands for one
# minute.
rule_files: [murmur-alerts.yml]
tests:
  - name: self-repair waits for ten minutes, and then needs an operator on two nodes
    interval: 1m
    input_series:
      - series: 'murmur_self_repair_state{instance="n1",state="waiting"}'
        values: '1x9 0x20'
      - series: 'murmur_self_repair_state{instance="n1",state="needs-operator"}'
        values: '0x9 1x20'
      - series: 'murmur_self_repair_state{instance="n2",state="needs-operator"}'
        values: '0x9 1x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 13m
        exp_samples:
          - { labels: '{alertname="MurmurSelfRepairNeedsOperator"}', value: 1 }
  - name: old data that an operator deletes after 90 minutes
    interval: 1m
    input_series:
      - series: 'murmur_disk_set_aside_bytes{instance="n1"}'
        values: '0x100'
      - series: 'murmur_disk_set_aside_bytes{instance="n2"}'
        values: '5000x89 0x10'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="MurmurDataSetAside"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 95m
        exp_samples: []
