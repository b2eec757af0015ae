variable "zone_id" {
  description = "The hosted zone, public or private."
  type        = string
}

variable "name" {
  description = "The name that clients use, such as search.example.com."
  type        = string
}

variable "strategy" {
  description = "health-check: Evenkeel inverts a health check. record-set: Evenkeel replaces the values of a simple record."
  type        = string
  default     = "health-check"

  validation {
    condition     = contains(["health-check", "record-set"], var.strategy)
    error_message = "strategy must be health-check or record-set."
  }
}

variable "type" {
  description = "The type of the records: CNAME for a host name, A for addresses or an alias of a load balancer."
  type        = string
  default     = "CNAME"

  validation {
    condition     = contains(["A", "CNAME"], var.type)
    error_message = "type must be A or CNAME."
  }
}

variable "targets" {
  description = "Where the name leads, under the keys primary and standby: either values or an alias."
  type = map(object({
    values = optional(list(string))
    alias  = optional(object({ name = string, zone_id = string }))
  }))

  validation {
    condition     = toset(keys(var.targets)) == toset(["primary", "standby"])
    error_message = "targets must have the keys primary and standby."
  }

  validation {
    condition     = alltrue([for target in var.targets : (target.values == null) != (target.alias == null)])
    error_message = "Each target must have either values or an alias."
  }

  validation {
    condition     = alltrue([for target in var.targets : target.alias == null]) || (var.type == "A" && var.strategy != "record-set")
    error_message = "An alias needs type A, and does not work with the strategy record-set."
  }
}

variable "ttl" {
  description = "How many seconds clients may cache the record. An alias has the TTL of its target."
  type        = number
  default     = 60
}
