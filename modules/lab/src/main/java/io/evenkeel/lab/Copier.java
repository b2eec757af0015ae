package io.evenkeel.lab;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.LabException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a team's own replication. Each second it copies the documents that one cluster has and the other lacks. It sees
 * the newest 10,000 of each index, and copies no updates or deletions. Thread-safe.
 */
public final class Copier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

    public enum Direction {
        /** From the cluster that the name of the service leads to. */
        FROM_ACTIVE, TO_STANDBY, TO_PRIMARY
    }

    private final String name;
    private final List<String> indices;
    private final Supplier<URI> primary;
    private final URI standby;
    private final LabResolver resolver;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("copier").factory());
    private Direction direction = Direction.FROM_ACTIVE;
    private boolean paused;

    /**
     * @param name the DNS name that says which cluster is active
     * @param primary returns a living node
     */
    Copier(String name, List<String> indices, Supplier<URI> primary, URI standby, LabResolver resolver) {
        this.name = name;
        this.indices = indices;
        this.primary = primary;
        this.standby = standby;
        this.resolver = resolver;
        var _ = timer.scheduleWithFixedDelay(this::copyUnlessPaused, 1, 1, TimeUnit.SECONDS);
    }

    /** Nothing is copied after this returns. */
    public synchronized void pause() {
        paused = true;
    }

    /** Copies from the cluster that the name of the service leads to, as at the start. */
    public void resume() {
        resume(Direction.FROM_ACTIVE);
    }

    public synchronized void resume(Direction next) {
        direction = next;
        paused = false;
    }

    private synchronized void copyUnlessPaused() {
        if (paused) {
            return;
        }
        try {
            if (direction == Direction.TO_PRIMARY || (direction == Direction.FROM_ACTIVE && isStandbyActive())) {
                copy(standby, primary.get());
            } else {
                copy(primary.get(), standby);
            }
        } catch (LabException | UncheckedIOException e) {
            LOG.atDebug().setCause(e).log("documents were not copied, retrying");
        }
    }

    private boolean isStandbyActive() {
        return resolver.resolve(name).stream().anyMatch(address -> address.getHostAddress().equals(standby.getHost()));
    }

    /** Copies once in both directions, as a person does who repairs the data after a failover. */
    synchronized void reconcile() {
        copy(standby, primary.get());
        copy(primary.get(), standby);
    }

    private void copy(URI from, URI to) {
        // The count and the newest document are cheap to read, and mostly equal.
        indices.stream()
                .filter(index -> !search(from, index, 1).equals(search(to, index, 1)))
                .forEach(index -> copy(index, from, to));
    }

    private static void copy(String index, URI from, URI to) {
        var lacking = read(from, index);
        lacking.keySet().removeAll(read(to, index).keySet());
        if (!lacking.isEmpty()) {
            var bulk = new StringBuilder();
            lacking.forEach((id, source) -> bulk.append("{\"index\": {\"_id\": " + id + "}}\n" + source + "\n"));
            Indices.call(to, "POST", "/" + index + "/_bulk?refresh=true&timeout=2s", bulk.toString());
        }
    }

    private static Map<JsonNode, JsonNode> read(URI node, String index) {
        var documents = new HashMap<JsonNode, JsonNode>();
        search(node, index, 10_000).path("hits").forEach(hit -> documents.put(hit.path("_id"), hit.path("_source")));
        return documents;
    }

    private static JsonNode search(URI node, String index, int size) {
        return Json
                .tree(Indices
                        .call(node, "GET",
                                "/" + index + "/_search?filter_path=hits.total,hits.hits._id,hits.hits._source&size="
                                        + size + "&sort=" + Indices.TIME_FIELD + ":desc",
                                ""))
                .path("hits");
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
