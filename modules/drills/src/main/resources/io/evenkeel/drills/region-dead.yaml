description: Lab only. The primary's Region stops answering. Traffic moves once.
before: {active: primary}
fault: {name: lose-region}
objectives:
  rto: 5m
  rpo: {direct: 30s, queued: 0s}
abort: {after: 20m, outage: 7m}
