"""For LatencyClientIT. Prints the median time of a search with the official client and with ours, in nanoseconds."""

import asyncio
import inspect
import os
import statistics
import time

from elasticsearch import AsyncElasticsearch, Elasticsearch

from evenkeel_client import connect, connect_async

url, primary = os.environ["SEARCH_URL"], os.environ["SEARCH_PRIMARY_URL"]
options = {"service": "shop", "clusters": {"primary": primary, "standby": os.environ["SEARCH_STANDBY_URL"]}}
rounds = int(os.environ["ROUNDS"])


async def call(method, **arguments):
    result = method(**arguments)
    return await result if inspect.isawaitable(result) else result


async def compare(name, official, ours):
    times = {official: [], ours: []}
    for _ in range(2 * rounds):
        for client, taken in times.items():
            start = time.perf_counter_ns()
            await call(client.search, index="products", size=5)
            taken.append(time.perf_counter_ns() - start)
    print(name, *(statistics.median_low(taken[rounds:]) for taken in times.values()), sep=";")
    for client in times:
        await call(client.close)


async def main():
    await compare("Python", Elasticsearch(primary), connect(url, **options))
    await compare("Python, async", AsyncElasticsearch(primary), connect_async(url, **options))
    await compare("HAProxy", Elasticsearch(primary), Elasticsearch(os.environ["PROXY_URL"]))


asyncio.run(main())
