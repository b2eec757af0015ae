clusters:
  - id: primary
    seeds: ["https://primary.example.com:9200"]
    autoScalingGroups: [shop-data]   # replace its dead data nodes
    probe: {interval: 30s}
    health: {failureThreshold: 3}    # a node is DOWN after three failed probes in a row
  - {id: standby, seeds: ["https://standby.example.com:9200"]}
services:
  - name: shop
    primary: primary
    standby: standby
    indices: [{name: 'shop-*', syncedBy: replication}]
    failOverAfter: 90s               # time for the primary to restart
    dns: {strategy: health-check, healthCheckId: 11111111-2222-3333-4444-555555555555,
          hostedZoneId: Z0123456789EXAMPLE, recordName: search.example.com}
