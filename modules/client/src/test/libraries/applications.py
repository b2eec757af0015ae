"""Applications for LibrariesClientIT, set up as docs/start/applications.md says. The argument names one.

For each line of input, such as "read", it makes all calls of that group. It prints "result", the name of the call and
its value, and then "done". Node.js, Go and Spring do the same.
"""

import os
import sys
from concurrent.futures import ThreadPoolExecutor

URL, PROXY = os.environ["SEARCH_URL"], os.environ["PROXY_URL"]
OURS = {
    "service": "shop",
    "clusters": {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]},
    "gets_fall_back": True,
    "ca_certs": os.environ.get("SEARCH_CA_FILE"),
    "basic_auth": ("app", os.environ["SEARCH_PASSWORD"]),
}
urlpatterns = []


def start_django(**more):
    import django
    from django.conf import settings

    database = {"ENGINE": "django.db.backends.sqlite3", "NAME": sys.argv[1] + ".db"}
    settings.configure(SECRET_KEY="unused", DATABASES={"default": database}, **more)
    django.setup()


def manage(*words, **options):
    from django.core.management import call_command

    call_command(*words, verbosity=0, **options)


def fill_catalogue(*command, **options):
    from catalogue.models import Product

    manage("migrate", run_syncdb=True)
    if not Product.objects.exists():
        Product.objects.bulk_create(Product(name=f"anchor {n}", price=n % 3) for n in range(30))
    manage(*command, **options)


def django_dsl():
    start_django(INSTALLED_APPS=["evenkeel_client.django", "django_elasticsearch_dsl", "catalogue"],
                 ELASTICSEARCH_DSL={"default": {"hosts": URL, **OURS}})
    from catalogue.documents import Product, ProductDocument

    client = ProductDocument._get_connection()
    query = ProductDocument.search().query("match", name="anchor")[:50]
    facets = query._clone()
    facets.aggs.bucket("prices", "terms", field="price")
    return {
        "fill": {"rebuild": lambda: fill_catalogue("search_index", "--rebuild", "-f", "--use-alias")},
        "read": {
            "search": lambda: sorted(hit.name for hit in query.execute(ignore_cache=True)),
            "count": lambda: query._clone().count(),
            "facets": lambda: facets.execute(ignore_cache=True).aggregations.prices.to_dict(),
            # A rebuild in this process leaves the name of its new index in the document, and each cluster has another one.
            "get": lambda: ProductDocument.get(1, index="django").name,
            "mget": lambda: [found.name for found in ProductDocument.mget([1, 2], index="django")],
            "ping": client.ping,
            "exists": lambda: (bool(client.indices.exists_alias(name="django")), bool(client.indices.exists(index="no"))),
            "mapping": lambda: list(client.indices.get_mapping(index="django").values()),
            "health": lambda: client.cluster.health()["number_of_nodes"],
        },
        "cursor": {"scan": lambda: len(list(query._clone().scan())), "iterate": lambda: len(list(query.iterate()))},
        "write": {"update": lambda: ProductDocument().update(Product.objects.first())},
    }


def wagtail():
    backend = {"BACKEND": "wagtail.search.backends.opensearch3", "URLS": [PROXY], "INDEX_PREFIX": "wagtail-",
               "OPTIONS": {"max_retries": 0}, "AUTO_UPDATE": False}
    start_django(
        INSTALLED_APPS=["wagtail.search", "wagtail.users", "wagtail.admin", "wagtail", "taggit", "django.contrib.auth",
                        "django.contrib.contenttypes"],
        STATIC_URL="/s/", LANGUAGE_CODE="en", ROOT_URLCONF="__main__", WAGTAILSEARCH_BACKENDS={"default": backend})
    from wagtail.models import Page
    from wagtail.search.backends import get_search_backend

    def fill():
        manage("migrate", skip_checks=True)
        for n in range(15 - Page.objects.filter(depth=3).count()):
            Page.objects.get(depth=2).add_child(instance=Page(title=f"anchor {n}"))
        manage("update_index")

    def query():
        return Page.objects.live().search("anchor")

    return {
        "fill": {"update_index": fill},
        "read": {
            "sliced": lambda: sorted(page.title for page in query()[:20]),
            "count": lambda: query().count(),
            "facet": lambda: dict(query().facet("content_type_id")),
            "autocomplete": lambda: sorted(page.title for page in Page.objects.autocomplete("anc")[:20]),
        },
        "cursor": {"not sliced": lambda: len(list(query()))},
        "write": {"add": lambda: get_search_backend().add(Page.objects.last())},
    }


