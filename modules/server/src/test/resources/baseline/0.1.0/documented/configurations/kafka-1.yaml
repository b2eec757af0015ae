kafka:
  bootstrapServers: kafka-1.example.com:9094,kafka-2.example.com:9094
  properties: {security.protocol: SASL_SSL, sasl.mechanism: SCRAM-SHA-512, sasl.jaas.config: 'org.apache.kafka.common.security.scram.ScramLoginModule
      required username="evenkeel" password="${file:/etc/evenkeel/kafka-password}";',
    ssl.truststore.location: /etc/evenkeel/truststore.p12, ssl.truststore.password: '${file:/etc/evenkeel/truststore-password}'}
schemaRegistry: {url: 'http://registry:8081', autoRegister: true}
vantages:
- {name: us-east-1a, zone: us-east-1a}
- {name: us-east-1b, zone: us-east-1b}
- {name: us-east-1c, zone: us-east-1c}
clusters:
- id: primary
  seeds: ['https://es-1.example.com:9200']
  autoScalingGroups: [search-data]
- id: standby
  seeds: ['https://es-standby.example.com:9200']
