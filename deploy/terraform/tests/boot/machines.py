"""Writes a directory per instance in moto: its user data, its address, and its security groups for nftables."""

import base64
import json
import os
from pathlib import Path

import boto3

MACHINES = Path(os.environ["WORK"], "machines")
BALANCERS = {"primary": "10.0.255.10", "standby": "10.1.255.10"}


def booted():
    return [json.loads((pid.parent / "machine.json").read_text()) for pid in MACHINES.glob("*/pid")]


def describe(ec2, instance):
    tags = {tag["Key"]: tag["Value"] for tag in instance["Tags"]}
    if name := tags.get("aws:autoscaling:groupName"):
        versions = ec2.describe_launch_template_versions(LaunchTemplateName=name)["LaunchTemplateVersions"]
        template = versions[-1]["LaunchTemplateData"]
        role, groups, data = template["IamInstanceProfile"]["Name"], template["SecurityGroupIds"], template["UserData"]
    else:
        name, role = tags["Name"], instance["IamInstanceProfile"]["Arn"].split("/")[-1]
        groups = [group["GroupId"] for group in instance["NetworkInterfaces"][0]["Groups"]]
        data = ec2.describe_instance_attribute(InstanceId=instance["InstanceId"], Attribute="userData")["UserData"][
            "Value"
        ]
    identity = {
        "instanceId": instance["InstanceId"],
        "privateIp": instance["PrivateIpAddress"],
        "availabilityZone": ec2.describe_subnets(SubnetIds=[instance["SubnetId"]])["Subnets"][0]["AvailabilityZone"],
        "region": ec2.meta.region_name,
    }
    return identity | {"name": name, "role": role, "groups": groups, "userData": base64.b64decode(data).decode()}


def firewall(ec2, machine, machines):
    rules = ["iif lo", "ct state established,related"]
    for group in ec2.describe_security_groups(GroupIds=machine["groups"])["SecurityGroups"]:
        for rule in group["IpPermissions"]:
            peers = {pair["GroupId"] for pair in rule["UserIdGroupPairs"]}
            sources = [each["CidrIp"] for each in rule["IpRanges"]]
            sources += [each["privateIp"] for each in machines if peers & set(each["groups"])]
            rules += [f"ip saddr {source} tcp dport {rule['FromPort']}" for source in sources if "FromPort" in rule]
    accepted = "".join(f"{rule} accept\n" for rule in rules)
    return f"table ip aws {{\nchain input {{\ntype filter hook input priority 0; policy drop\n{accepted}}}\n}}\n"


def write_directories(ec2):
    instances = ec2.get_paginator("describe_instances").paginate().search("Reservations[].Instances[]")
    machines = [describe(ec2, instance) for instance in instances if instance["State"]["Name"] == "running"]
    for machine in machines:
        directory = MACHINES / machine["name"]
        (directory / "seed").mkdir(parents=True, exist_ok=True)
        (directory / "seed/user-data").write_text(machine["userData"])
        (directory / "seed/meta-data").write_text(
            f"instance-id: {machine['instanceId']}\nlocal-hostname: {machine['name']}\n"
        )
        (directory / "address").write_text(machine["privateIp"])
        (directory / "machine.json").write_text(json.dumps(machine))
        (directory / "security-groups.nft").write_text(firewall(ec2, machine, machines))


if __name__ == "__main__":
    for region in ("us-east-1", "us-west-2"):
        write_directories(boto3.client("ec2", region))
