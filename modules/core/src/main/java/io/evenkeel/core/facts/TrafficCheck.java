package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read-only check of where the traffic of a service goes, and of what would prevent a failover.
 *
 * @param age the time from the first read until the record was sent
 * @param record the id of the cluster that Route 53 points to; null if unknown
 * @param name the id of the cluster that the resolver returns for the DNS name of the service; null if unknown
 * @param searchable whether that cluster has served a search through the DNS name
 * @param problems one line each; empty if a failover should work
 * @param notChecked what only a real change could prove, one line each
 * @param metric null unless a metric moves the traffic and could be read
 * @param failingHealthChecks the clusters that serve searches, but fail Route 53's own check of {@code /health}
 */
public record TrafficCheck(ServiceId service, Duration age, @Nullable String record, @Nullable String name,
        boolean searchable, List<String> problems, List<String> notChecked, @Nullable MetricHistory metric,
        List<ClusterId> failingHealthChecks) {
    public TrafficCheck {
        problems = List.copyOf(problems);
        notChecked = List.copyOf(notChecked);
        // The stored state of an earlier version lacks this list.
        failingHealthChecks = List.copyOf(Objects.requireNonNullElse(failingHealthChecks, List.of()));
    }

    public TrafficCheck(ServiceId service, Duration age, @Nullable String record, @Nullable String name,
            boolean searchable, List<String> problems, List<String> notChecked) {
        this(service, age, record, name, searchable, problems, notChecked, null, List.of());
    }
}
