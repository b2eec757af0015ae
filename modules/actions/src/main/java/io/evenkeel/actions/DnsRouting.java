package io.evenkeel.actions;

import io.evenkeel.core.cluster.ClusterId;
import java.util.List;
import java.util.Map;

/**
 * What Route 53 says about the traffic of a service, and whether a failover can change it.
 *
 * @param leadsTo id of the cluster that gets the traffic; empty when unknown
 * @param name the DNS name that clients use; empty when it is not configured
 * @param targets addresses or names that Route 53 answers with for each cluster; a cluster whose targets are unknown is
 *     missing
 * @param problems one line each
 * @param notChecked what only a change would prove, one line each
 * @param wasRead false if the problem is that Route 53 could not be read
 */
public record DnsRouting(String leadsTo, String name, Map<ClusterId, List<String>> targets, List<String> problems,
        List<String> notChecked, boolean wasRead) {

    /** Of records that were read. */
    public DnsRouting(String leadsTo, String name, Map<ClusterId, List<String>> targets, List<String> problems,
            List<String> notChecked) {
        this(leadsTo, name, targets, problems, notChecked, true);
    }

    public DnsRouting {
        targets = Map.copyOf(targets);
        problems = List.copyOf(problems);
        notChecked = List.copyOf(notChecked);
    }

    /** Route 53 could not be read. */
    public static DnsRouting unknown(String name, CallFailure failure) {
        return new DnsRouting("", name, Map.of(), List.of("Route 53 cannot be read: " + failure.detail()), List.of(),
                false);
    }
}
