package io.evenkeel.client;

import co.elastic.clients.transport.http.TransportHttpClient;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.util.BinaryData;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An answer from the cache. */
record StaleResponse(TransportHttpClient.Node node, BinaryData body, Duration age) implements Response {
    /** The official client refuses a response without this header. */
    static final String PRODUCT = "X-Elastic-Product";

    @Override
    public int statusCode() {
        return 200;
    }

    @Override
    public @Nullable String header(String name) {
        return name.equalsIgnoreCase(PRODUCT) ? "Elasticsearch" : null;
    }

    @Override
    public List<String> headers(String name) {
        String value = header(name);
        return value == null ? List.of() : List.of(value);
    }

    @Override
    public @Nullable Object originalResponse() {
        return null;
    }

    @Override
    public void close() {}
}
