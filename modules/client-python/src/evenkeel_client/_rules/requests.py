"""Which requests may be retried or may fall back, and what their outcomes mean."""

import re
from enum import Enum, auto
from typing import NamedTuple

from elastic_transport import ApiResponseMeta, ConnectionTimeout, TransportError

from .._errors import NotSentError
from .answers import Verdict, judge, judge_status


class Response(NamedTuple):
    meta: ApiResponseMeta
    body: bytes


Outcome = Response | TransportError


def is_failure(outcome: Outcome) -> bool:
    """A 429 is not a failure: the cluster works, and its load must not move to the other cluster."""
    return not isinstance(outcome, Response) or outcome.meta.status in (502, 503, 504)


def is_unavailable(outcome: Outcome) -> bool:
    return not isinstance(outcome, Response) or outcome.meta.status in (429, 502, 503, 504)


def is_slow(outcome: Outcome) -> bool:
    """Returns whether the outcome is consistent with a cluster that is merely overloaded."""
    if isinstance(outcome, Response):
        return outcome.meta.status in (429, 504)
    return isinstance(outcome, ConnectionTimeout) or isinstance(outcome.__cause__, TimeoutError)


def judge_search(outcome: Outcome) -> Verdict:
    """Classifies the outcome of a search that has no timeout of its own."""
    return judge(outcome.meta.status, outcome.body) if isinstance(outcome, Response) else Verdict.FAILED


_INDEX = "(/_all|/[^_/][^/]*)?"
_SEARCHES = re.compile(_INDEX + "/(_search|_search/template|_count)")
_MULTI_SEARCHES = re.compile(_INDEX + "/(_msearch|_msearch/template)")
_POSTED_READS = re.compile(_INDEX + "/(_mget|_field_caps)")
_GETS = re.compile(_INDEX + "/(_mget|(_doc|_source)/[^/]+)")
_DEFINITIONS = re.compile(
    _INDEX + "(/(_mappings?|_settings|_alias|_aliases|_field_caps)(/.*)?)?/?|/_cluster/health(/.*)?"
)
_DOCUMENTS = re.compile(_INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)")
# The quotes are escaped in a template whose source is a string.
_POINT_IN_TIME = re.compile(rb'"pit\\*"\s*:\s*\{[^{}]*"id\\*"')
_TIMEOUT = re.compile(rb'"timeout\\?"\s*:\s*\\?"\d')
_INDEX_PATTERN = re.compile(r"/[^/]*(\*|%2[Aa])")
_ALLOW_NO_INDICES = re.compile(rb'("(?:allow_no_indices|allowNoIndices)"\s*:\s*"?)(?:true|false)')
_CURSOR_REASON = (
    "A scroll or a point in time works only in the cluster that has opened it, and never falls back. "
    "If traffic has moved, start it again."
)


def _is_scroll(path: str, query: str) -> bool:
    return path.startswith("/_search/scroll") or "&scroll=" in "&" + query


def _require_indices(searches: bytes, *, adds_option: bool) -> bytes:
    """Every second line of a multi search is a header, whose options take precedence over those of the URL."""
    lines = searches.split(b"\n")
    for number in range(0, len(lines) - 1, 2):
        header, is_set = _ALLOW_NO_INDICES.subn(rb"\1false", lines[number])
        if adds_option and not is_set:
            rest = header.strip()[1:].strip() or b"}"
            header = b'{"allow_no_indices":false' + (b"" if rest == b"}" else b",") + rest
        lines[number] = header
    return b"\n".join(lines)


