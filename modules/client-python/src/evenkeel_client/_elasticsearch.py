"""The official Elasticsearch client, with this package's node. Needs the extra ``elasticsearch``."""

import copy
from collections.abc import Mapping
from typing import Any, TypeVar

from elasticsearch import AsyncElasticsearch, Elasticsearch
from elasticsearch.dsl.serializer import serializer as _dsl_serializer

from ._blocking import BlockingPool
from ._cache import StaleAnswers
from ._dns import Resolver
from ._options import Options, check_options
from ._service import ServicePerProcess
from ._settings import Cluster
from ._side import PoolFactory
from ._transport import AsyncioTransport, AsyncNode, BlockingNode, BlockingTransport, Node, OneNode

Client = TypeVar("Client", Elasticsearch, AsyncElasticsearch)


def connect(
    url: str,
    *,
    service: str | None = None,
    clusters: Mapping[str, Cluster | str] | None = None,
    gets_fall_back: bool = False,
    deadline: float = Options.deadline,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = Options.stale_dns_window,
    probe_index: str = Options.probe_index,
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
    settings = Options(
        service, clusters, gets_fall_back, deadline, stale_answers, stale_dns_window, probe_index, resolver
    )
    _attach(client, BlockingPool, url, settings)
    return client


def connect_async(
    url: str,
    *,
    service: str | None = None,
    clusters: Mapping[str, Cluster | str] | None = None,
    gets_fall_back: bool = False,
    deadline: float = Options.deadline,
    stale_answers: StaleAnswers | None = None,
    stale_dns_window: float = Options.stale_dns_window,
    probe_index: str = Options.probe_index,
    resolver: Resolver | None = None,
    **options: Any,
) -> AsyncElasticsearch:
    """Like :func:`connect`, for asyncio. Needs the extra ``async``."""
    from ._async import AsyncPool

    client = AsyncElasticsearch(url, node_class=AsyncNode, transport_class=AsyncioTransport, **_official(url, options))
    settings = Options(
        service, clusters, gets_fall_back, deadline, stale_answers, stale_dns_window, probe_index, resolver
    )
    _attach(client, AsyncPool, url, settings)
    return client


def pinned(client: Client) -> Client:
    """Returns a client for a job whose calls must all reach the same cluster, such as building an index.

    After a switch, each of its calls raises :class:`ClusterSwitchedError`. It neither falls back nor serves stale
    results. It shares the connections of ``client``, and does not need to be closed.
    """
    nodes = getattr(client.transport, "node_pool", None)
    if not isinstance(nodes, OneNode) or not isinstance(nodes.node, Node):
        raise TypeError(
            "pinned needs a client from connect() or connect_async(). "
            "For OpenSearch, use evenkeel_client.opensearch.pinned"
        )
    node = nodes.node.pinned()
    job = client.options()
    job._transport = copy.copy(client.transport)
    job._transport.node_pool = nodes = copy.copy(nodes)
    nodes.node = node
    return job


def _official(url: str, options: dict[str, Any]) -> dict[str, Any]:
    check_options(url, options)
    if "serializer" not in options:
        options["serializers"] = {"application/json": _dsl_serializer, **options.get("serializers", {})}
    return options | {"node_pool_class": OneNode}


def _attach(client: Elasticsearch | AsyncElasticsearch, create_pool: PoolFactory, url: str, options: Options) -> None:
    node: Any = client.transport.node_pool.get()
    node.services = ServicePerProcess(options.to_settings(url, node.config, client._headers), create_pool)
    # The endpoints now hold the shared credentials. Any credentials that still arrive with a call belong to that call,
    # and take precedence.
    client._headers = client._headers.copy()
    client._headers.pop("authorization", None)
