output "evenkeel_yaml" {
  description = "The configuration file that is installed on the instances."
  value       = yamlencode(local.configuration)
}

output "machines" {
  description = "Input for 'stack wait'. Concatenate these lists from all modules in an output named machines."
  value = [for name in local.rollout : {
    name     = aws_instance.this[name].tags.Name
    region   = aws_instance.this[name].region
    instance = aws_instance.this[name].id
    status   = module.machines.status[name]
  }]
}

output "roles" {
  description = "The name of each instance's IAM role. Attach your own policies to it, such as for KMS."
  value       = module.machines.roles
}

output "producer_policy" {
  description = "With msk: the IAM policy of an application that queues writes, as JSON."
  value       = one([for permissions in values(local.kafka_permissions)[0] : jsonencode({ Version = "2012-10-17", Statement = permissions.producer })])
}

output "event_bus" {
  description = "The name of the bus that receives every change of every alert. Add your rules to it."
  value       = aws_cloudwatch_event_bus.this.name
}

output "topics" {
  description = "The ARN of the SNS topic in each Region, for your own alarms."
  value       = { for region, topic in aws_sns_topic.this : region => topic.arn }
}
