package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of the configuration that the alert rules need.
 *
 * @param pagers the names of the channels that receive pages
 * @param isStandalone whether all parts run in one process, whose operator has no agents or brokers to check
 * @param clientUrls the URL at which applications reach each cluster
 */
public record AlertPolicy(List<Service> services, Set<String> pagers, boolean isStandalone,
        Map<ClusterId, String> clientUrls) {

    public AlertPolicy {
        services = List.copyOf(services);
        pagers = Set.copyOf(pagers);
        clientUrls = Map.copyOf(clientUrls);
    }

    public AlertPolicy(List<Service> services, Set<String> pagers) {
        this(services, pagers, false, Map.of());
    }

    public AlertPolicy withStandalone(boolean next) {
        return new AlertPolicy(services, pagers, next, clientUrls);
    }

    public AlertPolicy withClientUrls(Map<ClusterId, String> next) {
        return new AlertPolicy(services, pagers, isStandalone, next);
    }

    /** Returns whether this vantage point is the standalone process itself, and not an outside agent. */
    boolean isOwn(Vantage vantage) {
        return isStandalone && vantage.name().equals(Vantage.THIS_HOST);
    }

    /** Returns the advice for a distributed installation, unless this is a standalone process. */
    String advise(String distributed) {
        return isStandalone ? RunProblems.CHECK_OWN_HOST : distributed;
    }

    /** Returns the services that have this cluster as their primary or standby. */
    List<Service> using(ClusterId cluster) {
        return services.stream().filter(service -> service.uses(cluster)).toList();
    }
}
