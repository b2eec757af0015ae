mock_provider "aws" {
  override_during = plan

  mock_resource "aws_network_interface" {
    defaults = { private_ip = "10.0.0.9" }
  }

  mock_resource "aws_launch_template" {
    defaults = { id = "lt-1" }
  }

  mock_resource "aws_lb" {
    defaults = { arn = "arn:aws:elasticloadbalancing:us-east-1:123456789012:loadbalancer/net/search/1" }
  }

  mock_resource "aws_lb_target_group" {
    defaults = { arn = "arn:aws:elasticloadbalancing:us-east-1:123456789012:targetgroup/search/1" }
  }
}

variables {
  name         = "search"
  ami          = "ami-1"
  vpc_id       = "vpc-1"
  subnets      = { a = "subnet-a", b = "subnet-b", c = "subnet-c" }
  client_cidrs = ["10.0.0.0/8"]
  bootstrap    = false
}

run "replacements_are_safe" {
  command = plan

  assert {
    condition     = [for group in aws_autoscaling_group.this : group.health_check_type] == ["EC2", "EC2"]
    error_message = "The load balancer must not cause the termination of a node."
  }

  assert {
    condition     = strcontains(base64decode(aws_launch_template.this["data"].user_data), "node.attr.instance_id: $instance_id")
    error_message = "Evenkeel cannot replace a node that does not name its instance."
  }

  assert {
    condition     = !strcontains(aws_instance.master["a"].user_data, "initial_master_nodes")
    error_message = "A later master must not form a new cluster."
  }
}

run "the_first_masters_form_the_cluster" {
  command = plan

  variables {
    bootstrap = true
  }

  assert {
    condition = alltrue([for node in output.cluster.nodes :
      strcontains(aws_instance.master[node.zone].user_data, "node.name: ${node.name}\n") &&
      strcontains(aws_instance.master[node.zone].user_data, "initial_master_nodes: ${jsonencode(output.cluster.nodes[*].name)}")
    ])
    error_message = "The masters, their first quorum and evenkeel.yaml must use the same names."
  }
}

run "layouts_that_endanger_the_quorum_are_refused" {
  command = plan

  variables {
    subnets = { a = "subnet-a", b = "subnet-b" }
    groups  = { all = { roles = ["master", "data"], instance_type = "m7i.large" } }
  }

  expect_failures = [var.subnets, var.groups]
}
