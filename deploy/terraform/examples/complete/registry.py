"""Runs Confluent's image of the schema registry, with Amazon MSK's IAM authentication."""

import shutil
import zipfile
from pathlib import Path

from machine import EVENKEEL, Machine, enable, install_unit, require_answer, run, write

DIRECTORY = Path("/opt/schema-registry")
SETTINGS = DIRECTORY / "schema-registry.properties"

PROPERTIES = """host.name={address}
listeners=http://0.0.0.0:8081
kafkastore.bootstrap.servers={brokers}
kafkastore.security.protocol=SASL_SSL
kafkastore.sasl.mechanism=AWS_MSK_IAM
kafkastore.sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
kafkastore.sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler
"""

# On the host's network, the container can get the credentials of the instance.
UNIT = """[Unit]
Description=Confluent Schema Registry
After=docker.service
StartLimitIntervalSec=0

[Service]
ExecStartPre=-docker rm --force schema-registry
ExecStart=docker run --name schema-registry --network host --log-driver none --volume {directory}:{directory}:ro \\
  --env CLASSPATH={directory}/* --env LOG_DIR=/tmp {image} schema-registry-start {settings}
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
"""


def copy_iam_library(machine):
    """The image lacks it. Evenkeel's package has it, with the AWS SDK that it needs."""
    machine.install_package(machine.manifest["package"])
    DIRECTORY.mkdir(exist_ok=True)
    for jar in EVENKEEL.parent.glob("lib/*.jar"):
        with zipfile.ZipFile(jar) as content:
            if any(name.startswith(("software/amazon/", "org/reactivestreams/")) for name in content.namelist()):
                shutil.copy(jar, DIRECTORY)


def run_registry(machine):
    if not SETTINGS.exists():
        run("apt-get", "-q", "update")
        run("apt-get", "-qy", "install", "docker.io", "docker-cli", "apparmor")
        copy_iam_library(machine)
    brokers = ",".join(f"SASL_SSL://{broker}" for broker in machine.manifest["brokers"].split(","))
    changed = write(SETTINGS, PROPERTIES.format(address=machine.identity["privateIp"], brokers=brokers))
    SETTINGS.chmod(0o644)
    changed |= install_unit(
        "schema-registry", UNIT.format(directory=DIRECTORY, settings=SETTINGS, image=machine.manifest["image"])
    )
    if changed:
        run("systemctl", "try-restart", "schema-registry")
    enable("schema-registry")
    require_answer("schema-registry", "http://127.0.0.1:8081/subjects")


if __name__ == "__main__":
    this = Machine()
    this.keep(lambda: run_registry(this))
