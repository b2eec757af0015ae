variable "primary" {
  description = "The Region of the primary, its Elasticsearch image, and three private subnets by zone."
  type        = object({ region = string, ami = string, vpc_id = string, subnets = map(string) })
}

variable "standby" {
  description = "The same for the standby. Evenkeel also runs in these subnets."
  type        = object({ region = string, ami = string, vpc_id = string, subnets = map(string) })
}

variable "bootstrap" {
  description = "Whether new masters may form new, empty clusters. Use true for the first apply, and false after it."
  type        = bool
}

variable "node_instance_profile" {
  description = "The name of an instance profile for the Elasticsearch nodes."
  type        = string
  default     = null
}

variable "client_cidrs" {
  description = "The networks that may reach Elasticsearch. Include the subnets of the standby, for Evenkeel."
  type        = list(string)
}

variable "ca_certificate_file" {
  description = "A PEM file with the CA of both clusters."
  type        = string
}

variable "zone" {
  description = "The hosted zone, public or private."
  type        = object({ id = string, name = string })
}

variable "services" {
  description = "The names in the zone that clients use. catch_up is services[].catchUp of evenkeel.yaml."
  type = map(object({
    strategy = optional(string, "health-check")
    ttl      = optional(number, 60)
    catch_up = optional(object({ indices = list(string), timeField = string, maxLag = optional(string, "2m") }))
  }))
  default = { search = {} }
}

variable "evenkeel" {
  description = "The machines of Evenkeel. modules/evenkeel/variables.tf explains each value."
  type = object({
    ami                = string
    package            = object({ url = string, sha256 = string })
    security_group_ids = list(string)
    key_name           = optional(string)
  })
}

variable "configuration" {
  description = "Sections of evenkeel.yaml: kafka, schemaRegistry, and any other except clusters, services and vantages."
  type        = any
}

variable "on_call_email" {
  description = "The address that receives alerts and the dead-man's alarm."
  type        = string
}
