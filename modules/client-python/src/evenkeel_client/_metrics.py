"""The metrics of docs/reference/clients.md, in the default registry of prometheus_client."""

from prometheus_client import Counter, Histogram

_BUCKETS = (0.005, 0.025, 0.1, 0.25, 1, 2.5, 10)

CALLS = Histogram("evenkeel_client_calls_seconds", "Calls, including retries", ["service", "outcome"], buckets=_BUCKETS)
RETRIES = Counter("evenkeel_client_retries", "Attempts after the first", ["service"])
SWITCHES = Counter("evenkeel_client_switches", "Moves to other addresses", ["service"])
QUEUED_WRITES = Histogram(
    "evenkeel_client_queued_writes_seconds", "Writes to Kafka", ["service", "outcome"], buckets=_BUCKETS
)
