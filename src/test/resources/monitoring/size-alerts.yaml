# Unit tests of the alerts on sizes for `promtool test rules`. AlertsTest runs them. One value stands for one minute.
rule_files: [murmur-alerts.yml]
tests:
  - name: a queue that grows until it is refused, as two nodes see it
    interval: 1m
    input_series:
      - series: 'murmur_size_limit_bytes{instance="n1",scope="namespace",name="jobs"}'
        values: '100x30'
      - series: 'murmur_size_limit_bytes{instance="n2",scope="namespace",name="jobs"}'
        values: '100x30'
      - series: 'murmur_size_unevictable_bytes{instance="n1",scope="namespace",name="jobs"}'
        values: '70+2x15 100x14'
      - series: 'murmur_size_unevictable_bytes{instance="n2",scope="namespace",name="jobs"}'
        values: '70+2x15 100x14'
      - series: 'murmur_size_refusing{instance="n1",scope="namespace",name="jobs"}'
        values: '0x14 1x15'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{alertname="MurmurSizeNearLimit"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 16m
        exp_samples:
          - { labels: '{alertname="MurmurSizeNearLimit"}', value: 1 }
          - { labels: '{alertname="MurmurSizeLimitRefuses"}', value: 1 }
  - name: refusals between two scrapes, by a limit and in a database without one
    interval: 1m
    input_series:
      - series: 'murmur_size_refusing{instance="n1",scope="namespace",name="jobs"}'
        values: '0x20'
      - series: 'murmur_size_refusals_total{instance="n1",scope="namespace",name="jobs"}'
        values: '0x4 30x15'
      - series: 'murmur_size_refusals_total{instance="n1",scope="database",name="0"}'
        values: '0x4 30x15'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="MurmurSizeLimitRefuses"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
  - name: a cache at its limit, whose tombstones pile up after 20 minutes
    interval: 1m
    input_series:
      - series: 'murmur_size_limit_bytes{instance="n1",scope="namespace",name="cache"}'
        values: '100x40'
      - series: 'murmur_size_bytes{instance="n1",scope="namespace",name="cache"}'
        values: '102x40'
      - series: 'murmur_size_unevictable_bytes{instance="n1",scope="namespace",name="cache"}'
        values: '0x40'
      - series: 'murmur_size_refusing{instance="n1",scope="namespace",name="cache"}'
        values: '0x40'
      - series: 'murmur_tombstones{instance="n1"}'
        values: '50000x19 50000+200000x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="MurmurTombstonesPileUp"}', value: 1 }
