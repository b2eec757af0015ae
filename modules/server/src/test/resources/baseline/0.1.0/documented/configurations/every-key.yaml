# With every-key-standalone.yaml and the full example, this file has each key of the reference.
passwordDirectory: /etc/evenkeel/passwords
discoveryInterval: 20s
kafka:
  bootstrapServers: kafka:9092
  region: us-west-2
  signingKey: {file: /etc/evenkeel/run.key}
schemaRegistry:
  url: http://registry:8081
  serializer: io.evenkeel.events.registry.ConfluentAvroSerializer
  deserializer: io.evenkeel.events.registry.ConfluentAvroDeserializer
vantages:
  - {name: a, zone: us-west-2a, signingKey: {file: /etc/evenkeel/a.key}}
clusters:
  - id: primary
    seeds: ["https://primary:9200"]
    endpoint: https://primary.example.com
    autoScalingGroups: ["tag:cluster=primary"]
    aws: {region: us-east-1, role: "arn:aws:iam::123456789012:role/evenkeel"}
    indexSettings: {"shop-*": {number_of_replicas: 2}}
    user: agent
    password: {env: PASSWORD}
    admin: {user: admin, password: {env: PASSWORD}}
    clientCertificate: /etc/evenkeel/client.crt
    clientKey: /etc/evenkeel/client.key
    health:
      slowAfter: 2s
      maxBadPercent: 20
      confirmations: 2
      contradictionAfter: 30s
      flapping: {high: 4, low: 2, halfLife: 5m}
      overrideFlappingAfter: 30s
  - id: standby
    endpoint: https://standby.example.com
    aws: {region: us-west-2}
    sigv4: {region: us-west-2}
    admin: {sigv4: {region: us-west-2}}
    ignoreDefinitions: [pipelines.local]
services:
  - name: shop
    primary: primary
    standby: standby
    failOverAfter: 30s
    failOverAtPercent: 50
    failOverOnOverload: true
    failOverOnQuorumLost: true
    indices:
      - {name: "shop-*", syncedBy: replication, maxLag: 1m, aliasesOnly: true, keepDeleted: 7d}
      - {name: logs, syncedBy: queue, mode: append, partitions: 6, retention: 3d, epoch: 2}
    dns:
      strategy: cloudwatch-alarm
      region: us-west-2
      route53Checks: true
      period: 2m
      role: arn:aws:iam::123456789012:role/dns
      resolver: 10.0.0.2:53
      recordName: search.example.com
      primaryValues: [10.0.0.1]
      standbyValues: [10.1.0.1]
      healthCheckIds: {primary: first, standby: second}
  - name: test
    primary: primary
    standby: standby
    checkData: false
    dns: {strategy: health-check, healthCheckId: third, checkRecords: false}
decision:
  approval: [replace, failover]
  failOverAtPercent: 60
  replaceCoolDown: 5m
  limits: {atOnce: 2, perZone: 2, perHour: 2}
  storm: {nodes: 3, percent: 40, window: 4m, coolDown: 5m}
  circuitBreaker: {incidents: 6, window: 5m}
  facts: {use: optional}
alerts:
  channels:
    pager: {type: pagerduty, routingKey: {env: KEY}, url: "https://events.eu.pagerduty.com"}
    mail: {type: sns, topicArn: "arn:aws:sns:us-east-1:123456789012:on-call", role: "arn:aws:iam::123456789012:role/sns"}
    alive: {type: cloudwatch, namespace: Failover, metric: Alive, deployment: shop, region: eu-west-1}
  route: {channels: [pager, mail]}
  heartbeat: {channels: [alive]}
agent:
  health: {enabled: false}
writer:
  clusters:
    primary:
      urls: ["https://primary.example.com"]
      user: writer
      password: {env: PASSWORD}
      manage: {user: manage, password: {env: PASSWORD}}
      compress: false
    standby: {sigv4: {region: us-west-2}}
  parallel: 8
  pollInterval: 2s
  batchSize: 500
  metrics: {enabled: true, host: 127.0.0.1, port: 9466}
drills:
  clusters: [primary, standby]
  user: drill
  password: {env: PASSWORD}
  staleDnsWindow: 1m
  faults:
    stop-node: {run: stop, undo: start, scope: node}
api:
  host: 0.0.0.0
  allowPlaintext: true
  proxy:
    groups: {read: [all], operate: [support], act: [sre]}
    jwt:
      issuer: https://login.example.com
      audience: evenkeel
      keys: https://login.example.com/keys
      header: X-Token
      nameClaim: name
      groupsClaim: roles
