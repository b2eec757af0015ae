description: Terminates the instance of a data node. Auto Scaling replaces it.
before: {dataNodes: 2}
fault: {name: terminate-instance}
objectives:
  rto: 30s
  rpo: {replicated: 0s, external: 0s, queued: 0s}
abort: {after: 30m, outage: 1m}
