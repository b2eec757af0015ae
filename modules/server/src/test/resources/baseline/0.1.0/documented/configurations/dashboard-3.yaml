kafka: {bootstrapServers: 'kafka-1:9092,kafka-2:9092,kafka-3:9092'}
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
api:
  proxy:
    jwt: {loadBalancer: 'arn:aws:elasticloadbalancing:eu-west-1:123456789012:loadbalancer/app/ops/50dc6c495c0c9188',
      issuer: 'https://login.example.com', audience: evenkeel}
    groups:
      act: [sre]
