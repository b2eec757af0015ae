"""The order and the way back of a change, for cases that take too long in boot.sh. Commands are only recorded."""

import contextlib
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path += [str(Path(__file__).absolute().parents[1] / "modules" / name) for name in ("machines", "evenkeel")]

import process  # noqa: E402
from machine import NotReady, run  # noqa: E402


class RolloutTest(unittest.TestCase):
    def setUp(self):
        self.files, self.started, self.now = {}, [], 1
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.enterContext(mock.patch.dict("os.environ", AWS_REGION="us-west-2"))
        self.enterContext(mock.patch("process.time", time=lambda: self.now))
        fakes = {"run": self.command, "require_answer": self.answer, "read": self.files.get, "write": self.write}
        self.enterContext(mock.patch.multiple(process, **fakes))
        self.others, self.units, self.enabled, self.broken = {}, ["evenkeel-run"], set(), None
        self.machine = mock.Mock(role="m", status={}, newest_status=lambda role: self.others.get(role, {}))
        self.process = process.Process(self.machine)
        self.apply("first")

    def write(self, path, text, _group=None):
        self.files[path] = text

    def command(self, *words):
        if words[:2] == ("systemctl", "enable"):
            self.enabled |= set(words[2:])
        if words[:2] == ("systemctl", "disable"):
            self.enabled -= set(words[2:])
        if words[:2] == ("systemctl", "restart"):
            self.started.append(self.files[process.DIRECTORY / "evenkeel.yaml"])

    def answer(self, unit, _url):
        if self.started[-1] == "bad" or unit == self.broken:
            raise NotReady("no Kafka")

    def apply(self, text, minutes=1):
        self.machine.manifest = dict.fromkeys(("package", "vantage", "publishes_policy"), "")
        self.machine.manifest |= {
            "revision": text,
            "files": {"evenkeel.yaml": text},
            "secret_files": {},
            "ready_urls": dict.fromkeys(self.units, ""),
            "rollout": ["a", "m", "z"],
        }
        for _ in range(minutes):
            for step in (self.process.roll_out, self.process.watch):
                with contextlib.suppress(NotReady):
                    step()
            self.now += 60

    def test_a_bad_change_stops_the_process_only_once(self):
        self.apply("bad", minutes=600)
        self.assertEqual(self.started, ["first", "bad", "first"])

    def test_a_refused_change_reports_every_error_and_no_note(self):
        script = 'echo a note; echo "$0: wrong" >&2; echo "its data is not checked" >&2; exit 2'
        self.machine.installed_package.return_value = self.machine.manifest["package"]
        self.enterContext(mock.patch("process.run", lambda *words: run("sh", "-c", script, words[-1])))
        with self.assertRaises(NotReady) as refusal:
            self.process.check(self.machine.manifest)
        self.assertEqual(str(refusal.exception), "evenkeel.yaml: wrong its data is not checked")

    def test_a_shared_machine_goes_back_if_any_process_is_not_ready(self):
        self.units, self.broken = ["evenkeel-run", "evenkeel-writer"], "evenkeel-writer"
        self.apply("second", minutes=10)
        self.assertEqual(self.started, ["first", "second", "first"])
        self.assertEqual(self.enabled, {"evenkeel-run"})

    def test_the_way_back_survives_a_power_cut(self):
        self.apply("bad")
        self.process = process.Process(self.machine)
        self.apply("bad", minutes=10)
        self.assertEqual(self.started, ["first", "bad", "first"])

    def test_a_correction_does_not_wait_for_the_timeout(self):
        self.apply("bad")
        self.apply("second")
        self.assertEqual(self.started, ["first", "bad", "second"])

    def test_it_waits_for_earlier_machines_and_for_any_restart(self):
        for other in (("a", {"working": "first"}), ("z", {"working": "first", "restarting": True})):
            self.others = dict([other])
            self.apply("second", minutes=10)
        self.assertEqual(self.started, ["first"])

    def test_a_silent_machine_blocks_only_the_change_that_it_has_tried(self):
        self.others = {"a": {"working": "first", "tried": "bad", "restarting": True, "is_silent": True}}
        self.apply("bad", minutes=10)
        self.apply("second")
        self.assertEqual(self.started, ["first", "second"])

    def test_a_machine_that_has_never_worked_blocks_no_other(self):
        self.others = {"a": {"working": None}, "z": {"working": "first"}}
        self.apply("second")
        self.assertEqual(self.started, ["first", "second"])
