#!/usr/bin/env python3
"""Prints each record of Evenkeel's Avro topics as JSON, and waits for new ones: pip install kafka-python fastavro

kafka_python_subscriber.py BROKERS REGISTRY_URL TOPIC...
"""
import functools, io, json, sys, urllib.request
import fastavro
from kafka import KafkaConsumer

brokers, registry, *topics = sys.argv[1:]


@functools.cache
def schema(id):
    with urllib.request.urlopen(f"{registry}/schemas/ids/{id}", timeout=10) as response:
        return fastavro.parse_schema(json.loads(json.load(response)["schema"]))


def decode(value):
    """Confluent's wire format is a zero byte, four bytes with the id of the schema, and the Avro record."""
    return fastavro.schemaless_reader(io.BytesIO(value[5:]), schema(int.from_bytes(value[1:5], "big")))


for record in KafkaConsumer(*topics, bootstrap_servers=brokers.split(","), isolation_level="read_committed",
                            auto_offset_reset="earliest"):
    print(json.dumps(record.value and decode(record.value), default=str), flush=True)
