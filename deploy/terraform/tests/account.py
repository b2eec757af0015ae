"""Changes the simulated account outside Terraform. Usage: account.py fail-over | checks"""

import os
import sys

import boto3

# Required, so that this script cannot reach a real account.
ENDPOINT = os.environ["AWS_ENDPOINT_URL"]


def client(service, region="us-west-2"):
    return boto3.client(service, region_name=region, endpoint_url=ENDPOINT)


def fail_over():
    """Moves blog as Evenkeel does, and disables the PRIMARY check of shop as an operator may."""
    route53 = client("route53")
    checks = route53.list_health_checks()["HealthChecks"]
    by_threshold = {check["HealthCheckConfig"].get("HealthThreshold"): check for check in checks}
    route53.update_health_check(HealthCheckId=by_threshold[0]["Id"], Inverted=True)
    children = by_threshold[2]["HealthCheckConfig"]["ChildHealthChecks"]
    route53.update_health_check(HealthCheckId=by_threshold[2]["Id"], Disabled=True, ChildHealthChecks=children)


def print_checks():
    """Prints what decides where the names lead."""
    for check in client("route53").list_health_checks()["HealthChecks"]:
        print(check["Id"], check["HealthCheckConfig"])


if __name__ == "__main__":
    {"fail-over": fail_over, "checks": print_checks}[sys.argv[1]]()
