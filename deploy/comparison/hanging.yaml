description: The primary hangs.
before: {active: primary}
fault: {name: freeze-cluster}
observe: 10s
objectives:
  rto: 4m
  rpo: {direct: 30s, queued: 0s}
