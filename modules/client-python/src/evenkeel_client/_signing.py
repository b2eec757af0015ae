"""Signs requests to Amazon OpenSearch Service with AWS Signature Version 4. Needs the extra ``aws``."""

import hashlib
import os
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode

import botocore.session
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.exceptions import NoCredentialsError


class Signer:
    """Signs for one Region, with the credentials of botocore's default chain, which botocore refreshes."""

    def __init__(self, region: str) -> None:
        self._region = region
        self._credentials: dict[int, Any] = {}
        """Keyed by process id, because a thread of the parent may have held their lock during a fork."""
        # Missing credentials must fail at application startup, not at the first search.
        self._load()

    def sign(self, method: str, target: str, headers: dict[str, str], body: bytes | None) -> tuple[str, dict[str, str]]:
        """Returns the target and the headers to send. Raises OSError if AWS provides no credentials.

        :param body: as it is sent, and so after compression
        """
        path, _, query = target.partition("?")
        # Libraries encode a query in different ways. Sending the canonical form leaves AWS nothing to interpret.
        query = urlencode(parse_qsl(query, keep_blank_values=True), quote_via=quote)
        target = f"{path}?{query}" if query else path
        signed = {"host": headers["host"], "x-amz-content-sha256": hashlib.sha256(body or b"").hexdigest()}
        request = AWSRequest(method, f"https://{headers['host']}{target}", signed)
        SigV4Auth(self._current(), "es", self._region).add_auth(request)
        return target, headers | {name.lower(): value for name, value in request.headers.items()}

    def _current(self) -> Any:
        try:
            credentials = self._load().get_frozen_credentials()
        except Exception as error:  # botocore also passes on the errors of its providers, such as invalid JSON.
            raise OSError(f"failed to get the AWS credentials that sign the request: {error}") from error
        # Otherwise the HTTP library would reject the header, and quote the token in its error.
        if any("\n" in part or "\r" in part for part in (credentials.access_key, credentials.token or "")):
            raise OSError("the AWS credentials have a line break. If they were read from a file, strip them")
        return credentials

    def _load(self) -> Any:
        if (credentials := self._credentials.get(os.getpid())) is None:
            if (credentials := botocore.session.get_session().get_credentials()) is None:
                raise NoCredentialsError
            self._credentials[os.getpid()] = credentials
        return credentials
