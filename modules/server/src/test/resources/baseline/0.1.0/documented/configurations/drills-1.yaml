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
drills:
  clusters: [primary, standby]
  user: evenkeel-drill
  password: {env: DRILL_PASSWORD}
  faults:
    stop-node: {run: /etc/evenkeel/on-node 'systemctl stop elasticsearch', undo: /etc/evenkeel/on-node
        'systemctl start elasticsearch'}
    freeze-node: {run: /etc/evenkeel/on-node 'systemctl kill -s STOP elasticsearch',
      undo: /etc/evenkeel/on-node 'systemctl kill -s CONT elasticsearch'}
    partition: {run: 'aws ec2 create-tags --resources $INSTANCE_ID --tags Key=drill,Value=partition
        && aws fis start-experiment --experiment-template-id EXT123 --tags drill=$DRILL_ID',
      undo: 'ids=$(aws fis list-experiments --output text --query "experiments[?tags.drill==''$DRILL_ID''
        && contains([''pending'',''initiating'',''running''], state.status)].id")
        && for id in $ids; do aws fis stop-experiment --id $id || exit; done && aws
        ec2 delete-tags --resources $INSTANCE_ID --tags Key=drill'}
