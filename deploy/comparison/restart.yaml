description: The primary restarts at once. Its five nodes need about 80 s on two cores.
before: {active: primary}
fault: {name: kill-cluster, lasts: 1s}
observe: 2m
objectives:
  rto: 4m
  rpo: {direct: 30s, queued: 0s}
