resource "aws_security_group" "load_balancer" {
  name   = "${var.name}-load-balancer"
  vpc_id = var.vpc_id

  ingress {
    protocol    = "tcp"
    from_port   = 9200
    to_port     = 9200
    cidr_blocks = var.client_cidrs
  }

  egress {
    protocol    = "tcp"
    from_port   = 9200
    to_port     = 9200
    cidr_blocks = ["0.0.0.0/0"]
  }
}

resource "aws_security_group" "nodes" {
  name   = "${var.name}-nodes"
  vpc_id = var.vpc_id

  ingress {
    protocol        = "tcp"
    from_port       = 9200
    to_port         = 9200
    cidr_blocks     = var.client_cidrs
    security_groups = [aws_security_group.load_balancer.id]
  }

  ingress {
    protocol  = "tcp"
    from_port = 9300
    to_port   = 9300
    self      = true
  }

  egress {
    protocol    = "-1"
    from_port   = 0
    to_port     = 0
    cidr_blocks = ["0.0.0.0/0"]
  }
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
  name     = var.name
  vpc_id   = var.vpc_id
  protocol = "TCP"
  port     = 9200
  # With client addresses, connections through two zones to the same node can collide and be reset.
  preserve_client_ip = false

  # An HTTP check would need a login.
  health_check {
    protocol            = "TCP"
    interval            = 10
    healthy_threshold   = 2
    unhealthy_threshold = 2
  }
}

resource "aws_lb_listener" "this" {
  load_balancer_arn = aws_lb.this.arn
  protocol          = "TCP"
  port              = 9200

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this.arn
  }
}
