description: Fails the primary's health check in Route 53. Evenkeel adopts the move.
before: {active: primary}
fault: {name: fail-health-check}
objectives:
  rto: 4m
  rpo: {replicated: 3m, external: 3m, queued: 0s}
abort: {after: 20m, outage: 6m}
