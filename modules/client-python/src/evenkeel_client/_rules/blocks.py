"""Recognizes a write block (``index.blocks.write``), which a planned switch sets on the old cluster.

Both engines then return 403 for a single document. For a bulk request they return 200, and 403 in each item, which
many bulk helpers ignore.
"""

import json
from typing import Any

from .._errors import WriteBlockedError
from .requests import Outcome, Request, RequestKind, Response

# The level and the id of the block, which the engines print only in the reason of the error.
_ID = "FORBIDDEN/8/"


def find_block(request: Request, outcome: Outcome) -> WriteBlockedError | None:
    """Returns the error for a document write that a write block has rejected, as a whole or in part."""
    if request.kind is not RequestKind.DOCUMENT_WRITE or not isinstance(outcome, Response):
        return None
    if _ID.encode() not in outcome.body:
        return None
    try:
        result = json.loads(outcome.body)
    except ValueError:
        return None
    if _is_blocked(result):
        return WriteBlockedError()
    # An item has one field, which is named after its operation.
    blocked = [_is_blocked(operation) for item in result.get("items", ()) for operation in item.values()]
    if not any(blocked):
        return None
    # A filtered response may omit the items that were applied.
    return WriteBlockedError() if all(blocked) and "filter_path=" not in request.target else WriteBlockedError(result)


def _is_blocked(result: dict[str, Any]) -> bool:
    """Checks the type too, because the reason of another error can quote the document."""
    error = result.get("error")
    return isinstance(error, dict) and error.get("type") == "cluster_block_exception" and _ID in error.get("reason", "")
