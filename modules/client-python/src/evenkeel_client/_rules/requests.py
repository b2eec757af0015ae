"""Which requests may be repeated or moved, and what their outcomes mean."""

import json
import re
from enum import Enum, auto
from typing import Any, NamedTuple

from elastic_transport import ApiResponseMeta, TransportError

from .._errors import NotSentError


class Response(NamedTuple):
    meta: ApiResponseMeta
    body: bytes


Outcome = Response | TransportError


def is_failure(outcome: Outcome) -> bool:
    """A 429 is no failure: the cluster works, and its load must not move to the other one."""
    return not isinstance(outcome, Response) or outcome.meta.status in (502, 503, 504)


def is_unavailable(outcome: Outcome) -> bool:
    return not isinstance(outcome, Response) or outcome.meta.status in (429, 502, 503, 504)


def is_complete(outcome: Outcome) -> bool:
    """Whether a search succeeded on all shards, in time, and in all of its items."""
    if not isinstance(outcome, Response) or outcome.meta.status // 100 != 2:
        return False
    try:
        answer = json.loads(outcome.body)
        return not any(map(_is_partial, [answer, *answer.get("responses", ())]))
    except (ValueError, AttributeError):
        return False


def refuse_partial(target: str) -> str:
    """``filter_path`` can hide that an answer is partial, so the cluster must fail such a search instead."""
    path, _, query = target.partition("?")
    if path.endswith("/_search") and "filter_path=" in query and "allow_partial_search_results=" not in query:
        return target + "&allow_partial_search_results=false"
    return target


def _is_partial(answer: dict[str, Any]) -> bool:
    return bool("error" in answer or answer.get("timed_out") or answer.get("_shards", {}).get("failed"))


_INDEX = "(/_all|/[^_/][^/]*)?"
_SEARCHES = re.compile(_INDEX + "/(_search|_search/template|_count)")
_MULTI_SEARCHES = re.compile(_INDEX + "/(_msearch|_msearch/template)")
_READS = re.compile(_INDEX + "/(_mget|_field_caps)")
_DOCUMENTS = re.compile(_INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)")
# The quotes are escaped in a template whose source is a string.
_POINT_IN_TIME = re.compile(rb'"pit\\*"\s*:\s*\{[^{}]*"id\\*"')


class RequestKind(Enum):
    SEARCH = auto()
    """May fall back, and its answer may be cached."""
    MULTI_SEARCH = auto()
    """May fall back."""
    READ = auto()
    """Stays on its cluster: a get may guard a later write, and a point in time exists only there."""
    DOCUMENT_WRITE = auto()
    """A write of which Elasticsearch has applied nothing if it answers 429."""
    OTHER = auto()
    """An update by query can answer 429 halfway, and a repeated scroll skips a page."""

    @classmethod
    def of(cls, method: str, target: str, body: bytes | None) -> "RequestKind":
        path, _, query = target.partition("?")
        if path.startswith("/_search/scroll") or "&scroll=" in "&" + query:
            return cls.OTHER
        search = cls.SEARCH if _SEARCHES.fullmatch(path) else _MULTI_SEARCHES.fullmatch(path) and cls.MULTI_SEARCH
        if search:
            return cls.READ if body and _POINT_IN_TIME.search(body) else search
        if method in ("GET", "HEAD") or _READS.fullmatch(path):
            return cls.READ
        return cls.DOCUMENT_WRITE if _DOCUMENTS.fullmatch(path) else cls.OTHER

    def __init__(self, _: int) -> None:
        self.is_search = self.name in ("SEARCH", "MULTI_SEARCH")
        self.is_read = self.is_search or self.name == "READ"

    @property
    def max_idle(self) -> float:
        """How long its connection may have been idle. A firewall can drop one silently, and a write cannot retry."""
        return 30 if self.is_read else 2

    def can_repeat_after(self, outcome: Outcome) -> bool:
        if self.is_read:
            return is_unavailable(outcome)
        if isinstance(outcome, Response):
            return self is RequestKind.DOCUMENT_WRITE and outcome.meta.status == 429
        return isinstance(outcome, NotSentError)
