kafka:
  bootstrapServers: kafka-1.example.com:9094,kafka-2.example.com:9094,kafka-3.example.com:9094
  topicPrefix: evenkeel.
  replicationFactor: 3
  stateDirectory: /var/lib/evenkeel/state
  properties: {security.protocol: SASL_SSL, sasl.mechanism: SCRAM-SHA-512, sasl.jaas.config: 'org.apache.kafka.common.security.scram.ScramLoginModule
      required username="evenkeel" password="${file:/etc/evenkeel/kafka-password}";'}
schemaRegistry:
  url: https://schema-registry.example.com
  autoRegister: false
  properties: {basic.auth.credentials.source: USER_INFO, basic.auth.user.info: '${file:/etc/evenkeel/registry-credentials}'}
vantages:
- {name: us-east-1a, zone: us-east-1a}
- {name: us-east-1b, zone: us-east-1b}
- {name: us-east-1c, zone: us-east-1c}
clusters:
- id: primary
  clusterName: search-primary
  seeds: ['https://es-master-1.example.com:9200', 'https://es-master-2.example.com:9200']
  nodes:
  - name: master-1
    url: https://es-master-1.example.com:9200
    zone: us-east-1a
    roles: [master]
  - name: master-2
    url: https://es-master-2.example.com:9200
    zone: us-east-1b
    roles: [master]
  - name: master-3
    url: https://es-master-3.example.com:9200
    zone: us-east-1c
    roles: [master]
  autoScalingGroups: [search-data]
  canaryIndex: evenkeel-canary
  probe: {interval: 30s, timeout: 3s}
  health: {failureThreshold: 3, successThreshold: 2, minimumHealthy: 60s, staleAfter: 94s,
    startupGrace: 5m}
  apiKey: {file: /etc/evenkeel/primary-api-key}
  admin:
    apiKey: {file: /etc/evenkeel/primary-admin-key}
  caCertificate: /etc/evenkeel/primary-ca.pem
- id: standby
  clusterName: search-standby
  seeds: ['https://es-standby.example.com:9200']
  apiKey: {file: /etc/evenkeel/standby-api-key}
  admin:
    apiKey: {file: /etc/evenkeel/standby-admin-key}
  caCertificate: /etc/evenkeel/standby-ca.pem
services:
- name: shop
  primary: primary
  standby: standby
  indices:
  - {name: products, syncedBy: queue}
  - {name: orders, syncedBy: external, timeField: updated}
  dns: {strategy: health-check, healthCheckId: 11111111-2222-3333-4444-555555555555,
    hostedZoneId: Z0123456789EXAMPLE, recordName: search.example.com}
writer:
  clusters:
    primary:
      apiKey: {file: /etc/evenkeel/primary-writer-key}
      manage:
        apiKey: {file: /etc/evenkeel/primary-manage-key}
    standby:
      apiKey: {file: /etc/evenkeel/standby-writer-key}
      manage:
        apiKey: {file: /etc/evenkeel/standby-manage-key}
decision: {armed: false, replaceAfter: 5m, standbyHealthyFor: 60s, failOverCoolDown: 30m,
  replaceWithin: 15m, maxAttempts: 3, failOverAfter: 90s, failOverOnOverload: false,
  failOverOnQuorumLost: false}
actions: {home: /var/lib/evenkeel, lease: 60s, callTimeout: 10s}
alerts:
  channels:
    pager:
      type: pagerduty
      routingKey: {env: PAGER_KEY}
      backup: mail
      backupAfter: 1m
      rate: 1/s
    chat:
      type: slack
      url: {file: /etc/evenkeel/slack-url}
    hook:
      type: webhook
      url: https://hooks.example.com/evenkeel
      secret: {secretsManager: evenkeel/hook}
    mail: {type: sns, topicArn: 'arn:aws:sns:us-east-1:123456789012:on-call'}
    deadman:
      type: heartbeat
      url: {env: DEADMAN_URL}
    bus: {type: eventbridge, bus: evenkeel}
  route:
    channels: [chat]
    groupBy: [cluster]
    groupWait: 2m
    groupInterval: 30s
    remind: 30m
    repeat: 4h
    routes:
    - match: [severity=page]
      channels: [pager, chat]
    - match: [severity=warn, service=shop]
      channels: [chat, hook]
  heartbeat:
    channels: [deadman]
    every: 1m
  eventChannels: [bus]
  links:
  - {text: Runbook, url: 'https://runbooks.example.com/evenkeel/{name}'}
  - {text: Dashboard, url: 'https://grafana.example.com/d/elasticsearch?var-cluster={cluster}'}
discoveryInterval: 10s
agent:
  health: {host: 127.0.0.1, port: 8080, localNode: 'https://localhost:9200'}
  references: ['tcp://10.0.0.2:53', 'https://sts.us-east-1.amazonaws.com/']
  metrics: {enabled: true, host: 127.0.0.1, port: 9465}
metrics: {enabled: true, host: 127.0.0.1, port: 9464}
api:
  host: 0.0.0.0
  port: 9467
  tls: {certificateChain: /etc/evenkeel/api.crt, privateKey: /etc/evenkeel/api.key}
  tokens:
  - name: ann
    token: {file: /etc/evenkeel/ann.token}
  - name: wallboard
    token: {secretsManager: evenkeel/wallboard}
    access: read
