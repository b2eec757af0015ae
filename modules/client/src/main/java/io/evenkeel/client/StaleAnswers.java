package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient;
import co.elastic.clients.transport.http.TransportHttpClient.Request;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.util.BinaryData;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Keeps the last answer to each search, and serves it only while the service is down. Callers with different logins
 * never share an entry. Thread-safe.
 */
public final class StaleAnswers {
    /** All other headers are part of the key, because any of them may carry a login. */
    private static final Set<String> TRACING_HEADERS = Set.of("x-opaque-id", "traceparent", "tracestate");
    /** Elasticsearch writes both fields before the hits. */
    private static final Pattern PARTIAL = Pattern.compile("\"timed_out\":true|\"_shards\":\\{[^}]*\"failed\":[1-9]");
    /** An estimate for the key and the objects of an entry. */
    private static final int OVERHEAD_BYTES = 512;

    private record Stored(TransportHttpClient.Node node, BinaryData body, long atNanos) {}

    private final Cache<String, Stored> answers;
    private final Cache<Object, Duration> ages = Caffeine.newBuilder().weakKeys().build();

    /**
     * @param maxBytes limits the memory of all entries together
     * @param maxAge an older answer is never served
     */
    public StaleAnswers(long maxBytes, Duration maxAge) {
        answers = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .expireAfterWrite(maxAge)
                .executor(Runnable::run)
                .weigher((String key, Stored stored) -> OVERHEAD_BYTES + (int) stored.body().size())
                .build();
    }

    /** Takes what {@code search}, {@code searchTemplate} or {@code count} returned. Empty if that is fresh. */
    public Optional<Duration> ageOf(Object response) {
        return Optional.ofNullable(ages.getIfPresent(response));
    }

    void recordAge(Object response, Duration age) {
        ages.put(response, age);
    }

    Attempt storeOrServe(String key, Attempt attempt) {
        if (attempt.isUnavailable()) {
            var stored = answers.getIfPresent(key);
            if (stored != null) {
                var age = Duration.ofNanos(System.nanoTime() - stored.atNanos());
                return new Attempt(new StaleResponse(stored.node(), stored.body(), age), null);
            }
        } else if (attempt.status() == 200) {
            store(key, requireNonNull(attempt.response()));
        } else if (attempt.status() / 100 == 4) {
            // The caller has lost its rights, or the index is gone.
            answers.invalidate(key);
        }
        return attempt;
    }

    private void store(String key, Response response) {
        try {
            var body = response.body();
            if (body == null || !body.isRepeatable() || response.header(StaleResponse.PRODUCT) == null) {
                return;
            }
            byte[] bytes = body.asInputStream().readAllBytes();
            if (!PARTIAL.matcher(new String(bytes, 0, Math.min(bytes.length, 256), UTF_8)).find()) {
                answers.put(key,
                        new Stored(response.node(), BinaryData.of(bytes, body.contentType()), System.nanoTime()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to read a buffered response", e);
        }
    }

    /** A digest, so that the cache holds neither logins nor large queries. */
    static String key(String client, Request request, TransportOptions options) {
        var digest = sha256();
        Consumer<String> add = text -> digest.update((text.length() + ":" + text).getBytes(UTF_8));
        add.accept(client);
        add.accept(request.path());
        for (var parameters : List.of(request.queryParams(), options.queryParameters())) {
            new TreeMap<>(parameters).forEach((name, value) -> add.accept("?" + name + "=" + value));
        }
        options.headers()
                .stream()
                .filter(header -> !TRACING_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .sorted(Map.Entry.comparingByKey())
                .forEach(header -> add.accept(header.getKey() + ": " + header.getValue()));
        add.accept("body");
        var body = request.body();
        if (body != null) {
            body.forEach(buffer -> digest.update(buffer.duplicate()));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
