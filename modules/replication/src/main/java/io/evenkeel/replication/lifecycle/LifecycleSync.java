package io.evenkeel.replication.lifecycle;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes in the target which policy manages each index of the source, and keeps policies away from the copies. One
 * thread calls it, and any thread may read the results.
 */
public final class LifecycleSync {

    private final Clusters clusters;
    private final Map<String, Duration> retention;
    private final Consumer<String> events;
    private Set<String> noted = Set.of();
    private volatile List<String> caveats = List.of();
    private volatile @Nullable String missingRetention;

    public LifecycleSync(Clusters clusters, Map<String, Duration> retention, Consumer<String> events) {
        this.clusters = clusters;
        this.retention = retention;
        this.events = events;
    }

    /** Notes the policies of new indices, so that no copy exists without its note. */
    public void noteNew(IndexRules rules, Collection<String> names) throws ClusterException {
        if (!noted.containsAll(names)) {
            try {
                var _ = note(rules);
            } catch (ClusterException failed) {
                caveats = List.of(LifecycleCheck.describeDenial(failed));
            }
            noted = rules.names();
        }
    }

    /** Returns the lifecycles that the source uses. */
    public Collection<Lifecycle> run(IndexRules rules) throws ClusterException {
        try {
            var copies = rules.names()
                    .stream()
                    .flatMap(name -> Stream.ofNullable(rules.target().indices().get(name)))
                    .filter(copy -> rules.next(copy.name(), _ -> true) instanceof Step.Follow)
                    .toList();
            var found = new ArrayList<>(new LifecycleSwitch(clusters.target(), events).switchOff(copies));
            var check = note(rules);
            found.addAll(check.findUnsupported());
            caveats = List.copyOf(found);
            missingRetention = check.findMissingRetention(retention).orElse(null);
            return check.wanted().values();
        } catch (ClusterException failed) {
            caveats = List.of(LifecycleCheck.describeDenial(failed));
            return List.of();
        }
    }

    /** An index keeps its note while the source cannot show its policy, as when it is closed or lost. */
    private LifecycleCheck note(IndexRules rules) throws ClusterException {
        var check = LifecycleCheck.read(clusters, rules);
        var names = rules.names();
        clusters.store().replaceLifecycles(name -> {
            if (names.contains(name)) {
                return rules.next(name, _ -> true) instanceof Step.Follow;
            }
            return rules.selection().selects(name) && !rules.target().indices().containsKey(name);
        }, check.wanted());
        return check;
    }

    /** Returns why a policy may run in the wrong cluster, or in none. */
    public List<String> caveats() {
        return caveats;
    }

    /** Returns the warning about entries whose expired indices the target keeps forever. */
    public Optional<String> findMissingRetention() {
        return Optional.ofNullable(missingRetention);
    }
}
