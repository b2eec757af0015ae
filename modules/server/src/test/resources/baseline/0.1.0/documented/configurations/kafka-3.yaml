kafka:
  bootstrapServers: kafka-1.example.com:9094
  signingKey: {file: /etc/evenkeel/run.key}
schemaRegistry: {url: 'http://registry:8081', autoRegister: true}
vantages:
- name: us-east-1a
  zone: us-east-1a
  signingKey: {file: /etc/evenkeel/us-east-1a.key}
- name: us-east-1b
  zone: us-east-1b
  signingKey: {file: /etc/evenkeel/us-east-1b.key}
- name: us-east-1c
  zone: us-east-1c
  signingKey: {file: /etc/evenkeel/us-east-1c.key}
clusters:
- id: primary
  seeds: ['https://es-1.example.com:9200']
  autoScalingGroups: [search-data]
- id: standby
  seeds: ['https://es-standby.example.com:9200']