def haystack():
    engine = {"ENGINE": "haystack.backends.elasticsearch7_backend.Elasticsearch7SearchEngine", "URL": PROXY,
              "INDEX_NAME": "haystack", "KWARGS": {"max_retries": 0}}
    start_django(INSTALLED_APPS=["haystack", "catalogue"], HAYSTACK_CONNECTIONS={"default": engine})
    from haystack.query import SearchQuerySet

    def search():
        return sorted(found.pk for found in SearchQuerySet().auto_query("anchor")[:50])

    return {
        "fill": {"rebuild": lambda: fill_catalogue("rebuild_index", interactive=False)},
        "read": {
            "search": search,
            "in a new thread": lambda: ThreadPoolExecutor().submit(search).result(),
            "count": lambda: SearchQuerySet().filter(content="anchor").count(),
            "autocomplete": lambda: sorted(found.pk for found in SearchQuerySet().autocomplete(beginning="anc")[:50]),
            "facets": lambda: SearchQuerySet().facet("price").facet_counts()["fields"],
        },
        "write": {"update": lambda: manage("update_index")},
    }


def langchain(**how):
    from langchain_core.embeddings import DeterministicFakeEmbedding
    from langchain_elasticsearch import ElasticsearchChatMessageHistory, ElasticsearchStore

    name = sys.argv[1]
    # A query with the larger vector does not fit in a buffer of HAProxy.
    small, large = (ElasticsearchStore(f"{name}-{size}", embedding=DeterministicFakeEmbedding(size=size), **how)
                    for size in (1536, 3072))
    how.pop("es_params", None)
    history = ElasticsearchChatMessageHistory(name + "-chat", "session", **how)
    texts = [f"anchor {n}" for n in range(10)]
    return {
        "fill": {"add": lambda: [small.add_texts(texts), large.add_texts(texts), history.add_user_message("hello")]},
        "read": {
            "similar": lambda: small.similarity_search("anchor 3")[0].page_content,
            "similar, large": lambda: large.similarity_search("anchor 3")[0].page_content,
            "history": lambda: [message.content for message in history.messages],
        },
        "write": {"add": lambda: small.add_texts(["sail"])},
    }


def langchain_with_our_client():
    from evenkeel_client import connect

    return langchain(client=connect(URL, **OURS))


def opensearch_py():
    from opensearchpy import OpenSearch, helpers

    client = OpenSearch(PROXY, max_retries=0, timeout=30, http_compress=True)
    query = {"query": {"match": {"name": "anchor"}}}
    return {
        "read": {
            "search": lambda: client.search(index="products", body=query)["hits"]["hits"],
            "msearch": lambda: client.msearch(index="products", body=[{}, query])["responses"][0]["hits"]["hits"],
            "get": lambda: client.get(index="products", id="1")["_source"],
            "ping": client.ping,
        },
        "cursor": {"scan": lambda: len(list(helpers.scan(client, index="products")))},
        "write": {"index": lambda: client.index(index="products", body={})},
    }


GROUPS = {
    "django": django_dsl,
    "wagtail": wagtail,
    "haystack": haystack,
    "langchain": langchain_with_our_client,
    "langchain-haproxy": lambda: langchain(es_url=PROXY, es_params={"max_retries": 0}),
    "opensearch-py": opensearch_py,
}[sys.argv[1]]()
for line in sys.stdin:
    for name, call in GROUPS.get(line.strip(), {}).items():
        try:
            value = call()
        except Exception as error:
            value = f"error: {type(error).__name__} {error} {getattr(error, 'info', '')}"
        # One write for each line, because other threads log to the same pipe.
        os.write(1, f"result\t{name}\t{' '.join(str(value).split())}\n".encode())
    os.write(1, b"done\n")
