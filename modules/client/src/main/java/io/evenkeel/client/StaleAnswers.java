package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last answer to each search, search template and count, and serves it only while no cluster can answer.
 * Callers with different logins never share an entry. Thread-safe.
 */
public final class StaleAnswers {
    /** All other headers are part of the key, because any of them may carry a login. */
    private static final Set<String> TRACING_HEADERS = Set.of("x-opaque-id", "traceparent", "tracestate");
    /** An estimate for the key, the headers and the objects of an entry. */
    private static final int OVERHEAD_BYTES = 1024;

    private record Stored(Answer answer, long atNanos) {}

    private final Cache<String, Stored> answers;

    /**
     * @param maxBytes limits the memory of all entries together
     * @param maxAge an older answer is never served
     */
    public StaleAnswers(long maxBytes, Duration maxAge) {
        answers = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .expireAfterWrite(maxAge)
                .executor(Runnable::run)
                .weigher((String key, Stored stored) -> OVERHEAD_BYTES + stored.answer().content().length)
                .build();
    }

    Entry entry(String client, PreparedRequest request) {
        return new Entry(key(client, request));
    }

    /** The place of one search in the cache. */
    final class Entry {
        private final String key;

        private Entry(String key) {
            this.key = key;
        }

        @Nullable
        Answer get() {
            var stored = answers.getIfPresent(key);
            if (stored == null) {
                return null;
            }
            var age = Duration.ofNanos(System.nanoTime() - stored.atNanos());
            return stored.answer().from(stored.answer().source().asStale(age));
        }

        void update(Answer answer) {
            // The official client refuses a response without this header.
            if (answer.header("X-Elastic-Product") != null && answer.isComplete()) {
                answers.put(key, new Stored(answer, System.nanoTime()));
            } else if (answer.statusCode() / 100 == 4 && !answer.isUnavailable()) {
                // The caller has lost its rights, or the index is gone.
                answers.invalidate(key);
            }
        }
    }

    /** A digest, so that the cache holds neither logins nor large queries. */
    private static String key(String client, PreparedRequest request) {
        var digest = sha256();
        Consumer<String> add = text -> digest.update((text.length() + ":" + text).getBytes(UTF_8));
        add.accept(client);
        add.accept(request.pathAndQuery());
        request.headers()
                .stream()
                .filter(header -> !TRACING_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .sorted(Map.Entry.comparingByKey())
                .forEach(header -> add.accept(header.getKey() + ": " + header.getValue()));
        add.accept("body");
        var body = request.body();
        if (body != null) {
            digest.update(body);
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
