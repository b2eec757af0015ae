"""An application on opensearch-py that signs its requests, and follows a planned switch between two Regions.

Usage: signing_application.py PRIMARY_URL STANDBY_URL INDEX PID_OF_THE_PRIMARY_PROXY
"""

import asyncio
import os
import signal
import sys
import threading
from urllib.parse import urlsplit

import pytest
from evenkeel_client import Cluster, WriteBlockedError, opensearch, source_of
from opensearchpy import AuthorizationException, helpers

PRIMARY, STANDBY, INDEX, PROXY = sys.argv[1:]
dns = [urlsplit(PRIMARY).hostname]


def connect(module_connect=opensearch.connect, standby_region="us-west-2", **options):
    clusters = {"primary": Cluster(PRIMARY, aws_region="us-east-1"), "standby": Cluster(STANDBY, aws_region=standby_region)}
    options = {"service": INDEX, "probe_index": INDEX, "resolver": lambda _: dns, "deadline": 60} | options
    return module_connect("http://search.test:80", clusters=clusters, **options)


client = connect(http_compress=True)
helpers.bulk(client, ({"_index": INDEX, "_id": f"größe {n}/a", "price": n} for n in range(30)), refresh=True)
assert len(list(helpers.scan(client, index=f"{INDEX},{INDEX}*", size=7))) == 30
assert client.get(index=INDEX, id="größe 7/a")["_source"] == {"price": 7}
assert client.count(index=INDEX, q="+price:[1 TO 3] -price:2")["count"] == 2


async def use_characters_that_libraries_encode_differently():
    """Each has broken a signature in another client: opensearch-py#833 and #982, opensearch-net#104."""
    async with connect(opensearch.connect_async, http_compress=True) as other:
        for name in ("cool_bot!-f9@localhost", "urn:test:1", "a+b c", "100%2F", "a//b", "~*,;=&?#", "\U0001f600"):
            await other.index(index=INDEX, id=name, routing=name, body={"price": 99})
            assert client.delete(index=INDEX, id=name, routing=name)["_id"] == name
        assert await other.cat.indices(index=INDEX, format="json", h="index,health")
        await other.index(index=INDEX, id="large", body={"text": os.urandom(1_000_000).hex()})


asyncio.run(use_characters_that_libraries_encode_differently())

os.kill(int(PROXY), signal.SIGSTOP)
assert source_of(client.search(index=INDEX)) == ("standby", True, None)
os.kill(int(PROXY), signal.SIGCONT)

client.indices.put_settings(index=INDEX, body={"index.blocks.write": True})
with pytest.raises(WriteBlockedError):
    client.delete(index=INDEX, id="größe 7/a", request_timeout=5)
# A cluster with a full disk has a second block, and names both in its error.
client.indices.put_settings(index=INDEX, body={"index.blocks.read_only_allow_delete": True})
with pytest.raises(WriteBlockedError):
    helpers.bulk(client, [{"_index": INDEX, "price": 1}], raise_on_error=False, request_timeout=3)
client.indices.put_settings(index=INDEX, body={"index.blocks.read_only_allow_delete": None})
with pytest.raises(AuthorizationException):
    client.delete_by_query(index=INDEX, body={"query": {"match_all": {}}})
threading.Timer(2, lambda: dns.__setitem__(0, urlsplit(STANDBY).hostname)).start()
assert helpers.bulk(client, [{"_index": INDEX, "_id": "moved", "price": 1}], raise_on_error=False) == (1, [])


async def read_from_the_standby():
    async with connect(opensearch.connect_async) as other:
        assert source_of(await other.get(index=INDEX, id="moved")) == ("standby", False, None)


asyncio.run(read_from_the_standby())
with pytest.raises(AuthorizationException):
    connect(standby_region="us-east-1").search(index=INDEX)
