#!/usr/bin/env python3
"""Evenkeel's Avro topics with Confluent's own client: pip install 'confluent-kafka[avro,schemaregistry]'

confluent_client.py BROKERS REGISTRY_URL read TOPIC                     prints each record as JSON
confluent_client.py BROKERS REGISTRY_URL follow TOPIC                   the same, and waits for new records
confluent_client.py BROKERS REGISTRY_URL publish TOPIC < result.json    publishes a probe result
"""
import hmac, json, os, sys
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient, topic_record_subject_name_strategy
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

brokers, registry_url, command, topic = sys.argv[1:]
registry = SchemaRegistryClient({"url": registry_url})
context = SerializationContext(topic, MessageField.VALUE)


def read(follow=False):
    deserialize = AvroDeserializer(registry)
    # The role reader allows groups that begin with "reader-".
    consumer = Consumer({"bootstrap.servers": brokers, "group.id": "reader-example", "enable.auto.commit": False,
                         "enable.partition.eof": not follow})
    partitions = consumer.list_topics(topic, timeout=30).topics[topic].partitions
    if not partitions:
        sys.exit(f"There is no topic {topic}. Use its full name, such as evenkeel.alerts.v1.")
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in partitions])
    unread = len(partitions)
    while unread:
        message = consumer.poll(1)
        if message is None:
            continue
        if message.error():
            if message.error().code() != KafkaError._PARTITION_EOF:
                raise RuntimeError(message.error())
            unread -= 1
        else:
            print(json.dumps(deserialize(message.value(), context), default=str), flush=True)
    consumer.close()


def publish():
    schema = registry.get_latest_version(f"{topic}-io.evenkeel.events.avro.ProbeResult").schema
    serialize = AvroSerializer(registry, schema, conf={"auto.register.schemas": False,
                                                       "subject.name.strategy": topic_record_subject_name_strategy})
    result = json.load(sys.stdin)
    value, headers = serialize(result, context), {}
    if key := os.environ.get("SIGNING_KEY"):
        headers = {"evenkeel.vantage": result["source"]["vantage"],
                   "evenkeel.signature": hmac.new(key.encode(), value, "sha256").hexdigest()}
    # Evenkeel expects all results of a cluster in the partition that Kafka's Java producer chooses.
    producer = Producer({"bootstrap.servers": brokers, "partitioner": "murmur2_random"})
    producer.produce(topic, key=result["cluster"], value=value, headers=headers,
                     on_delivery=lambda error, _: error and sys.exit(str(error)))
    producer.flush()


{"read": read, "follow": lambda: read(follow=True), "publish": publish}[command]()
