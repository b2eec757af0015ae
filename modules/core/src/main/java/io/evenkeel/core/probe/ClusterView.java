package io.evenkeel.core.probe;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one probe of a cluster. The probe runs a test search on the canary index, a configured index whose
 * searches show whether the cluster can serve clients.
 *
 * @param nodesTried the number of nodes probed, at least 1
 * @param nodesAnswered the number of nodes that sent any HTTP response
 * @param canary what the test search proved on the best of these nodes
 * @param status the cluster status, or UNKNOWN if no node responded
 * @param master whether a responding node sees an elected master
 * @param members the nodes in the cluster state of the elected master
 * @param authProblem why the test search was rejected with 401, according to the worst response of these nodes
 * @param detail what went wrong, in one line of at most 300 characters; empty if nothing did
 * @param endpoint the result through the cluster's endpoint, or null if it has none
 * @param searches the test searches that show what clients experience, at most {@value #MAX_SEARCHES}
 */
public record ClusterView(int nodesTried, int nodesAnswered, Proof canary, HealthStatus status, Master master,
        Members members, AuthProblem authProblem, String detail, @Nullable Endpoint endpoint,
        List<SearchSample> searches, SearchProgress progress) {

    public static final int MAX_SEARCHES = 32;

    /**
     * The result of probing the cluster at the URL that clients use.
     *
     * @param canary what the test search proved through the load balancer that clients use
     */
    public record Endpoint(String url, Proof canary) {}

    /** The members of the cluster, according to a node that sees an elected master. */
    public sealed interface Members {
        /**
         * The probe has read the list of members.
         *
         * @param nodes node names
         */
        record Listed(SortedSet<String> nodes) implements Members {
            public Listed {
                nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
            }
        }

        /** No node that sees a master responded. */
        record Unknown() implements Members {}
    }

    public enum HealthStatus {
        GREEN, YELLOW, RED, UNKNOWN;

        /**
         * Parses a cluster health status, ignoring case. An unrecognized value becomes UNKNOWN.
         *
         * @param status as Elasticsearch reports it
         */
        public static HealthStatus of(String status) {
            return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(status)).findFirst().orElse(UNKNOWN);
        }
    }

    public enum Master {
        SEEN, ABSENT, UNKNOWN
    }

    /** Creates a view whose members are unknown. */
    public ClusterView(int nodesTried, int nodesAnswered, Proof canary, HealthStatus status, Master master,
            String detail) {
        this(nodesTried, nodesAnswered, canary, status, master, new Members.Unknown(), detail);
    }

    /** Creates a view without an endpoint and without an authentication problem. */
    public ClusterView(int nodesTried, int nodesAnswered, Proof canary, HealthStatus status, Master master,
            Members members, String detail) {
        this(nodesTried, nodesAnswered, canary, status, master, members, AuthProblem.NONE, detail, null);
    }

    /** Creates a view without individual search samples. */
    public ClusterView(int nodesTried, int nodesAnswered, Proof canary, HealthStatus status, Master master,
            Members members, AuthProblem authProblem, String detail, @Nullable Endpoint endpoint) {
        this(nodesTried, nodesAnswered, canary, status, master, members, authProblem, detail, endpoint, List.of(),
                SearchProgress.UNKNOWN);
    }

    public ClusterView {
        searches = searches.stream().limit(MAX_SEARCHES).toList();
        if (nodesTried < 1 || nodesAnswered < 0 || nodesAnswered > nodesTried) {
            throw new IllegalArgumentException("nodesAnswered must be 0 to nodesTried, and nodesTried >= 1, were "
                    + nodesAnswered + " of " + nodesTried);
        }
    }

    /**
     * Returns the probe result as clients experience it. They use only the load balancer endpoint, so healthy nodes do
     * not help them if the endpoint is down. The result of the nodes still applies if the endpoint's result is
     * inconclusive, or if the nodes explain its failure.
     */
    public ClusterView throughEndpoint() {
        if (endpoint == null) {
            return this;
        }
        if (endpoint.canary() == Proof.SERVED) {
            return withCanary(Proof.SERVED);
        }
        boolean explained = canary.isOutage() || canary == Proof.OVERLOADED;
        return endpoint.canary().isOutage() && !explained ? withCanary(Proof.FAILED) : this;
    }

    /**
     * Returns whether the probe confirms that this data node has left the cluster. Either the master does not list it,
     * or the master cannot be queried because the security index is lost too.
     */
    public boolean confirmsLossOf(String dataNode) {
        return members instanceof Members.Listed(var nodes)
                ? !nodes.contains(dataNode)
                : authProblem == AuthProblem.UNAVAILABLE;
    }

    public ClusterView withCanary(Proof next) {
        return new ClusterView(nodesTried, nodesAnswered, next, status, master, members, authProblem, detail, endpoint,
                searches, progress);
    }

    public ClusterView with(List<SearchSample> next) {
        return new ClusterView(nodesTried, nodesAnswered, canary, status, master, members, authProblem, detail,
                endpoint, next, progress);
    }

    public ClusterView with(SearchProgress next) {
        return new ClusterView(nodesTried, nodesAnswered, canary, status, master, members, authProblem, detail,
                endpoint, searches, next);
    }

    private boolean canaryWorks() {
        return canary == Proof.SERVED && (endpoint == null || endpoint.canary() == Proof.SERVED);
    }

    /** Returns whether the test search works, a master is elected, and the status is green or yellow. */
    public boolean healthy() {
        return canaryWorks() && master == Master.SEEN
                && (status == HealthStatus.GREEN || status == HealthStatus.YELLOW);
    }

    /** Returns whether the test search works and nothing is known to be missing. The status may be unknown. */
    public boolean servesSearches() {
        return canaryWorks() && master != Master.ABSENT && status != HealthStatus.RED;
    }

    /** Returns whether the test search works and a master is elected, but some index lacks a primary shard. */
    public boolean isOnlyRed() {
        return canaryWorks() && master == Master.SEEN && status == HealthStatus.RED;
    }

    /** Returns a one-line summary for operators, such as {@code searches work, status red}. */
    public String summary() {
        var findings = new ArrayList<String>();
        if (canary == Proof.SERVED) {
            findings.add(canaryWorks() ? "searches work" : "searches work on the nodes");
        } else if (canary == Proof.ALIVE) {
            findings.add("test search rejected");
        }
        if (progress.isStuck() || progress == SearchProgress.COMPLETING) {
            findings.add(progress.isStuck() ? "no node completes a search" : "nodes complete other searches");
        }
        if (master == Master.ABSENT) {
            findings.add("no elected master");
        }
        if (status == HealthStatus.RED) {
            findings.add("status red");
        }
        return Stream.of(String.join(", ", findings), detail)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(": "));
    }

    /** Returns whether the cluster itself responded, as opposed to a proxy. */
    public boolean isOwnAnswer() {
        return canary == Proof.SERVED || canary == Proof.ALIVE || canary == Proof.OVERLOADED || master != Master.UNKNOWN
                || status != HealthStatus.UNKNOWN;
    }
}
