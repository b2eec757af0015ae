kafka: {bootstrapServers: 'kafka-1:9092,kafka-2:9092,kafka-3:9092'}
schemaRegistry: {url: 'http://registry:8081', autoRegister: true}
vantages:
- {name: us-east-1a, zone: us-east-1a}
- {name: us-east-1b, zone: us-east-1b}
- {name: us-east-1c, zone: us-east-1c}
clusters:
- id: primary
  endpoint: https://vpc-east.us-east-1.es.amazonaws.com
  aws: {region: us-east-1}
  sigv4: {region: us-east-1}
  admin:
    sigv4: {region: us-east-1}
- id: standby
  endpoint: https://vpc-west.us-west-2.es.amazonaws.com
  aws: {region: us-west-2}
  sigv4: {region: us-west-2}
  admin:
    sigv4: {region: us-west-2}
services:
- name: shop
  primary: primary
  standby: standby
  dns:
    strategy: cloudwatch-alarm
    recordName: search.example.com
    primaryValues: [vpc-east.us-east-1.es.amazonaws.com]
    standbyValues: [vpc-west.us-west-2.es.amazonaws.com]
  indices:
  - {name: products, syncedBy: queue}
writer:
  clusters:
    primary:
      sigv4: {region: us-east-1}
    standby:
      sigv4: {region: us-west-2}
