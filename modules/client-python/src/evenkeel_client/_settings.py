import os
import ssl
import uuid
import warnings
from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass, field
from typing import TYPE_CHECKING

import certifi
from elastic_transport import HttpHeaders, NodeConfig, SecurityWarning
from elastic_transport.client_utils import basic_auth_to_header, url_to_node_config

from ._cache import StaleAnswers
from ._dns import Resolver

if TYPE_CHECKING:
    from ._signing import Signer

_DEFAULT_PORTS = {"http": 80, "https": 443}


@dataclass(frozen=True)
class Cluster:
    """One cluster of a service. Without its own credentials or CA, it uses those that were passed to ``connect``."""

    url: str = field(repr=False)
    """Omitted from ``repr``, because it may contain credentials."""
    _: KW_ONLY
    api_key: str | tuple[str, str] | None = field(default=None, repr=False)
    basic_auth: str | tuple[str, str] | None = field(default=None, repr=False)
    ca_certs: str | os.PathLike[str] | None = None
    ssl_context: ssl.SSLContext | None = None
    aws_region: str | None = None
    """The Region of a domain of Amazon OpenSearch Service, such as ``us-east-1``. If it is set, requests to this
    cluster are signed with the default credentials of botocore. Needs the extra ``aws``."""

    def __post_init__(self) -> None:
        if self.api_key and self.basic_auth:
            raise ValueError("a cluster takes api_key or basic_auth, not both")
        if self.aws_region and (self.api_key or self.basic_auth):
            raise ValueError("a cluster with aws_region signs its requests, so it takes no api_key or basic_auth")
        if self.ca_certs and self.ssl_context:
            raise ValueError("a cluster takes ca_certs or ssl_context, not both")
        if (self.ca_certs or self.ssl_context) and not self.url.startswith("https:"):
            raise ValueError("a cluster with ca_certs or ssl_context needs a URL with https")

    def _authorization(self) -> dict[str, str]:
        scheme, secret = ("ApiKey", self.api_key) if self.api_key else ("Basic", self.basic_auth)
        if not secret:
            return {}
        # A pair that was read from JSON or YAML is a list, which basic_auth_to_header refuses.
        encoded = secret if isinstance(secret, str) else basic_auth_to_header((*secret,)).removeprefix("Basic ")
        return {"authorization": f"{scheme} {encoded}"}


class Endpoint:
    """The connection settings of one cluster: its URL, its credentials and its TLS settings."""

    def __init__(self, cluster: Cluster, shared: NodeConfig, shared_headers: Mapping[str, str]) -> None:
        url = url_to_node_config(cluster.url)
        # Responses refer to this URL, and applications pickle responses, so it must not contain credentials.
        self.url = url.replace(headers={})
        self.connections_per_node = shared.connections_per_node
        self.compress = bool(shared.http_compress)
        self.server_name = shared.ssl_assert_hostname if isinstance(shared.ssl_assert_hostname, str) else url.host
        host = f"[{url.host}]" if ":" in url.host else url.host
        headers = HttpHeaders({"host": host if url.port == _DEFAULT_PORTS[url.scheme] else f"{host}:{url.port}"})
        for more in (shared.headers, shared_headers, url.headers, cluster._authorization()):
            headers.update(more)
        if self.compress:
            headers["accept-encoding"] = "gzip"
        self.headers = {name.lower(): value for name, value in headers.items()}
        for name, value in self.headers.items():
            # Otherwise each check of the fallback alias would fail, and log the value.
            if "\n" in value or "\r" in value:
                raise ValueError(f"the header {name} has a line break. If it was read from a file, strip it")
        ca_certs = cluster.ca_certs or shared.ca_certs or certifi.where()
        given_tls = cluster.ssl_context or (None if cluster.ca_certs else shared.ssl_context)
        self.tls = (given_tls or _create_tls(shared, ca_certs)) if url.scheme == "https" else None
        self.signer: Signer | None = None
        if cluster.aws_region:
            from . import _signing

            self.signer = _signing.Signer(cluster.aws_region)


def _create_tls(shared: NodeConfig, ca_certs: str | os.PathLike[str]) -> ssl.SSLContext:
    context = ssl.create_default_context()
    if os.path.isdir(ca_certs):
        context.load_verify_locations(capath=ca_certs)
    else:
        context.load_verify_locations(cafile=ca_certs)
    if shared.client_cert:
        context.load_cert_chain(shared.client_cert, shared.client_key)
    context.check_hostname = bool(shared.verify_certs) and shared.ssl_assert_hostname is not False
    if not shared.verify_certs:
        context.verify_mode = ssl.CERT_NONE
        if shared.ssl_show_warn:
            warnings.warn("TLS with verify_certs=False is insecure", SecurityWarning, stacklevel=2)
    return context


@dataclass(frozen=True)
class Settings:
    host: str
    service: str | None
    endpoints: Mapping[str | None, Endpoint]
    """Keyed by cluster name. A client without ``clusters`` has a single endpoint, with the key None."""
    deadline: float
    stale_answers: StaleAnswers | None
    stale_dns_window: float
    probe_index: str
    resolver: Resolver
    gets_fall_back: bool
    identity: str = field(default_factory=lambda: uuid.uuid4().hex)
    """Identifies this client's service and credentials in a cache that several clients share."""

    @property
    def has_clusters(self) -> bool:
        return None not in self.endpoints
