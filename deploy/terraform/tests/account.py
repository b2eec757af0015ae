"""Changes the simulated account outside Terraform. Usage: account.py prepare | fail-over | checks | unprotect"""

import json
import os
import sys

import boto3

# Required, so that this script cannot reach a real account.
ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
DOMAIN = "example.test"


def client(service, region="us-west-2"):
    return boto3.client(service, region_name=region, endpoint_url=ENDPOINT)


def create_network(region, prefix):
    ec2 = client("ec2", region)
    vpc = ec2.create_vpc(CidrBlock=f"{prefix}.0.0/16")["Vpc"]["VpcId"]
    subnets = {}
    for number, zone in enumerate(region + letter for letter in "abc"):
        subnet = ec2.create_subnet(VpcId=vpc, AvailabilityZone=zone, CidrBlock=f"{prefix}.{number}.0/24")
        subnets[zone] = subnet["Subnet"]["SubnetId"]
    ami = ec2.describe_images(Owners=["amazon"])["Images"][0]["ImageId"]
    return {"region": region, "ami": ami, "vpc_id": vpc, "subnets": subnets}


def place_for_evenkeel(network):
    ec2 = client("ec2", network["region"])
    group = ec2.create_security_group(GroupName="evenkeel", Description="test", VpcId=network["vpc_id"])
    return {"ami": network["ami"], "security_group_ids": [group["GroupId"]]}


def prepare():
    """Creates what the example expects, and prints variables that use every kind of AWS call."""
    primary = create_network("us-east-1", "10.0")
    standby = create_network("us-west-2", "10.1")
    zone = client("route53").create_hosted_zone(Name=DOMAIN, CallerReference="test")["HostedZone"]
    foreign = {"type": "eventbridge", "bus": "other", "role": "arn:aws:iam::210987654321:role/other"}
    variables = {
        "primary": primary,
        "standby": standby,
        "zone": {"id": zone["Id"].split("/")[-1], "name": DOMAIN},
        "services": {
            "search": {"catch_up": {"indices": ["products"], "timeField": "updated"}},
            "shop": {"strategy": "health-check"},
        },
        "package": {"url": f"https://{DOMAIN}/evenkeel.deb", "sha256": "0" * 64},
        "evenkeel": {"primary": place_for_evenkeel(primary), "standby": place_for_evenkeel(standby)},
        "configuration": {
            "kafka": {"bootstrapServers": "kafka:9092"},
            "schemaRegistry": {"url": "http://registry:8081"},
            "alerts": {"channels": {"foreign": foreign}, "eventChannels": ["eventbridge", "foreign"]},
            "api": {"tokens": [{"name": "ann", "token": {"secretsManager": "evenkeel/ann"}}]},
        },
    }
    print(json.dumps(variables))


def fail_over():
    """Moves shop as Evenkeel does, and disables the PRIMARY check of search as an operator may."""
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


def unprotect():
    for region in ("us-east-1", "us-west-2"):
        ec2 = client("ec2", region)
        for instance in ec2.get_paginator("describe_instances").paginate().search("Reservations[].Instances[]"):
            ec2.modify_instance_attribute(InstanceId=instance["InstanceId"], DisableApiTermination={"Value": False})


if __name__ == "__main__":
    {"prepare": prepare, "fail-over": fail_over, "checks": print_checks, "unprotect": unprotect}[sys.argv[1]]()
