package io.evenkeel.lab.scenario;

import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A team's own replication, as with Logstash: it searches for the newest orders, and writes them to the standby. */
final class PollingCopy implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** A search finds a document only after a refresh, so each round repeats a part of the last one. */
    private static final Duration OVERLAP = Duration.ofSeconds(5);
    private static final String PATH = "/" + Indices.ORDERS_INDEX;

    private final URI source;
    private final URI target;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private Instant copiedAt = Instant.now();

    PollingCopy(URI source, URI target) {
        this.source = source;
        this.target = target;
        var _ = timer.scheduleAtFixedRate(this::copy, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void copy() {
        var now = Instant.now();
        try {
            String found = Indices.call(source, "POST", PATH + "/_search", """
                    {"size": 10000, "query": {"range": {"%s": {"gte": "%s"}}}}""".formatted(Indices.TIME_FIELD,
                    copiedAt.minus(OVERLAP)));
            String bulk = Json.tree(found)
                    .at("/hits/hits")
                    .valueStream()
                    .map(hit -> "{\"index\": {\"_id\": " + hit.path("_id") + "}}\n" + hit.path("_source") + "\n")
                    .collect(Collectors.joining());
            if (!bulk.isEmpty()) {
                Indices.call(target, "POST", PATH + "/_bulk", bulk);
            }
            copiedAt = now;
        } catch (LabException _) {
            // The source is dead. The scenario counts what was not copied.
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
