kafka: {bootstrapServers: 'kafka-1:9092,kafka-2:9092,kafka-3:9092'}
schemaRegistry: {url: 'http://registry:8081', autoRegister: true}
vantages:
- {name: us-east-1a, zone: us-east-1a}
- {name: us-east-1b, zone: us-east-1b}
- {name: us-east-1c, zone: us-east-1c}
clusters:
- {id: primary, endpoint: 'https://primary.example.com:9200', caCertificate: /etc/evenkeel/ca.pem}
- {id: standby, endpoint: 'https://standby.example.com:9200', caCertificate: /etc/evenkeel/ca.pem}
passwordDirectory: /etc/evenkeel
services:
- name: shop
  primary: primary
  standby: standby
  indices:
  - {name: shop-*, syncedBy: replication}
  - {name: evenkeel-drill, syncedBy: replication}
  dns: {strategy: health-check, healthCheckId: 11111111-2222-3333-4444-555555555555,
    hostedZoneId: Z0123456789EXAMPLE, recordName: search.example.com}
drills:
  clusters: [primary, standby]
alerts:
  channels:
    chat:
      type: slack
      url: {file: /etc/evenkeel/slack.url}
  route:
    channels: [chat]
  links:
  - {text: Open the incident, url: 'https://evenkeel.example.com:9467/ui/#/incident/{incident}'}
