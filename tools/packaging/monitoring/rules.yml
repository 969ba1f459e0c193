# Prometheus rules for Sluice. The nodes diagnose themselves, so two rules cover every finding of the runbook. The others
# cover what a node cannot know: whether it can be scraped, and what counts as too slow for your sale.
# No rule uses an event's series, so they all work with /metrics?events=active or none; see prometheus.yml.
groups:
  - name: sluice-findings
    rules:
      - alert: SluiceCritical
        expr: max by (code) (sluice_findings{job="sluice",severity="CRITICAL"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Sluice reports {{ $labels.code }}; for details run: sluicectl alerts"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#{{ $labels.code | toLower }}"
      - alert: SluiceWarning
        expr: max by (code) (sluice_findings{job="sluice",severity="WARNING"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Sluice reports {{ $labels.code }}; for details run: sluicectl alerts"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#{{ $labels.code | toLower }}"

  - name: sluice-service
    rules:
      - record: job:sluice_http_errors:ratio_rate5m
        expr: >
          sum by (job) (rate(sluice_http_answers_total{job="sluice",status="5xx"}[5m]))
          / sum by (job) (rate(sluice_http_answers_total{job="sluice"}[5m]))
      - record: route:sluice_http_request_duration_seconds:p99_5m
        expr: >
          histogram_quantile(0.99, sum by (method, route, le)
          (rate(sluice_http_request_duration_seconds_bucket{job="sluice",long_poll="false",route=~"/api/.*"}[5m])))
      - record: call:sluice_payment_call_duration_seconds:p95_5m
        expr: >
          histogram_quantile(0.95, sum by (account, call, le)
          (rate(sluice_payment_call_duration_seconds_bucket{job="sluice"}[5m])))
      - alert: SluiceNodeDown
        expr: up{job="sluice"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape the Sluice node {{ $labels.instance }}"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#node_unreachable"
      - alert: SluiceDown
        expr: absent(up{job="sluice"} == 1)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape any Sluice node"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#alerts-from-prometheus"
      - alert: SluiceManyErrors
        expr: job:sluice_http_errors:ratio_rate5m > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Sluice answers {{ $value | humanizePercentage }} of its requests with 5xx"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#alerts-from-prometheus"
      - alert: SluiceKeysRefused
        expr: sum by (reason) (increase(sluice_keys_refused_total{job="sluice"}[10m])) > 20
        labels: {severity: warning}
        annotations:
          summary: "Sluice has refused {{ $value | humanize }} API keys in 10 minutes (reason: {{ $labels.reason }})"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#alerts-from-prometheus"
      - alert: SluiceSlowRequests
        expr: route:sluice_http_request_duration_seconds:p99_5m > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.method }} {{ $labels.route }} takes {{ $value | humanizeDuration }} at the 99th percentile"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#alerts-from-prometheus"
      - alert: SluiceSlowProvider
        # Lists of payments are slow by nature, and no buyer waits for them.
        expr: call:sluice_payment_call_duration_seconds:p95_5m{call!~".*list|transactions"} > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The call {{ $labels.call }} of payment account {{ $labels.account }} takes {{ $value | humanizeDuration }} at the 95th percentile"
          runbook_url: "file:///usr/share/doc/sluice/runbook.md#alerts-from-prometheus"
