"""A Django app that makes django-elasticsearch-dsl use our client. See docs/start/applications.md."""
