data "aws_region" "this" {}

locals {
  region = data.aws_region.this.region

  # Where machines can be, by zone.
  places = merge(var.remote_vantages, { for zone, subnet in var.subnets : zone => {
    region             = local.region
    subnet_id          = subnet
    ami                = var.ami
    security_group_ids = var.security_group_ids
    key_name           = var.key_name
  } })

  # The zones of each process. There are always three vantages.
  zones = {
    run   = slice(keys(var.subnets), 0, 2)
    agent = concat(keys(var.remote_vantages), slice(keys(var.subnets), 0, 3 - length(var.remote_vantages)))
    serve = slice(keys(var.subnets), 0, contains(keys(var.configuration), "api") ? 1 : 0)
  }

  machines = merge([for process, zones in local.zones : {
    for zone in zones : "${process}-${zone}" => merge(local.places[zone], {
      process = process
      zone    = zone
      # Each agent has its own role, so that it cannot read the key of another vantage.
      role = process == "agent" ? "agent-${zone}" : process
    })
  }]...)

  services        = lookup(var.configuration, "services", [])
  metric_services = [for service in local.services : service if try(service.dns.strategy, null) == "cloudwatch-alarm"]

  signing_keys = { for owner in concat(["run"], local.zones.agent) : owner => {
    for key in var.signing_keys == null ? [] : ["signingKey"] : key => { secretsManager = "${var.signing_keys}/${owner}" }
  } }

  configuration = merge(var.configuration, {
    kafka    = merge({ region = local.region }, local.signing_keys.run, var.configuration.kafka)
    vantages = [for zone in local.zones.agent : merge({ name = zone, zone = zone }, local.signing_keys[zone])]
    actions  = merge({ home = "/var/lib/evenkeel" }, lookup(var.configuration, "actions", {}))
    # No Elasticsearch node runs on these machines.
    agent  = merge({ health = { enabled = false } }, lookup(var.configuration, "agent", {}))
    alerts = local.alerts
  })
}

# One process on each machine, because a machine has only one role.
resource "aws_instance" "this" {
  for_each = local.machines

  region                 = each.value.region
  ami                    = each.value.ami
  instance_type          = var.instance_types[each.value.process]
  subnet_id              = each.value.subnet_id
  vpc_security_group_ids = each.value.security_group_ids
  key_name               = each.value.key_name
  iam_instance_profile   = aws_iam_instance_profile.this[each.value.role].name
  tags                   = { Name = "${var.name}-${each.key}" }

  user_data = templatefile("${path.module}/user-data.sh.tftpl", merge(each.value, {
    # Also for remote agents, because the secrets are there.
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
