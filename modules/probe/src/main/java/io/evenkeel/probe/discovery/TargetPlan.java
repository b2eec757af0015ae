package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the records that {@code targets} should contain for one cluster. It is a pure function: processes that read
 * the same data from their sources compute the same records. A source that cannot be read changes nothing.
 * <ul>
 * <li>A node that Elasticsearch no longer lists stays EXPECTED, because its absence is what we want to detect.
 * <li>When Auto Scaling starts to terminate a node's instance, the node becomes RETIRING, and never EXPECTED again.
 * <li>When AWS confirms that the instance is terminated, the node becomes RETIRED. An instance that is merely not
 * listed proves nothing, because a wrong Region or account looks the same.
 * <li>A node in a warm pool is RETIRED until it is in service and has joined the cluster.
 * <li>A new incarnation of a node is EXPECTED. So is a new node that replaces a node of the same name.
 * <li>A node that could not be probed becomes RETIRED once Elasticsearch no longer lists it.
 * <li>When a cluster is reconfigured to be watched only through its endpoint, its nodes become RETIRED.
 * <li>A target is deleted after it has been RETIRED for {@link DiscoverySettings#retiredFor}.
 * </ul>
 */
record TargetPlan(ClusterId cluster, List<Vantage> vantages, DiscoverySettings settings) {

    TargetPlan {
        // Sort the vantage points, so that processes whose configuration files list them in different orders compute
        // the same records.
        vantages = vantages.stream().sorted(Comparator.comparing(Vantage::name)).toList();
    }

    /**
     * A node's current record.
     *
     * @param since the append time of the record
     */
    record Known(NodeTarget target, Instant since) {}

    /** Current records of {@code targets}. */
    record Present(Map<NodeId, Known> nodes, @Nullable ClusterExpected cluster) {
        Present {
            nodes = Map.copyOf(nodes);
        }
    }

    /**
     * What one discovery round has read from Elasticsearch and Auto Scaling. An empty {@code Optional} means that the
     * read failed, which proves nothing. An empty list means that there are no members or no EC2 instances.
     */
    record Sources(Optional<List<SeenNode>> members, Optional<List<GroupInstance>> instances, ClusterUuids uuids) {}

    /**
     * Returns the records to publish or delete so that {@code targets} matches the sources. Nodes are sorted by name.
     */
    List<TargetChange> next(Present present, Sources sources, Instant now) {
        var changes = new ArrayList<TargetChange>();
        var expected = new ClusterExpected(cluster, vantages, sources.uuids());
        if (!expected.equals(present.cluster())) {
            changes.add(new TargetChange.PutCluster(expected));
        }
        var round = round(present, sources);
        for (var node : round.names()) {
            var known = present.nodes().get(node);
            var change = known == null ? round.added(node) : round.changed(known, now);
            if (change != null) {
                changes.add(change);
            }
        }
        return changes;
    }

    private Round round(Present present, Sources sources) {
        var targets = present.nodes()
                .values()
                .stream()
                .map(Known::target)
                .collect(Collectors.toMap(NodeTarget::node, Function.identity()));
        var instances = sources.instances()
                .orElse(List.of())
                .stream()
                .collect(Collectors.toMap(GroupInstance::instanceId, Function.identity(), (_, b) -> b));
        var seen = NodeNaming.names(cluster, targets, sources.members().orElse(List.of()),
                (target, member) -> isReplaced(target, member, sources.instances().isPresent(), instances));
        return new Round(this, present, sources.members().isPresent(), seen, configured(targets.values(), seen),
                sources.instances().isPresent(), instances);
    }

    /**
     * Returns whether a cluster member replaces the known node of the same name. If the known node's EC2 instance is
     * still in service, the two merely share a name.
     */
    private boolean isReplaced(NodeTarget target, SeenNode member, boolean instancesListed,
            Map<String, GroupInstance> instances) {
        if (target.phase() != Phase.EXPECTED || target.autoScalingGroup() == null
                || member.attribute(settings.instanceAttribute()).filter(target.incarnation()::equals).isPresent()
                || member.name().equals(target.incarnation())) {
            return true;
        }
        var instance = instances.get(target.incarnation());
        return instancesListed && (instance == null || instance.terminating() || instance.terminated());
    }

    /** Matches configured nodes to targets, by {@code node.name}, by the name used in the topics, or by node ID. */
    private Map<NodeId, StaticNode> configured(Collection<NodeTarget> targets, Map<NodeId, SeenNode> seen) {
        var configured = new HashMap<NodeId, StaticNode>();
        for (var node : settings.nodes()) {
            var found = seen.entrySet()
                    .stream()
                    .filter(entry -> entry.getKey().name().equals(node.name())
                            || entry.getValue().id().equals(node.name()) || entry.getValue().name().equals(node.name()))
                    .map(Map.Entry::getKey)
                    .toList();
            var known = targets.stream()
                    .filter(target -> target.member().name().equals(node.name())
                            || Objects.equals(target.member().id(), node.name()))
                    .map(NodeTarget::node)
                    .findFirst();
            if (found.size() < 2) {
                configured.put(
                        found.isEmpty() ? known.orElseGet(() -> NodeId.of(cluster, node.name())) : found.getFirst(),
                        node);
            }
        }
        return configured;
    }

    /**
     * The input of one discovery round, indexed for lookups: cluster members and configured nodes by name, and EC2
     * instances by ID. It computes the wanted record of each node.
     */
    private record Round(TargetPlan plan, Present present, boolean membersListed, Map<NodeId, SeenNode> seen,
            Map<NodeId, StaticNode> configured, boolean instancesListed, Map<String, GroupInstance> instances) {

        TreeSet<NodeId> names() {
            var names = new TreeSet<>(present.nodes().keySet());
            names.addAll(seen.keySet());
            names.addAll(configured.keySet());
            return names;
        }

        @Nullable
        TargetChange added(NodeId node) {
            var instance = instance(node, null);
            var wanted = described(node, null, instance);
            if (wanted.phase() == Phase.RETIRED || (!wanted.isWatched() && !seen.containsKey(node))) {
                // A configured node without a URL can't be probed before it has joined.
                return null;
            }
            return new TargetChange.PutNode(wanted);
        }

        @Nullable
        TargetChange changed(Known known, Instant now) {
            var before = known.target();
            var wanted = described(before.node(), before, instance(before.node(), before));
            if (wanted.phase() == Phase.RETIRED && before.phase() == Phase.RETIRED) {
                // Leave a RETIRED record unchanged, because an update would restart the countdown to its deletion.
                return now.isBefore(known.since().plus(plan.settings().retiredFor()))
                        ? null
                        : new TargetChange.Delete(before.node());
            }
            return wanted.equals(before) ? null : new TargetChange.PutNode(wanted);
        }

        private @Nullable GroupInstance instance(NodeId node, @Nullable NodeTarget before) {
            var member = seen.get(node);
            var stated = member == null ? null : member.attribute(plan.settings().instanceAttribute()).orElse(null);
            var last = member == null && before != null ? before.incarnation() : null;
            return Stream.of(stated, node.name(), last)
                    .filter(Objects::nonNull)
                    .map(instances::get)
                    .filter(found -> found != null)
                    .findFirst()
                    .orElse(null);
        }

        private NodeTarget described(NodeId node, @Nullable NodeTarget before, @Nullable GroupInstance instance) {
            String incarnation = incarnation(node, before, instance);
            var same = before != null && before.incarnation().equals(incarnation) ? before : null;
            String knownGroup = same == null ? null : same.autoScalingGroup();
            String group = instance == null ? knownGroup : instance.groupName();
            String url = url(node, before);
            return new NodeTarget(node, member(node, before, url), incarnation, url, zone(node, before, instance),
                    roles(node, before), group, plan.vantages(), phase(node, same, instance));
        }

        private Member member(NodeId node, @Nullable NodeTarget before, @Nullable String url) {
            var member = seen.get(node);
            if (member != null) {
                return url == null ? member.member() : new Member(member.id(), member.name(), null);
            }
            var fixed = configured.get(node);
            return before != null ? before.member() : Member.named(fixed == null ? node.name() : fixed.name());
        }

        private @Nullable String url(NodeId node, @Nullable NodeTarget before) {
            var fixed = configured.get(node);
            var member = seen.get(node);
            return firstOf(fixed == null ? null : fixed.url(), member == null ? null : member.url(),
                    before == null ? null : before.url()).orElse(null);
        }

        private String zone(NodeId node, @Nullable NodeTarget before, @Nullable GroupInstance instance) {
            var fixed = configured.get(node);
            var member = seen.get(node);
            return firstOf(fixed == null ? null : fixed.zone(),
                    member == null ? null : member.attribute(plan.settings().zoneAttribute()).orElse(null),
                    instance == null ? null : instance.availabilityZone(), before == null ? null : before.zone())
                    .orElse(NodeTarget.UNKNOWN_ZONE);
        }

        private List<String> roles(NodeId node, @Nullable NodeTarget before) {
            var fixed = configured.get(node);
            if (fixed != null && !fixed.roles().isEmpty()) {
                return List.copyOf(fixed.roles());
            }
            return Optional.ofNullable(seen.get(node))
                    .flatMap(SeenNode::roles)
                    .map(List::copyOf)
                    .orElseGet(() -> before == null ? List.of() : before.roles());
        }

        private String incarnation(NodeId node, @Nullable NodeTarget before, @Nullable GroupInstance instance) {
            if (instance != null) {
                return instance.instanceId();
            }
            var member = seen.get(node);
            if (member == null) {
                return before == null ? NodeTarget.UNSEEN : before.incarnation();
            }
            var stated = member.attribute(plan.settings().instanceAttribute());
            if (stated.isPresent()) {
                return stated.get();
            }
            if (before != null && before.autoScalingGroup() != null) {
                // Keep the known EC2 instance ID. The node's Auto Scaling group cannot be listed right now, or the node
                // has just left the group.
                return before.incarnation();
            }
            return member.ephemeralId();
        }

        /**
         * Determines the phase of a node.
         *
         * @param before the current record, if it is for the same incarnation
         */
        private Phase phase(NodeId node, @Nullable NodeTarget before, @Nullable GroupInstance instance) {
            if (!plan.settings().findsNodes()
                    || (before != null && !seen.containsKey(node) && hasAnotherName(before))) {
                return Phase.RETIRED;
            }
            if (instance != null) {
                return listedPhase(node, before, instance);
            }
            if (before == null || (before.autoScalingGroup() == null && seen.containsKey(node))) {
                return Phase.EXPECTED;
            }
            if (membersListed && !seen.containsKey(node) && !before.isWatched()) {
                return Phase.RETIRED;
            }
            return before.phase();
        }

        private Phase listedPhase(NodeId node, @Nullable NodeTarget before, GroupInstance instance) {
            if (instance.terminated() || instance.warmed()) {
                return Phase.RETIRED;
            }
            if (instance.terminating() || (before != null && before.phase() == Phase.RETIRING)) {
                return Phase.RETIRING;
            }
            boolean stillRetired = before != null && before.phase() == Phase.RETIRED && !seen.containsKey(node);
            return stillRetired ? Phase.RETIRED : Phase.EXPECTED;
        }

        /**
         * Returns whether the node is listed under another name, because it was renamed or because two processes named
         * it differently when it was new.
         */
        private boolean hasAnotherName(NodeTarget target) {
            return target.member().id() != null
                    && seen.values().stream().anyMatch(member -> member.id().equals(target.member().id()));
        }

        private static Optional<String> firstOf(@Nullable String... candidates) {
            for (String candidate : candidates) {
                if (candidate != null && !candidate.isEmpty()) {
                    return Optional.of(candidate);
                }
            }
            return Optional.empty();
        }
    }
}
