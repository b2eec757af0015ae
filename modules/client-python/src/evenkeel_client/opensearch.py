"""``opensearch-py``, set up to follow a failover. Needs the extra ``opensearch``.

This is only an adapter. It hands each request to the same node that :func:`evenkeel_client.connect` uses, so the rules,
the settings and the metrics are the same.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import fields
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar
from urllib.parse import quote, urlencode

import elastic_transport
import opensearchpy
from elastic_transport.client_utils import DEFAULT, url_to_node_config
from opensearchpy import OpenSearch
from opensearchpy.serializer import Serializer

from ._blocking import BlockingPool
from ._options import Options, check_options
from ._service import ServicePerProcess
from ._settings import Cluster
from ._side import PoolFactory
from ._source import with_source
from ._transport import AsyncNode, BlockingNode, Node

if TYPE_CHECKING:
    from opensearchpy import AsyncOpenSearch

__all__ = ["connect", "connect_async", "pinned"]

_REFUSED_OPTIONS = {
    "http_auth": "use basic_auth, or sign requests with Cluster(url, aws_region=...)",
    "timeout": "use deadline",
    "pool_maxsize": "use connections_per_node",
    "use_ssl": "the scheme of the URL decides that",
}
_CONNECTION_OPTIONS = (
    "ca_certs",
    "client_cert",
    "client_key",
    "connections_per_node",
    "http_compress",
    "ssl_assert_hostname",
    "ssl_context",
    "ssl_show_warn",
    "verify_certs",
)
Client = TypeVar("Client", OpenSearch, "AsyncOpenSearch")


def connect(url: str, *, serializer: Serializer | None = None, **options: Any) -> OpenSearch:
    """Returns an ``OpenSearch`` client that always uses the active cluster.

    :param serializer: serializes documents. The default is that of ``opensearch-py``
    :param options: those of :func:`evenkeel_client.connect`. The ``request_timeout`` of a call overrides ``deadline``
    """
    node = _create_node(BlockingNode, BlockingPool, url, options)
    return OpenSearch(transport_class=_BlockingTransport, node=node, serializer=serializer)


def connect_async(url: str, *, serializer: Serializer | None = None, **options: Any) -> "AsyncOpenSearch":
    """Like :func:`connect`, for asyncio. Also needs the extra ``async``."""
    from ._async import AsyncPool

    node = _create_node(AsyncNode, AsyncPool, url, options)
    return opensearchpy.AsyncOpenSearch(transport_class=_AsyncTransport, node=node, serializer=serializer)  # type: ignore[arg-type]


def pinned(client: Client) -> Client:
    """Like :func:`evenkeel_client.pinned`, for a client from this module."""
    transport: object = client.transport
    if not isinstance(transport, _Transport):
        raise TypeError("pinned needs a client from connect() or connect_async() of evenkeel_client.opensearch")
    options: dict[str, Any] = {"node": transport.node.pinned(), "serializer": transport.serializer}
    return type(client)(transport_class=type(transport), **options)  # type: ignore[arg-type]


def _create_node(kind: type[Node], create_pool: PoolFactory, url: str, options: dict[str, Any]) -> Node:
    check_options(url, options)
    for name, reason in _REFUSED_OPTIONS.items():
        if name in options:
            raise ValueError(f"remove the option {name}: {reason}")
    own = Options(**_take(options, [field.name for field in fields(Options)]))
    config = url_to_node_config(url).replace(**_take(options, _CONNECTION_OPTIONS))
    node = kind(config)
    node.services = ServicePerProcess(own.to_settings(url, config, _shared_headers(url, **options)), create_pool)
    return node


def _take(options: dict[str, Any], names: Collection[str]) -> dict[str, Any]:
    return {name: options.pop(name) for name in names if name in options}


def _shared_headers(
    url: str,
    *,
    headers: Mapping[str, str] | None = None,
    opaque_id: str | None = None,
    api_key: str | tuple[str, str] | None = None,
    basic_auth: str | tuple[str, str] | None = None,
    bearer_auth: str | None = None,
    **unknown: Any,
) -> Mapping[str, str]:
    if unknown:
        raise TypeError(f"connect has no option {min(unknown)}")
    shared = elastic_transport.HttpHeaders(headers)
    if sum(map(bool, (api_key, basic_auth, bearer_auth, shared.get("authorization")))) > 1:
        raise ValueError("pass only one of api_key, basic_auth, bearer_auth and the header Authorization")
    shared.update(Cluster(url, api_key=api_key, basic_auth=basic_auth)._authorization())
    if bearer_auth:
        shared["authorization"] = f"Bearer {bearer_auth}"
    if opaque_id:
        shared["x-opaque-id"] = opaque_id
    return shared


class _Prepared(NamedTuple):
    method: str
    target: str
    body: bytes | None
    headers: dict[str, str]
    timeout: Any


class _Transport(opensearchpy.Transport):
    """Keeps the serializers and the errors of ``opensearch-py``, and replaces its connections and retries."""

    def __init__(self, hosts: Any, node: Any, serializer: Serializer | None) -> None:
        super().__init__(hosts=[], serializer=serializer or opensearchpy.JSONSerializer())
        self.node = node
        # It opens no socket, and only provides the default headers and the error of each status.
        self._defaults = opensearchpy.Connection()

    def _prepare(
        self,
        method: str,
        url: str,
        params: Mapping[str, Any] | None = None,
        body: Any = None,
        timeout: float | None = None,
        ignore: Collection[int] = (),
        headers: Mapping[str, str] | None = None,
    ) -> tuple[_Prepared, Collection[int]]:
        """Takes the arguments of ``perform_request``. Returns the request, and the statuses that are no error."""
        method, params, body, ignore, timeout = self._resolve_request_args(
            method, dict(params or {}), body, ignore, timeout
        )
        target = f"{url}?{urlencode(params, quote_via=quote)}" if params else url
        return _Prepared(
            method, target, body, {**self._defaults.headers, **(headers or {})}, timeout or DEFAULT
        ), ignore

    def _read(self, request: _Prepared, ignore: Collection[int], meta: Any, body: bytes) -> Any:
        is_success, content_type = meta.status // 100 == 2, meta.headers.get("content-type")
        if request.method == "HEAD" and (is_success or meta.status in (404, *ignore)):
            return is_success
        text = body.decode("utf-8", "surrogatepass")
        if not is_success and meta.status not in ignore:
            try:
                self._defaults._raise_error(meta.status, text, content_type)
            except opensearchpy.TransportError as error:
                error.meta = meta  # type: ignore[attr-defined] # For may_have_been_applied.
                raise
        result = self.deserializer.loads(text, content_type) if text else text
        return with_source(result, meta.source) if isinstance(result, dict) else result


class _BlockingTransport(_Transport):
    def perform_request(self, *args: Any, **kwargs: Any) -> Any:
        request, ignore = self._prepare(*args, **kwargs)
        with _errors_of_opensearch():
            meta, body = self.node.perform_request(*request)
        return self._read(request, ignore, meta, body)

    def close(self) -> None:
        self.node.close()


class _AsyncTransport(_Transport):
    async def perform_request(self, *args: Any, **kwargs: Any) -> Any:
        request, ignore = self._prepare(*args, **kwargs)
        with _errors_of_opensearch():
            meta, body = await self.node.perform_request(*request)
        return self._read(request, ignore, meta, body)

    async def close(self) -> None:
        await self.node.close()


@contextmanager
def _errors_of_opensearch() -> Iterator[None]:
    """Raises the errors that an application of ``opensearch-py`` catches, with the original one as the cause.

    ``WriteBlockedError`` and ``ClusterSwitchedError`` stay as they are, so that no bulk helper can swallow them.
    """
    try:
        yield
    except elastic_transport.ConnectionTimeout as error:
        raise opensearchpy.ConnectionTimeout("TIMEOUT", str(error), error) from error
    except elastic_transport.TlsError as error:
        raise opensearchpy.SSLError("N/A", str(error), error) from error
    except elastic_transport.ConnectionError as error:
        raise opensearchpy.ConnectionError("N/A", str(error), error) from error
