description: Lab only. Kills every node of the primary. Evenkeel fails over.
before: {active: primary}
fault: {name: kill-cluster}
objectives:
  rto: 3m
  rpo: {replicated: 30s, external: 30s, queued: 0s}
abort: {after: 20m, outage: 5m}
