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
  - name: two members report a refill from the fifth minute on, and one of them restarts
    interval: 1m
    input_series:
      - series: 'murmur_self_repair_refilled{instance="n1"}'
        values: '0x4 1x19 0x10'
      - series: 'murmur_self_repair_refilled{instance="n2"}'
        values: '0x4 1x4 0x25'
    alert_rule_test:
      - { alertname: MurmurNodeRefilled, eval_time: 4m }
      - alertname: MurmurNodeRefilled
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: self-repair has refilled a node that came back empty. Check that its volume is mounted; bin/murmur status names it
              runbook: src/docs/operate/self-repair.md#unmounted-volumes
      - { alertname: MurmurNodeRefilled, eval_time: 26m }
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
  - name: two clusters on Kubernetes, of which one needs an operator and keeps old data
    interval: 1m
    input_series:
      - series: 'murmur_self_repair_state{namespace="prod",pod="murmur-0",state="needs-operator"}'
        values: '1x61'
      - series: 'murmur_self_repair_state{namespace="test",pod="murmur-0",state="repairing"}'
        values: '1x61'
      - series: 'murmur_disk_set_aside_bytes{namespace="prod",pod="murmur-1"}'
        values: '3145728x61'
    alert_rule_test:
      - { alertname: MurmurSelfRepairNeedsOperator, eval_time: 1m }
      - alertname: MurmurSelfRepairNeedsOperator
        eval_time: 2m
        exp_alerts:
          - exp_labels: { namespace: prod, severity: critical }
            exp_annotations:
              summary: a node is missing, and the cluster cannot repair itself. Run bin/murmur status for the reason
              runbook: src/docs/operate/self-repair.md#when-it-needs-an-operator
      - { alertname: MurmurDataSetAside, eval_time: 59m }
      - alertname: MurmurDataSetAside
        eval_time: 60m
        exp_alerts:
          - exp_labels: { namespace: prod, pod: murmur-1, severity: warning }
            exp_annotations:
              summary: "murmur-1 keeps 3MiB from before it was declared lost: delete them"
              runbook: src/docs/operate/self-repair.md#old-data
