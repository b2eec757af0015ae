description: Switches the service to its standby, and back.
before: {active: primary}
fault: {name: switch}
objectives:
  rto: 4m
  rpo: {replicated: 0s, external: 0s, queued: 0s}
abort: {after: 30m, outage: 6m}
