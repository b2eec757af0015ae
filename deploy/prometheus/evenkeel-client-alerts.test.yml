# promtool test rules evenkeel-client-alerts.test.yml
rule_files: [evenkeel-client-alerts.yml]
tests:
  - name: each alert fires for the broken application, and none for the one that went through a failover
    interval: 1m
    input_series:
      - {series: 'evenkeel_client_calls_seconds_count{job="broken", host="search.test", outcome="ok"}', values: '0+80x20'}
      - {series: 'evenkeel_client_calls_seconds_count{job="healthy", host="search.test", outcome="ok"}', values: '0+100x20'}
      - {series: 'evenkeel_client_calls_seconds_count{job="broken", host="search.test", outcome="error"}', values: '0+10x20'}
      - {series: 'evenkeel_client_calls_seconds_count{job="healthy", host="search.test", outcome="error"}', values: '0x17 50 100 100'}
      - {series: 'evenkeel_client_calls_seconds_count{job="broken", host="search.test", outcome="stale"}', values: '0+10x20'}
      - {series: 'evenkeel_client_calls_seconds_count{job="healthy", host="search.test", outcome="stale"}', values: '0x17 50 100 100'}
      - {series: 'evenkeel_client_calls_seconds_count{job="broken", host="search.test", outcome="fallback"}', values: '0+10x20'}
      - {series: 'evenkeel_client_calls_seconds_count{job="healthy", host="search.test", outcome="fallback"}', values: '0x17 50 100 100'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="broken", host="search.test", le="2.5"}', values: '0+90x20'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="healthy", host="search.test", le="2.5"}', values: '0+100x20'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="broken", host="search.test", le="10.0"}', values: '0+100x20'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="healthy", host="search.test", le="10.0"}', values: '0+100x20'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="broken", host="search.test", le="+Inf"}', values: '0+100x20'}
      - {series: 'evenkeel_client_calls_seconds_bucket{job="healthy", host="search.test", le="+Inf"}', values: '0+100x20'}
      - {series: 'evenkeel_client_retries_total{job="broken", host="search.test"}', values: '0+10x20'}
      - {series: 'evenkeel_client_retries_total{job="healthy", host="search.test"}', values: '0x17 20 40 40'}
      - {series: 'evenkeel_client_switches_total{job="broken", host="search.test"}', values: '0+1x20'}
      - {series: 'evenkeel_client_switches_total{job="healthy", host="search.test"}', values: '0x18 1 1'}
      - {series: 'evenkeel_client_queued_writes_seconds_count{job="broken", service="shop", outcome="error"}', values: '0+1x20'}
      - {series: 'evenkeel_client_queued_writes_seconds_count{job="healthy", service="shop", outcome="error"}', values: '0x20'}
      - {series: 'haproxy_backend_http_responses_total{job="broken", proxy="standby-fallback", code="2xx"}', values: '0+10x20'}
      - {series: 'haproxy_backend_http_responses_total{job="healthy", proxy="standby-fallback", code="2xx"}', values: '0x17 50 100 100'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="EvenkeelClientErrors", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientFallbackAnswers", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientStaleAnswers", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientSlow", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientRetries", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientFlapping", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelClientQueuedWritesFail", job="broken"}', value: 1}
          - {labels: '{alertname="EvenkeelHaproxyFallback", job="broken"}', value: 1}
  - name: one instance without a fallback is enough, but the time that a cluster needs to catch up is not
    interval: 1m
    input_series:
      - {series: 'evenkeel_client_fallback_available{job="broken", instance="a", host="search.test"}', values: '1x40'}
      - {series: 'evenkeel_client_fallback_available{job="broken", instance="b", host="search.test"}', values: '0x40'}
      - {series: 'evenkeel_client_fallback_available{job="healthy", instance="a", host="search.test"}', values: '1x19 0x20'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="EvenkeelClientFallbackUnavailable", job="broken"}', value: 1}
