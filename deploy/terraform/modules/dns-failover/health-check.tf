# Always healthy. Evenkeel inverts it to move traffic to the standby.
resource "aws_route53_health_check" "switch" {
  count = var.strategy == "health-check" ? 1 : 0

  type                   = "CALCULATED"
  child_health_threshold = 0
  child_healthchecks     = []
  tags                   = { Name = "evenkeel ${var.name}" }

  lifecycle {
    # A failover is not drift. Without this line, the next apply moves traffic back.
    ignore_changes = [invert_healthcheck]
    # A new check would lead to the primary, and Evenkeel would not know its id.
    prevent_destroy = true
  }
}

resource "aws_route53_record" "failover" {
  for_each = var.strategy == "health-check" ? { primary = "PRIMARY", standby = "SECONDARY" } : {}

  zone_id         = var.zone_id
  name            = var.name
  type            = var.type
  set_identifier  = each.key
  ttl             = var.targets[each.key].alias == null ? var.ttl : null
  records         = var.targets[each.key].values
  health_check_id = each.key == "primary" ? aws_route53_health_check.switch[0].id : null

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

check "health_check_leads_to_primary" {
  assert {
    condition     = alltrue([for switch in aws_route53_health_check.switch : switch.invert_healthcheck != true])
    error_message = "${var.name} is on its standby, and Terraform leaves it there. To fail back, use evenkeel switch."
  }
}
