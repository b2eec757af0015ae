"""Writes with the official client and its defaults. Prints the index that has received each write, or the error."""

import socket
import sys
import time
from pathlib import Path

from elasticsearch import Elasticsearch

url, hosts = sys.argv[1:]
resolve = socket.getaddrinfo
# Stands in for the resolver of the host.
socket.getaddrinfo = lambda _name, *rest: resolve(Path(hosts).read_text().split()[0], *rest)

client = Elasticsearch(url)
while True:
    try:
        print("written to", client.index(index="orders", document={})["_index"], flush=True)
    except Exception as error:
        print("failed:", type(error).__name__, flush=True)
    time.sleep(0.2)
