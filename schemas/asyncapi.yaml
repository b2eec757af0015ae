asyncapi: 3.0.0
info:
  title: Evenkeel
  version: 0.2.0
  description: |
    The public Kafka topics of Evenkeel, with the default prefix `evenkeel.`. Each operation is one that your program
    can carry out. Consume with `isolation.level=read_committed`.

    Keys are text. Avro values are in Confluent's wire format: a zero byte, four bytes with the id of the schema in the
    registry, and the record. docs/reference/topics.md says what a subscriber must expect.
  license: {name: Apache-2.0}
defaultContentType: application/vnd.apache.avro+binary

channels:
  cluster-transitions:
    address: evenkeel.cluster-transitions.v1
    description: Each change of a cluster's state, with its evidence.
    messages:
      ClusterTransition:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ClusterTransition.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the cluster."}}}
  cluster-states:
    address: evenkeel.cluster-states.v1
    description: The current state of each cluster. Compacted.
    messages:
      ClusterStatus:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ClusterStatus.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the cluster."}}}
  node-transitions:
    address: evenkeel.node-transitions.v1
    description: Each change of a node's state, with its evidence.
    messages:
      NodeTransition:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/NodeTransition.avsc}}
        bindings: {kafka: {key: {type: string, description: "cluster/node"}}}
  node-states:
    address: evenkeel.node-states.v1
    description: The current state of each node. Compacted.
    messages:
      NodeStatus:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/NodeStatus.avsc}}
        bindings: {kafka: {key: {type: string, description: "cluster/node"}}}
  failover-transitions:
    address: evenkeel.failover-transitions.v1
    description: Each start and end of a move of traffic.
    messages:
      FailoverTransition:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/FailoverTransition.avsc}}
        bindings: {kafka: {key: {type: string, description: "The name of the service."}}}
  service-states:
    address: evenkeel.service-states.v1
    description: The cluster that serves each service now, republished every 10 s. Compacted.
    messages:
      ServiceStatus:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ServiceStatus.avsc}}
        bindings: {kafka: {key: {type: string, description: "The name of the service."}}}
  alerts:
    address: evenkeel.alerts.v1
    description: Every alert, including silenced ones. Compacted.
    messages:
      Alert:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Alert.avsc}}
        bindings: {kafka: {key: {type: string, description: "The key of the alert."}}}
  vantage-transitions:
    address: evenkeel.vantage-transitions.v1
    description: Each change of a vantage point's state.
    messages:
      VantageTransition:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/VantageTransition.avsc}}
        bindings: {kafka: {key: {type: string, description: "cluster/vantage"}}}
  decisions:
    address: evenkeel.decisions.v1
    description: Verdicts with the result of every gate, the progress of operations, and suspensions.
    messages:
      ActionVerdict:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ActionVerdict.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the incident."}}}
      OperationProgress:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/OperationProgress.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the incident."}}}
      Stop:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Stop.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the incident."}}}
  action-requests:
    address: evenkeel.action-requests.v1
    description: The actions to carry out.
    messages:
      ActionRequest:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ActionRequest.avsc}}
        bindings: {kafka: {key: {type: string, description: "The Auto Scaling group or the service."}}}
  action-outcomes:
    address: evenkeel.action-outcomes.v1
    description: The outcome of each action. Compacted.
    messages:
      ActionOutcome:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ActionOutcome.avsc}}
        bindings: {kafka: {key: {type: string, description: "The group or the service, and the id of the request."}}}
  problems:
    address: evenkeel.problems.v1
    description: Problems that processes report, which fire or resolve alerts.
    messages:
      ProblemReported:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ProblemReported.avsc}}
        bindings: {kafka: {key: {type: string, description: "The name of the alert, and its source."}}}
  notifications:
    address: evenkeel.notifications.v1
    description: The notifications that are sent to channels.
    messages:
      Notification:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Notification.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the incident, 'heartbeat', or 'event/' and the key of an alert."}}}
  alert-deliveries:
    address: evenkeel.alert-deliveries.v1
    description: Whether a channel has accepted a notification.
    messages:
      Delivery:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Delivery.avsc}}
        bindings: {kafka: {key: {type: string, description: "The key of the notification."}}}
  overrides:
    address: evenkeel.overrides.v1
    description: Holds, silences, arming and disarming, and their releases, as JSON. Compacted.
    messages:
      Override:
        contentType: application/json
        payload:
          type: [object, "null"]
          properties:
            id: {type: string}
            kind: {type: string, examples: [HOLD, SILENCE, ARM, DISARM]}
            subject: {type: string}
            by: {type: string, description: "The name of the operator."}
            verified: {type: boolean, description: "Whether evenkeel serve has authenticated the operator."}
            reason: {type: string}
            sentAt: {type: string, format: date-time}
            lasts: {type: string, format: duration, description: "Counts from the record's timestamp. Absent if it never expires."}
            silence: {type: boolean, description: "Whether a hold also silences alerts about failing nodes."}
            released: {type: string, description: "Only in a release: the key of the override. A release also has by, verified and reason."}
        bindings: {kafka: {key: {type: string, description: "The kind, subject and id of the override."}}}
  operator-commands:
    address: evenkeel.operator-commands.v1
    description: Approvals, acknowledgments, resumptions, switches and replacements by operators.
    messages:
      OperatorCommand:
        contentType: application/json
        payload:
          type: object
          properties:
            id: {type: string}
            command: {type: string, examples: [APPROVE, ACKNOWLEDGE, RESUME, UNBLOCK, SWITCH, REPLACE, NOTE]}
            by: {type: string, description: "The name of the operator."}
            verified: {type: boolean, description: "Whether evenkeel serve has authenticated the operator."}
            reason: {type: string}
            sentAt: {type: string, format: date-time}
            lasts: {type: string, format: duration, description: "How long after the record's timestamp the command is still accepted."}
            incident: {type: string, description: "Absent in RESUME and NOTE."}
            subject: {type: string, description: "Absent in ACKNOWLEDGE and NOTE."}
            version: {type: integer, description: "APPROVE: the version of the failure. Absent if any version is approved."}
            target: {type: string, description: "SWITCH: the cluster. REPLACE: the instance."}
            within: {type: string, format: duration, description: "SWITCH and REPLACE: how long to wait for the cluster to catch up, or for the shards to leave."}
            forced: {type: array, items: {type: string}, description: "SWITCH, REPLACE and UNBLOCK: the gates that are bypassed."}
            change: {type: string, description: "NOTE: what the operator has changed."}
        bindings: {kafka: {key: {type: string, description: "The command."}}}
  drills:
    address: evenkeel.drills.v1
    description: Each run of a drill. Compacted.
    messages:
      DrillRun:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/DrillRun.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the run."}}}
  policies:
    address: evenkeel.policies.v1
    description: The settings that all run processes share. Compacted.
    messages:
      Policy:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Policy.avsc}}
        bindings: {kafka: {key: {type: string, description: "The revision and the part."}}}
  probe-results:
    address: evenkeel.probe-results.v1
    description: The results of all probes. Your own programs may publish a ProbeResult.
    messages:
      ProbeResult:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ProbeResult.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the cluster."}}}
      Tick:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Tick.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the process, which sends it to every partition."}}}
  cluster-facts:
    address: evenkeel.cluster-facts.v1
    description: The members, shards, disks and Auto Scaling groups of a cluster.
    messages:
      ClusterFacts:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/ClusterFacts.avsc}}
        bindings: {kafka: {key: {type: string, description: "The id of the cluster."}}}
  data-comparisons:
    address: evenkeel.data-comparisons.v1
    description: Document counts and newest times of both clusters of a service.
    messages:
      DataComparison:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/DataComparison.avsc}}
        bindings: {kafka: {key: {type: string, description: "The name of the service."}}}
  targets:
    address: evenkeel.targets.v1
    description: The nodes and clusters to probe. Compacted. A null value removes a node.
    messages:
      Target:
        payload: {schemaFormat: application/vnd.apache.avro;version=1.9.0, schema: {$ref: complete/Target.avsc}}
        bindings: {kafka: {key: {type: string, description: "cluster/node, or the id of the cluster."}}}

