locals {
  heartbeat = { type = "cloudwatch", namespace = "Evenkeel", metric = "PipelineHeartbeat", deployment = var.name }

  given_alerts    = lookup(var.configuration, "alerts", {})
  given_heartbeat = lookup(local.given_alerts, "heartbeat", {})

  alerts = merge({ route = { channels = ["sns"] }, eventChannels = ["eventbridge"] }, local.given_alerts, {
    channels = merge(lookup(local.given_alerts, "channels", {}), {
      sns         = { type = "sns", topicArn = aws_sns_topic.this.arn }
      eventbridge = { type = "eventbridge", bus = aws_cloudwatch_event_bus.this.arn }
      cloudwatch  = local.heartbeat
    })
    # The alarm below needs this channel and this interval.
    heartbeat = { channels = setunion(["cloudwatch"], lookup(local.given_heartbeat, "channels", [])), every = "1m" }
  })
}

resource "aws_sns_topic" "this" {
  name = var.name
}

resource "aws_sns_topic_subscription" "this" {
  for_each = var.subscriptions

  topic_arn = aws_sns_topic.this.arn
  protocol  = each.value.protocol
  endpoint  = each.value.endpoint
}

resource "aws_cloudwatch_event_bus" "this" {
  name = var.name
}

resource "aws_cloudwatch_metric_alarm" "silent" {
  alarm_name          = "${var.name}-is-silent"
  alarm_description   = "Evenkeel has stopped checking clusters, or cannot send alerts. See 'No heartbeat' in its runbooks."
  namespace           = local.heartbeat.namespace
  metric_name         = local.heartbeat.metric
  dimensions          = { Deployment = local.heartbeat.deployment }
  statistic           = "Sum"
  period              = 60
  evaluation_periods  = 3
  datapoints_to_alarm = 3
  threshold           = 1
  comparison_operator = "LessThanThreshold"
  treat_missing_data  = "breaching"
  alarm_actions       = [aws_sns_topic.this.arn]
  ok_actions          = [aws_sns_topic.this.arn]
}
