package io.evenkeel.core.decision.policy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of the configuration that controls decisions.
 *
 * @param revision the hash of the whole policy, which every decision records
 * @param armed false for a dry run, in which decisions are published but no action is requested
 * @param replaceAfter the minimum time from a node's first failure to its replacement
 * @param standbyHealthyFor how long a standby must have been HEALTHY before traffic may move to it
 * @param failOverCoolDown the minimum time between two failovers of a service
 * @param replaceWithin the time after which a replacement is overdue if the cluster still lacks data nodes
 * @param maxAttempts the maximum number of failed requests per incident and action. After that, an operator must act
 */
public record DecisionPolicy(String revision, boolean armed, Duration replaceAfter, Duration standbyHealthyFor,
        Duration failOverCoolDown, Duration replaceWithin, int maxAttempts, FailoverPolicy failover,
        List<Service> services, SafetyPolicy safety) {

    /**
     * The default of {@code replaceAfter}. It outlasts a reboot, because a replacement loses the disk of the instance.
     */
    public static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    /**
     * The default for how far an index may lag. It is twice the interval at which Kafka Connect commits, and at which a
     * scheduled Logstash input typically runs.
     */
    public static final Duration MAX_LAG = Duration.ofMinutes(2);
    /**
     * How long an action request stays valid, measured from the append time of the record that caused it. After that,
     * the pre-flight check refuses it.
     */
    public static final Duration ACT_WITHIN = Duration.ofMinutes(5);

    /** The pause before the next attempt after an action request has failed or was refused. */
    public static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    /**
     * A service: one primary and one standby cluster, between which Evenkeel moves traffic.
     *
     * @param direct null if the service has no direct index
     * @param metric null if Evenkeel moves traffic with calls to Route 53
     * @param queues the indices that applications write through Kafka
     * @param failover null if the global failover policy applies
     * @param dns a description of what a failover changes in AWS. No rule reads it, but all processes must agree on it
     */
    public record Service(ServiceId id, ClusterId primary, ClusterId standby, @Nullable DirectIndices direct,
            Placement placement, @Nullable MetricPolicy metric, List<WriteQueue> queues,
            @Nullable FailoverPolicy failover, @Nullable String dns) {

        public Service {
            if (primary.equals(standby)) {
                throw new IllegalArgumentException("service " + id + ": standby must be another cluster than primary");
            }
            queues = List.copyOf(queues);
        }

        public Service(ServiceId id, ClusterId primary, ClusterId standby, @Nullable DirectIndices direct,
                Placement placement, @Nullable MetricPolicy metric) {
            this(id, primary, standby, direct, placement, metric, List.of(), null, null);
        }

        public Service(ServiceId id, ClusterId primary, ClusterId standby, @Nullable DirectIndices direct) {
            this(id, primary, standby, direct, Placement.UNKNOWN, null);
        }

        public Service(ServiceId id, ClusterId primary, ClusterId standby) {
            this(id, primary, standby, null);
        }

        /** Returns the Region of one of the two clusters, or null if the configuration does not name it. */
        public @Nullable String region(ClusterId cluster) {
            return primary.equals(cluster) ? placement.primary() : placement.standby();
        }

        /** Returns the names of the service, its primary and its standby. */
        public List<String> names() {
            return List.of(id.value(), primary.value(), standby.value());
        }

        /**
         * Returns whether Route 53's own health checks may move the traffic while Evenkeel publishes no CloudWatch
         * metric.
         */
        public boolean hasRoute53Checks() {
            return metric != null && metric.route53Checks();
        }

        public Service with(List<WriteQueue> next) {
            return new Service(id, primary, standby, direct, placement, metric, next, failover, dns);
        }

        public Service with(FailoverPolicy own) {
            return new Service(id, primary, standby, direct, placement, metric, queues, own, dns);
        }

        public Service withDns(String next) {
            return new Service(id, primary, standby, direct, placement, metric, queues, failover, next);
        }

        /** Returns the names and patterns of the service's indices, the queued ones first. */
        public List<String> indexNames() {
            var names = new ArrayList<>(queues.stream().map(WriteQueue::index).toList());
            if (direct != null) {
                names.addAll(direct.names());
            }
            return List.copyOf(names);
        }

        /**
         * Returns the {@code maxLag} of this index entry. For any other name and for null, returns the longest
         * {@code maxLag} of the service.
         */
        public Duration maxLag(@Nullable String index) {
            var lags = new HashMap<@Nullable String, Duration>();
            queues.forEach(queue -> lags.put(queue.index(), queue.maxLag()));
            if (direct != null) {
                direct.entries().forEach(entry -> lags.put(entry.name(), entry.maxLag()));
            }
            return lags.getOrDefault(index, lags.values().stream().max(Comparator.naturalOrder()).orElse(MAX_LAG));
        }

        /** Returns the entries with {@code syncedBy: replication}. */
        public List<DirectIndex> replicated() {
            return direct == null ? List.of() : direct.entries().stream().filter(DirectIndex::isReplicated).toList();
        }

        /** Returns the interval at which each vantage point checks the service's indices. */
        public Duration checkInterval() {
            return direct == null ? DirectIndices.LONGEST_INTERVAL : direct.interval();
        }

        /** Returns whether Evenkeel can find out if a cluster has the data of the service. */
        public boolean checksData() {
            return direct != null || !queues.isEmpty();
        }

        /**
         * Returns a warning that the data of this cluster is not checked, which every report about a failover or a
         * switch to it must include. Empty if the data is checked.
         */
        public Optional<String> describeUnchecked(ClusterId to) {
            return checksData()
                    ? Optional.empty()
                    : Optional.of("the data of " + to + " is not checked, so it may be old or empty");
        }

        public boolean uses(ClusterId cluster) {
            return primary.equals(cluster) || standby.equals(cluster);
        }

        /** Returns the standby if {@code cluster} is the primary, and the primary otherwise. */
        public ClusterId other(ClusterId cluster) {
            return primary.equals(cluster) ? standby : primary;
        }
    }

    public DecisionPolicy {
        requirePositive("decision.replaceWithin", replaceWithin);
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("decision.maxAttempts must be >= 1, was " + maxAttempts);
        }
        services = List.copyOf(services);
    }

    /** Creates a policy with the default safety limits. */
    public DecisionPolicy(String revision, boolean armed, Duration replaceAfter, Duration standbyHealthyFor,
            Duration failOverCoolDown, Duration replaceWithin, int maxAttempts, FailoverPolicy failover,
            List<Service> services) {
        this(revision, armed, replaceAfter, standbyHealthyFor, failOverCoolDown, replaceWithin, maxAttempts, failover,
                services, SafetyPolicy.defaults());
    }

    /** Returns the default policy, which is in dry run. */
    public static DecisionPolicy defaults(String revision, List<Service> services) {
        return new DecisionPolicy(revision, false, REPLACE_AFTER, Duration.ofSeconds(60), Duration.ofMinutes(30),
                Duration.ofMinutes(15), 3, FailoverPolicy.DEFAULT, services);
    }

    public FailoverPolicy failover(Service service) {
        return Objects.requireNonNullElse(service.failover(), failover);
    }

    /** Returns the service with this name, or empty if the policy has none. */
    public Optional<Service> service(String name) {
        return services.stream().filter(service -> service.id().value().equals(name)).findFirst();
    }

    public DecisionPolicy withRevision(String next) {
        return new DecisionPolicy(next, armed, replaceAfter, standbyHealthyFor, failOverCoolDown, replaceWithin,
                maxAttempts, failover, services, safety);
    }

    public DecisionPolicy withArmed(boolean next) {
        return new DecisionPolicy(revision, next, replaceAfter, standbyHealthyFor, failOverCoolDown, replaceWithin,
                maxAttempts, failover, services, safety);
    }

    public DecisionPolicy with(SafetyPolicy next) {
        return new DecisionPolicy(revision, armed, replaceAfter, standbyHealthyFor, failOverCoolDown, replaceWithin,
                maxAttempts, failover, services, next);
    }

    public DecisionPolicy with(FailoverPolicy next) {
        return new DecisionPolicy(revision, armed, replaceAfter, standbyHealthyFor, failOverCoolDown, replaceWithin,
                maxAttempts, next, services, safety);
    }

    private static void requirePositive(String key, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(key + " must be longer than 0, was " + value);
        }
    }

}
