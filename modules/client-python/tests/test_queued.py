"""Without a broker. ApplicationsClientIT in modules/lab has the tests with one."""

import pytest
from confluent_kafka import KafkaException
from prometheus_client import REGISTRY

from evenkeel_client.queued import QueuedWrites

NO_KAFKA = {"bootstrap.servers": "127.0.0.1:1"}


def test_writes_fail_at_the_deadline_or_when_they_do_not_fit():
    with QueuedWrites("down", NO_KAFKA | {"queue.buffering.max.kbytes": 1}, deadline=1) as writes:
        small = writes.delete("products", "1")
        large = writes.index("products", "2", {"name": "x" * 2000})

    assert isinstance(small.exception(0), KafkaException)
    assert isinstance(large.exception(0), BufferError)
    labels = {"service": "down", "outcome": "error"}
    assert REGISTRY.get_sample_value("evenkeel_client_queued_writes_seconds_count", labels) == 2


@pytest.mark.parametrize(
    "index, id, document",
    [("logs-*", "1", {}), ("a", "", {}), ("a", "ü" * 257, {}), ("a", "1", None), ("a", "1", {"price": float("nan")})],
)
def test_refuses_what_the_writer_could_not_apply(index, id, document):
    with QueuedWrites("search", NO_KAFKA) as writes, pytest.raises(ValueError):
        writes.index(index, id, document)
