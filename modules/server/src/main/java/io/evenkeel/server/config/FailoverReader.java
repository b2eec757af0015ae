package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the settings that decide when a service fails over. They are set under {@code decision}, and each service can
 * override them.
 */
final class FailoverReader {

    private static final String AT_PERCENT = "failOverAtPercent";

    private final FailoverPolicy general;
    private final Map<ServiceId, FailoverPolicy> byService = new HashMap<>();

    FailoverReader(Section decision) {
        general = read(decision, FailoverPolicy.DEFAULT);
    }

    FailoverPolicy general() {
        return general;
    }

    void read(ServiceId service, Section section) {
        byService.put(service, read(section, general));
    }

    /** Returns the service with its own failover policy, if that differs from the defaults under {@code decision}. */
    DecisionPolicy.Service applyTo(DecisionPolicy.Service service) {
        var own = of(service.id());
        return own.equals(general) ? service : service.with(own);
    }

    /** The shortest {@code failOverAfter} of the services that use this cluster. */
    Duration shortestDelay(ClusterId cluster, List<EvenkeelConfig.Service> services) {
        return using(cluster, services).map(FailoverPolicy::after)
                .min(Comparator.naturalOrder())
                .orElse(general.after());
    }

    /**
     * Requires {@code maxBadPercent}, the percentage of bad searches that pages, to be below the
     * {@code failOverAtPercent} of each service that uses the cluster. The HEALTH application reports no percentage
     * below {@code maxBadPercent}, so a lower failover threshold could not take effect.
     */
    void checkShares(ClusterId cluster, List<EvenkeelConfig.Service> services, Section health, int maxBadPercent) {
        using(cluster, services).flatMap(policy -> Stream.ofNullable(policy.atFailedPercent()))
                .filter(percent -> percent <= maxBadPercent)
                .findFirst()
                .ifPresent(percent -> health.reportError("maxBadPercent", "must be less than " + AT_PERCENT + " ("
                        + percent + "), so that a page comes before a failover; was " + maxBadPercent));
    }

    private Stream<FailoverPolicy> using(ClusterId cluster, List<EvenkeelConfig.Service> services) {
        return services.stream().filter(service -> service.uses(cluster)).map(service -> of(service.id()));
    }

    private FailoverPolicy of(ServiceId service) {
        return byService.getOrDefault(service, general);
    }

    private static FailoverPolicy read(Section section, FailoverPolicy usual) {
        return new FailoverPolicy(section.duration("failOverAfter", usual.after(), Duration.ZERO, Duration.ofDays(1)),
                section.flag("failOverOnQuorumLost", usual.onQuorumLost()),
                section.flag("failOverOnOverload", usual.onOverload()),
                section.has(AT_PERCENT)
                        ? Integer.valueOf(section.integer(AT_PERCENT, 100, 1, 100))
                        : usual.atFailedPercent());
    }
}
