package io.evenkeel.probe.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.OneLine;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.StreamSupport;

/**
 * Finds nodes with a data path beyond the flood-stage watermark, where Elasticsearch refuses writes. Sends a request of
 * its own, since the node asks its master for the watermarks: without an elected master Elasticsearch 9.2.0 returns 503
 * after {@code timeout}, and while the master hangs it does not respond. A failed request changes nothing. For many
 * threads.
 */
public final class DiskWatch {

    /** Elasticsearch itself checks every 30 s, see {@code cluster.info.update.interval}. */
    static final Duration INTERVAL = Duration.ofSeconds(60);

    /** Two requests in a row may fail. */
    static final Duration VALID_FOR = INTERVAL.multipliedBy(3);

    /** Default of {@code cluster.routing.allocation.disk.watermark.flood_stage}. */
    private static final double FLOOD_STAGE = 0.95;

    /** Default of {@code cluster.routing.allocation.disk.watermark.flood_stage.max_headroom}. */
    private static final long MAX_HEADROOM_BYTES = 100L << 30;

    private static final String PATH = "/_nodes/_local/stats/fs?filter_path=nodes.*.name,nodes.*.fs.data&timeout=";

    /** @param full describes a full path; empty when there is none or no request has succeeded yet */
    private record Seen(String incarnation, long requestedAt, long respondedAt, Optional<String> full) {}

    private final ProbeHttp http;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Seen> nodes = new ConcurrentHashMap<>();

    /** @param nanoTime the agent's monotonic clock */
    public DiskWatch(ProbeHttp http, LongSupplier nanoTime) {
        this.http = http;
        this.nanoTime = nanoTime;
    }

    /** Turns the success of a node with a full disk into a failure. Returns all others unchanged. */
    public Outcome check(NodeTarget target, Outcome outcome) {
        return outcome instanceof Outcome.Success
                ? full(target).<Outcome>map(detail -> new Outcome.Failure(FailureReason.DISK, detail)).orElse(outcome)
                : outcome;
    }

    /**
     * Reads the disks of a node, unless that was done less than a minute ago.
     *
     * @param timeout blocks for no longer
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
        // Without a master the server gives up first, so the connection stays usable.
        long serverMillis = Math.max(1, timeout.toMillis() * 3 / 4);
        if (http.getBrief(target.watchedUrl(), PATH + serverMillis + "ms",
                timeout) instanceof ProbeResponse.Response(int status, String body) && status == 200) {
            responded(target, now, Json.tree(body).path("nodes"));
        }
    }

    private void responded(NodeTarget target, long requestedAt, JsonNode response) {
        for (var node : response) {
            if (node.path("name").asText().equals(target.member().name())) {
                nodes.put(target.node(),
                        new Seen(target.incarnation(), requestedAt, nanoTime.getAsLong(), fullest(node)));
            }
        }
    }

    private Optional<String> full(NodeTarget target) {
        long now = nanoTime.getAsLong();
        return of(target).filter(seen -> now - seen.respondedAt() <= VALID_FOR.toNanos()).flatMap(Seen::full);
    }

    private Optional<Seen> of(NodeTarget target) {
        return Optional.ofNullable(nodes.get(target.node()))
                .filter(seen -> seen.incarnation().equals(target.incarnation()));
    }

    private static Optional<String> fullest(JsonNode node) {
        return StreamSupport.stream(node.path("fs").path("data").spliterator(), false)
                .filter(DiskWatch::isFull)
                .findFirst()
                .map(DiskWatch::described);
    }

    private static boolean isFull(JsonNode path) {
        return path.path("total_in_bytes").asLong() > 0 && path.has("available_in_bytes")
                && path.path("available_in_bytes").asLong() < floodStageBytes(path);
    }

    /** As the node reports it, from the settings of its cluster. Old versions don't, so the defaults are used. */
    private static long floodStageBytes(JsonNode path) {
        long usual = Math.min(MAX_HEADROOM_BYTES, Math.round(path.path("total_in_bytes").asLong() * (1 - FLOOD_STAGE)));
        return path.path("frozen_flood_stage_free_space_in_bytes")
                .asLong(path.path("flood_stage_free_space_in_bytes").asLong(usual));
    }

    private static String described(JsonNode path) {
        double total = path.path("total_in_bytes").asLong();
        double free = path.path("available_in_bytes").asLong();
        return OneLine.line(
                String.format(Locale.ROOT, "data path %s is %.1f %% full: %.1f of %.1f GB left, flood stage at %.1f GB",
                        path.path("path").asText("?"), 100 * (1 - free / total), free / (1 << 30), total / (1 << 30),
                        (double) floodStageBytes(path) / (1 << 30)));
    }
}
