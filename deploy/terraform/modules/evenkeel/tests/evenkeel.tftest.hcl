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
  heartbeat_region   = "us-east-2"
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
    services = [{ name = "search", dns = { strategy = "health-check", healthCheckId = "the-switch" } }]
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
    condition = toset(flatten(jsondecode(aws_iam_role_policy.this["agent-a"].policy).Statement[*].Resource)) == toset([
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

run "an_agent_reads_only_the_key_of_its_vantage" {
  command = plan

  variables {
    signing_keys = "keys"
  }

  assert {
    condition = { for key, role in aws_iam_role_policy.this : key => join(" ", sort(flatten(regexall("secret:keys/(\\w+)", role.policy)))) } == {
      agent-a = "a", agent-b = "b", agent-c = "c", run = "a b c run"
    }
    error_message = "Each agent must get its own key, and only run all of them."
  }

  assert {
    condition     = yamldecode(output.evenkeel_yaml).vantages[1].signingKey.secretsManager == "keys/b"
    error_message = "The file must name the key of each vantage."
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

run "the_loss_of_a_region_is_survived_or_noticed" {
  command = plan

  variables {
    remote_vantages = { z = { region = "us-east-1", subnet_id = "subnet-z", ami = "ami-2", security_group_ids = ["sg-2"] } }
    configuration = merge(var.configuration, {
      services = [{ name = "search", dns = { strategy = "cloudwatch-alarm", region = "us-west-2" } }]
    })
  }

  assert {
    condition     = yamldecode(output.evenkeel_yaml).vantages[*].zone == ["z", "a", "b"]
    error_message = "One vantage must be in the primary's Region, and the majority outside it."
  }

  assert {
    condition     = aws_instance.this["agent-z"].region == "us-east-1" && aws_instance.this["agent-z"].ami == "ami-2"
    error_message = "The remote agent must run in its own Region."
  }

  assert {
    condition     = [aws_cloudwatch_metric_alarm.silent.region, yamldecode(output.evenkeel_yaml).alerts.channels.cloudwatch.region] == ["us-east-2", "us-east-2"]
    error_message = "Heartbeats and their alarm must be in heartbeat_region."
  }

  assert {
    condition = strcontains(aws_cloudwatch_metric_alarm.silent.alarm_description,
      "\naws cloudwatch put-metric-data --region us-west-2 --namespace Evenkeel --metric-name UsePrimary --dimensions Service=search --value 0\n"
    )
    error_message = "The dead-man's alarm must contain the command that moves traffic."
  }

  assert {
    condition     = strcontains(aws_iam_role_policy.this["run"].policy, "cloudwatch:GetMetricData") && !strcontains(aws_iam_role_policy.this["run"].policy, "route53")
    error_message = "With cloudwatch-alarm, run must read the metric, and needs no right on Route 53."
  }
}

run "an_alarm_that_fails_with_evenkeel_is_refused" {
  command = plan

  variables {
    heartbeat_region = "us-west-2"
  }

  expect_failures = [var.heartbeat_region]
}

run "secrets_in_user_data_are_refused" {
  command = plan

  variables {
    files   = { "api.key" = "BEGIN PRIVATE KEY" }
    package = { url = "https://ann:secret@example.com/evenkeel.deb", sha256 = "0000000000000000000000000000000000000000000000000000000000000000" }
  }

  expect_failures = [var.files, var.package]
}
