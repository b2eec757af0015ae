kafka: {bootstrapServers: 'kafka-1:9092,kafka-2:9092,kafka-3:9092'}
schemaRegistry: {url: 'http://registry:8081', autoRegister: true}
vantages:
- {name: us-east-1a, zone: us-east-1a}
- {name: us-east-1b, zone: us-east-1b}
- {name: us-east-1c, zone: us-east-1c}
clusters:
- id: primary
  seeds: ['https://master-1.example.com:9200']
  admin:
    apiKey: {file: /etc/evenkeel/primary-admin.key}
