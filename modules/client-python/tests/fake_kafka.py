"""The mock broker of librdkafka, with the topic of the index products."""

from contextlib import closing

from confluent_kafka import Consumer, Producer, TopicPartition
from fake_service import LIMIT

TOPIC = "evenkeel.writes.shop.products"


class FakeKafka:
    def __init__(self):
        self._owner = Producer({"test.mock.num.brokers": 1, "log_level": 0})
        metadata = self._owner.list_topics(TOPIC, LIMIT)
        self._partitions = metadata.topics[TOPIC].partitions
        (broker,) = metadata.brokers.values()
        self.servers = f"{broker.host}:{broker.port}"

    def count(self):
        with closing(Consumer({"bootstrap.servers": self.servers, "group.id": "test"})) as consumer:
            return sum(consumer.get_watermark_offsets(TopicPartition(TOPIC, n), LIMIT)[1] for n in self._partitions)
