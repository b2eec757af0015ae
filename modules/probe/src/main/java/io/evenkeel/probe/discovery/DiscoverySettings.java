package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.AwsPlace;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where to find the nodes of a cluster.
 *
 * @param seeds URLs of nodes that list the others; may be empty if nodes are configured
 * @param nodes configured nodes, expected even if they have never responded
 * @param autoScalingGroups names of groups with nodes of the cluster
 * @param zoneAttribute node attribute with the zone, {@code zone} by default
 * @param instanceAttribute node attribute with the EC2 instance id, {@code instance_id} by default. Not needed if the
 *     node's name is the instance id
 * @param aws where the groups are
 * @param retiredFor time until the record of a RETIRED target is deleted, 7 days by default
 * @param findsNodes false for a cluster that is watched by its endpoint only. That is then the one seed
 */
public record DiscoverySettings(List<String> seeds, List<StaticNode> nodes, List<String> autoScalingGroups,
        AwsPlace aws, String zoneAttribute, String instanceAttribute, Duration retiredFor, boolean findsNodes) {

    public static final String ZONE_ATTRIBUTE = "zone";
    public static final String INSTANCE_ATTRIBUTE = "instance_id";
    public static final Duration RETIRED_FOR = Duration.ofDays(7);

    public DiscoverySettings {
        seeds = List.copyOf(seeds);
        nodes = List.copyOf(nodes);
        autoScalingGroups = List.copyOf(autoScalingGroups);
        if (seeds.isEmpty() && nodes.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs seeds or nodes");
        }
        if (retiredFor.isNegative()) {
            throw new IllegalArgumentException("retiredFor must not be negative, was " + retiredFor);
        }
    }

    /** All configured URLs: seeds, then nodes. */
    public List<String> urls() {
        return Stream.concat(seeds.stream(), nodes.stream().flatMap(node -> Stream.ofNullable(node.url())))
                .distinct()
                .toList();
    }

    public static DiscoverySettings ofEndpoint(String url) {
        return new DiscoverySettings(List.of(url), List.of(), List.of(), AwsPlace.OWN, ZONE_ATTRIBUTE,
                INSTANCE_ATTRIBUTE, RETIRED_FOR, false);
    }

    public DiscoverySettings in(AwsPlace place) {
        return new DiscoverySettings(seeds, nodes, autoScalingGroups, place, zoneAttribute, instanceAttribute,
                retiredFor, findsNodes);
    }

    /** With defaults for the rest. */
    public static DiscoverySettings of(List<String> seeds, List<StaticNode> nodes, List<String> autoScalingGroups) {
        return new DiscoverySettings(seeds, nodes, autoScalingGroups, AwsPlace.OWN, ZONE_ATTRIBUTE, INSTANCE_ATTRIBUTE,
                RETIRED_FOR, true);
    }
}
