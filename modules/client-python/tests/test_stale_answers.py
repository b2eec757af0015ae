import pytest
from elasticsearch import ApiError
from prometheus_client import REGISTRY

from evenkeel_client import StaleAnswers, source_of

DOWN = "503+600"  # The long Retry-After saves the time of retries.


@pytest.fixture
def cache():
    return StaleAnswers(max_bytes=1 << 20, max_age=3600)


@pytest.fixture
def client(connect, cache):
    return connect(basic_auth=("ann", "a"), stale_answers=cache)


def assert_no_answer(client, **options):
    with pytest.raises(ApiError):
        client.search(**options)


@pytest.mark.parametrize("fault", ["reset", "429+600", DOWN])
def test_serves_the_last_answer_with_its_age_only_while_the_service_is_down(service, client, fault):
    before = client.search()
    service.primary.play(fault)
    during = client.search(opaque_id="2")
    service.primary.play("200")

    assert source_of(before).age is None
    assert source_of(during).age > 0
    assert during.body == before.body
    assert source_of(client.search()).age is None
    labels = {"host": service.host, "outcome": "stale"}
    assert REGISTRY.get_sample_value("evenkeel_client_calls_seconds_count", labels) == 1


def test_other_credentials_and_other_queries_do_not_share_an_entry(service, connect, cache, client):
    service.primary.play("200 " + DOWN)
    client.search()

    assert_no_answer(connect(basic_auth=("ann", "a"), stale_answers=cache))  # It may have another certificate.
    assert_no_answer(client, basic_auth=("bob", "b"))
    assert_no_answer(client, headers={"es-security-runas-user": "bob"})
    assert_no_answer(client, size=2)
    assert source_of(client.search()).age > 0


def test_rejected_credentials_remove_the_entry(service, client):
    service.primary.play("200 403 " + DOWN)
    client.search()

    assert_no_answer(client)
    assert_no_answer(client)


def test_a_complete_answer_is_served_instead_of_a_partial_one(service, client):
    service.primary.play("200 partial " + DOWN)

    assert [client.search()["_shards"]["failed"] for _ in range(3)] == [0, 0, 0]


@pytest.mark.parametrize("max_bytes, max_age", [(100, 3600), (100_000, 1e-6)])
def test_keeps_nothing_beyond_its_limits(service, connect, max_bytes, max_age):
    service.primary.play("200 " + DOWN)
    client = connect(stale_answers=StaleAnswers(max_bytes=max_bytes, max_age=max_age))
    client.search()

    assert_no_answer(client)
