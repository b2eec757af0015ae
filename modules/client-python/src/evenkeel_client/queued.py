"""Queued writes, which go through Kafka. Requires the extra ``kafka``."""

import _thread
import ctypes
import json
import logging
import multiprocessing.util
import os
import re
import threading
import time
import weakref
from collections import deque
from collections.abc import Iterable, Mapping
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Producer
from elastic_transport import JsonSerializer

from . import _metrics

_log = logging.getLogger("evenkeel_client")
_INDEX = re.compile("[a-z0-9.][a-z0-9._-]*")
_MAX_ID_BYTES = 512  # Elasticsearch's limit.
# Waiting inside of librdkafka would stop all greenlets of gevent, so this module sleeps between polls.
_POLL_INTERVAL = 0.002


class LostWritesError(Exception):
    """Queued writes have failed, and the application has not read their futures."""


class QueuedWrites:
    """Publishes writes to Kafka, from where Evenkeel's writer applies them to both clusters.

    Threads, greenlets and forked processes can share one instance. A process waits for its pending writes at exit.

    A future completes when Kafka has acknowledged the write, or fails with ``KafkaException`` at the deadline. If 32
    MiB of writes are pending, a call first waits for buffer space. Its future fails with ``BufferError`` if none
    becomes available within the deadline. A failed write is logged. It may still be applied, and is safe to retry.

    With asyncio, use ``await asyncio.wrap_future(await asyncio.to_thread(writes.index, ...))``.

    :param service: the service's name in Evenkeel's configuration, such as ``search``
    :param kafka: librdkafka's settings: ``bootstrap.servers``, and credentials if they are required
    :param deadline: the time limit of each write, in seconds
    """

    def __init__(
        self, service: str, kafka: Mapping[str, Any], *, deadline: float = 30, topic_prefix: str = "evenkeel."
    ) -> None:
        if "bootstrap.servers" not in kafka:
            raise ValueError(f"kafka must have bootstrap.servers, had {list(kafka)}")
        if deadline < 1:
            raise ValueError(f"deadline must be at least 1 s, was {deadline}")
        self._service = service
        self._topics = f"{topic_prefix}writes.{service}."
        self._deadline = deadline
        self._settings = {
            "queue.buffering.max.kbytes": 32 * 1024,
            "logger": logging.getLogger("evenkeel_client.kafka"),
            **kafka,
            "acks": "all",
            "enable.idempotence": True,
            "allow.auto.create.topics": False,
            "delivery.timeout.ms": int(deadline * 1000),
            # The partitioner of the Java producer. The writes to one document stay in order only if all producers
            # choose the same partition.
            "partitioner": "murmur2_random",
        }
        # The series start at 0, so that Prometheus notices their first increase.
        for outcome in ("ok", "error"):
            _metrics.QUEUED_WRITES.labels(service, outcome)
        # An invalid setting must fail at application startup, not at the first write.
        Producer(self._settings)
        # A producer does not survive a fork, so each process creates its own at its first write.
        self._publishers: dict[int, _Publisher] = {}
        self._is_closed = False
        weakref.finalize(self, _stop, self._publishers).atexit = False

    def index(self, index: str, id: str, document: Mapping[str, Any]) -> Future[None]:
        """Creates or replaces a whole document."""
        if not isinstance(document, Mapping):
            raise ValueError(f"document must be a JSON object, was a {type(document).__name__}")
        # Elasticsearch rejects NaN. Fail here, because otherwise only the writer would see the error.
        value = json.dumps(dict(document), default=_to_json, allow_nan=False, ensure_ascii=False, separators=(",", ":"))
        return self._publish(index, id, value.encode())

    def delete(self, index: str, id: str) -> Future[None]:
        """Deletes a document if it exists."""
        return self._publish(index, id, None)

    def _publish(self, index: str, id: str, value: bytes | None) -> Future[None]:
        if not _INDEX.fullmatch(index):
            raise ValueError(f"index must match {_INDEX.pattern}, was {index}")
        if not isinstance(id, str) or not 1 <= len(id.encode()) <= _MAX_ID_BYTES:
            raise ValueError(f"id must be a string of 1 to {_MAX_ID_BYTES} bytes, was {id!r:.40}")
        if self._is_closed:
            raise RuntimeError("QueuedWrites is closed")
        write = _Write(f"{index}/{id}")
        publisher = self._publisher()
        publisher.send(write, self._topics + index, id.encode(), value, self._deadline)
        if self._is_closed or multiprocessing.util.is_exiting():
            # The final flush may already have finished, so wait for this write here.
            publisher.wait([write])
        return write

    def _publisher(self) -> "_Publisher":
        # No lock is used, because a fork or late monkey patching by gevent could leave it locked forever.
        if (publisher := self._publishers.get(os.getpid())) is None:
            created = _Publisher(self._service, self._settings)
            if (publisher := self._publishers.setdefault(os.getpid(), created)) is created:
                publisher.start()
        return publisher

    def flush(self) -> None:
        """Waits until each pending write of this process is stored or has reached its deadline.

        Do not call it from the callback of a future.

        :raises LostWritesError: if writes have failed since the last flush, and their futures were not read
        """
        if publisher := self._publishers.get(os.getpid()):
            publisher.flush()

    def close(self) -> None:
        """Refuses further writes, and calls :meth:`flush`."""
        self._is_closed = True
        if publisher := self._publishers.pop(os.getpid(), None):
            publisher.close()

    def __enter__(self) -> "QueuedWrites":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _stop(publishers: Mapping[int, "_Publisher"]) -> None:
    for publisher in publishers.values():
        publisher.stop()


