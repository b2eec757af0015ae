"""The only file that differs from the guide of django-elasticsearch-dsl. It follows docs/start/applications.md."""

import os

SECRET_KEY = "unused"
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "cars.db"}}
INSTALLED_APPS = ["evenkeel_client.django", "django_elasticsearch_dsl", "cars"]
ELASTICSEARCH_DSL = {
    "default": {
        "hosts": os.environ["SEARCH_URL"],
        "service": "shop",
        "clusters": {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]},
    }
}
