description: The primary restarts at once.
before: {active: primary}
fault: {name: kill-cluster, lasts: 1s}
# As in old-data.yaml.
observe: 100s
objectives:
  rto: 4m
  rpo: {replicated: 30s, external: 30s, queued: 0s}
