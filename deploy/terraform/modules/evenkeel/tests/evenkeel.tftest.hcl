mock_provider "aws" {
  override_during = plan

  mock_data "aws_region" {
    defaults = { region = "us-west-2" }
  }

  mock_data "aws_partition" {
    defaults = { partition = "aws" }
  }

  mock_data "aws_caller_identity" {
    defaults = { account_id = "123456789012" }
  }

  mock_resource "aws_sns_topic" {
    defaults = { arn = "arn:aws:sns:us-west-2:123456789012:evenkeel" }
  }

  mock_resource "aws_cloudwatch_event_bus" {
    defaults = { arn = "arn:aws:events:us-west-2:123456789012:event-bus/evenkeel" }
  }
}

variables {
  ami                = "ami-1"
  subnets            = { a = "subnet-a", b = "subnet-b", c = "subnet-c" }
  security_group_ids = ["sg-1"]
  subscriptions      = {}
  package            = { url = "https://example.com/evenkeel.deb", sha256 = "0000000000000000000000000000000000000000000000000000000000000000" }
  configuration = {
    kafka          = { bootstrapServers = "kafka:9092" }
    schemaRegistry = { url = "http://registry:8081" }
    clusters = [
      {
        id                = "primary"
        aws               = { region = "us-east-1" }
        autoScalingGroups = ["data"]
        apiKey            = { secretsManager = "monitor" }
        admin             = { apiKey = { secretsManager = "admin" } }
      },
      { id = "standby", aws = { role = "arn:aws:iam::210987654321:role/other" }, autoScalingGroups = ["foreign"] },
    ]
    services = [{ name = "search", dns = { healthCheckId = "the-switch" } }]
    alerts = {
      channels  = { outside = { type = "heartbeat", url = { secretsManager = "ping" } } }
      heartbeat = { channels = ["outside"] }
    }
  }
}

run "roles_allow_only_what_the_configuration_names" {
  command = plan

  assert {
    condition = toset(flatten(jsondecode(aws_iam_role_policy.this["run"].policy).Statement[*].Resource)) == toset([
      "*",
      "arn:aws:autoscaling:us-east-1:123456789012:autoScalingGroup:*:autoScalingGroupName/data",
      "arn:aws:events:us-west-2:123456789012:event-bus/evenkeel",
      "arn:aws:iam::210987654321:role/other",
      "arn:aws:route53:::healthcheck/the-switch",
      "arn:aws:secretsmanager:us-west-2:123456789012:secret:admin-??????",
      "arn:aws:secretsmanager:us-west-2:123456789012:secret:monitor-??????",
      "arn:aws:secretsmanager:us-west-2:123456789012:secret:ping-??????",
      "arn:aws:sns:us-west-2:123456789012:evenkeel",
    ])
    error_message = "run must get exactly the resources of the configuration."
  }

  assert {
    condition = toset(flatten(jsondecode(aws_iam_role_policy.this["agent"].policy).Statement[*].Resource)) == toset([
      "*",
      "arn:aws:iam::210987654321:role/other",
      "arn:aws:secretsmanager:us-west-2:123456789012:secret:monitor-??????",
    ])
    error_message = "Agents must get their login, but not the admin login or the secrets of channels."
  }

  assert {
    condition = alltrue(flatten([for role in aws_iam_role_policy.this : [for statement in jsondecode(role.policy).Statement :
      [for action in statement.Action : strcontains(action, ":Describe")] if contains(statement.Resource, "*") && !can(statement.Condition)
    ]]))
    error_message = "Only calls that describe may be allowed without a limit."
  }
}

run "a_failure_of_evenkeel_is_survived_or_noticed" {
  command = plan

  assert {
    condition     = keys(aws_instance.this) == ["agent-a", "agent-b", "agent-c", "run-a", "run-b"]
    error_message = "Each zone must have an agent, and two zones must have a run."
  }

  assert {
    condition     = aws_cloudwatch_metric_alarm.silent.treat_missing_data == "breaching"
    error_message = "The alarm must fire when heartbeats stop."
  }

  assert {
    condition     = yamldecode(output.evenkeel_yaml).alerts.heartbeat.channels == ["cloudwatch", "outside"]
    error_message = "A second dead-man's switch must not replace the first."
  }
}

run "secrets_in_user_data_are_refused" {
  command = plan

  variables {
    files   = { "api.key" = "BEGIN PRIVATE KEY" }
    package = { url = "https://ann:secret@example.com/evenkeel.deb", sha256 = "0000000000000000000000000000000000000000000000000000000000000000" }
  }

  expect_failures = [var.files, var.package]
}
