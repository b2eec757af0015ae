"""Applications that know nothing of Evenkeel. Usage: applications.py NAME fill|write|rebuild|search"""
import os
import sys

URL, INDEX = os.environ["SEARCH_URL"], os.environ["SEARCH_INDEX"]
urlpatterns = []


def start_django(**more):
    import django
    from django.conf import settings
    from django.core.management import call_command

    database = {"ENGINE": "django.db.backends.sqlite3", "NAME": INDEX + ".db"}
    settings.configure(SECRET_KEY="x", DATABASES={"default": database}, **more)
    django.setup()
    return lambda *words, **options: call_command(*words, verbosity=0, **options)


def django_dsl():
    manage = start_django(INSTALLED_APPS=["django_elasticsearch_dsl", "catalogue"],
                          ELASTICSEARCH_DSL={"default": {"hosts": URL}})
    from catalogue.documents import Product, ProductDocument

    def fill():
        manage("migrate", run_syncdb=True)
        Product.objects.bulk_create(Product(name=f"anchor {n}", price=n % 3) for n in range(30))
        manage("search_index", "--rebuild", "-f")

    def write():
        Product.objects.create(name="anchor chain", price=7)
        Product.objects.first().delete()

    def search():
        query = ProductDocument.search().query("match", name="anchor")[:100]
        query.aggs.bucket("prices", "terms", field="price")
        found = query.execute()
        return sorted(hit.name for hit in found), found.aggregations.prices.to_dict()

    return fill, write, lambda: manage("search_index", "--rebuild", "-f", "--use-alias"), search


def wagtail():
    backend = {"BACKEND": "wagtail.search.backends.opensearch3", "URLS": [URL], "INDEX_PREFIX": INDEX + "-",
               "ATOMIC_REBUILD": True, "AUTO_UPDATE": sys.argv[2] != "fill"}
    manage = start_django(
        INSTALLED_APPS=["wagtail.search", "wagtail.users", "wagtail.admin", "wagtail", "taggit", "django.contrib.auth",
                        "django.contrib.contenttypes"],
        STATIC_URL="/s/", LANGUAGE_CODE="en", ROOT_URLCONF="__main__", WAGTAILSEARCH_BACKENDS={"default": backend})
    from wagtail.models import Page

    def add():
        Page.objects.get(depth=2).add_child(instance=Page(title=f"anchor {Page.objects.last().pk}"))

    def fill():
        manage("migrate", skip_checks=True)
        for _ in range(15):
            add()
        manage("update_index")

    def write():
        add()
        Page.objects.filter(depth=3).first().delete()

    def search():
        found = Page.objects.live().search("anchor")
        return sorted(page.title for page in found), found.count(), len(Page.objects.autocomplete("anc")[:50])

    return fill, write, lambda: manage("update_index"), search


def langchain():
    from langchain_core.embeddings import DeterministicFakeEmbedding
    from langchain_elasticsearch import ElasticsearchChatMessageHistory, ElasticsearchStore

    store = ElasticsearchStore(INDEX, embedding=DeterministicFakeEmbedding(size=1536), es_url=URL)
    history = ElasticsearchChatMessageHistory(INDEX + "-chat", "session", es_url=URL)

    def fill():
        store.add_texts([f"anchor {n}" for n in range(20)], ids=[str(n) for n in range(20)])

    def write():
        store.add_texts(["sail"])
        store.delete(["3"])
        history.add_user_message("hello")

    def rebuild():
        store.client.indices.delete(index=INDEX)
        fill()

    def search():
        nearest = [store.similarity_search(text, k=1)[0].page_content for text in ("anchor 4", "sail")]
        return nearest, sorted(found.page_content for found in store.similarity_search("anchor 3", k=40)), len(history.messages)

    return fill, write, rebuild, search


if __name__ == "__main__":
    application = {"django": django_dsl, "wagtail": wagtail, "langchain": langchain}[sys.argv[1]]
    steps = dict(zip(["fill", "write", "rebuild", "search"], application()))
    print("result:", steps[sys.argv[2]]())
