"""What only the adapter for opensearch-py does, and signing. ManagedDomainClientIT checks the signatures."""

import json
import subprocess
import sys
from contextlib import closing

import opensearchpy
import pytest
from botocore.exceptions import NoCredentialsError
from fake_service import LIMIT, STANDBY, every_client
from opensearchpy._async.helpers.search import AsyncSearch

from evenkeel_client import Cluster, NotSentError, opensearch, source_of

only_opensearch = pytest.mark.parametrize("connect", ["opensearch-blocking", "opensearch-async"], indirect=True)


@pytest.fixture
def domains(service, monkeypatch, tmp_path):
    for name in ("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"):
        monkeypatch.setenv(name, str(tmp_path / "absent"))
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"):
        monkeypatch.setenv(name, "test")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    regions = {"primary": "us-east-1", "standby": "us-west-2"}
    return {name: Cluster(url, aws_region=regions[name]) for name, url in service.clusters.items()}


@only_opensearch
def test_a_status_becomes_the_error_of_opensearch_py_unless_it_is_ignored(service, connect):
    client = connect()
    service.primary.play("404")

    assert isinstance(client.send("GET /products/_doc/1").exception(LIMIT), opensearchpy.NotFoundError)
    assert client.search(ignore=404)["hits"] == {"hits": []}


@only_opensearch
def test_a_search_of_the_dsl_knows_its_source(service, connect_both):
    client = connect_both()
    service.primary.play("503")
    is_async = isinstance(client.official, opensearchpy.AsyncOpenSearch)
    search = (AsyncSearch if is_async else opensearchpy.Search)(using=client.official, index="products")

    assert source_of(client.submit(search.execute).result(LIMIT)) == ("standby", True, None)


@pytest.mark.parametrize("option", ["http_auth", "timeout", "max_retries", "sniff_on_start", "connection_class"])
def test_refuses_options_that_defeat_it(option):
    with pytest.raises(ValueError, match=option):
        opensearch.connect("http://search.test:9200", **{option: 1})


@every_client
def test_each_cluster_gets_a_signature_for_its_own_region(service, connect, domains):
    client = connect(service="shop", clusters=domains)
    client.search()
    service.resolve_to(STANDBY)
    client.search()

    for server, region in ((service.primary, "us-east-1"), (service.standby, "us-west-2")):
        assert f"/{region}/es/aws4_request" in server.headers["authorization"]
        assert server.headers["x-amz-security-token"] == "test"


def test_missing_aws_credentials_fail_at_startup(domains, monkeypatch):
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")

    with pytest.raises(NoCredentialsError):
        opensearch.connect("http://search.test:9200", service="shop", clusters=domains)


def test_a_write_is_not_sent_if_the_aws_credentials_have_expired(service, connect, domains, monkeypatch):
    monkeypatch.setenv("AWS_CREDENTIAL_EXPIRATION", "2020-01-01T00:00:00Z")

    error = connect(service="shop", clusters=domains).send("PUT /_bulk").exception(LIMIT)

    assert isinstance(error, NotSentError)
    assert "AWS credentials" in str(error)
    assert not service.primary.requests


def test_a_write_is_not_sent_if_a_credential_process_prints_no_json(service, connect, domains, monkeypatch, tmp_path):
    output, config = tmp_path / "output", tmp_path / "config"
    expired = {"Version": 1, "AccessKeyId": "a", "SecretAccessKey": "b", "Expiration": "2020-01-01T00:00:00Z"}
    output.write_text(json.dumps(expired))
    config.write_text(f"[default]\ncredential_process = cat {output}")
    monkeypatch.setenv("AWS_CONFIG_FILE", str(config))
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    client = connect(service="shop", clusters=domains)
    output.write_text("Please sign in")

    assert isinstance(client.send("PUT /_bulk").exception(LIMIT), NotSentError)


def test_a_session_token_with_a_line_break_is_in_no_error(service, connect, domains, monkeypatch, caplog):
    monkeypatch.setenv("AWS_SESSION_TOKEN", "secret-token\n")

    error = connect(service="shop", clusters=domains).send("PUT /_bulk").exception(LIMIT)

    assert "secret-token" not in f"{error} {caplog.text}"
    assert isinstance(error, NotSentError)
    assert "line break" in str(error)


def test_it_works_without_the_package_elasticsearch():
    program = """
import sys
sys.modules["elasticsearch"] = None
from evenkeel_client import Cluster, opensearch, queued
opensearch.connect("http://127.0.0.1:1", basic_auth=("ann", "secret"), connections_per_node=2).close()
from evenkeel_client import connect
"""
    errors = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True).stderr
    assert errors.splitlines()[-1].startswith("ImportError: connect needs version 8.19 or 9")


def test_credentials_may_be_a_list_as_in_a_file_of_json(service):
    url = f"http://{service.host}:{service.port}"
    with closing(opensearch.connect(url, basic_auth=["ann", "secret"], resolver=service.resolve)) as client:
        assert client.search(index="products")["hits"] == {"hits": []}


def test_an_unknown_option_and_two_kinds_of_credentials_are_refused():
    with pytest.raises(TypeError, match="no option ca_cert"):
        opensearch.connect("http://search.test:9200", ca_cert="ca.pem")
    with pytest.raises(ValueError, match="only one of"):
        opensearch.connect("http://search.test:9200", api_key="key", bearer_auth="token")
