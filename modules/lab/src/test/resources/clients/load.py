"""Searches and writes until SIGTERM, and then prints what each client saw, as one line of JSON.

With PROXY_URL, the searches under test go through HAProxy. Otherwise they use Evenkeel's client.
"""

import json
import os
import signal
import socket
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from urllib.parse import urlsplit

import dns.message
import dns.query
from elasticsearch import Elasticsearch

from evenkeel_client import StaleAnswers, age_of, connect
from evenkeel_client.queued import QueuedWrites

URL = os.environ["SEARCH_URL"]
NAME = urlsplit(URL).hostname
WARM_UP_ROUNDS = 300
stop = threading.Event()


def resolve():
    server, port = os.environ["SEARCH_DNS"].split(":")
    response = dns.query.udp(dns.message.make_query(NAME, "A"), server, port=int(port), timeout=1)
    return str(response.answer[-1][0])


def use_the_name_server_of_the_lab():
    system = socket.getaddrinfo
    socket.getaddrinfo = lambda host, *rest, **options: system(resolve() if host == NAME else host, *rest, **options)


class Load(threading.Thread):
    """Makes calls at a fixed rate, however long each one takes. A call returns whether its answer is fresh."""

    def __init__(self, per_second, call):
        super().__init__()
        self.per_second, self.call = per_second, call
        self.fresh, self.stale, self.failed = [], [], []
        self.started_at = self.ended_at = time.monotonic()
        self.start()

    def run(self):
        with ThreadPoolExecutor(300) as callers:
            due = self.started_at
            while not stop.wait(max(0, due - time.monotonic())):
                callers.submit(self.count)
                due += 1 / self.per_second
            self.ended_at = time.monotonic()
            # On a busy machine, calls wait for a thread. They were never made, and are not counted.
            callers.shutdown(cancel_futures=True)

    def count(self):
        try:
            ended = self.fresh if self.call() else self.stale
        except Exception:
            ended = self.failed
        ended.append(time.monotonic())

    def report(self):
        self.join()
        times = sorted([self.started_at, *self.fresh, self.ended_at])
        gap = max(later - earlier for earlier, later in pairwise(times))
        return {"ok": len(self.fresh), "stale": len(self.stale), "failed": len(self.failed), "gap": round(gap, 1)}


def search(client):
    return age_of(client.search(index="products", size=1)) is None


def write(queue):
    queue.index("products", str(uuid.uuid4()), {"name": os.environ["MARK"]}).result()
    return True


def main():
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    use_the_name_server_of_the_lab()
    if "PROXY_URL" in os.environ:
        tested = Elasticsearch(os.environ["PROXY_URL"], max_retries=0)
    else:
        tested = connect(URL, stale_answers=StaleAnswers(max_bytes=1 << 20, max_age=3600), stale_dns_window=5)
    plain = Elasticsearch(URL)
    for _ in range(WARM_UP_ROUNDS):
        search(tested)
        search(plain)
    primary = resolve()
    with QueuedWrites("search", {"bootstrap.servers": os.environ["KAFKA_SERVERS"]}) as queue:
        loads = {
            "searches": Load(100, lambda: search(tested)),
            "plain": Load(10, lambda: search(plain)),
            "writes": Load(50, lambda: write(queue)),
        }
        lookups = Load(10, lambda: resolve() != primary)
        print("the load runs", flush=True)
        stop.wait()
        report = {name: load.report() for name, load in loads.items()}
    moved_at = min(lookups.fresh)
    report["delay"] = round(min(at for at in loads["searches"].fresh if at >= moved_at) - moved_at, 2)
    report["cluster"] = tested.info()["cluster_name"]
    print(json.dumps(report), flush=True)


main()
