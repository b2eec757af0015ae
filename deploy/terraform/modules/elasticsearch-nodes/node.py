"""Runs Elasticsearch and the services beside it. It never restarts or upgrades a node that has joined its cluster."""

import base64
import hashlib
import json
import os
import secrets
import shutil
import ssl
import time
import urllib.error
import urllib.request
from pathlib import Path

from machine import (
    Machine,
    NotReady,
    download,
    enable,
    install_unit,
    read,
    require_answer,
    run,
    silence_of,
    succeeds,
    write,
)

HOME = Path("/opt/elasticsearch")
CONFIG = HOME / "config"
SETTINGS_AT_START = Path("/run/elasticsearch/elasticsearch.yml")
FIRST_MASTERS = "cluster.initial_master_nodes"
# An object in the bucket. It outlives every node.
FORMED = "cluster/formed"
CANARY = "evenkeel-canary"
RESET_UNIT = "evenkeel-reset-connections"
RESET_ENVIRONMENT = Path("/etc/default/evenkeel-reset-connections")
DAY = 86_400
SNAPSHOT_EVERY = 3_600
SNAPSHOT_RETRY = 300
SNAPSHOT_RETENTION = 7 * DAY
# The newest complete ones never expire, so that neither an outage nor a wrong clock can empty a repository.
SNAPSHOTS_KEPT = 7 * 24

# These users exist only on this node, so no lost or changed secret can lock them out.
LOCAL_ROLES = {
    "node-health": {"cluster": ["monitor"]},
    "node-setup": {"cluster": ["manage"], "indices": [{"names": ["*"], "privileges": ["manage"]}]},
}

UNIT = f"""[Unit]
Description=Elasticsearch
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
User=elasticsearch
StateDirectory=elasticsearch
LogsDirectory=elasticsearch
RuntimeDirectory=elasticsearch
ExecStartPre=-+sh -c 'sysctl -q vm.max_map_count=1048576 2>/dev/null'
ExecStartPre=cp {CONFIG}/elasticsearch.yml {SETTINGS_AT_START}
ExecStart={HOME}/bin/elasticsearch
Restart=always
RestartSec=10
TimeoutStopSec=300
SuccessExitStatus=143
LimitNOFILE=65535
TasksMax=infinity
PrivateTmp=yes

[Install]
WantedBy=multi-user.target
"""


def local_secret(name):
    if not Path(name).exists():
        write(name, secrets.token_hex(16))
    return read(name)


def password_hash(user, password):
    """In the format of Elasticsearch's file realm. The salt stays, so that the file changes only with a password."""
    salt = hashlib.sha256((local_secret("salt") + user).encode()).digest()
    key = hashlib.pbkdf2_hmac("sha512", password.strip().encode(), salt, 10_000, 32)
    return "{PBKDF2}10000$" + "$".join(base64.b64encode(part).decode() for part in (salt, key))


def configure(name, text):
    return write(CONFIG / name, text, "elasticsearch")


def has_key():
    return succeeds("openssl", "pkey", "-in", CONFIG / "node.key", "-noout")


def has_valid_certificate():
    """Whether it fits the key, and lasts for 90 more days."""
    key, certificate = CONFIG / "node.key", CONFIG / "node.pem"
    if not has_key() or not succeeds("openssl", "x509", "-in", certificate, "-checkend", str(90 * DAY)):
        return False
    return run("openssl", "pkey", "-in", key, "-pubout") in run("openssl", "x509", "-in", certificate, "-pubkey")


def snapshot_name(at):
    """Names sort by time."""
    return time.strftime("hourly-%Y%m%d-%H%M%S", time.gmtime(at))


