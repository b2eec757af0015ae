"""The official Elasticsearch client, set up to follow a failover. The Java client has the same rules."""

from typing import Any
from urllib.parse import urlsplit

from elastic_transport import AsyncTransport, Transport
from elasticsearch import AsyncElasticsearch, Elasticsearch

from ._cache import StaleAnswers, age_of
from ._rules import NotSentError
from ._service import Resolver, Settings, system_resolver
from ._sync import FailoverNode

__all__ = ["NotSentError", "Resolver", "StaleAnswers", "age_of", "connect", "connect_async"]

_REFUSED_OPTIONS = {
    "sniff_": "sniffing keeps the nodes of the old cluster",
    "max_retries": "this client decides which requests are safe to repeat",
    "retry_": "this client decides which requests are safe to repeat",
    "request_timeout": "use deadline",
    "ssl_assert_fingerprint": "use ca_certs, which can hold the certificates of both clusters",
}


def connect(
    url: str,
    *,
    deadline: float = 10,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = 120,
    resolver: Resolver = system_resolver,
    **options: Any,
) -> Elasticsearch:
    """Returns a client that always uses the active cluster. Create one for each service, and share it.

    :param url: the service's URL, such as ``https://search.example.com:9200``
    :param deadline: seconds for each call, including retries. ``options(request_timeout=...)`` overrides it
    :param stale_answers: serves the last answer to a search while the service is down
    :param stale_dns_window: seconds in which DNS cannot lead back to a cluster that the client has left
    :param resolver: returns the addresses of a host. A background thread calls it twice a second
    :param options: those of ``Elasticsearch``, such as ``api_key``, ``ca_certs`` and ``connections_per_node``
    """
    _validate(url, deadline, options)

    class Node(FailoverNode):
        settings = Settings(deadline, stale_answers, stale_dns_window, resolver)

    return Elasticsearch(url, node_class=Node, transport_class=_NoRetries, **options)


def connect_async(
    url: str,
    *,
    deadline: float = 10,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = 120,
    resolver: Resolver = system_resolver,
    **options: Any,
) -> AsyncElasticsearch:
    """Like :func:`connect`, for asyncio. Needs the extra ``async``."""
    from ._async import AsyncFailoverNode

    _validate(url, deadline, options)

    class Node(AsyncFailoverNode):
        settings = Settings(deadline, stale_answers, stale_dns_window, resolver)

    return AsyncElasticsearch(url, node_class=Node, transport_class=_AsyncNoRetries, **options)


def _validate(url: str, deadline: float, options: dict[str, Any]) -> None:
    if not isinstance(url, str) or urlsplit(url).scheme not in ("http", "https"):
        raise ValueError("url must be the one URL of the service, such as https://search.example.com:9200")
    if deadline <= 0:
        raise ValueError(f"deadline must be positive, was {deadline}")
    for name in options:
        for prefix, reason in _REFUSED_OPTIONS.items():
            if name.startswith(prefix):
                raise ValueError(f"remove the option {name}: {reason}")


class _NoRetries(Transport):
    """The official retries repeat writes, so not even ``options(max_retries=...)`` turns them on."""

    def perform_request(self, *args: Any, **kwargs: Any) -> Any:
        kwargs["max_retries"] = 0
        return super().perform_request(*args, **kwargs)


class _AsyncNoRetries(AsyncTransport):
    async def perform_request(self, *args: Any, **kwargs: Any) -> Any:  # type: ignore[override]
        kwargs["max_retries"] = 0
        return await super().perform_request(*args, **kwargs)
