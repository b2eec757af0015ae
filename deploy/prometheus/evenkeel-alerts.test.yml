# promtool test rules evenkeel-alerts.test.yml
rule_files: [evenkeel-alerts.yml]
evaluation_interval: 15s
tests:
  - name: a process that is gone pages, one of two does not
    interval: 15s
    input_series:
      - {series: 'up{job="evenkeel-run", instance="a"}', values: '0x20'}
      - {series: 'up{job="evenkeel-run", instance="b"}', values: '1x8 0x12'}
    alert_rule_test:
      - {eval_time: 1m45s, alertname: EvenkeelRunDown, exp_alerts: []}
      - eval_time: 4m
        alertname: EvenkeelRunDown
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: No evenkeel run process responds. Evenkeel cannot evaluate health, send alerts or fail over.
              action: Start evenkeel run on another host. Then check the log of the process that stopped.
  - name: two agents of a vantage share the work, and a lost share is noticed
    interval: 15s
    input_series:
      - {series: 'evenkeel_agent_shares{vantage="a", instance="1"}', values: '6x20'}
      - {series: 'evenkeel_agent_shares{vantage="a", instance="2"}', values: '6x20'}
      - {series: 'evenkeel_agent_shares{vantage="b", instance="3"}', values: '11x20'}
    alert_rule_test:
      - eval_time: 3m
        alertname: EvenkeelSharesUnprobed
        exp_alerts:
          - exp_labels: {severity: warning, vantage: b}
            exp_annotations:
              summary: 'The agents of b probe only 11 of 12 shares of the targets.'
              action: Check the agents of this vantage point.
  - name: each alert about protection fires once for the broken service, and none for the one that has failed over and back
    interval: 1m
    input_series:
      - {series: 'up{job="evenkeel-run", instance="a"}', values: '1x70'}
      - {series: 'evenkeel_cluster_state{cluster="dead", state="FAILED", instance="a"}', values: '1x70'}
      - {series: 'evenkeel_cluster_state{cluster="dead", state="FAILED", instance="b"}', values: '1x70'}
      - {series: 'evenkeel_cluster_state{cluster="alive", state="FAILED", instance="a"}', values: '0x70'}
      - {series: 'evenkeel_service_active{service="broken", cluster="dead", instance="a"}', values: '1x70'}
      - {series: 'evenkeel_service_active{service="healthy", cluster="dead", instance="a"}', values: '0x70'}
      - {series: 'evenkeel_service_active{service="healthy", cluster="alive", instance="a"}', values: '1x70'}
      - {series: 'evenkeel_service_can_fail_over{service="broken", instance="a"}', values: '0x70'}
      - {series: 'evenkeel_service_can_fail_over{service="healthy", instance="a"}', values: '1x49 0x20'}
      - {series: 'evenkeel_service_can_fall_back{service="broken", instance="a"}', values: '0x70'}
      - {series: 'evenkeel_service_can_fall_back{service="healthy", instance="a"}', values: '1x49 0x20'}
      - {series: 'evenkeel_service_lag_seconds{service="broken", cluster="dead", instance="a"}', values: '0+60x70'}
      - {series: 'evenkeel_service_lag_seconds{service="healthy", cluster="alive", instance="a"}', values: '3x70'}
      - {series: 'evenkeel_alerts_firing{name="IndexReadOnly", severity="page", service="broken", instance="a"}', values: '1x70'}
      - {series: 'evenkeel_alerts_firing{name="StandbyBehind", severity="warn", service="healthy", instance="a"}', values: '1x70'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="EvenkeelServiceDown", service="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelCannotFailOver", service="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelCannotFallBack", service="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClusterBehind", service="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelPageOpen", service="broken"}', value: 1}
  - name: a short gap in a gauge does not start the wait again
    interval: 1m
    input_series:
      - {series: 'evenkeel_service_can_fail_over{service="shop", instance="a"}', values: '0x20 stale 0x20'}
      - {series: 'evenkeel_service_can_fall_back{service="shop", instance="a"}', values: '0x20 stale 0x20'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", service="shop"})
        eval_time: 40m
        exp_samples:
          - {labels: '{}', value: 2}
  - name: a process that runs and knows nothing pages
    interval: 1m
    input_series:
      - {series: 'up{job="evenkeel-run", instance="a"}', values: '1x5'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="EvenkeelStateUnknown"}', value: 1}
  - name: an index that does not follow is reported, even if its state changes
    interval: 1m
    input_series:
      - {series: 'evenkeel_replication_indices{service="broken", state="SYNCING", instance="a"}', values: '1x6 0x8'}
      - {series: 'evenkeel_replication_indices{service="broken", state="WAITING", instance="a"}', values: '0x6 1x8'}
      - {series: 'evenkeel_replication_indices{service="healthy", state="FOLLOWING", instance="a"}', values: '2x15'}
      - {series: 'evenkeel_replication_indices{service="healthy", state="STOPPED", instance="a"}', values: '0x15'}
      - {series: 'evenkeel_replication_write_lag_seconds{service="broken", instance="a"}', values: '900x15'}
      - {series: 'evenkeel_replication_write_lag_seconds{service="healthy", instance="a"}', values: '1x15'}
      - {series: 'evenkeel_replication_write_lag_seconds{service="slow", instance="a"}', values: '900x15'}
    promql_expr_test:
      - expr: count by (alertname, service) (ALERTS{alertstate="firing", service!=""})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="EvenkeelIndexNotFollowing", service="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelReplicationBehind", service="slow"}', value: 1}
