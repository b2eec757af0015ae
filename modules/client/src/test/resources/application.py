"""An application for FallbackClientIT. Its argument is "blocking" or "async", and its variables are the quick start's.

It reads lines such as "7 search" and "8 write", makes these calls side by side, and prints lines such as "7 FALLBACK".
"""

import asyncio
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from evenkeel_client import connect, connect_async, source_of

url = os.environ["SEARCH_URL"]
options = {
    "service": "shop",
    "clusters": {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]},
    "deadline": float(os.environ["SEARCH_TIMEOUT"].removesuffix("s")),
} | ({"ca_certs": os.environ["SEARCH_CA_FILE"]} if url.startswith("https") else {})

if sys.argv[1] == "blocking":
    client = connect(url, **options)
    submit = ThreadPoolExecutor(1000).submit
else:
    client = connect_async(url, **options)
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, daemon=True).start()

    def submit(call):
        return asyncio.run_coroutine_threadsafe(call(), loop)


CALLS = {
    "search": lambda: client.search(index="products", size=1),
    "write": lambda: client.index(index="products", document={}),
}


def report(number, call):
    if error := call.exception():
        outcome = f"FAILED {error!r:.200}"
    else:
        outcome = "FALLBACK" if source_of(call.result()).is_fallback else "ACTIVE"
    os.write(1, f"{number} {outcome}\n".encode())


for line in sys.stdin:
    number, kind = line.split()
    submit(CALLS[kind]).add_done_callback(lambda call, number=number: report(number, call))
os._exit(0)
