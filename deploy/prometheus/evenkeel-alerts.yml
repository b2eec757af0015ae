# Alerts about Evenkeel itself, and about services that it cannot protect. Evenkeel sends the alerts about your clusters.
# The job names are those of prometheus.yml. Scrapes of agents need a label "vantage".
groups:
  - name: evenkeel
    rules:
      - alert: EvenkeelRunDown
        expr: sum(up{job="evenkeel-run"}) < 1 or absent(up{job="evenkeel-run"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No evenkeel run process responds. Evenkeel cannot evaluate health, send alerts or fail over.
          action: Start evenkeel run on another host. Then check the log of the process that stopped.
      - alert: EvenkeelHealthBehind
        expr: min(evenkeel_health_lag_seconds) > 30
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Health evaluation is {{ $value | humanizeDuration }} behind. Evenkeel takes no action until it has caught up.'
          action: Check Kafka, and the CPU load on the hosts of evenkeel run.
      - alert: EvenkeelStateUnknown
        expr: sum(up{job="evenkeel-run"}) > 0 unless count(evenkeel_cluster_state)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: No evenkeel run process knows the state of the clusters. Failures go unnoticed.
          action: Run evenkeel doctor, and check Kafka.
      # This alert reaches you even if Evenkeel's own channels fail. A failover takes about two minutes.
      - alert: EvenkeelServiceDown
        expr: >
          max by (service, cluster) (evenkeel_service_active) == 1
          and on (cluster) max by (cluster) (evenkeel_cluster_state{state=~"FAILED|OVERLOADED|QUORUM_LOST"}) == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.service }} is still served by {{ $labels.cluster }}, which is failing.'
          action: Run evenkeel status. It shows what blocks the failover.
      - alert: EvenkeelCannotFailOver
        expr: max by (service) (last_over_time(evenkeel_service_can_fail_over[5m])) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.service }} would not fail over now.'
          action: Run evenkeel status --failover with the name of the service. Dry run and holds also cause this alert.
      - alert: EvenkeelCannotFallBack
        expr: max by (service) (last_over_time(evenkeel_service_can_fall_back[5m])) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'Searches of {{ $labels.service }} could not fall back now.'
          action: Run evenkeel status to see why.
      - alert: EvenkeelClusterBehind
        expr: max by (service, cluster) (evenkeel_service_lag_seconds) > 120
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.cluster }} is {{ $value | humanizeDuration }} behind for {{ $labels.service }}.'
          action: Run evenkeel status. If your maxLag is not 2m, adjust the threshold of this rule.
      - alert: EvenkeelIndexNotFollowing
        expr: >
          sum by (service, cluster) (max by (service, cluster, state) (
            evenkeel_replication_indices{state=~"SYNCING|INCOMPLETE|WAITING|REFUSED|STOPPED"} > 0))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Indices of {{ $labels.service }} that have not caught up in {{ $labels.cluster }}: {{ $value }}.'
          action: Run evenkeel status, or read the output of evenkeel replicate. A long initial sync also causes this alert.
      - alert: EvenkeelReplicationBehind
        expr: >
          max by (service, cluster) (evenkeel_replication_write_lag_seconds > 120)
          unless on (service, cluster) evenkeel_replication_indices{state=~"SYNCING|INCOMPLETE|WAITING|REFUSED|STOPPED"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The replication of {{ $labels.service }} into {{ $labels.cluster }} is {{ $value }} s behind.'
          action: Run evenkeel status, or read the output of evenkeel replicate. With +Inf, no index matches, or a cluster has never responded.
      - alert: EvenkeelPageOpen
        expr: max by (name, cluster, service) (evenkeel_alerts_firing{severity="page"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'The paging alert {{ $labels.name }} has been firing for an hour.'
          action: Run evenkeel alerts, and check that the page has reached the person on call.
      - alert: EvenkeelSharesUnprobed
        expr: sum by (vantage) (evenkeel_agent_shares) < 12
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agents of {{ $labels.vantage }} probe only {{ $value }} of 12 shares of the targets.'
          action: Check the agents of this vantage point.
      - alert: EvenkeelAgentDown
        expr: up{job="evenkeel-agent"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agent {{ $labels.instance }} does not respond.'
          action: Restart the agent. Evenkeel does not act with fewer than two vantage points.
      - alert: EvenkeelWriterDown
        expr: sum(up{job="evenkeel-writer"}) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No writer responds, so queued writes are not applied and indices are not replicated.
          action: Restart the writer. Queued writes stay in Kafka until it applies them.
      - alert: EvenkeelAgentLate
        expr: evenkeel_agent_lateness_seconds{quantile="0.99"} > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The agent {{ $labels.instance }} starts probes {{ $value | humanizeDuration }} late.'
          action: Give the agent more CPU, or start a second agent for the same vantage point.
      - alert: EvenkeelDeadLetters
        expr: sum by (topic, reason) (increase(evenkeel_topology_dead_letters_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Evenkeel could not process records of {{ $labels.topic }}: {{ $labels.reason }}.'
          action: Check the topic dead-letters to see which client published these records.
