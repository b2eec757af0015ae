output "evenkeel_yaml" {
  description = "The configuration of Evenkeel."
  value       = module.evenkeel.evenkeel_yaml
}

output "machines" {
  description = "The instance id and the address of each machine of Evenkeel."
  value       = module.evenkeel.machines
}

output "roles" {
  description = "The name of the IAM role of each process."
  value       = module.evenkeel.roles
}
