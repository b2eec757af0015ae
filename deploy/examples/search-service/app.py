"""A web service that stays up while Elasticsearch fails over. docs/start/applications.md shows how to run it."""

import logging
import os

from confluent_kafka import KafkaException
from elasticsearch import ApiError, TransportError
from flask import Flask, abort, request
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest
from werkzeug.exceptions import HTTPException

from evenkeel_client import Cluster, StaleAnswers, connect, source_of
from evenkeel_client.queued import QueuedWrites

INDEX = os.environ.get("SEARCH_INDEX", "products")

logging.getLogger("evenkeel_client").setLevel(logging.INFO)
app = Flask(__name__)
app.config["MAX_CONTENT_LENGTH"] = 100_000

elasticsearch = connect(
    os.environ["SEARCH_URL"],
    service="shop",
    clusters={
        "primary": Cluster(os.environ["SEARCH_PRIMARY_URL"], api_key=os.environ.get("SEARCH_PRIMARY_API_KEY")),
        "standby": Cluster(os.environ["SEARCH_STANDBY_URL"], api_key=os.environ.get("SEARCH_STANDBY_API_KEY")),
    },
    deadline=float(os.environ.get("SEARCH_DEADLINE", 5)),
    stale_answers=StaleAnswers(max_bytes=16 * 1024 * 1024, max_age=3600),
)
# An index is queued or direct, never both. So this is a setting, not a fallback.
kafka = os.environ.get("KAFKA_SERVERS")
writes = QueuedWrites("shop", {"bootstrap.servers": kafka}, deadline=10) if kafka else None


@app.get("/products")
def search():
    text = request.args.get("q")
    query = {"match": {"name": text}} if text else {"match_all": {}}
    found = elasticsearch.search(index=INDEX, query=query, ignore_unavailable=True)
    source = source_of(found)
    products = [hit["_source"] | {"id": hit["_id"]} for hit in found["hits"]["hits"]]
    return {"products": products, "cluster": source.cluster, "fallback": source.is_fallback, "age": source.age}


@app.put("/products/<string(maxlength=100):id>")
def index(id):
    if not isinstance(request.json, dict) or not isinstance(request.json.get("name"), str):
        abort(400, 'Send a product such as {"name": "anchor"}.')
    product = {"name": request.json["name"]}
    if writes:
        writes.index(INDEX, id, product).result()
        return {"result": "queued"}, 202
    return {"result": elasticsearch.index(index=INDEX, id=id, document=product)["result"]}


@app.get("/health")
def health():
    """Always 200. Otherwise a load balancer removes every instance, although they can still search."""
    try:
        return {"status": "ok", "cluster": elasticsearch.info()["cluster_name"]}
    except (ApiError, TransportError) as error:
        return {"status": "degraded", "reason": type(error).__name__}


@app.get("/metrics")
def metrics():
    return generate_latest(), {"Content-Type": CONTENT_TYPE_LATEST}


@app.errorhandler(ApiError)
@app.errorhandler(TransportError)
@app.errorhandler(KafkaException)
@app.errorhandler(BufferError)
def unavailable(error):
    app.logger.warning("%s failed: %s", request.endpoint, error)
    return {"error": "Search is unavailable. Try again later."}, 503, {"Retry-After": "5"}


@app.errorhandler(HTTPException)
def refused(error):
    return {"error": error.description}, error.code
