package io.evenkeel.lab;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.dns.LabResolver;
import io.evenkeel.lab.process.LabException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a team's own replication. Each second it copies the orders that one cluster has and the other lacks. It sees
 * the newest 10,000 orders, and copies no updates or deletions. Thread-safe.
 */
public final class Copier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);
    private static final String INDEX = "/" + LabPlan.ORDERS_INDEX;

    public enum Direction {
        /** From the cluster that the name of the service leads to. */
        FROM_ACTIVE, TO_STANDBY, TO_PRIMARY
    }

    private final Supplier<URI> primary;
    private final URI standby;
    private final LabResolver resolver;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("copier").factory());
    private Direction direction = Direction.FROM_ACTIVE;
    private boolean paused;

    /** @param primary returns a living node */
    Copier(Supplier<URI> primary, URI standby, LabResolver resolver) {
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
            LOG.atDebug().setCause(e).log("orders were not copied, retrying");
        }
    }

    private boolean isStandbyActive() {
        return resolver.resolve(LabPlan.DNS_NAME)
                .stream()
                .anyMatch(address -> address.getHostAddress().equals(standby.getHost()));
    }

    /** Copies once in both directions, as a person does who repairs the data after a failover. */
    synchronized void reconcile() {
        copy(standby, primary.get());
        copy(primary.get(), standby);
    }

    private static void copy(URI from, URI to) {
        var lacking = readOrders(from);
        lacking.keySet().removeAll(readOrders(to).keySet());
        if (!lacking.isEmpty()) {
            var bulk = new StringBuilder();
            lacking.forEach((id, order) -> bulk.append("{\"index\": {\"_id\": " + id + "}}\n" + order + "\n"));
            Indices.call(to, "POST", INDEX + "/_bulk?refresh=true&timeout=2s", bulk.toString());
        }
    }

    private static Map<JsonNode, JsonNode> readOrders(URI node) {
        var orders = new HashMap<JsonNode, JsonNode>();
        String found =
                Indices.call(node, "GET", INDEX + "/_search?size=10000&sort=" + LabPlan.TIME_FIELD + ":desc", "");
        Json.tree(found).at("/hits/hits").forEach(hit -> orders.put(hit.path("_id"), hit.path("_source")));
        return orders;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
