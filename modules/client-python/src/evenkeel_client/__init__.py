"""The official Elasticsearch client, set up to follow a failover. The Java client implements the same rules.

To read the code, start at ``_call``, which runs one call with its retries and fallback. ``_rules`` contains the
decision logic, and does no I/O.
"""

from importlib import import_module
from typing import TYPE_CHECKING

from ._cache import StaleAnswers
from ._dns import Resolver
from ._errors import ClusterSwitchedError, NotSentError, WriteBlockedError, may_have_been_applied
from ._settings import Cluster
from ._source import Source, source_of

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

if TYPE_CHECKING:
    from ._elasticsearch import connect, connect_async, pinned
else:

    def __getattr__(name: str) -> object:
        """Imports ``elasticsearch`` at its first use, so that an application of OpenSearch does not need it."""
        if name not in __all__:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        try:
            return getattr(import_module("._elasticsearch", __name__), name)
        except ImportError as error:
            raise ImportError(
                f"{name} needs version 8.19 or 9 of the package elasticsearch: install the extra [elasticsearch]. "
                f"For OpenSearch, use evenkeel_client.opensearch.{name}"
            ) from error
