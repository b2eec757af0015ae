"""Changes the simulated account outside Terraform. Usage: account.py prepare | fail-over | unprotect"""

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


def prepare():
    """Creates what the example expects, and prints variables that use every kind of AWS call."""
    standby = create_network("us-west-2", "10.1")
    group = client("ec2").create_security_group(GroupName="evenkeel", Description="test", VpcId=standby["vpc_id"])
    zone = client("route53").create_hosted_zone(Name=DOMAIN, CallerReference="test")["HostedZone"]
    foreign = {"type": "eventbridge", "bus": "other", "role": "arn:aws:iam::210987654321:role/other"}
    variables = {
        "primary": create_network("us-east-1", "10.0"),
        "standby": standby,
        "zone": {"id": zone["Id"].split("/")[-1], "name": DOMAIN},
        "services": {
            "search": {"catch_up": {"indices": ["products"], "timeField": "updated"}},
            "logs": {"strategy": "record-set"},
        },
        "evenkeel": {
            "ami": standby["ami"],
            "security_group_ids": [group["GroupId"]],
            "package": {"url": f"https://{DOMAIN}/evenkeel.deb", "sha256": "0" * 64},
        },
        "configuration": {
            "kafka": {"bootstrapServers": "kafka:9092"},
            "schemaRegistry": {"url": "http://registry:8081"},
            "alerts": {"channels": {"foreign": foreign}, "eventChannels": ["eventbridge", "foreign"]},
            "api": {"tokens": [{"name": "ann", "token": {"secretsManager": "evenkeel/ann"}}]},
        },
    }
    print(json.dumps(variables))


def fail_over():
    route53 = client("route53")
    [check] = route53.list_health_checks()["HealthChecks"]
    route53.update_health_check(HealthCheckId=check["Id"], Inverted=True)
    [zone] = route53.list_hosted_zones()["HostedZones"]
    values = [{"Value": f"search-standby.{DOMAIN}"}]
    record = {"Name": f"logs.{DOMAIN}", "Type": "CNAME", "TTL": 60, "ResourceRecords": values}
    route53.change_resource_record_sets(
        HostedZoneId=zone["Id"], ChangeBatch={"Changes": [{"Action": "UPSERT", "ResourceRecordSet": record}]}
    )


def unprotect():
    for region in ("us-east-1", "us-west-2"):
        ec2 = client("ec2", region)
        for instance in ec2.get_paginator("describe_instances").paginate().search("Reservations[].Instances[]"):
            ec2.modify_instance_attribute(InstanceId=instance["InstanceId"], DisableApiTermination={"Value": False})


if __name__ == "__main__":
    {"prepare": prepare, "fail-over": fail_over, "unprotect": unprotect}[sys.argv[1]]()
