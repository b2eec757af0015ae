# Build it from the root of the repository.
FROM docker.io/library/python:3.11-slim
COPY modules/client-python /client
COPY deploy/examples/search-service /app
WORKDIR /app
RUN pip install --no-cache-dir '/client[elasticsearch,kafka]' -r requirements.txt
USER 65534
CMD ["gunicorn", "--bind=0.0.0.0:8000", "--threads=10", "--no-control-socket", "app:app"]
