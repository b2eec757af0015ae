output "dns" {
  description = "The value of services[].dns in evenkeel.yaml."
  value = merge(
    { strategy = var.strategy, hostedZoneId = var.zone_id, recordName = var.name },
    {
      health-check = { healthCheckId = one(aws_route53_health_check.switch[*].id) }
      record-set = {
        type          = var.type
        ttl           = "${var.ttl}s"
        primaryValues = var.targets.primary.values
        standbyValues = var.targets.standby.values
      }
    }[var.strategy],
  )
}