@dataclass
class _Failures:
    """The failures since the last flush. Only counted, so that a process that never flushes does not leak memory."""

    unread: int = 0
    last: Exception | None = None
    lock: threading.Lock = field(default_factory=threading.Lock)


class _Write(Future[None]):
    """A future that notes whether the application has read its error."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.set_running_or_notify_cancel()
        self.name = name
        self.start = time.monotonic()
        self.failures: _Failures | None = None

    def exception(self, timeout: float | None = None) -> BaseException | None:
        error = super().exception(timeout)
        if failures := self.failures:
            with failures.lock:
                if self.failures:
                    failures.unread -= 1
                self.failures = None
        return error

    def result(self, timeout: float | None = None) -> None:
        if error := self.exception(timeout):
            raise error


class _Publisher:
    """The producer and the pending writes of one process."""

    def __init__(self, service: str, settings: dict[str, Any]) -> None:
        self._stored = _metrics.QUEUED_WRITES.labels(service, "ok")
        self._failed = _metrics.QUEUED_WRITES.labels(service, "error")
        self._pid = os.getpid()
        self._producer = Producer(settings)
        self._pending: set[_Write] = set()
        self._reports: deque[tuple[_Write, KafkaError | None]] = deque()
        self._failures = _Failures()
        self._has_work = threading.Event()
        self._is_closed = False

    def __del__(self) -> None:
        if self._pid != os.getpid():
            # Freeing an inherited producer can hang, because it waits for threads that only the parent has.
            ctypes.pythonapi.Py_IncRef(ctypes.py_object(self._producer))

    def start(self) -> None:
        # Unlike atexit, this also runs in the children of multiprocessing, and only in the process that registered it.
        at_exit = multiprocessing.util.Finalize(None, self.wait, [self._pending], exitpriority=0)
        if not multiprocessing.util.is_exiting():
            # With gevent, a threading.Thread prints an error in each forked child.
            _thread.start_new_thread(self._run, (at_exit,))

    def send(self, write: _Write, topic: str, key: bytes, value: bytes | None, deadline: float) -> None:
        self._pending.add(write)
        try:
            while not self._offer(write, topic, key, value):
                if time.monotonic() - write.start >= deadline:
                    raise BufferError(f"the pending writes left no room within {deadline} s")
                self._poll()
        except (BufferError, KafkaException) as error:
            self._complete(write, error)
        except BaseException:
            # An interrupt or a gevent timeout. No delivery report will arrive, so a flush must not wait for one.
            self._pending.discard(write)
            raise
        self._has_work.set()

    def _offer(self, write: _Write, topic: str, key: bytes, value: bytes | None) -> bool:
        with suppress(BufferError):
            self._producer.produce(topic, value, key, on_delivery=lambda error, _: self._reports.append((write, error)))
            return True
        return False

    def _run(self, at_exit: multiprocessing.util.Finalize) -> None:
        # A greenlet, unlike a thread, also continues in a forked child.
        while (self._pending or not self._is_closed) and self._pid == os.getpid():
            self._poll()
            if not self._pending:
                # An idle producer must still be polled, to emit its log and to refresh its credentials.
                self._has_work.wait(1)
                self._has_work.clear()
        at_exit.cancel()

    def _poll(self) -> None:
        try:
            self._producer.poll(0)
        except KafkaException:
            # Polling must continue, because it also fails the pending futures.
            _log.exception("Kafka's producer has failed. Restart the application")
        # The application's callbacks run outside of poll(), so that they can write again.
        with suppress(IndexError):
            while True:
                write, error = self._reports.popleft()
                self._complete(write, KafkaException(error) if error else None)
        time.sleep(_POLL_INTERVAL)

    def _complete(self, write: _Write, error: Exception | None) -> None:
        (self._failed if error else self._stored).observe(time.monotonic() - write.start)
        if error:
            _log.error("the queued write of %s failed: %s", write.name, error)
            failures = write.failures = self._failures
            with failures.lock:
                failures.unread += 1
                failures.last = error
            write.set_exception(error)
        else:
            write.set_result(None)
        self._pending.discard(write)

    def wait(self, writes: Iterable[_Write]) -> None:
        for write in list(writes):
            while write in self._pending:
                self._poll()

    def flush(self) -> None:
        self.wait(self._pending)
        failures, self._failures = self._failures, _Failures()
        if failures.unread:
            raise LostWritesError(
                f"{failures.unread} queued writes failed. The log has their ids. The last error was {failures.last}"
            ) from failures.last

    def close(self) -> None:
        try:
            self.flush()
        finally:
            self.stop()

    def stop(self) -> None:
        """Makes the thread exit as soon as no write is pending."""
        self._is_closed = True


def _to_json(value: Any) -> Any:
    """Converts dates, UUIDs and decimals, and the arrays and numbers of NumPy and pandas."""
    if str(getattr(value, "dtype", None)) == "datetime64[ns]":
        # Otherwise tolist returns a number of nanoseconds, which a cluster reads as milliseconds.
        value = value.astype("datetime64[us]")
    return value.tolist() if hasattr(value, "tolist") else JsonSerializer().default(value)
