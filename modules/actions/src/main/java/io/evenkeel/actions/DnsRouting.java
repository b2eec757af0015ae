package io.evenkeel.actions;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.MetricHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What Route 53 says about the traffic of a service, and whether a failover can change it.
 *
 * @param leadsTo id of the cluster that gets the traffic; null when unknown
 * @param name the DNS name that clients use; null when it is not configured
 * @param targets addresses or names that Route 53 answers with for each cluster; a cluster whose targets are unknown is
 *     missing
 * @param problems one line each
 * @param notChecked what only a change would prove, one line each
 * @param wasRead false if the problem is that Route 53 could not be read
 * @param metric null unless a metric moves the traffic. Then {@code leadsTo} is null: {@code MetricRules} say that
 */
public record DnsRouting(@Nullable String leadsTo, @Nullable String name, Map<ClusterId, List<String>> targets,
        List<String> problems, List<String> notChecked, boolean wasRead, @Nullable MetricHistory metric) {

    /** Of records that were read. */
    public DnsRouting(@Nullable String leadsTo, @Nullable String name, Map<ClusterId, List<String>> targets,
            List<String> problems, List<String> notChecked) {
        this(leadsTo, name, targets, problems, notChecked, true, null);
    }

    public DnsRouting {
        targets = Map.copyOf(targets);
        problems = List.copyOf(problems);
        notChecked = List.copyOf(notChecked);
    }

    /** Route 53 could not be read. */
    public static DnsRouting unknown(@Nullable String name, CallFailure failure) {
        return unknown(name, Map.of(), "Route 53 cannot be read: " + failure.detail());
    }

    public static DnsRouting unknown(@Nullable String name, Map<ClusterId, List<String>> targets, String problem) {
        return new DnsRouting(null, name, targets, List.of(problem), List.of(), false, null);
    }
}
