package io.evenkeel.core.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node that should run.
 *
 * @param member how Elasticsearch identifies it
 * @param incarnation EC2 instance id, or the ephemeral id of Elasticsearch if there is no instance
 * @param url for probes, {@code http(s)://host:port}; null while it can't be probed
 * @param zone Availability Zone, or {@link #UNKNOWN_ZONE}
 * @param roles Elasticsearch's role names ({@code data}, {@code ingest}, {@code master}, ...), sorted, each once
 * @param autoScalingGroup null if there is none
 * @param vantages the vantages that probe it; a majority of these decides
 */
public record NodeTarget(NodeId node, Member member, String incarnation, @Nullable String url, String zone,
        List<String> roles, @Nullable String autoScalingGroup, List<Vantage> vantages, Phase phase) implements Target {

    /**
     * The zone of a node whose zone is unknown. Where nodes are counted by zone, all of these are in one, because
     * nothing shows that they are apart. It is never reported or frozen as an impaired zone.
     */
    public static final String UNKNOWN_ZONE = "";
    /** RETIRING and RETIRED nodes cause no alerts. */
    public enum Phase {
        EXPECTED, RETIRING, RETIRED
    }

    public NodeTarget {
        // Keeps a sorted list as it is, so that targets can share it.
        roles = isSorted(roles) ? List.copyOf(roles) : roles.stream().distinct().sorted().toList();
        vantages = List.copyOf(vantages);
    }

    /** A node with a name of its own. */
    public NodeTarget(NodeId node, String incarnation, @Nullable String url, String zone, List<String> roles,
            @Nullable String autoScalingGroup, List<Vantage> vantages, Phase phase) {
        this(node, Member.named(node.name()), incarnation, url, zone, roles, autoScalingGroup, vantages, phase);
    }

    /** Whether agents probe it. */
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

    /** Such a node is never replaced automatically. */
    public boolean masterEligible() {
        return Roles.masterEligible(roles);
    }

    /** Such a node is never replaced automatically either. */
    public boolean hasUnknownRole() {
        return Roles.anyUnknown(roles);
    }

    /** Why its roles rule out an automatic replacement; empty if they do not. */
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

    /** Counts for the majority that elects a master. What a node with an unknown role does is not known. */
    public boolean isVoter() {
        return masterEligible() && !hasUnknownRole();
    }

    /** Holds shards: {@code data}, or a tier such as {@code data_hot}. */
    public boolean holdsData() {
        return Roles.holdData(roles);
    }

    /** An equal target that shares objects with others, to save memory. */
    public NodeTarget sharing(SharedParts parts) {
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
