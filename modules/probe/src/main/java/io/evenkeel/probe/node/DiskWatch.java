package io.evenkeel.probe.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.OneLine;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.probe.http.Watermark;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Detects nodes that have a data path beyond the flood-stage watermark, at which Elasticsearch rejects writes.
 *
 * <p>
 * The disk usage is read with a separate request, because the node has to fetch the watermarks from its master. Without
 * an elected master, Elasticsearch 9.2.0 returns 503 after {@code timeout}, and while the master hangs it does not
 * respond at all. A failed request changes nothing. Thread-safe.
 */
public final class DiskWatch {

    /** How often disks are read. Elasticsearch itself checks every 30 s ({@code cluster.info.update.interval}). */
    static final Duration INTERVAL = Duration.ofSeconds(60);

    /**
     * How long a node's last disk usage reading stays valid. Three intervals allow two consecutive requests to fail.
     */
    static final Duration VALID_FOR = INTERVAL.multipliedBy(3);

    private static final String PATH = "/_nodes/_local/stats/fs?filter_path=nodes.*.name,nodes.*.fs.data&timeout=";

    /**
     * The latest reading of a node.
     *
     * @param full describes a full data path. Empty if there is none, or if no request has succeeded yet
     */
    private record Seen(String incarnation, long requestedAt, long respondedAt, Optional<String> full) {}

    private final ProbeHttp http;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Seen> nodes = new ConcurrentHashMap<>();

    /**
     * Creates a watch without readings.
     *
     * @param nanoTime the agent's monotonic clock
     */
    public DiskWatch(ProbeHttp http, LongSupplier nanoTime) {
        this.http = http;
        this.nanoTime = nanoTime;
    }

    /** Turns a successful probe of a node with a full disk into a failure. Returns any other outcome unchanged. */
    public Outcome check(NodeTarget target, Outcome outcome) {
        return outcome instanceof Outcome.Success
                ? full(target).<Outcome>map(detail -> new Outcome.Failure(FailureReason.DISK, detail)).orElse(outcome)
                : outcome;
    }

    /**
     * Reads the disk usage of a node, unless it was requested less than a minute ago.
     *
     * @param timeout the maximum time to block
     */
    public void refreshIfDue(NodeTarget target, Duration timeout) {
        long now = nanoTime.getAsLong();
        var before = of(target);
        if (timeout.toMillis() < 1 || http.credentials().areWithheldFrom(target.watchedUrl())
                || before.map(seen -> now - seen.requestedAt() < INTERVAL.toNanos()).orElse(false)) {
            return;
        }
        var requested = before.map(seen -> new Seen(target.incarnation(), now, seen.respondedAt(), seen.full()))
                .orElseGet(() -> new Seen(target.incarnation(), now, now, Optional.empty()));
        nodes.put(target.node(), requested);
        // The server-side timeout is shorter, so that a node without a master responds in time and the connection stays
        // usable.
        long serverMillis = Math.max(1, timeout.toMillis() * 3 / 4);
        var stats = read(target, PATH + serverMillis + "ms", timeout).path("nodes");
        boolean hasHeadroom = false;
        if (Watermark.FLOOD_STAGE.dependsOnVersion(stats)) {
            var version = read(target, Watermark.VERSION, timeout.dividedBy(4));
            if (version.isMissingNode()) {
                return;
            }
            hasHeadroom = Watermark.hasHeadroom(version);
        }
        for (var node : stats) {
            if (node.path("name").asText().equals(target.member().name())) {
                nodes.put(target.node(),
                        new Seen(target.incarnation(), now, nanoTime.getAsLong(), findFull(node, hasHeadroom)));
            }
        }
    }

    /** Returns a missing node if the request fails. */
    private JsonNode read(NodeTarget target, String path, Duration timeout) {
        var response = http.getBrief(target.watchedUrl(), path, timeout);
        return response instanceof ProbeResponse.Response(int status, String body) && status == 200
                ? Json.tree(body)
                : MissingNode.getInstance();
    }

    private Optional<String> full(NodeTarget target) {
        long now = nanoTime.getAsLong();
        return of(target).filter(seen -> now - seen.respondedAt() <= VALID_FOR.toNanos()).flatMap(Seen::full);
    }

    private Optional<Seen> of(NodeTarget target) {
        return Optional.ofNullable(nodes.get(target.node()))
                .filter(seen -> seen.incarnation().equals(target.incarnation()));
    }

    private static Optional<String> findFull(JsonNode node, boolean hasHeadroom) {
        for (var path : node.at("/fs/data")) {
            long floodStage = path.path("frozen_flood_stage_free_space_in_bytes")
                    .asLong(Watermark.FLOOD_STAGE.freeBytes(path, hasHeadroom));
            if (path.path("total_in_bytes").asLong() > 0 && path.has("available_in_bytes")
                    && path.path("available_in_bytes").asLong() < floodStage) {
                return Optional.of(described(path, floodStage));
            }
        }
        return Optional.empty();
    }

    private static String described(JsonNode path, long floodStage) {
        double total = path.path("total_in_bytes").asLong();
        double free = path.path("available_in_bytes").asLong();
        return OneLine.line(
                String.format(Locale.ROOT, "data path %s is %.1f %% full: %.1f of %.1f GB left, flood stage at %.1f GB",
                        path.path("path").asText("?"), 100 * (1 - free / total), free / (1 << 30), total / (1 << 30),
                        (double) floodStage / (1 << 30)));
    }
}
