"""The official Elasticsearch client, set up to follow a failover. The Java client implements the same rules.

To read the code, start at ``_call``, which runs one call with its retries and fallback. ``_rules`` contains the
decision logic, and does no I/O.
"""

import re
from collections.abc import Mapping
from typing import Any

from elasticsearch import AsyncElasticsearch, Elasticsearch
from elasticsearch.dsl.serializer import serializer as _dsl_serializer

from ._blocking import BlockingPool
from ._cache import StaleAnswers
from ._dns import Resolver, default_resolver
from ._errors import ClusterSwitchedError, NotSentError, WriteBlockedError, may_have_been_applied
from ._service import ServicePerProcess
from ._settings import Cluster, Endpoint, Settings
from ._side import PoolFactory
from ._source import Source, source_of
from ._transport import AsyncioTransport, AsyncNode, BlockingNode, BlockingTransport, OneNode, pinned

__all__ = [
    "Cluster",
    "ClusterSwitchedError",
    "NotSentError",
    "Resolver",
    "Source",
    "StaleAnswers",
    "WriteBlockedError",
    "connect",
    "connect_async",
    "may_have_been_applied",
    "pinned",
    "source_of",
]

_REFUSED_OPTIONS = {
    "sniff": "sniffing keeps the nodes of the old cluster",
    "max_retries": "this client decides which requests are safe to repeat",
    "retry_": "this client decides which requests are safe to repeat",
    "request_timeout": "use deadline",
    "ssl_assert_fingerprint": "use ca_certs, which can hold the certificates of both clusters",
    "ssl_version": "use ssl_context",
    "http_compress_level": "this client uses gzip's default",
    "_class": "this client makes its own connections, and cannot use an HTTP proxy",
    "prox": "this client makes its own connections, and cannot use an HTTP proxy",
    "cloud_id": "pass the URL of the service",
}


def connect(
    url: str,
    *,
    service: str | None = None,
    clusters: Mapping[str, Cluster | str] | None = None,
    gets_fall_back: bool = False,
    deadline: float = 10,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = 120,
    probe_index: str = "evenkeel-canary",
    resolver: Resolver | None = None,
    **options: Any,
) -> Elasticsearch:
    """Returns a client that always uses the active cluster. Create one client per service, and share it.

    :param url: the service's URL, such as ``https://search.example.com:9200``
    :param service: the service's name in Evenkeel's configuration, such as ``search``. Required with ``clusters``
    :param clusters: both clusters by name. If they are given, searches fall back while the active cluster is down
    :param gets_fall_back: lets gets and multi-gets fall back too. They may then return an older version of a document,
        or not find it. A write with the ``_seq_no`` of such a document always gets a version conflict
    :param deadline: the time limit of each call in seconds, including retries. ``options(request_timeout=...)``
        overrides it
    :param stale_answers: a cache that serves the last results of a search while no cluster can serve it
    :param stale_dns_window: for how many seconds after a switch the client ignores DNS responses that point back to the
        previous cluster
    :param probe_index: the index on which the probe runs a count, to check that an address serves searches
    :param resolver: returns the addresses of a host. Background threads call it twice per second. The default queries
        the name server in the environment variable ``EVENKEEL_DNS`` if that is set, and otherwise the system resolver
    :param options: the options of ``Elasticsearch``, such as ``api_key``, ``ca_certs`` and ``connections_per_node``
    """
    client = Elasticsearch(url, node_class=BlockingNode, transport_class=BlockingTransport, **_official(url, options))
    _attach(
        client,
        BlockingPool,
        url,
        service,
        clusters,
        gets_fall_back,
        deadline,
        stale_answers,
        stale_dns_window,
        probe_index,
        resolver,
    )
    return client


def connect_async(
    url: str,
    *,
    service: str | None = None,
    clusters: Mapping[str, Cluster | str] | None = None,
    gets_fall_back: bool = False,
    deadline: float = 10,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = 120,
    probe_index: str = "evenkeel-canary",
    resolver: Resolver | None = None,
    **options: Any,
) -> AsyncElasticsearch:
    """Like :func:`connect`, for asyncio. Needs the extra ``async``."""
    from ._async import AsyncPool

    client = AsyncElasticsearch(url, node_class=AsyncNode, transport_class=AsyncioTransport, **_official(url, options))
    _attach(
        client,
        AsyncPool,
        url,
        service,
        clusters,
        gets_fall_back,
        deadline,
        stale_answers,
        stale_dns_window,
        probe_index,
        resolver,
    )
    return client


def _official(url: str, options: dict[str, Any]) -> dict[str, Any]:
    if not isinstance(url, str) or not url.startswith(("http://", "https://")):
        raise ValueError("url must be the one URL of the service, such as https://search.example.com:9200")
    for name in options:
        for part, reason in _REFUSED_OPTIONS.items():
            if part in name:
                raise ValueError(f"remove the option {name}: {reason}")
    if "serializer" not in options:
        options["serializers"] = {"application/json": _dsl_serializer, **options.get("serializers", {})}
    return options | {"node_pool_class": OneNode}


def _attach(
    client: Elasticsearch | AsyncElasticsearch,
    create_pool: PoolFactory,
    url: str,
    service: str | None,
    clusters: Mapping[str, Cluster | str] | None,
    gets_fall_back: bool,
    deadline: float,
    stale_answers: StaleAnswers | None,
    stale_dns_window: float,
    probe_index: str,
    resolver: Resolver | None,
) -> None:
    if deadline <= 0:
        raise ValueError(f"deadline must be positive, was {deadline}")
    if clusters is not None and len(clusters) != 2:
        raise ValueError(f"clusters must name both clusters of the service, named {list(clusters)}")
    if clusters and not service:
        raise ValueError('clusters needs the name of the service in Evenkeel\'s configuration, such as service="shop"')
    for setting, value in (("service", service), ("probe_index", probe_index)):
        # A wildcard pattern would return 200 from any cluster, even from one without the fallback alias.
        if value is not None and not re.fullmatch("[a-z0-9._-]+", value):
            raise ValueError(f"{setting} must have only lower-case letters, digits, '.', '_' and '-', was {value}")
    node: Any = client.transport.node_pool.get()
    named: Mapping[Any, Cluster | str] = clusters or {None: url}
    endpoints = {
        name: Endpoint(Cluster(cluster) if isinstance(cluster, str) else cluster, node.config, client._headers)
        for name, cluster in named.items()
    }
    # The endpoints now hold the shared credentials. Any credentials that still arrive with a call belong to that call,
    # and take precedence.
    client._headers = client._headers.copy()
    client._headers.pop("authorization", None)
    resolver = resolver or default_resolver()
    settings = Settings(
        node.host, service, endpoints, deadline, stale_answers, stale_dns_window, probe_index, resolver, gets_fall_back
    )
    node.services = ServicePerProcess(settings, create_pool)
