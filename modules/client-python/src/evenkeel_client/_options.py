"""The options that ``connect`` takes for both engines, and their checks."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from elastic_transport import NodeConfig

from ._cache import StaleAnswers
from ._dns import Resolver, default_resolver
from ._settings import Cluster, Endpoint, Settings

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


def check_options(url: str, names: Iterable[str]) -> None:
    if not isinstance(url, str) or not url.startswith(("http://", "https://")):
        raise ValueError("url must be the one URL of the service, such as https://search.example.com:9200")
    for name in names:
        for part, reason in _REFUSED_OPTIONS.items():
            if part in name:
                raise ValueError(f"remove the option {name}: {reason}")


@dataclass(frozen=True)
class Options:
    """The options that this package adds. :func:`evenkeel_client.connect` describes them."""

    service: str | None = None
    clusters: Mapping[str, Cluster | str] | None = None
    gets_fall_back: bool = False
    deadline: float = 10
    stale_answers: StaleAnswers | None = None
    stale_dns_window: float = 120
    probe_index: str = "evenkeel-canary"
    resolver: Resolver | None = None

    def __post_init__(self) -> None:
        if self.deadline <= 0:
            raise ValueError(f"deadline must be positive, was {self.deadline}")
        if self.clusters is not None and len(self.clusters) != 2:
            raise ValueError(f"clusters must name both clusters of the service, named {list(self.clusters)}")
        if self.clusters and not self.service:
            raise ValueError(
                'clusters needs the name of the service in Evenkeel\'s configuration, such as service="shop"'
            )
        for setting, value in (("service", self.service), ("probe_index", self.probe_index)):
            # A wildcard pattern would return 200 from any cluster, even from one without the fallback alias.
            if value is not None and not re.fullmatch("[a-z0-9._-]+", value):
                raise ValueError(f"{setting} must have only lower-case letters, digits, '.', '_' and '-', was {value}")

    def to_settings(self, url: str, shared: NodeConfig, headers: Mapping[str, str]) -> Settings:
        """Combines the options with the connection settings and the headers that both clusters share."""
        endpoints: dict[str | None, Endpoint] = {
            name: Endpoint(Cluster(cluster) if isinstance(cluster, str) else cluster, shared, headers)
            for name, cluster in (self.clusters.items() if self.clusters else [(None, url)])
        }
        return Settings(
            shared.host,
            self.service,
            endpoints,
            self.deadline,
            self.stale_answers,
            self.stale_dns_window,
            self.probe_index,
            self.resolver or default_resolver(),
            self.gets_fall_back,
        )
