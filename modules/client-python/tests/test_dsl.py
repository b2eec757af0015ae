import pickle

import pytest
from elasticsearch import AsyncElasticsearch, dsl
from fake_service import LIMIT

from evenkeel_client import source_of


def test_the_responses_of_the_dsl_have_a_source(service, connect_both):
    client = connect_both()
    is_async = isinstance(client.official, AsyncElasticsearch)
    search = (dsl.AsyncSearch if is_async else dsl.Search)(using=client.official)
    multi = (dsl.AsyncMultiSearch if is_async else dsl.MultiSearch)(using=client.official).add(search)
    service.primary.play("200 503")

    found = client.submit(search.execute).result(LIMIT)
    [item] = client.submit(multi.execute).result(LIMIT)

    assert source_of(found) == source_of(pickle.loads(pickle.dumps(found.to_dict()))) == ("primary", False, None)
    assert source_of(item) == ("standby", True, None)
    assert found.to_dict().keys() == {"_shards", "from", "hits"}


def test_serializes_the_types_of_the_dsl(service, connect):
    client = connect()
    document = {"tags": dsl.AttrList(["rope"]), "size": dsl.AttrDict({"m": 2})}

    client.submit(lambda: client.official.index(index="products", document=document)).result(LIMIT)

    assert service.primary.body == b'{"tags":["rope"],"size":{"m":2}}'


def test_a_response_of_another_client_has_no_source():
    with pytest.raises(TypeError, match="connect"):
        source_of(dsl.response.Response(dsl.Search(), {}))
