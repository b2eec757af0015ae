standalone: {directory: /var/lib/evenkeel/data, zone: us-west-2a}
clusters:
  - {id: primary, seeds: ["https://primary:9200"]}
drills:
  apiKey: {env: KEY}
  simulatedAws: http://127.0.0.1:4566
api:
  proxy:
    groups: {act: [sre]}
    jwt:
      issuer: https://login.example.com
      audience: evenkeel
      loadBalancer: arn:aws:elasticloadbalancing:us-east-1:123456789012:loadbalancer/app/evenkeel/0123456789abcdef
