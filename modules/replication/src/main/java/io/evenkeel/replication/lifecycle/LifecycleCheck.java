package io.evenkeel.replication.lifecycle;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.definition.PolicyComparison;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.definition.RetiredCopies;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Lifecycles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The lifecycles of the selected indices of the source, and what an operator must know about them. Read-only.
 *
 * @param wanted what each copy needs once its cluster is active, by index name
 */
public record LifecycleCheck(Clusters clusters, IndexRules rules, Map<String, Lifecycle> wanted) {

    /** ISM adopts a new index within moments. An older one without a policy is meant to have none. */
    private static final Duration ADOPTED_WITHIN = Duration.ofMinutes(1);

    static LifecycleCheck read(Clusters clusters, IndexRules rules) throws ClusterException {
        var indices = rules.names()
                .stream()
                .flatMap(name -> Stream.ofNullable(rules.source().indices().get(name)))
                .filter(index -> rules.selection().findRefusal(index).isEmpty())
                .toList();
        var live = new LifecycleSwitch(clusters.source(), _ -> {}).read(indices);
        // After a move, the source may not have switched a policy on yet.
        var due = StateStore.readIfAllowed(clusters.source(), StateStore::readLifecycles)
                .orElse(Lifecycles.NONE)
                .indices();
        var newSince = clusters.clock().instant().minus(ADOPTED_WITHIN);
        var wanted = new TreeMap<String, Lifecycle>();
        for (var index : indices) {
            var own = live.get(index.name());
            if (own != null && (own.policy() != null || index.createdAt().isAfter(newSince))) {
                wanted.put(index.name(), own);
            } else if (due.containsKey(index.name())) {
                wanted.put(index.name(), due.get(index.name()));
            }
        }
        return new LifecycleCheck(clusters, rules, wanted);
    }

    /**
     * Returns all messages about lifecycles that replication would have.
     *
     * @param compares whether to include {@link #describeDifferences}
     */
    public static List<String> predict(Clusters clusters, IndexRules rules, Map<String, Duration> retention,
            boolean compares) throws ClusterException {
        try {
            var check = read(clusters, rules);
            var messages = new ArrayList<>(check.findUnsupported());
            check.findMissingRetention(retention).ifPresent(messages::add);
            if (compares) {
                messages.addAll(describeDifferences(clusters, check.wanted.values()));
            }
            return messages;
        } catch (ClusterException failed) {
            return List.of(describeDenial(failed));
        }
    }

    /** Describes the policies of these lifecycles that differ between the clusters. */
    public static List<String> describeDifferences(Clusters clusters, Collection<Lifecycle> used)
            throws ClusterException {
        var source = clusters.source();
        var target = clusters.target();
        try {
            return new PolicyComparison(source.client(), source.ownSettings(), target.client(), target.ownSettings())
                    .compare(used)
                    .stream()
                    .map(difference -> difference.describe(new ClusterId("source"), new ClusterId("target"))
                            + ". Replication copies no policy, so create the same one in both clusters")
                    .toList();
        } catch (ClusterException failed) {
            return List.of(describeDenial(failed));
        }
    }

    /** Returns the message of a failure that needs an operator, and throws any other. */
    static String describeDenial(ClusterException failed) throws ClusterException {
        if (Failure.of(failed).effect() == FailureCode.Effect.RETRY) {
            throw failed;
        }
        return "replication cannot read or change lifecycle policies, so they may not follow the traffic: "
                + failed.getMessage();
    }

    /** Returns a message for each policy that would stay off after a move. */
    List<String> findUnsupported() throws ClusterException {
        var policies = new PolicyCache(clusters.source());
        var messages = new TreeSet<String>();
        for (var lifecycle : wanted.values()) {
            var policy = policies.find(lifecycle).orElse(null);
            if (policy != null) {
                policy.findUnsupportedAction()
                        .ifPresent(action -> messages
                                .add(policy.path() + " will not be switched on when the traffic moves: "
                                        + LifecycleSwitch.describeUnsupported(action)));
            }
        }
        return List.copyOf(messages);
    }

    /** A policy's delete looks like a mistaken one, so the target keeps each such copy until a retention ends. */
    Optional<String> findMissingRetention(Map<String, Duration> retention) {
        var entries = new TreeSet<String>();
        wanted.forEach((name, lifecycle) -> {
            if (lifecycle.policy() != null) {
                rules.findPattern(name).filter(entry -> !retention.containsKey(entry)).ifPresent(entries::add);
            }
        });
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("a lifecycle policy manages indices of " + String.join(", ", entries) + ", and "
                + clusters.target().client().name() + " keeps the copy of each index that it deletes. "
                + RetiredCopies.SET_RETENTION);
    }
}
