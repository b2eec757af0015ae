"""Searches and writes until SIGTERM, and then prints what each client saw, as one line of JSON.

It reads the variables of "evenkeel lab env". PROXY_URL is HAProxy, and MARK names the documents of this run.
"""

import asyncio
import json
import os
import signal
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise

from elasticsearch import Elasticsearch

from evenkeel_client import connect, connect_async, source_of
from evenkeel_client.queued import QueuedWrites

MARK = os.environ["MARK"]
WARM_UP_ROUNDS = 100
# The whole lab may share two cores with this load. FallbackClientIT has the high rates.
PER_SECOND = 5
stop = threading.Event()


class Load(threading.Thread):
    """Makes calls at a fixed rate, however long each one takes. A call returns whether it has fallen back."""

    def __init__(self, per_second, call):
        super().__init__()
        self.per_second, self.call = per_second, call
        self.active, self.fallback, self.errors = [], [], []
        self.started_at = self.ended_at = time.monotonic()
        self.start()

    def run(self):
        with ThreadPoolExecutor(300) as callers:
            due = self.started_at
            while not stop.wait(max(0, due - time.monotonic())):
                callers.submit(self.count)
                due += 1 / self.per_second
            self.ended_at = time.monotonic()

    def count(self):
        try:
            answers = self.fallback if self.call() else self.active
        except Exception as error:
            self.errors.append(repr(error))
        else:
            answers.append(time.monotonic())

    def report(self):
        self.join()
        times = sorted([self.started_at, *self.active, *self.fallback, self.ended_at])
        return {
            "active": len(self.active),
            "fallback": len(self.fallback),
            "failed": len(self.errors),
            "pause": round(max(later - earlier for earlier, later in pairwise(times)), 1),
            "errors": self.errors[:1],
        }


class Application:
    def __init__(self, client, wait=lambda response: response):
        self.client, self.wait = client, wait

    def search(self):
        return self.is_fallback(self.wait(self.client.search(index="products", size=1)))

    def is_fallback(self, response):
        return source_of(response).is_fallback

    def write(self):
        self.wait(self.client.index(index=MARK, document={}))

    def cluster(self):
        return self.wait(self.client.info())["cluster_name"]


class BehindProxy(Application):
    def is_fallback(self, response):
        return "X-Evenkeel-Fallback" in response.meta.headers


def applications():
    url = os.environ["SEARCH_URL"]
    clusters = {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]}
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return {
        "blocking": Application(connect(url, service="shop", clusters=clusters)),
        "async": Application(
            connect_async(url, service="shop", clusters=clusters),
            lambda call: asyncio.run_coroutine_threadsafe(call, loop).result(),
        ),
        "haproxy": BehindProxy(Elasticsearch(os.environ["PROXY_URL"], max_retries=0, request_timeout=15, connections_per_node=300)),
    }


def queue_write(queue):
    queue.index("products", str(uuid.uuid4()), {"name": MARK}).result()


def main():
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    apps = applications()
    for _ in range(WARM_UP_ROUNDS):
        for app in apps.values():
            app.search()
    with QueuedWrites("shop", {"bootstrap.servers": os.environ["KAFKA_SERVERS"]}) as queue:
        loads = {name: {"searches": Load(PER_SECOND, app.search), "writes": Load(1, app.write)} for name, app in apps.items()}
        queued = Load(PER_SECOND, lambda: queue_write(queue))
        print("the load runs", flush=True)
        stop.wait()
        report = {name: {kind: load.report() for kind, load in both.items()} for name, both in loads.items()}
        report["queued"] = queued.report()
    for name, app in apps.items():
        report[name]["cluster"] = app.cluster()
    print("report:", json.dumps(report), flush=True)


main()
