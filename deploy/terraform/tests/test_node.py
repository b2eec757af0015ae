"""Snapshots and certificates of a node. Files and openssl are real. The clock, AWS and Elasticsearch are fakes."""

import contextlib
import os
import sys
import tempfile
import time
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

sys.path += [str(Path(__file__).absolute().parents[1] / "modules" / of) for of in ("machines", "elasticsearch-nodes")]

import node  # noqa: E402
from machine import NotReady, read, run  # noqa: E402

HOUR = 3_600
WEEK = 168 * HOUR


class FakeMachine:
    def __init__(self, **manifest):
        self.manifest = manifest
        self.identity = {"privateIp": "10.0.0.1", "instanceId": "i-1"}
        self.has_secrets = True
        bucket = {f"cluster/created/{node.CANARY}": ""}
        self.get, self.put = bucket.get, bucket.__setitem__

    def secret(self, name):
        if not self.has_secrets:
            raise NotReady("throttled")
        return read(name)


class ResetTest(unittest.TestCase):
    def setUp(self):
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory()), "options")
        self.systemctl = self.enterContext(mock.patch("node.run"))
        self.enable = self.enterContext(mock.patch("node.enable"))
        self.enterContext(mock.patch("node.RESET_ENVIRONMENT", self.file))
        self.enterContext(mock.patch("node.succeeds", lambda _systemctl, question, _unit: question == "is-enabled"))
        self.enterContext(mock.patch("os.fchown"))

    def test_it_restarts_only_for_new_options_because_a_restart_forgets_a_move(self):
        reset = {"services": ["a.test", "b.test"], "this_cluster": "one.test", "other_cluster": "two.test", "ttl": 60}
        for _ in range(2):
            node.Node(FakeMachine(reset=reset)).run_reset_connections()
        options = '"a.test b.test --http 10.0.0.1:9200 --this one.test --other two.test --ttl 60s"'
        self.assertIn(options, read(self.file))
        self.systemctl.assert_called_once_with("systemctl", "restart", node.RESET_UNIT)

    def test_null_turns_it_off(self):
        node.Node(FakeMachine(reset=None)).run_reset_connections()
        self.systemctl.assert_called_once_with("systemctl", "disable", "--now", node.RESET_UNIT)
        self.enable.assert_not_called()


