locals {
  health_port = 8080

  listeners = {
    elasticsearch = { port = 9200, check = "/health/ready" }
    # Its HealthyHostCount is 0 while the cluster is red or dead. Route 53 reads that.
    health = { port = local.health_port, check = "/health" }
  }

  security_groups = { load-balancer = aws_security_group.load_balancer.id, nodes = aws_security_group.nodes.id }
  ports           = values(local.listeners)[*].port

  ingress = concat(
    [{ to = "nodes", port = 9300, from = "nodes" }],
    [for port in local.ports : { to = "nodes", port = port, from = "load-balancer" }],
    [for rule in setproduct(keys(local.security_groups), local.ports, var.client_cidrs) : { to = rule[0], port = rule[1], from = rule[2] }],
    [for rule in setproduct([9300, 9443], var.ccr == null ? [] : var.ccr.cidrs) : { to = "nodes", port = rule[0], from = rule[1] }],
  )
}

resource "aws_security_group" "load_balancer" {
  name   = "${var.name}-load-balancer"
  vpc_id = var.vpc_id
}

resource "aws_security_group" "nodes" {
  name   = "${var.name}-nodes"
  vpc_id = var.vpc_id
}

# Each rule is a resource of its own, so that an apply keeps the rules that others add.
resource "aws_vpc_security_group_ingress_rule" "this" {
  for_each = { for rule in local.ingress : "${rule.from} to ${rule.to}:${rule.port}" => rule }

  security_group_id            = local.security_groups[each.value.to]
  ip_protocol                  = "tcp"
  from_port                    = each.value.port
  to_port                      = each.value.port
  referenced_security_group_id = lookup(local.security_groups, each.value.from, null)
  cidr_ipv4                    = contains(keys(local.security_groups), each.value.from) ? null : each.value.from
}

resource "aws_vpc_security_group_egress_rule" "this" {
  for_each = local.security_groups

  security_group_id = each.value
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}

resource "aws_lb" "this" {
  name                             = var.name
  load_balancer_type               = "network"
  internal                         = true
  subnets                          = values(var.subnets)
  security_groups                  = [aws_security_group.load_balancer.id]
  enable_cross_zone_load_balancing = true
}

resource "aws_lb_target_group" "this" {
  for_each = local.listeners

  name     = "${var.name}-${each.value.port}"
  vpc_id   = var.vpc_id
  protocol = "TCP"
  port     = each.value.port
  # With client addresses, connections through two zones to the same node can collide and be reset.
  preserve_client_ip = false

  health_check {
    protocol            = "HTTP"
    port                = local.health_port
    path                = each.value.check
    matcher             = "200"
    interval            = 10
    timeout             = 5
    healthy_threshold   = 2
    unhealthy_threshold = 2
  }
}

resource "aws_lb_listener" "this" {
  for_each = local.listeners

  load_balancer_arn = aws_lb.this.arn
  protocol          = "TCP"
  port              = each.value.port

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this[each.key].arn
  }
}