class Node:
    def __init__(self, machine):
        self.machine = machine
        self.address = machine.identity["privateIp"]
        self.is_elected = False
        self.repositories = None
        self.started_snapshots = {}
        self.index_created_at = 0

    @property
    def manifest(self):
        return self.machine.manifest

    def run_elasticsearch(self):
        self.install()
        self.issue_certificate()
        configure("elasticsearch.yml", json.dumps(self.settings(), indent=2))
        self.write_users()
        install_unit("elasticsearch", UNIT)
        enable("elasticsearch")

    def install(self):
        if HOME.exists():
            return
        password = self.machine.secret(self.manifest["elastic_password"])
        url, archive, new = self.manifest["elasticsearch"]["url"], Path("elasticsearch.tar.gz"), Path(f"{HOME}.new")
        if not archive.exists():
            try:
                download(
                    urllib.request.urlopen(url, timeout=60), archive, "sha512", self.manifest["elasticsearch"]["sha512"]
                )
            except (OSError, NotReady) as error:
                raise NotReady(f"failed to download {url}: {error}") from None
        self.machine.report(["installing Elasticsearch"])
        shutil.rmtree(new, ignore_errors=True)
        new.mkdir()
        run("tar", "--extract", "--no-same-owner", "--strip-components=1", "--file", archive, "--directory", new)
        run(new / "bin/elasticsearch-keystore", "add", "--stdin", "--force", "bootstrap.password", stdin=password)
        if not succeeds("id", "elasticsearch"):
            run("useradd", "--system", "--user-group", "--shell", "/usr/sbin/nologin", "elasticsearch")
        run("chown", "--recursive", "elasticsearch:", new)
        run("sync", "--file-system", new)
        new.rename(HOME)
        archive.unlink()

    def issue_certificate(self):
        """Renews it 90 days before its end. Elasticsearch reads the new file by itself."""
        names = ",".join([f"IP:{self.address}", *(f"DNS:{name}" for name in self.manifest["dns_names"])])
        configure("ca.pem", self.manifest["ca"]["certificate"])
        configure("transport-ca.pem", self.manifest["ca"]["certificate"] + self.manifest["remote_ca"])
        if has_valid_certificate() and read("certified-names") == names:
            return
        ca_key = self.machine.secret(self.manifest["ca"]["key"])
        if not has_key():
            configure("node.key", run("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"))
        certificate = run(
            *("openssl", "req", "-new", "-key", CONFIG / "node.key", "-CA", CONFIG / "ca.pem", "-CAkey", "/dev/stdin"),
            *("-days", "365", "-subj", f"/CN={self.machine.identity['instanceId']}"),
            *("-addext", "basicConstraints=critical,CA:FALSE", "-addext", f"subjectAltName={names}"),
            *("-addext", "extendedKeyUsage=serverAuth,clientAuth"),
            stdin=ca_key,
        )
        configure("node.pem", certificate)
        write("certified-names", names)

    def write_users(self):
        """Users in files can log in even while the cluster has no master, or has lost its security index."""
        users = self.manifest["users"]
        passwords = {name: self.machine.secret(user["password_secret"]) for name, user in users.items()}
        passwords |= {name: local_secret(name) for name in LOCAL_ROLES}
        roles = {name: user["role"] for name, user in users.items()} | LOCAL_ROLES
        configure("roles.yml", "".join(f"{name}: {json.dumps(role)}\n" for name, role in roles.items()))
        configure("users_roles", "".join(f"{name}:{name}\n" for name in roles))
        configure("users", "".join(f"{name}:{password_hash(name, value)}\n" for name, value in passwords.items()))

    def settings(self):
        identity = self.machine.identity
        settings = {
            "node.name": identity["instanceId"],
            "node.attr.instance_id": identity["instanceId"],
            "node.attr.zone": identity["availabilityZone"],
            "network.publish_host": self.address,
        } | self.manifest["settings"]
        # With this setting, masters that have lost their disks would form a second, empty cluster.
        if FIRST_MASTERS in settings and self.machine.get(FORMED) is not None:
            del settings[FIRST_MASTERS]
        return settings

    def join(self):
        self.is_elected = False
        if not succeeds("systemctl", "is-enabled", "elasticsearch"):
            return
        settings = json.loads(read(CONFIG / "elasticsearch.yml"))
        uuid = self.call("GET", "/")["cluster_uuid"]
        at_start = json.loads(read(SETTINGS_AT_START))
        if uuid == "_na_":
            if at_start != settings:
                run("systemctl", "restart", "elasticsearch")
            raise self.without_master()
        state = self.call(
            "GET", "/_cluster/state/master_node,nodes?master_timeout=5s", tolerated="master_not_discovered"
        )
        if not state.get("master_node"):
            raise self.without_master()
        if FIRST_MASTERS in settings:
            self.machine.put(FORMED, uuid)
        self.is_elected = state["nodes"][state["master_node"]]["name"] == settings["node.name"]
        changed = [
            key for key in at_start | settings if key != FIRST_MASTERS and at_start.get(key) != settings.get(key)
        ]
        if changed:
            raise NotReady(f"{', '.join(changed)} changed. On one node at a time, run: systemctl restart elasticsearch")

    def without_master(self):
        if self.machine.get(FORMED) is None:
            return NotReady("the cluster has not formed yet. It needs two of its three masters")
        return NotReady("Elasticsearch finds no elected master. The cluster needs two masters with their old disks")

    def create_indices(self):
        """Creates each index only once, because a new, empty one would hide its loss."""
        if not self.is_elected:
            return
        # The canary comes first, so that a mistake in another index cannot stop it.
        for name, definition in sorted(self.manifest["indices"].items(), key=lambda index: index[0] != CANARY):
            if self.machine.get(f"cluster/created/{name}") is None:
                # The first snapshot must have the index, so its shards need a node.
                if self.call("GET", "/_cluster/health")["number_of_data_nodes"] == 0:
                    raise NotReady("waits for a data node, to create the indices")
                self.call("PUT", f"/{name}", definition, tolerated="resource_already_exists")
                self.machine.put(f"cluster/created/{name}", "")
                self.index_created_at = time.time()

    def take_snapshots(self):
        if not self.is_elected or self.machine.get(f"cluster/created/{CANARY}") is None:
            return
        repositories = self.manifest["repositories"]
        if repositories != self.repositories:
            for name, repository in repositories.items():
                # The bucket of the other cluster may be in a dead Region.
                self.call("PUT", f"/_snapshot/{name}?verify=false", repository)
            self.repositories, self.started_snapshots = repositories, {}
        writable = [name for name, each in repositories.items() if not each["settings"].get("readonly")]
        if problems := [problem for name in writable if (problem := self.snapshot_if_due(f"/_snapshot/{name}"))]:
            raise NotReady("; ".join(problems))

    def snapshot_if_due(self, repository):
        """Returns a problem, or None. The newest snapshot sets the time of the next one, so a restart adds none."""
        # With verbose, Elasticsearch would read one object from S3 for each snapshot.
        listing = self.call("GET", f"{repository}/hourly-*?verbose=false&index_names=false")["snapshots"]
        now = time.time()
        # The clock may have gone back.
        self.index_created_at = min(self.index_created_at, now)
        stored = {each["snapshot"]: each["state"] for each in listing}
        # A snapshot leaves no trace if Elasticsearch cannot write to the repository.
        started = self.started_snapshots.setdefault(repository, {})
        states = {name: state for name, state in (started | stored).items() if name <= snapshot_name(now)}
        newest = max(states, default="")
        pause = SNAPSHOT_EVERY if states.get(newest) in ("SUCCESS", "IN_PROGRESS") else SNAPSHOT_RETRY
        if newest < snapshot_name(max(now - pause, self.index_created_at)):
            self.expire_snapshots(repository, stored)
            # A restored canary index would bring back an outdated fallback alias.
            content = {"indices": f"*,-{CANARY}", "include_global_state": False}
            self.call("PUT", f"{repository}/{snapshot_name(now)}", content)
            started[snapshot_name(now)] = "missing"
        ended = max((name for name in states if states[name] != "IN_PROGRESS"), default=None)
        if ended and states[ended] != "SUCCESS":
            return f"the newest snapshot is {states[ended]}. GET {repository}/{ended} or Elasticsearch's log says why"
        return None

    def expire_snapshots(self, repository, states):
        kept = sorted(name for name in states if states[name] == "SUCCESS")[-SNAPSHOTS_KEPT:]
        limit = snapshot_name(time.time() - SNAPSHOT_RETENTION)
        if expired := [name for name in sorted(states) if kept and name < min(limit, kept[0])]:
            self.call("DELETE", f"{repository}/{','.join(expired[:100])}?wait_for_completion=false")

    def call(self, method, path, body=None, tolerated=None):
        """Returns Elasticsearch's response, or an empty one if the error has the tolerated type."""
        credentials = base64.b64encode(f"node-setup:{local_secret('node-setup')}".encode()).decode()
        headers = {"Authorization": f"Basic {credentials}", "Content-Type": "application/json"}
        content = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"https://{self.address}:9200{path}", content, headers, method=method)
        tls = ssl.create_default_context(cafile=CONFIG / "ca.pem")
        try:
            return json.load(urllib.request.urlopen(request, timeout=60, context=tls))
        except urllib.error.HTTPError as refusal:
            answer = refusal.read().decode()
            if tolerated and tolerated in answer:
                return {}
            raise NotReady(f"Elasticsearch returned {refusal.code} for {method} {path}: {answer[:400]}") from None
        except OSError:
            raise silence_of("elasticsearch") from None

    def run_node_health(self):
        # A broken package must not reach all nodes at once. So only new nodes get a new one.
        if not self.machine.installed_package():
            self.machine.install_package(self.manifest["package"])
        write("/etc/evenkeel/ca.pem", self.manifest["ca"]["certificate"], "evenkeel")
        write("/etc/evenkeel/password", local_secret("node-health"), "evenkeel")
        options = (
            f"--health-listen 0.0.0.0:8080 --local-node https://{self.address}:9200"
            " --ca-certificate /etc/evenkeel/ca.pem --user node-health --credentials-file /etc/evenkeel/password"
            f" --cloudwatch {self.manifest['name']}/{self.machine.identity['instanceId']}"
        )
        environment = f'AWS_REGION={os.environ["AWS_REGION"]}\nEVENKEEL_NODE_HEALTH_OPTIONS="{options}"\n'
        write("/etc/default/evenkeel", environment, "evenkeel")
        enable("evenkeel-node-health")
        require_answer("evenkeel-node-health", "http://127.0.0.1:8080/health/ready")

    def run_reset_connections(self):
        reset = self.manifest["reset"]
        if not reset:
            if succeeds("systemctl", "is-enabled", RESET_UNIT):
                run("systemctl", "disable", "--now", RESET_UNIT)
            return
        options = (
            f"{' '.join(reset['services'])} --http {self.address}:9200"
            f" --this {reset['this_cluster']} --other {reset['other_cluster']} --ttl {reset['ttl']}s"
        )
        if write(RESET_ENVIRONMENT, f'EVENKEEL_RESET_CONNECTIONS_OPTIONS="{options}"\n'):
            run("systemctl", "restart", RESET_UNIT)
        enable(RESET_UNIT)
        if succeeds("systemctl", "is-failed", RESET_UNIT):
            raise silence_of(RESET_UNIT)


if __name__ == "__main__":
    node = Node(Machine())
    node.machine.keep(
        node.run_elasticsearch,
        node.join,
        node.run_node_health,
        node.run_reset_connections,
        node.create_indices,
        node.take_snapshots,
    )
