package io.evenkeel.admin.past;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.ReplicationReading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The uptime of a service, which at each moment is the uptime of its active cluster. */
final class ServiceUptime {

    private final Service service;
    private final Function<ClusterId, Uptime> clusters;
    private final NavigableMap<Instant, ClusterId> active = new TreeMap<>();
    private final List<FailoverTransition> moves = new ArrayList<>();
    /** When the latest move of each incident began. */
    private final Map<String, Instant> begun = new HashMap<>();
    private final ClusterId first;

    /** @param transitions the transitions of all services, oldest first. Kafka may have deleted some or all of them */
    ServiceUptime(Service service, ClusterId activeNow, List<FailoverTransition> transitions,
            Function<ClusterId, Uptime> clusters) {
        this.service = service;
        this.clusters = clusters;
        var own = transitions.stream().filter(each -> each.service().equals(service.id())).toList();
        first = own.isEmpty() ? activeNow : activeBefore(own.getFirst(), service);
        var before = first;
        for (var transition : own) {
            if (transition.incident() != null && !transition.active().equals(before)) {
                moves.add(transition);
            }
            if (transition.incident() != null && transition.isSwitching()) {
                begun.put(transition.incident(), transition.at());
            }
            before = transition.active();
            active.put(transition.at(), before);
        }
    }

    /**
     * Infers which cluster was active before the oldest retained transition. A traffic move that Evenkeel only observed
     * and adopted has a single transition, which already names the new cluster.
     */
    private static ClusterId activeBefore(FailoverTransition oldest, Service service) {
        return oldest.isSwitching() || oldest.incident() == null ? oldest.active() : service.other(oldest.active());
    }

    Service service() {
        return service;
    }

    List<FailoverTransition> moves() {
        return moves;
    }

    /** Returns the last approval that was given for this move before it began, or null if there was none. */
    @Nullable
    Approval findApproval(FailoverTransition move, List<Approval> approvals) {
        var decidedAt = begun.getOrDefault(move.incident(), move.at());
        return approvals.reversed()
                .stream()
                .filter(each -> each.incident().equals(move.incident()) && each.subject().equals(service.id().value()))
                .filter(each -> !each.at().isAfter(decidedAt))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether the reading describes the cluster that was passive at this time. A cluster keeps its last report
     * while it is active, so a report from before the latest move does not count.
     */
    boolean isReportOnPassive(ReplicationReading reading, Instant at) {
        var latest = active.floorEntry(at);
        var data = reading.data();
        return !reading.cluster().equals(latest == null ? first : latest.getValue()) && (data == null
                || moves.stream().noneMatch(move -> move.at().isAfter(data.checkedAt()) && !move.at().isAfter(at)));
    }

    /**
     * Sums the measured time and the outage time of a period, using the cluster that was active at each moment.
     *
     * @param counted the clusters whose outages count
     */
    Uptime.Total between(Instant from, Instant to, Predicate<ClusterId> counted) {
        return Uptime.sum(active, first, from, to, (cluster, start, end) -> {
            var total = clusters.apply(cluster).between(start, end);
            return counted.test(cluster) ? total : new Uptime.Total(total.measured(), Duration.ZERO);
        });
    }
}