operations:
  consume-cluster-transitions: {action: receive, channel: {$ref: '#/channels/cluster-transitions'}}
  consume-cluster-states: {action: receive, channel: {$ref: '#/channels/cluster-states'}}
  consume-node-transitions: {action: receive, channel: {$ref: '#/channels/node-transitions'}}
  consume-node-states: {action: receive, channel: {$ref: '#/channels/node-states'}}
  consume-failover-transitions: {action: receive, channel: {$ref: '#/channels/failover-transitions'}}
  consume-service-states: {action: receive, channel: {$ref: '#/channels/service-states'}}
  consume-alerts: {action: receive, channel: {$ref: '#/channels/alerts'}}
  consume-vantage-transitions: {action: receive, channel: {$ref: '#/channels/vantage-transitions'}}
  consume-decisions: {action: receive, channel: {$ref: '#/channels/decisions'}}
  consume-action-requests: {action: receive, channel: {$ref: '#/channels/action-requests'}}
  consume-action-outcomes: {action: receive, channel: {$ref: '#/channels/action-outcomes'}}
  consume-problems: {action: receive, channel: {$ref: '#/channels/problems'}}
  consume-notifications: {action: receive, channel: {$ref: '#/channels/notifications'}}
  consume-alert-deliveries: {action: receive, channel: {$ref: '#/channels/alert-deliveries'}}
  consume-overrides: {action: receive, channel: {$ref: '#/channels/overrides'}}
  consume-operator-commands: {action: receive, channel: {$ref: '#/channels/operator-commands'}}
  consume-drills: {action: receive, channel: {$ref: '#/channels/drills'}}
  consume-policies: {action: receive, channel: {$ref: '#/channels/policies'}}
  consume-probe-results: {action: receive, channel: {$ref: '#/channels/probe-results'}}
  consume-cluster-facts: {action: receive, channel: {$ref: '#/channels/cluster-facts'}}
  consume-data-comparisons: {action: receive, channel: {$ref: '#/channels/data-comparisons'}}
  consume-targets: {action: receive, channel: {$ref: '#/channels/targets'}}
  publish-probe-result:
    action: send
    description: docs/reference/topics.md has the rules for agents.
    channel: {$ref: '#/channels/probe-results'}
    messages: [{$ref: '#/channels/probe-results/messages/ProbeResult'}]
