description: The primary dies, and returns with old data after 3 min.
before: {active: primary}
fault: {name: kill-cluster, lasts: 3m}
observe: 3m
objectives:
  rto: 4m
  rpo: {direct: 30s, queued: 0s}
