"""With the mock broker of librdkafka. ApplicationsClientIT in modules/client has the tests with a real one."""

import gc
import json
import subprocess
import sys
import textwrap
import weakref
from concurrent.futures import wait
from datetime import datetime

import pytest
from confluent_kafka import KafkaException
from fake_kafka import FakeKafka
from fake_service import LIMIT, wait_until
from prometheus_client import REGISTRY

from evenkeel_client.queued import LostWritesError, QueuedWrites, _to_json

NO_KAFKA = {"bootstrap.servers": "127.0.0.1:1"}
GEVENT = "from gevent import monkey; monkey.patch_all()"


@pytest.fixture
def kafka():
    return FakeKafka()


def run(servers, code, *, first="", deadline=LIMIT):
    """Runs a program that has `writes` and `write()`, and returns what it has logged."""
    start = f"""
        {first}
        import multiprocessing, os, sys
        from evenkeel_client.queued import QueuedWrites
        writes = QueuedWrites("shop", {{"bootstrap.servers": "{servers}", "linger.ms": 100}}, deadline={deadline})
        def write():
            return [writes.index("products", str(n), {{}}) for n in range(100)]
    """
    program = textwrap.dedent(start) + textwrap.dedent(code)
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=LIMIT)
    assert result.returncode == 0 and "Traceback" not in result.stderr, result.stderr
    return result.stderr


def test_an_instance_that_is_garbage_stores_its_writes_and_leaves_no_producer(kafka):
    writes = QueuedWrites("shop", {"bootstrap.servers": kafka.servers})
    write = writes.delete("products", "1")
    publisher = weakref.ref(writes._publisher())

    del writes

    write.result(LIMIT)
    wait_until(lambda: gc.collect() >= 0 and publisher() is None)


def test_a_failed_write_is_logged_and_counted_and_raised_once_unless_its_future_was_read(caplog):
    with QueuedWrites("down", NO_KAFKA | {"queue.buffering.max.kbytes": 1}, deadline=1) as writes:
        small = writes.delete("products", "1")
        ignored = writes.delete("products", "2")
        large = writes.index("products", "3", {"name": "x" * 2000})
        wait([small, ignored])

        assert isinstance(small.exception(0), KafkaException)
        with pytest.raises(BufferError):
            large.result(0)
        with pytest.raises(LostWritesError, match="^1 queued"):
            writes.flush()
        assert ignored.exception(0)

    labels = {"service": "down", "outcome": "error"}
    assert REGISTRY.get_sample_value("evenkeel_client_queued_writes_seconds_count", labels) == 3
    assert all(f"queued write of products/{id} failed" in caplog.text for id in "123")


def test_close_raises_for_an_ignored_failure_and_refuses_later_writes():
    with pytest.raises(LostWritesError, match="too large"), QueuedWrites("shop", NO_KAFKA) as writes:
        writes.index("products", "1", {"name": "x" * 2_000_000})

    with pytest.raises(RuntimeError, match="closed"):
        writes.delete("products", "1")


def test_waits_for_room(kafka):
    with QueuedWrites("shop", {"bootstrap.servers": kafka.servers, "queue.buffering.max.kbytes": 200}) as writes:
        for n in range(200):
            writes.index("products", str(n), {"name": "x" * 20_000})

    assert kafka.count() == 200


@pytest.mark.parametrize("first", ["", GEVENT], ids=["threads", "gevent"])
def test_each_process_stores_its_pending_writes_before_it_exits(kafka, first):
    code = """
        write()[-1].result()
        write()
        if os.fork() == 0:
            write()
            sys.exit()
        assert os.wait()[1] == 0
        child = multiprocessing.get_context("fork").Process(target=write)
        child.start()
        child.join()
        write()
    """
    run(kafka.servers, code, first=first)

    assert kafka.count() == 500


def test_stores_a_write_from_the_last_exit_handler(kafka):
    run(kafka.servers, "", first="import atexit; atexit.register(lambda: writes.delete('products', '1'))")

    assert kafka.count() == 1


def test_a_write_that_fails_during_the_exit_is_logged():
    assert "queued write of products/99 failed" in run(NO_KAFKA["bootstrap.servers"], "write()", deadline=1)


def test_refuses_a_wrong_setting_at_once():
    with pytest.raises(KafkaException, match="no.such"):
        QueuedWrites("shop", NO_KAFKA | {"no.such": 1})


@pytest.mark.parametrize(
    "index, id, document",
    [("logs-*", "1", {}), ("a", "", {}), ("a", "ü" * 257, {}), ("a", "1", None), ("a", "1", {"price": float("nan")})],
)
def test_refuses_what_the_writer_could_not_apply(index, id, document):
    with QueuedWrites("shop", NO_KAFKA) as writes, pytest.raises(ValueError):
        writes.index(index, id, document)


class NumpyTime:
    """Like ``numpy.datetime64``, whose ``tolist`` returns a number if the unit is too fine for ``datetime``."""

    def __init__(self, dtype):
        self.dtype = dtype

    def astype(self, dtype):
        return NumpyTime(dtype)

    def tolist(self):
        return 1577934245000000000 if self.dtype == "datetime64[ns]" else datetime(2020, 1, 2, 3, 4, 5)


def test_a_time_of_numpy_in_nanoseconds_does_not_become_a_number():
    assert json.dumps(NumpyTime("datetime64[ns]"), default=_to_json) == '"2020-01-02T03:04:05"'
