variable "name" {
  description = "The names of the bucket, the roles and the alarm begin with it."
  type        = string
}

variable "package" {
  description = "The path of Evenkeel's Debian package. Its architecture is that of the machines."
  type        = string

  validation {
    condition     = can(regex("_(amd64|arm64)\\.deb$", var.package)) && fileexists(var.package)
    error_message = "package must be the path of evenkeel_VERSION_amd64.deb or _arm64.deb. Build it with: mvn -Prelease -DskipTests package"
  }
}

variable "program" {
  description = "The path of the Python program that sets the machines up. machine.py explains it."
  type        = string
}

variable "roles" {
  description = <<-TEXT
    The kinds of machines, by name. Each has:
    manifest: the input of the program, without secret values.
    secrets: the names or ARNs of the secrets that it may read.
    statements: its other IAM rights, each without Effect. One without a Resource is left out.
  TEXT
  type        = any
}

variable "other_regions" {
  description = "More Regions that have machines, and so need an image."
  type        = set(string)
  default     = []
}

variable "alarm_topic" {
  description = "The ARN of an SNS topic in this Region. It is notified when a machine is not ready."
  type        = string
}
