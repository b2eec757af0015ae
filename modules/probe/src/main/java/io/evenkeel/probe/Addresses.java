package io.evenkeel.probe;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.probe.discovery.TargetBook;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** URLs of a cluster's nodes, for requests that any of them can answer. */
final class Addresses {

    private Addresses() {}

    /** Those that get the login: nodes first, then the configured URLs. */
    static List<String> of(ClusterSettings settings, TargetBook book) {
        return Stream.concat(ofNodes(settings, book).stream(), settings.discovery().urls().stream())
                .filter(url -> !settings.credentials().areWithheldFrom(url))
                .distinct()
                .toList();
    }

    /** The nodes' own addresses, dedicated masters last. */
    static List<String> ofNodes(ClusterSettings settings, TargetBook book) {
        return book.nodes(settings.cluster())
                .stream()
                .filter(node -> node.phase() == Phase.EXPECTED && node.isWatched())
                .sorted(Comparator.comparing(Addresses::dedicatedMaster).thenComparing(NodeTarget::node))
                .map(NodeTarget::watchedUrl)
                .toList();
    }

    private static boolean dedicatedMaster(NodeTarget node) {
        return node.masterEligible() && !node.holdsData();
    }
}
