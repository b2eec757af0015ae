description: The primary restarts in about 60 s.
before: {active: primary}
fault: {name: kill-cluster, lasts: 10s}
observe: 2m
objectives:
  rto: 4m
  rpo: {direct: 30s, queued: 0s}
