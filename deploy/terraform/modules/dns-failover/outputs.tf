locals {
  values = { for side, target in var.targets : side => target.alias == null ? target.values : [target.alias.name] }
}

output "dns" {
  description = "The value of services[].dns in evenkeel.yaml."
  value = merge(
    { strategy = var.strategy, recordName = var.name },
    {
      cloudwatch-alarm = {
        region         = one(aws_cloudwatch_metric_alarm.use_primary[*].region)
        route53Checks  = local.route53_checks
        primaryValues  = local.values.primary
        standbyValues  = local.values.standby
        healthCheckIds = local.endpoint_checks
      }
      health-check = { hostedZoneId = var.zone_id, healthCheckId = one(aws_route53_health_check.switch[*].id) }
    }[var.strategy],
  )
}
