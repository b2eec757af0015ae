# Add no argument that can change in place. The provider would write the whole record,
# so a plan that was saved before a failover would move traffic back.
resource "aws_route53_record" "simple" {
  count = var.strategy == "record-set" ? 1 : 0

  zone_id = var.zone_id
  name    = var.name
  type    = var.type
  ttl     = var.ttl
  records = var.targets.primary.values

  lifecycle {
    # Evenkeel writes all three when it moves traffic.
    ignore_changes = [records, ttl, type]
    # A new record would lead to the primary.
    prevent_destroy = true
  }
}

check "record_leads_to_primary" {
  assert {
    condition     = alltrue([for record in aws_route53_record.simple : record.records == toset(var.targets.primary.values)])
    error_message = "${var.name} does not lead to targets.primary, and Terraform leaves it there. To fail back, use evenkeel switch."
  }
}
