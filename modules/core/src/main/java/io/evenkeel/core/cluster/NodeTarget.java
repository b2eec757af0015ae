package io.evenkeel.core.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node that is expected to run, as published on the {@code targets} topic.
 *
 * @param member how Elasticsearch identifies the node
 * @param incarnation the EC2 instance id, or Elasticsearch's ephemeral id if there is no instance
 * @param url the address to probe, {@code http(s)://host:port}, or null while the node cannot be probed
 * @param zone the Availability Zone, or {@link #UNKNOWN_ZONE}
 * @param roles Elasticsearch's role names ({@code data}, {@code ingest}, {@code master}, ...), sorted and distinct
 * @param autoScalingGroup the Auto Scaling group, or null if there is none
 * @param vantages the vantage points that probe the node. A majority of them decides its state
 */
public record NodeTarget(NodeId node, Member member, String incarnation, @Nullable String url, String zone,
        List<String> roles, @Nullable String autoScalingGroup, List<Vantage> vantages, Phase phase) implements Target {

    /**
     * The zone of a node whose zone is unknown. When nodes are counted by zone, all such nodes share one zone, because
     * nothing shows that they are independent. This zone is never reported or frozen as impaired.
     */
    public static final String UNKNOWN_ZONE = "";

    /** The incarnation of a configured node that discovery has never seen as a member of its cluster. */
    public static final String UNSEEN = "unseen";

    /**
     * Whether the node is expected to run, is being removed, or is gone. RETIRING and RETIRED nodes cause no alerts.
     */
    public enum Phase {
        EXPECTED, RETIRING, RETIRED
    }

    public NodeTarget {
        // Keep an already sorted list, so that targets can share it.
        roles = isSorted(roles) ? List.copyOf(roles) : roles.stream().distinct().sorted().toList();
        vantages = List.copyOf(vantages);
    }

    /** Creates a target whose {@code node.name} equals its name in Evenkeel's topics. */
    public NodeTarget(NodeId node, String incarnation, @Nullable String url, String zone, List<String> roles,
            @Nullable String autoScalingGroup, List<Vantage> vantages, Phase phase) {
        this(node, Member.named(node.name()), incarnation, url, zone, roles, autoScalingGroup, vantages, phase);
    }

    /** Returns whether agents probe this node, which requires a known address. */
    public boolean isWatched() {
        return url != null;
    }

    /** The URL of a node that {@linkplain #isWatched agents probe}. */
    public String watchedUrl() {
        return Objects.requireNonNull(url, () -> node + " has no address");
    }

    private static boolean isSorted(List<String> roles) {
        for (int i = 1; i < roles.size(); i++) {
            if (roles.get(i - 1).compareTo(roles.get(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the node is master-eligible. Such a node is never replaced automatically. */
    public boolean masterEligible() {
        return Roles.masterEligible(roles);
    }

    /** Returns whether the node has a role that Evenkeel does not know. Such a node is never replaced automatically. */
    public boolean hasUnknownRole() {
        return Roles.anyUnknown(roles);
    }

    /** Returns why the node's roles rule out an automatic replacement, or empty if they do not. */
    public Optional<String> whyNeverReplaced() {
        if (masterEligible()) {
            return Optional.of("master-eligible nodes are never replaced automatically");
        }
        if (hasUnknownRole()) {
            return Optional.of("Evenkeel does not know all of its roles: " + String.join(",", roles));
        }
        return holdsData() || roles.contains("ingest")
                ? Optional.empty()
                : Optional.of("neither a data nor an ingest node: " + String.join(",", roles));
    }

    /** Returns whether the node counts toward the master quorum. A node with an unknown role is not counted. */
    public boolean isVoter() {
        return masterEligible() && !hasUnknownRole();
    }

    /** Returns whether the node holds shards, with the role {@code data} or a tier such as {@code data_hot}. */
    public boolean holdsData() {
        return Roles.holdData(roles);
    }

    /** Returns an equal target that shares objects with other targets, to save memory. */
    public NodeTarget sharing(Interner parts) {
        var named = member.name().equals(node.name())
                ? new Member(member.id(), node.name(), member.problem() == null ? null : parts.same(member.problem()))
                : member;
        return new NodeTarget(new NodeId(parts.same(node.cluster()), node.name()), named, incarnation, url,
                parts.same(zone), parts.same(roles), autoScalingGroup == null ? null : parts.same(autoScalingGroup),
                parts.same(vantages), phase);
    }

    public NodeTarget withPhase(Phase next) {
        return new NodeTarget(node, member, incarnation, url, zone, roles, autoScalingGroup, vantages, next);
    }
}
