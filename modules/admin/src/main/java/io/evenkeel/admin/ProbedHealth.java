package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the health that clusters report about themselves from their newest probe results. Agents read no shard
 * allocation from a cluster that has only an endpoint, so this is the only source for such a cluster. Thread-safe.
 */
public final class ProbedHealth {

    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);
    private static final Duration VALID_FOR = Duration.ofMinutes(1);

    private final Topics topics;
    private final EventLog log;
    private final Map<String, Health> newest = new HashMap<>();
    private @Nullable Instant readAt;

    /**
     * What a cluster has reported to a probe.
     *
     * @param nodes the number of its members; null if the probe has not listed them
     */
    public record Health(ClusterView.HealthStatus status, @Nullable Integer nodes, Instant at) {}

    ProbedHealth(Topics topics, EventLog log) {
        this.topics = topics;
        this.log = log;
    }

    /**
     * Returns the health of those clusters that have reported it within the last minute.
     *
     * @param now on the broker's clock
     */
    synchronized Map<String, Health> read(Set<String> clusters, Instant now) {
        var oldest = now.minus(VALID_FOR);
        var last = Objects.requireNonNullElse(readAt, oldest);
        if (Duration.between(last, now).abs().compareTo(READ_INTERVAL) >= 0) {
            var from = Collections.max(List.of(oldest, Collections.min(List.of(last, now))));
            readAt = now;
            clusters.stream()
                    .map(name -> Partitioning.SPREAD.forCluster(new ClusterId(name)))
                    .collect(Collectors.toSet())
                    .forEach(partition -> follow(partition, clusters, from));
        }
        newest.values().removeIf(health -> health.at().plus(VALID_FOR).isBefore(now));
        return Map.copyOf(newest);
    }

    private void follow(int partition, Set<String> clusters, Instant from) {
        try {
            log.readPeriod(topics.probeResults().carrying(Object.class), partition, from, null, record -> {
                if (clusters.contains(record.key())
                        && record.event().orElse(null) instanceof ProbeResult.ClusterProbed probed) {
                    toHealth(probed.view(), record.appendedAt()).ifPresent(health -> newest.put(record.key(), health));
                }
            });
        } catch (ReadFailedException _) {
            // The health is only a detail, and expires by itself. It must not take the rest of the overview away.
        }
    }

    private static Optional<Health> toHealth(ClusterView view, Instant at) {
        return view.status() == ClusterView.HealthStatus.UNKNOWN
                ? Optional.empty()
                : Optional.of(new Health(view.status(),
                        view.members() instanceof ClusterView.Members.Listed(var nodes) ? nodes.size() : null, at));
    }
}
