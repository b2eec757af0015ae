"""Runs the processes of one machine, and rolls out each change of their files or their package.

A change passes through the machines in a fixed order. Each one checks it, restarts its processes, and waits until they
are ready. Otherwise it goes back to the last manifest that has worked, and the later machines keep waiting.
"""

import json
import os
import tempfile
import time
from pathlib import Path

from machine import EVENKEEL, CommandFailed, Machine, NotReady, read, require_answer, run, succeeds, write

DIRECTORY = Path("/etc/evenkeel")
STATE = Path("rollout.json")
READY_WITHIN_SECONDS = 120
UNITS = ("evenkeel-run", "evenkeel-agent", "evenkeel-writer", "evenkeel-serve")


def revision(manifest):
    return manifest and manifest["revision"]


class Process:
    def __init__(self, machine):
        self.machine = machine
        # active: the manifest that was started. working: the last one with which the process was ready.
        self.state = json.loads(read(STATE) or '{"active": null, "working": null, "started": 0}')
        # The reason by revision. It is not tried again by itself, because each try can stop the process for minutes.
        self.refusals = {}
        self.remember()

    def remember(self, **changes):
        self.state |= changes
        write(STATE, json.dumps(self.state))
        self.machine.status |= {"working": revision(self.state["working"]), "restarting": self.is_on_trial()}

    def is_on_trial(self):
        return self.state["working"] is not None and revision(self.state["active"]) != revision(self.state["working"])

    def roll_out(self):
        wanted = self.machine.manifest
        if reason := self.refusals.get(revision(wanted)):
            if self.is_on_trial():
                self.start(self.state["working"])
            raise NotReady(
                f"refused the change, so the old files stay in force: {reason}."
                " Apply a correction, or try again with: systemctl restart evenkeel-machine"
            )
        self.refusals.clear()
        if revision(self.state["active"]) == revision(wanted):
            self.machine.status["tried"] = revision(wanted)
            return
        if self.state["working"] is None:
            self.machine.install_package(wanted["package"])
        elif not self.is_on_trial():
            self.await_turn(wanted)
        self.machine.status["tried"] = revision(wanted)
        self.check(wanted)
        self.start(wanted)

    def await_turn(self, wanted):
        position = wanted["rollout"].index(self.machine.role)
        for number, role in enumerate(wanted["rollout"]):
            status = {} if number == position else self.machine.newest_status(role)
            is_behind = number < position and status.get("working") not in (None, revision(wanted))
            if status.get("is_silent"):
                # A dead machine must not stop all changes, unless this change may be the cause.
                if is_behind and status.get("tried") == revision(wanted):
                    raise NotReady(f"waits for {role}, which has tried the change and is silent. Repair or replace it")
            elif is_behind or status.get("restarting"):
                raise NotReady(f"takes the change after {role}")

    def check(self, manifest):
        """Checks a copy, because the running process reads certificates and passwords again as soon as they change."""
        with tempfile.TemporaryDirectory(dir=Path.cwd()) as copy:
            evenkeel = EVENKEEL
            if self.machine.installed_package() != manifest["package"]:
                run("dpkg-deb", "--extract", self.machine.package(manifest["package"]), copy)
                evenkeel = f"{copy}{EVENKEEL}"
            for name, text in (manifest["files"] | self.secret_files(manifest)).items():
                write(f"{copy}/{name}", text.replace(str(DIRECTORY), copy))
            try:
                run(evenkeel, "config", "check", "--config", f"{copy}/evenkeel.yaml")
            except CommandFailed as error:
                errors = " ".join(error.output.replace(f"{copy}/", "").splitlines())
                raise self.refuse(manifest, errors or str(error)) from None

    def refuse(self, manifest, reason):
        if self.state["working"]:
            self.refusals[revision(manifest)] = reason
        return NotReady(reason)

    def secret_files(self, manifest):
        return {name: self.machine.secret(secret) for name, secret in manifest["secret_files"].items()}

    def start(self, manifest):
        self.remember(active=None)
        self.machine.report([f"starting {', '.join(manifest['ready_urls'])}"])
        self.machine.install_package(manifest["package"])
        try:
            self.write_files(manifest)
        except NotReady as error:
            # During a rollback, the role may no longer be allowed to read an old secret. Its file is still there.
            print(error)
        environment = f"AWS_REGION={os.environ['AWS_REGION']}\nEVENKEEL_VANTAGE={manifest['vantage']}\n"
        write("/etc/default/evenkeel", environment, "evenkeel")
        if unused := [unit for unit in UNITS if unit not in manifest["ready_urls"]]:
            run("systemctl", "disable", "--now", *unused)
        run("systemctl", "enable", *manifest["ready_urls"])
        run("systemctl", "restart", *manifest["ready_urls"])
        self.remember(active=manifest, started=time.time())

    def write_files(self, manifest):
        for name, text in manifest["files"].items():
            write(DIRECTORY / name, text, "evenkeel")
        for name, text in self.secret_files(manifest).items():
            write(DIRECTORY / name, text, "evenkeel")

    def watch(self):
        if not (active := self.state["active"]):
            return
        try:
            for unit, url in active["ready_urls"].items():
                require_answer(unit, url)
        except NotReady as reason:
            if self.is_on_trial() and time.time() > self.state["started"] + READY_WITHIN_SECONDS:
                raise self.refuse(active, str(reason)) from None
            raise
        if self.state["started"]:
            self.settle(active)

    def settle(self, active):
        # A restart does not publish a policy that was in force before. If this fails, the alert PolicyDiffers fires.
        if active["publishes_policy"] and self.state["working"]:
            succeeds("evenkeel", "config", "publish", "--by", "terraform")
        self.remember(working=active, started=0)
        for package in Path().glob("*.deb"):
            if package.stem != active["package"]:
                package.unlink()

    def keep_files(self):
        """Restores lost files and renews secrets, which the processes read again by themselves."""
        if self.state["active"]:
            self.write_files(self.state["active"])


if __name__ == "__main__":
    process = Process(Machine())
    process.machine.keep(process.roll_out, process.watch, process.keep_files)
