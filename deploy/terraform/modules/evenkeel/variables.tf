variable "name" {
  description = "The name of the topic and the event bus. The names of all other resources begin with it."
  type        = string
  default     = "evenkeel"
}

variable "configuration" {
  description = "The content of evenkeel.yaml, without vantages and without secret values. With api, there is a machine for serve."
  type        = any

  validation {
    condition     = length(setsubtract(["kafka", "schemaRegistry", "clusters"], keys(var.configuration))) == 0
    error_message = "configuration must have kafka, schemaRegistry and clusters."
  }

  validation {
    condition     = !contains(keys(var.configuration), "vantages")
    error_message = "Remove vantages from configuration. They follow from subnets and remote_vantages."
  }

  validation {
    condition     = !strcontains(jsonencode(try(var.configuration.clusters, [])), "\"tag:")
    error_message = "List autoScalingGroups by name, not by tag. The role of run allows only the named groups."
  }

  validation {
    condition     = !contains(keys(var.configuration), "api") || can(var.configuration.api.tokens[0].token.secretsManager)
    error_message = "api.tokens must begin with a token from Secrets Manager: { name = NAME, token = { secretsManager = SECRET } }."
  }
}

variable "signing_keys" {
  description = "With PREFIX, each agent has only one vote. First create the secrets PREFIX/run, and PREFIX/ZONE for the zone of each agent."
  type        = string
  default     = null
}

variable "files" {
  description = "More files for /etc/evenkeel, such as CA certificates: the content for each name. They are in user data, so no secrets."
  type        = map(string)
  default     = {}

  validation {
    condition     = alltrue([for content in var.files : !strcontains(content, "PRIVATE KEY")])
    error_message = "files must not contain a private key, because user data is not secret."
  }

  validation {
    condition     = alltrue([for name in keys(var.files) : can(regex("^[\\w.-]+$", name))])
    error_message = "The names of files may have letters, digits, dots, hyphens and underscores."
  }
}

variable "package" {
  description = "Where the machines download Evenkeel's Debian package, and its checksum from SHA256SUMS."
  type        = object({ url = string, sha256 = string })

  validation {
    condition     = can(regex("^https?://[^@?'\\s]+$", var.package.url))
    error_message = "package.url must be an HTTP or HTTPS URL without a login or a query, because user data is not secret."
  }

  validation {
    condition     = can(regex("^[0-9a-f]{64}$", var.package.sha256))
    error_message = "package.sha256 must have 64 hexadecimal digits."
  }
}

variable "ami" {
  description = "An image of Debian or Ubuntu with cloud-init and curl, for the architecture of the package."
  type        = string
}

variable "subnets" {
  description = "Three private subnets: the id for each Availability Zone, such as us-west-2a."
  type        = map(string)

  validation {
    condition     = length(var.subnets) == 3
    error_message = "subnets must have three zones, so that a majority of the vantages is left if one zone fails."
  }
}

variable "remote_vantages" {
  description = "Agents in other Regions, by the name of their Availability Zone. Put one in the primary's Region, and better one more in a third Region."
  type = map(object({
    region             = string
    subnet_id          = string
    ami                = string
    security_group_ids = list(string)
    key_name           = optional(string)
  }))
  default = {}

  validation {
    condition     = length(var.remote_vantages) <= 2 && length(distinct(values(var.remote_vantages)[*].region)) == length(var.remote_vantages)
    error_message = "remote_vantages may have two entries, in different Regions. Otherwise one Region can take the majority of the vantages with it."
  }
}

variable "security_group_ids" {
  description = "Groups that let the machines reach Kafka, the registry, all clusters, AWS and the package."
  type        = list(string)
}

variable "key_name" {
  description = "An EC2 key pair for SSH."
  type        = string
  default     = null
}

variable "instance_types" {
  description = "The instance type of new machines, for each process."
  type = object({
    run   = optional(string, "m7i.large")
    agent = optional(string, "t3.small")
    serve = optional(string, "t3.small")
  })
  default = {}
}

variable "subscriptions" {
  description = "Who receives the alerts and the dead-man's alarm from SNS, under names of your choice. Each Region's topic gets all of them."
  type        = map(object({ protocol = string, endpoint = string }))
}

variable "heartbeat_region" {
  description = "The Region of the dead-man's alarm. Use one that has neither Evenkeel nor a primary."
  type        = string

  validation {
    condition     = var.heartbeat_region != data.aws_region.this.region
    error_message = "heartbeat_region must not be the Region of Evenkeel, or the alarm fails together with it."
  }
}

variable "alarm_regions" {
  description = "More Regions that need an SNS topic: those of the clusters, and us-east-1 for Route 53's health checks."
  type        = set(string)
  default     = []
}
