terraform {
  required_version = ">= 1.11"

  required_providers {
    aws = {
      source = "hashicorp/aws"
      # Version 5 leaves out a health threshold of 0, and Route 53 refuses the check.
      version = "~> 6.46"
    }
  }
}
