# A cluster in each of two Regions, and Evenkeel beside the standby.
# Read "When a Region fails" in docs/start/terraform.md: this does not survive every loss of a Region.
provider "aws" {
  region = var.standby.region
}

provider "aws" {
  alias  = "primary"
  region = var.primary.region
}

module "primary" {
  source    = "../../modules/elasticsearch-nodes"
  providers = { aws = aws.primary }

  name             = "search-primary"
  ami              = var.primary.ami
  vpc_id           = var.primary.vpc_id
  subnets          = var.primary.subnets
  instance_profile = var.node_instance_profile
  client_cidrs     = var.client_cidrs
  bootstrap        = var.bootstrap
}

module "standby" {
  source = "../../modules/elasticsearch-nodes"

  name             = "search-standby"
  ami              = var.standby.ami
  vpc_id           = var.standby.vpc_id
  subnets          = var.standby.subnets
  instance_profile = var.node_instance_profile
  client_cidrs     = var.client_cidrs
  bootstrap        = var.bootstrap
}

locals {
  sides = { primary = module.primary, standby = module.standby }
  hosts = { for side, record in aws_route53_record.side : side => record.name }
}

# Each load balancer gets a name that you can put in certificates before it exists.
resource "aws_route53_record" "side" {
  for_each = local.sides

  zone_id = var.zone.id
  name    = "search-${each.key}.${var.zone.name}"
  type    = "A"

  alias {
    name                   = each.value.load_balancer.name
    zone_id                = each.value.load_balancer.zone_id
    evaluate_target_health = false
  }
}

module "service" {
  source   = "../../modules/dns-failover"
  for_each = var.services

  zone_id  = var.zone.id
  name     = "${each.key}.${var.zone.name}"
  strategy = each.value.strategy
  ttl      = each.value.ttl
  targets  = { for side, host in local.hosts : side => { values = [host] } }
}

module "evenkeel" {
  source = "../../modules/evenkeel"

  ami                = var.evenkeel.ami
  package            = var.evenkeel.package
  security_group_ids = var.evenkeel.security_group_ids
  key_name           = var.evenkeel.key_name
  subnets            = var.standby.subnets
  subscriptions      = { on-call = { protocol = "email", endpoint = var.on_call_email } }
  files              = { "ca.pem" = file(var.ca_certificate_file) }

  configuration = merge(var.configuration, {
    # From one Region, a cut link looks like a dead primary. So a person decides.
    decision = merge({ approval = ["failover"] }, lookup(var.configuration, "decision", {}))

    clusters = [for side, nodes in local.sides : merge(nodes.cluster, {
      id            = side
      seeds         = concat(["https://${local.hosts[side]}:9200"], nodes.cluster.nodes[*].url)
      endpoint      = "https://${local.hosts[side]}:9200"
      caCertificate = "/etc/evenkeel/ca.pem"
      apiKey        = { secretsManager = "evenkeel/${side}/api-key" }
      admin         = { apiKey = { secretsManager = "evenkeel/${side}/admin-api-key" } }
    })]

    services = [for name, service in var.services : merge(
      { name = name, primary = "primary", standby = "standby", dns = module.service[name].dns },
      service.catch_up == null ? {} : { catchUp = service.catch_up },
    )]
  })
}
