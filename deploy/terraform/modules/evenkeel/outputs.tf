output "evenkeel_yaml" {
  description = "The file that new machines get. Use it for commands too."
  value       = yamlencode(local.configuration)
}

output "machines" {
  description = "The instance id and the address of each machine."
  value       = { for name, machine in aws_instance.this : name => { id = machine.id, address = machine.private_ip } }
}

output "roles" {
  description = "The name of each role: run, serve, and agent-ZONE for each agent. Attach your policies for Amazon MSK, KMS or Session Manager."
  value       = { for key, role in aws_iam_role.this : key => role.name }
}

output "event_bus" {
  description = "The name of the bus that receives every change of every alert. Add your rules to it."
  value       = aws_cloudwatch_event_bus.this.name
}

output "topics" {
  description = "The ARN of the SNS topic in each Region, for your own alarms."
  value       = { for region, topic in aws_sns_topic.this : region => topic.arn }
}