class RequestKind(Enum):
    SEARCH = auto()
    """May fall back, and its response may be cached."""
    MULTI_SEARCH = auto()
    """May fall back."""
    METADATA = auto()
    """A request that libraries send at startup, such as a ping or a mapping lookup. May fall back."""
    GET = auto()
    """A get or multi-get. It promises the newest version, so it falls back only if the application allows that."""
    READ = auto()
    """A read that never falls back."""
    DOCUMENT_WRITE = auto()
    """A write for which a 429 response means that Elasticsearch has applied nothing."""
    OTHER = auto()
    """All other requests. An update by query can return 429 halfway through, and a retried scroll skips a page."""

    @classmethod
    def of(cls, method: str, target: str, body: bytes | None) -> "RequestKind":
        path, _, query = target.partition("?")
        if _is_scroll(path, query):
            return cls.OTHER
        search = cls.SEARCH if _SEARCHES.fullmatch(path) else _MULTI_SEARCHES.fullmatch(path) and cls.MULTI_SEARCH
        if search:
            return cls.READ if body and _POINT_IN_TIME.search(body) else search
        if method in ("GET", "HEAD") or _POSTED_READS.fullmatch(path):
            return cls.GET if _GETS.fullmatch(path) else cls.METADATA if _DEFINITIONS.fullmatch(path) else cls.READ
        return cls.DOCUMENT_WRITE if _DOCUMENTS.fullmatch(path) else cls.OTHER

    def __init__(self, _: int) -> None:
        self.is_search = self.name in ("SEARCH", "MULTI_SEARCH")
        self.is_read = self.is_search or self.name in ("METADATA", "GET", "READ")

    @property
    def max_idle(self) -> float:
        """The maximum idle seconds of its connection. A firewall can drop one silently, and writes are not retried."""
        return 30 if self.is_read else 2

    def can_repeat_after(self, outcome: Outcome) -> bool:
        if self.is_read:
            return is_unavailable(outcome)
        if isinstance(outcome, Response):
            return self is RequestKind.DOCUMENT_WRITE and outcome.meta.status == 429
        return isinstance(outcome, NotSentError)


class Request(NamedTuple):
    kind: RequestKind
    method: str
    target: str
    headers: dict[str, str]
    """With names in lower case."""
    body: bytes | None = None

    @property
    def returns_source(self) -> bool:
        """Whether the response is a bare document, which can contain any field name."""
        return "/_source/" in self.target.partition("?")[0]

    @property
    def is_conditional(self) -> bool:
        """Whether the write depends on a sequence number, which has a meaning only in the cluster it was read in."""
        return "if_seq_no=" in self.target or b'"if_seq_no"' in (self.body or b"")

    def for_fallback(self) -> "Request":
        """Returns a request that fails instead of returning incomplete results.

        The passive cluster may lack the indices of a pattern, and ``filter_path`` could hide that results are partial.
        """
        path, _, query = self.target.partition("?")
        parameters = query.split("&") if query else []
        # This API rejects allow_no_indices in its URL.
        is_multi_template = path.endswith("/_msearch/template")
        has_pattern = self.kind is RequestKind.METADATA and _INDEX_PATTERN.match(path)
        if has_pattern or (self.kind.is_search and not is_multi_template):
            parameters = [it for it in parameters if it.partition("=")[0] != "allow_no_indices"]
            parameters.append("allow_no_indices=false")
        if path.endswith("/_search") and "filter_path=" in query and "allow_partial_search_results=" not in query:
            parameters.append("allow_partial_search_results=false")
        body = self.body
        if body and self.kind is RequestKind.MULTI_SEARCH:
            body = _require_indices(body, adds_option=is_multi_template)
        return self._replace(target=f"{path}?{'&'.join(parameters)}" if parameters else path, body=body)

    def judge(self, outcome: Outcome) -> Verdict:
        """Classifies the outcome of this request. A 404 is a valid result, except for a search."""
        if not isinstance(outcome, Response):
            return Verdict.FAILED
        status, is_head = outcome.meta.status, self.method == "HEAD"
        if self.kind.is_search:
            has_timeout = bool(re.search("[?&]timeout=", self.target) or _TIMEOUT.search(self.body or b""))
            return judge(status, outcome.body, has_timeout=has_timeout)
        if self.kind is RequestKind.GET and not is_head and not self.returns_source:
            return judge(200 if status == 404 else status, outcome.body)
        return Verdict.COMPLETE if status == 404 else judge_status(status)

    def explain(self, outcome: Outcome) -> Outcome:
        """Explains a failed scroll or point in time, because Elasticsearch's errors name only a node or an id."""
        if isinstance(outcome, Response) and outcome.meta.status != 404 and outcome.meta.status < 500:
            return outcome
        path, _, query = self.target.partition("?")
        has_point_in_time = self.kind is RequestKind.READ and _POINT_IN_TIME.search(self.body or b"")
        if not (_is_scroll(path, query) or path.endswith("/_pit") or has_point_in_time):
            return outcome
        if isinstance(outcome, Response):
            return outcome._replace(body=outcome.body.replace(b'"reason":"', f'"reason":"{_CURSOR_REASON} '.encode()))
        outcome.message = f"{outcome.message}. {_CURSOR_REASON}"
        return outcome
