"""Makes one call at import, which uWSGI runs before it forks its workers."""

import os

from evenkeel_client import connect, source_of

clusters = {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]}
client = connect(os.environ["SEARCH_URL"], service="shop", clusters=clusters,
                 ca_certs=os.environ.get("SEARCH_CA_FILE"), basic_auth=("app", os.environ["SEARCH_PASSWORD"]))
client.info()


def application(_, start_response):
    cluster = source_of(client.search(index="products")).cluster
    start_response("200 OK", [])
    return [cluster.encode()]
