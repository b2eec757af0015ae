"""Writes through Kafka. Needs the extra ``kafka``."""

import json
import logging
import os
import re
import threading
import time
from collections.abc import Mapping
from concurrent.futures import Future
from typing import Any

from confluent_kafka import KafkaException, Producer
from elasticsearch.serializer import JsonSerializer

from . import _metrics

_INDEX = re.compile("[a-z0-9.][a-z0-9._-]*")
_MAX_ID_BYTES = 512  # Elasticsearch's limit.


class QueuedWrites:
    """Publishes writes to Kafka, from where Evenkeel's writer applies them to both clusters. Thread-safe.

    Calls never block. A future completes when Kafka has the write. It fails with ``KafkaException`` at the deadline,
    or at once with ``BufferError`` if 32 MiB of writes are pending. A failed write may still be applied, and is safe
    to repeat. With asyncio, use ``await asyncio.wrap_future(writes.index(...))``.

    :param service: the service's name in Evenkeel's configuration, such as ``search``
    :param kafka: librdkafka's settings: ``bootstrap.servers``, and the login if there is one
    :param deadline: in seconds
    """

    def __init__(
        self, service: str, kafka: Mapping[str, Any], *, deadline: float = 30, topic_prefix: str = "evenkeel."
    ) -> None:
        if "bootstrap.servers" not in kafka:
            raise ValueError(f"kafka must have bootstrap.servers, had {list(kafka)}")
        if deadline < 1:
            raise ValueError(f"deadline must be at least 1 s, was {deadline}")
        self._topics = f"{topic_prefix}writes.{service}."
        self._stored = _metrics.QUEUED_WRITES.labels(service, "ok")
        self._failed = _metrics.QUEUED_WRITES.labels(service, "error")
        self._producer = Producer(
            {
                "queue.buffering.max.kbytes": 32 * 1024,
                "logger": logging.getLogger("evenkeel_client.kafka"),
                **kafka,
                "acks": "all",
                "enable.idempotence": True,
                "allow.auto.create.topics": False,
                "delivery.timeout.ms": int(deadline * 1000),
                # Java's rule. The writes to one document stay in order only if all producers choose the same partition.
                "partitioner": "murmur2_random",
            }
        )
        self._pid = os.getpid()
        self._lock = threading.Lock()
        self._is_closed = False
        self._poller = threading.Thread(target=self._poll, name="evenkeel-client-writes", daemon=True)
        self._poller.start()

    def index(self, index: str, id: str, document: Mapping[str, Any]) -> Future[None]:
        """Creates or replaces a whole document."""
        if not isinstance(document, Mapping):
            raise ValueError(f"document must be a JSON object, was a {type(document).__name__}")
        # Elasticsearch refuses NaN, and only the writer would learn of that.
        value = json.dumps(
            dict(document), default=JsonSerializer().default, allow_nan=False, ensure_ascii=False, separators=(",", ":")
        )
        return self._publish(index, id, value.encode())

    def delete(self, index: str, id: str) -> Future[None]:
        """Deletes a document if it exists."""
        return self._publish(index, id, None)

    def _publish(self, index: str, id: str, value: bytes | None) -> Future[None]:
        if not _INDEX.fullmatch(index):
            raise ValueError(f"index must match {_INDEX.pattern}, was {index}")
        if not isinstance(id, str) or not 1 <= len(id.encode()) <= _MAX_ID_BYTES:
            raise ValueError(f"id must be a string of 1 to {_MAX_ID_BYTES} bytes, was {id!r:.40}")
        if self._pid != os.getpid():
            raise RuntimeError("Kafka's client does not survive a fork. Create QueuedWrites in each worker process")
        start = time.monotonic()
        result: Future[None] = Future()
        result.set_running_or_notify_cancel()

        def complete(error: Exception | None) -> None:
            (self._failed if error else self._stored).observe(time.monotonic() - start)
            if error:
                result.set_exception(error)
            else:
                result.set_result(None)

        with self._lock:
            if self._is_closed:
                raise RuntimeError("QueuedWrites is closed")
            try:
                self._producer.produce(
                    self._topics + index,
                    value,
                    id.encode(),
                    on_delivery=lambda error, _: complete(KafkaException(error) if error else None),
                )
            except (BufferError, KafkaException) as error:
                complete(error)
        return result

    def _poll(self) -> None:
        while not self._is_closed or len(self._producer) > 0:
            try:
                self._producer.poll(0.1)
            except KafkaException:
                # Polling must continue, because it also fails the pending futures.
                logging.getLogger("evenkeel_client").exception("Kafka's producer has failed. Restart the application")

    def close(self) -> None:
        """Waits until each pending write is stored or has reached its deadline."""
        with self._lock:
            self._is_closed = True
        self._poller.join()

    def __enter__(self) -> "QueuedWrites":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
