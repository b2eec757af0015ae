kafka: {bootstrapServers: 'kafka.example.com:9092', region: us-west-2}
schemaRegistry: {url: 'https://schemas.example.com', autoRegister: true}
vantages:
- {name: east, zone: us-east-1a}
- {name: west, zone: us-west-2a}
- {name: europe, zone: eu-west-1a}
clusters:
- id: primary
  seeds: ['https://es.east.example.com:9200']
  aws: {region: us-east-1}
- id: standby
  seeds: ['https://es.west.example.com:9200']
services:
- name: shop
  primary: primary
  standby: standby
  indices:
  - {name: orders, syncedBy: external, timeField: updated}
  dns:
    strategy: cloudwatch-alarm
    recordName: search.example.com
    primaryValues: [primary-lb.example.com]
    standbyValues: [standby-lb.example.com]
    healthCheckIds: {primary: 11111111-2222-3333-4444-555555555555, standby: 66666666-7777-8888-9999-000000000000}
