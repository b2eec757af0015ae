import pytest

from evenkeel_client._rules.retries import RetryBudget
from evenkeel_client._rules.routing import Answer, NameRouting


def test_allows_one_jittered_retry_for_ten_calls_after_its_reserve():
    budget, pauses = RetryBudget(), set()
    for _ in range(1001):
        budget.on_call()
        pauses.add(budget.acquire(1, "", time_left=10, unix_time=0))

    assert len(pauses - {None}) == 110


@pytest.mark.parametrize("header, seconds", [("3", 3), ("Thu, 01 Jan 1970 00:00:05 GMT", 5), ("soon", 0)])
def test_waits_as_long_as_retry_after_says(header, seconds):
    assert int(RetryBudget().acquire(1, header, time_left=10, unix_time=0)) == seconds


@pytest.mark.parametrize("now, expected", [(119, Answer.STALE), (120, Answer.OTHER_CLUSTER)])
def test_dns_leads_back_only_after_the_window(now, expected):
    routing = NameRouting(120)
    routing.on_service_addresses(frozenset("a"), 0)

    assert routing.on_service_addresses(frozenset("ab"), 0) is Answer.SAME_CLUSTER
    assert routing.on_service_addresses(frozenset("b"), 0) is Answer.OTHER_CLUSTER
    assert routing.on_service_addresses(frozenset("a"), now) is expected
