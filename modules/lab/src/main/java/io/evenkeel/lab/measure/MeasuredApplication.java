package io.evenkeel.lab.measure;

import static java.util.Objects.requireNonNull;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch.core.BulkRequest;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * An application that writes 200 documents per second, in bulk requests of ten, and searches five times per second. It
 * starts each call on time, however long the earlier ones take, and never repeats one. Searches and writes have
 * separate clients, so that hanging writes do not take the connections of the searches. Thread-safe.
 */
public final class MeasuredApplication implements AutoCloseable {

    /** The number of documents that each search must find. */
    static final int CATALOG = 1_000;
    private static final int BULK_SIZE = 10;
    private static final Duration BETWEEN_BULKS = Duration.ofMillis(50);
    private static final Duration BETWEEN_SEARCHES = Duration.ofMillis(200);

    private final String name;
    private final String dnsName;
    private final String index;
    private final ElasticsearchClient searcher;
    private final ElasticsearchClient writer;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Calls searches = new Calls();
    private final Calls writes = new Calls();
    private final AtomicInteger incomplete = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /**
     * What an application saw from the fault until the end.
     *
     * @param incompleteSearches searches that succeeded, but lacked documents of the catalog
     * @param sent documents, including those before the fault
     * @param lost acknowledged documents that the active cluster lacks at the end; null if that cluster is down
     */
    public record Figures(String name, Calls.Pause searches, Calls.Pause writes, int incompleteSearches, int sent,
            int acknowledged, @Nullable Long lost) {}

    /** @param dnsName decides which cluster is active for this application */
    MeasuredApplication(String name, String dnsName, String index, Supplier<ElasticsearchClient> clients) {
        this.name = name;
        this.dnsName = dnsName;
        this.index = index;
        searcher = clients.get();
        writer = clients.get();
        repeat(this::search, BETWEEN_SEARCHES);
        repeat(this::write, BETWEEN_BULKS);
    }

    private void repeat(Runnable call, Duration interval) {
        var _ = clock.scheduleAtFixedRate(() -> Thread.startVirtualThread(call), 0, interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void search() {
        try {
            var response = searcher.search(search -> search.index(index)
                    .size(0)
                    .query(query -> query.term(term -> term.field("catalog").value(true))), Void.class);
            searches.succeed(Instant.now());
            if (requireNonNull(response.hits().total()).value() < CATALOG) {
                incomplete.incrementAndGet();
            }
        } catch (IOException | RuntimeException _) {
            // Failures show as a pause between successes.
        }
    }

    private void write() {
        var bulk = new BulkRequest.Builder().index(index);
        for (int i = 0; i < BULK_SIZE; i++) {
            int number = sent.incrementAndGet();
            bulk.operations(each -> each.index(put -> put.id(name + "-" + number).document(Map.of("number", number))));
        }
        try {
            var response = writer.bulk(bulk.build());
            response.items().stream().filter(item -> item.error() == null).forEach(item -> acknowledged.add(item.id()));
            if (!response.errors()) {
                writes.succeed(Instant.now());
            }
        } catch (IOException | RuntimeException _) {
            // Failures show as a pause between successes.
        }
    }

    String dnsName() {
        return dnsName;
    }

    boolean isServed() {
        return searches.areServed(Instant.now()) && writes.areServed(Instant.now());
    }

    /** Starts no more calls. */
    void stop() {
        clock.close();
    }

    /** @param active the cluster to which its DNS name points; empty if that cluster is down */
    Figures figures(Instant fault, Instant end, Optional<URI> active) {
        return new Figures(name, searches.longestPause(fault, end), writes.longestPause(fault, end), incomplete.get(),
                sent.get(), acknowledged.size(), active.map(this::countLost).orElse(null));
    }

    private long countLost(URI cluster) {
        return acknowledged.stream()
                .gather(Gatherers.windowFixed(5_000))
                .map(ids -> Indices.call(cluster, "POST", "/" + index + "/_mget?_source=false",
                        "{\"ids\": [\"" + String.join("\",\"", ids) + "\"]}"))
                .flatMap(response -> Json.tree(response).required("docs").valueStream())
                .filter(document -> !document.required("found").asBoolean())
                .count();
    }

    @Override
    public void close() throws IOException {
        stop();
        searcher.close();
        writer.close();
    }
}
