data "aws_region" "this" {}

locals {
  region = data.aws_region.this.region
  zones  = keys(var.subnets)

  configuration = merge(var.configuration, {
    vantages = [for zone in local.zones : { name = zone, zone = zone }]
    actions  = merge({ home = "/var/lib/evenkeel" }, lookup(var.configuration, "actions", {}))
    # No Elasticsearch node runs on these machines.
    agent  = merge({ health = { enabled = false } }, lookup(var.configuration, "agent", {}))
    alerts = local.alerts
  })

  machine_counts = { run = 2, agent = 3, serve = contains(keys(var.configuration), "api") ? 1 : 0 }
  processes      = toset([for process, count in local.machine_counts : process if count > 0])
  machines = merge([for process, count in local.machine_counts : {
    for zone in slice(local.zones, 0, count) : "${process}-${zone}" => { process = process, zone = zone }
  }]...)
}

# One process on each machine, because a machine has only one role.
resource "aws_instance" "this" {
  for_each = local.machines

  ami                    = var.ami
  instance_type          = var.instance_types[each.value.process]
  subnet_id              = var.subnets[each.value.zone]
  vpc_security_group_ids = var.security_group_ids
  key_name               = var.key_name
  iam_instance_profile   = aws_iam_instance_profile.this[each.value.process].name
  tags                   = { Name = "${var.name}-${each.key}" }

  user_data = templatefile("${path.module}/user-data.sh.tftpl", merge(each.value, {
    region  = local.region
    package = var.package
    files   = merge(var.files, { "evenkeel.yaml" = yamlencode(local.configuration) })
  }))

  root_block_device {
    volume_type = "gp3"
    volume_size = 20
    encrypted   = true
  }

  metadata_options {
    http_tokens = "required"
  }

  depends_on = [aws_iam_role_policy.this]

  lifecycle {
    # Each of these changes would stop all machines at once. Roll them out with -replace, one machine at a time.
    ignore_changes = [ami, instance_type, key_name, user_data]
  }
}
