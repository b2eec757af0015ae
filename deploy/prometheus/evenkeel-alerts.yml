# Alerts about Evenkeel itself. Evenkeel sends the alerts about your clusters.
# The job names are those of prometheus.yml. Scrapes of agents need a label "vantage".
groups:
  - name: evenkeel
    rules:
      - alert: EvenkeelRunDown
        expr: sum(up{job="evenkeel-run"}) < 1 or absent(up{job="evenkeel-run"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No evenkeel run process answers. Nothing is evaluated, nobody is notified, and no failover happens.
          action: Start evenkeel run on another machine. Then read the log of the old one.
      - alert: EvenkeelHealthBehind
        expr: min(evenkeel_health_lag_seconds) > 30
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Health checking is {{ $value | humanizeDuration }} behind. Evenkeel takes no action.'
          action: Check Kafka, and the CPU of the machines with evenkeel run.
      - alert: EvenkeelSharesUnprobed
        expr: sum by (vantage) (evenkeel_agent_shares) < 12
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agents of {{ $labels.vantage }} probe only {{ $value }} of 12 shares of the targets.'
          action: Check the agents of this vantage.
      - alert: EvenkeelAgentDown
        expr: up{job="evenkeel-agent"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agent {{ $labels.instance }} does not answer.'
          action: Start it again. With fewer than two vantages, Evenkeel does not act.
      - alert: EvenkeelWriterDown
        expr: sum(up{job="evenkeel-writer"}) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No writer answers, so queued writes reach no cluster.
          action: Start it again. The writes wait in Kafka.
      - alert: EvenkeelAgentLate
        expr: evenkeel_agent_lateness_seconds{quantile="0.99"} > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agent {{ $labels.instance }} starts probes {{ $value | humanizeDuration }} late.'
          action: Give it more CPU, or start a second agent for the same vantage.
      - alert: EvenkeelDeadLetters
        expr: sum by (topic, reason) (increase(evenkeel_topology_dead_letters_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Evenkeel could not process records of {{ $labels.topic }}: {{ $labels.reason }}.'
          action: Look at the topic dead-letters to see who wrote them.
