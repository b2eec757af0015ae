import gzip

import pytest
from fake_service import DEAD, LIMIT, every_client, wait_until

from evenkeel_client import _clock, may_have_been_applied


def test_a_write_skips_a_connection_that_was_dropped(service, connect):
    service.primary.play("200-close")
    client = connect()
    for _ in range(3):
        client.send("PUT /_bulk").result(LIMIT)
        wait_until(lambda: service.primary.client not in service.primary.connections)

    assert len(service.primary.requests) == 3


@pytest.mark.parametrize("sent, is_reused", [("PUT /_bulk", False), ("POST /_search", True)])
def test_only_a_read_uses_a_connection_that_was_idle_for_long(service, connect, monkeypatch, sent, is_reused):
    client = connect()
    client.search()
    first = service.primary.client
    offset, suspended = _clock._offset
    monkeypatch.setattr(_clock, "_offset", (offset, suspended + 10))

    client.send(sent).result(LIMIT)

    assert (service.primary.client == first) == is_reused


@every_client
@pytest.mark.parametrize(
    "fault, sent, is_uncertain, text",
    [
        ("dead", "PUT /_bulk", False, "was not sent"),
        ("reset", "PUT /_bulk", True, "may have been applied"),
        ("hang", "PUT /_bulk", True, "may have been applied"),
        ("504", "PUT /_bulk", True, "504"),
        ("429+600", "PUT /_bulk", False, "429"),
        ("409", "PUT /products/_doc/1", False, "409"),
        ("409", "POST /products/_update_by_query", True, "409"),
        ("half", "PUT /_bulk", True, "others may have been applied"),
    ],
)
def test_each_error_says_whether_the_write_may_have_been_applied(service, connect, fault, sent, is_uncertain, text):
    client = connect()
    client.search()
    service.primary.play(fault)
    if fault == "dead":
        service.resolve_to(DEAD)

    error = client.send(sent, request_timeout=0.5 if fault == "hang" else LIMIT).exception(LIMIT)

    assert may_have_been_applied(error) == is_uncertain
    assert text in str(error)


@pytest.mark.parametrize("option, value", [("max_retries", 8), ("retry_on_timeout", True), ("retry_on_status", 503)])
def test_an_option_for_retries_warns_and_repeats_nothing(service, connect, option, value):
    service.primary.play("503")
    with pytest.warns(UserWarning, match=f"{option} has no effect"):
        connect().send("PUT /_bulk", **{option: value}).exception(LIMIT)

    assert len(service.primary.requests) == 1


def test_compresses_the_body_on_request(service, connect):
    connect(http_compress=True).send("PUT /_bulk").result(LIMIT)

    assert (service.primary.headers["content-encoding"], gzip.decompress(service.primary.body)) == ("gzip", b"{}")
