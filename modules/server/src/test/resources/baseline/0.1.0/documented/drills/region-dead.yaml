description: Lab only. The primary's Region stops responding. Traffic moves once.
before: {active: primary}
fault: {name: lose-region}
objectives:
  rto: 5m
  rpo: {replicated: 30s, external: 30s, queued: 0s}
abort: {after: 20m, outage: 7m}