class SnapshotTest(unittest.TestCase):
    def setUp(self):
        self.now = 1_800_000_000
        clock = SimpleNamespace(
            time=lambda: self.now, strftime=time.strftime, gmtime=lambda at=None: time.gmtime(at or self.now)
        )
        self.enterContext(mock.patch("node.time", clock))
        self.snapshots, self.outcome, self.started = {}, "SUCCESS", 0
        repositories = {"own": {"settings": {}}, "other": {"settings": {"readonly": True}}}
        self.machine = FakeMachine(repositories=repositories, indices={})
        self.restart()

    def restart(self):
        self.node = node.Node(self.machine)
        self.node.is_elected, self.node.call = True, self.elasticsearch

    def elasticsearch(self, method, path, _body=None, tolerated=None):
        match method, *path.split("?")[0].split("/")[1:]:
            case "GET", "_snapshot", "own", pattern:
                names = [name for name in self.snapshots if name.startswith(pattern.rstrip("*"))]
                return {"snapshots": [{"snapshot": name, "state": self.snapshots[name]} for name in names]}
            case "PUT", "_snapshot", "own", name:
                self.snapshots[name] = self.outcome
                self.started += 1
            case "DELETE", "_snapshot", "own", names:
                for name in names.split(","):
                    del self.snapshots[name]
            case "GET", "_cluster", "health":
                return {"number_of_data_nodes": 1}
            case ("PUT", "_snapshot", _) | ("PUT", "products"):
                pass
            case _:
                self.fail(f"unexpected request: {method} {path}")

    def store(self, ages, state="SUCCESS"):
        names = {time.strftime("hourly-%Y%m%d-%H%M%S", time.gmtime(self.now - age)) for age in ages}
        self.snapshots |= dict.fromkeys(names, state)
        return names

    def run_for(self, minutes):
        """Returns the problem of the last round."""
        for _ in range(minutes):
            problem = ""
            try:
                self.node.create_indices()
                self.node.take_snapshots()
            except NotReady as reason:
                problem = str(reason)
            self.now += 60
        return problem

    def test_it_takes_one_each_hour_however_often_it_restarts(self):
        for _ in range(36):
            self.restart()
            self.assertEqual(self.run_for(5), "")
        self.assertEqual(self.started, 3)

    def test_only_the_elected_master_takes_them(self):
        self.node.is_elected = False
        self.run_for(1)
        self.assertEqual(self.started, 0)

    def test_they_expire_after_a_week_however_many_there_are(self):
        young = self.store(range(2 * HOUR, WEEK, 600))
        old = self.store([WEEK + 1]) | self.store([WEEK + 2], "PARTIAL")
        self.run_for(1)
        self.assertEqual((young | old) - self.snapshots.keys(), old)

    def test_the_last_good_ones_never_expire(self):
        good = self.store(range(3 * WEEK, 4 * WEEK, HOUR))
        self.store(range(HOUR, 3 * WEEK, HOUR), "PARTIAL")
        self.outcome = "PARTIAL"
        self.run_for(60)
        self.assertEqual(good - self.snapshots.keys(), set())

    def test_those_of_an_operator_never_expire(self):
        self.store(range(2 * HOUR, 2 * WEEK, HOUR))
        self.snapshots["before-upgrade"] = "SUCCESS"
        self.run_for(1)
        self.assertIn("before-upgrade", self.snapshots)

    def test_a_failure_is_retried_and_reported_until_one_succeeds(self):
        self.store([0], "PARTIAL")
        self.outcome = "IN_PROGRESS"
        for minutes, started in ((5, 0), (2, 1), (20, 1)):
            self.assertIn("newest snapshot is PARTIAL", self.run_for(minutes))
            self.assertEqual(self.started, started)
        self.snapshots[max(self.snapshots)] = "SUCCESS"
        self.assertEqual(self.run_for(1), "")

    def test_one_that_never_reaches_the_repository_is_a_failure(self):
        self.run_for(1)
        self.snapshots.clear()
        self.assertIn("newest snapshot is missing", self.run_for(4))
        self.assertEqual((self.run_for(5), self.started), ("", 2))

    def test_one_from_a_wrong_clock_does_not_stop_the_others(self):
        self.store([-WEEK])
        self.run_for(90)
        self.assertEqual(self.started, 2)

    def test_a_clock_that_jumps_ahead_leaves_a_week_of_them(self):
        week = self.store(range(0, WEEK, HOUR))
        self.now += 52 * WEEK
        self.run_for(30)
        self.assertEqual((week - self.snapshots.keys(), self.started), (set(), 1))

    def test_a_clock_that_goes_back_behind_a_new_index_still_takes_one_each_hour(self):
        self.machine.manifest["indices"]["products"] = {}
        self.run_for(1)
        self.now -= WEEK
        self.run_for(90)
        self.assertEqual(self.started, 3)

    def test_a_new_index_gets_one_at_once(self):
        self.run_for(1)
        self.machine.manifest["indices"]["products"] = {}
        self.run_for(3)
        self.assertEqual(self.started, 2)


class CertificateTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.enterContext(mock.patch("node.CONFIG", Path.cwd()))
        self.enterContext(mock.patch("grp.getgrnam", lambda _: SimpleNamespace(gr_gid=os.getgid())))
        self.openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -out ca -subj /CN=ca")
        self.machine = FakeMachine(dns_names=[], remote_ca="", ca={"certificate": read("ca"), "key": "ca.key"})
        self.issue = node.Node(self.machine).issue_certificate
        self.issue()

    def openssl(self, words):
        return run("openssl", *words.split())

    def assert_valid(self, options=""):
        self.assertEqual(self.openssl("x509 -in node.pem -noout -pubkey"), self.openssl("pkey -in node.key -pubout"))
        self.openssl(f"verify -CAfile ca -verify_ip 10.0.0.1 {options} node.pem")

    def test_a_valid_one_needs_no_secret(self):
        self.machine.has_secrets = False
        self.issue()
        self.assert_valid()

    def test_a_lost_key_is_replaced_only_together_with_the_certificate(self):
        os.remove("node.key")
        self.machine.has_secrets = False
        self.assertRaises(NotReady, self.issue)
        self.assertFalse(Path("node.key").exists())
        self.machine.has_secrets = True
        self.issue()
        self.assert_valid()

    def test_one_for_another_key_is_replaced(self):
        self.openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out node.key")
        self.issue()
        self.assert_valid()

    def test_an_empty_file_is_replaced(self):
        for name in ("node.pem", "node.key"):
            Path(name).write_text("")
            self.issue()
            self.assert_valid()

    def test_a_new_name_is_certified(self):
        self.machine.manifest["dns_names"] = ["search.example.test"]
        self.issue()
        self.assert_valid("-verify_hostname search.example.test")

    def test_it_is_renewed_before_its_end(self):
        self.openssl("req -new -key node.key -CA ca -CAkey ca.key -days 89 -subj /CN=i-1 -out node.pem")
        self.issue()
        self.openssl(f"x509 -in node.pem -checkend {52 * WEEK}")
