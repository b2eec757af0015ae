# The pair of failover records, which both strategies use.
locals {
  record_checks = merge(
    { for check in aws_route53_health_check.switch : "primary" => check.id },
    { for name, check in aws_route53_health_check.metric : "primary" => check.id if name == "last" },
    # With route53_checks, these replace last.
    { for side, check in aws_route53_health_check.record : side => check.id },
  )
}

resource "aws_route53_record" "failover" {
  for_each = { primary = "PRIMARY", standby = "SECONDARY" }

  zone_id         = var.zone_id
  name            = var.name
  type            = var.type
  set_identifier  = each.key
  ttl             = var.targets[each.key].alias == null ? var.ttl : null
  records         = var.targets[each.key].values
  health_check_id = lookup(local.record_checks, each.key, null)

  failover_routing_policy {
    type = each.value
  }

  dynamic "alias" {
    for_each = var.targets[each.key].alias[*]

    content {
      name    = alias.value.name
      zone_id = alias.value.zone_id
      # Otherwise Route 53 also moves traffic by itself, in both directions.
      evaluate_target_health = false
    }
  }
}
