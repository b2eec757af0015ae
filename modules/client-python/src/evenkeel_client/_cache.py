import dataclasses
import hashlib
import re
import threading
import time
from collections.abc import Mapping
from typing import Any

from cachetools import TTLCache
from elastic_transport import ApiResponse

from ._rules import Outcome, Response, is_unavailable

AGE_HEADER = "x-evenkeel-age"
# All other headers are part of the key, because any of them may carry a login.
_TRACING_HEADERS = ("x-opaque-id", "traceparent", "tracestate")
# Elasticsearch writes both fields before the hits.
_PARTIAL = re.compile(rb'"timed_out":true|"_shards":\{[^}]*"failed":[1-9]')
# An estimate for the key, the headers and the objects of an entry.
_OVERHEAD_BYTES = 2048


def age_of(response: ApiResponse[Any]) -> float | None:
    """Returns the age of a stale answer in seconds, or None if the answer is fresh."""
    age = response.meta.headers.get(AGE_HEADER)
    return None if age is None else float(age)


def cache_key(client: str, target: str, headers: Mapping[str, str], body: bytes | None) -> bytes:
    """A digest, so that the cache holds neither logins nor large queries."""
    relevant = sorted(header for header in headers.items() if header[0].lower() not in _TRACING_HEADERS)
    return hashlib.sha256(repr((client, target, relevant)).encode() + (body or b"")).digest()


class StaleAnswers:
    """Keeps the last answer to each search, and serves it only while the service is down. Thread-safe.

    Callers with different logins never share an entry.

    :param max_bytes: limits the memory of all entries together
    :param max_age: in seconds. An older answer is never served
    """

    def __init__(self, *, max_bytes: int, max_age: float) -> None:
        if max_bytes <= 0 or max_age <= 0:
            raise ValueError(f"max_bytes and max_age must be positive, were {max_bytes} and {max_age}")
        self._lock = threading.Lock()
        self._answers: TTLCache[bytes, tuple[Response, float]] = TTLCache(max_bytes, max_age, getsizeof=_size_of)

    def _store_or_serve(self, key: bytes, outcome: Outcome) -> Outcome:
        with self._lock:
            if not isinstance(outcome, Response) or is_unavailable(outcome):
                return self._serve(key) or outcome
            entry = (outcome, time.monotonic())
            # After a 4xx, the caller has lost its rights or the index is gone.
            if outcome.meta.status // 100 == 4 or _size_of(entry) > self._answers.maxsize:
                self._answers.pop(key, None)
            elif outcome.meta.status == 200 and not _PARTIAL.search(outcome.body, 0, 256):
                self._answers[key] = entry
            return outcome

    def _serve(self, key: bytes) -> Response | None:
        if (entry := self._answers.get(key)) is None:
            return None
        response, stored_at = entry
        headers = response.meta.headers.copy()
        headers[AGE_HEADER] = str(time.monotonic() - stored_at)
        return Response(dataclasses.replace(response.meta, headers=headers), response.body)


def _size_of(entry: tuple[Response, float]) -> int:
    return _OVERHEAD_BYTES + len(entry[0].body)
