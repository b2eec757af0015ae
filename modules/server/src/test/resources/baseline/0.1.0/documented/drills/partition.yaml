description: Cuts a data node off the network for a minute.
before: {dataNodes: 2}
fault: {name: partition, lasts: 1m}
objectives:
  rto: 90s
  rpo: {replicated: 0s, external: 0s, queued: 0s}
abort: {after: 30m, outage: 2m}
