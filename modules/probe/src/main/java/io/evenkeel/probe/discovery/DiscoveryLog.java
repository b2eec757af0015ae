package io.evenkeel.probe.discovery;

import static java.util.stream.Collectors.groupingBy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one warning for each discovery problem that an operator should fix: nodes that cannot be probed because they
 * have no usable URL, and nodes that share a name.
 */
final class DiscoveryLog {

    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryLog.class);
    private static final int SHOWN = 10;

    private final ClusterId cluster;
    private final Set<String> sharedNames = new HashSet<>();
    private Set<NodeId> unwatched = Set.of();
    private boolean warned;

    DiscoveryLog(ClusterId cluster) {
        this.cluster = cluster;
    }

    /** Logs new problems. Called after each discovery round. */
    void report(Collection<NodeTarget> targets) {
        var expected = targets.stream().filter(target -> target.phase() == Phase.EXPECTED).toList();
        reportSharedNames(expected);
        reportUnwatched(expected);
    }

    private void reportSharedNames(List<NodeTarget> expected) {
        expected.stream().collect(groupingBy(target -> target.member().name())).forEach((name, nodes) -> {
            if (nodes.size() > 1 && sharedNames.add(name)) {
                LOG.atWarn()
                        .setMessage("nodes have the same name; give each its own node.name")
                        .addKeyValue("cluster", cluster)
                        .addKeyValue("name", name)
                        .addKeyValue("nodes", nodes.stream().limit(SHOWN).map(NodeTarget::node).toList())
                        .addKeyValue("nodeIds", nodes.stream().limit(SHOWN).map(node -> node.member().id()).toList())
                        .log();
            }
        });
    }

    /**
     * Warns about nodes without a usable URL, but only if they lack one in two consecutive discovery rounds, because a
     * starting node joins the cluster before it serves HTTP.
     */
    private void reportUnwatched(List<NodeTarget> expected) {
        var now = expected.stream().filter(target -> !target.isWatched()).toList();
        var lasting = now.stream().filter(target -> unwatched.contains(target.node())).toList();
        if (!lasting.isEmpty() && !warned) {
            LOG.atWarn()
                    .setMessage(
                            "some nodes are not watched; set clusters[].nodes[].url to addresses that the pipeline and agents "
                                    + "can reach, or http.publish_host in elasticsearch.yml")
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("count", lasting.size())
                    .addKeyValue("nodes", lasting.stream().map(NodeTarget::node).limit(SHOWN).toList())
                    .addKeyValue("problem", lasting.getFirst().member().problem())
                    .log();
        }
        warned = !lasting.isEmpty();
        unwatched = now.stream().map(NodeTarget::node).collect(Collectors.toSet());
    }
}
