package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.server.access.IndexCoverage;
import io.evenkeel.server.access.IndexListing;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for indices with documents that no service lists or excludes, in the active clusters. Not thread-safe. */
final class UnlistedIndexWatch {

    private static final Logger LOG = LoggerFactory.getLogger(UnlistedIndexWatch.class);

    private final EvenkeelConfig config;
    /** The last result of each cluster. It stays valid while the cluster cannot be read. */
    private final Map<ClusterId, List<String>> found = new HashMap<>();

    UnlistedIndexWatch(EvenkeelConfig config) {
        this.config = config;
    }

    /** Returns the warning or its resolution. Empty if nothing was found, but a cluster was never read. */
    Optional<ProblemReported> check(Function<EvenkeelConfig.Service, ClusterId> activeOf) {
        var active = IndexCoverage.findListingServices(config).stream().map(activeOf).distinct().toList();
        found.keySet().retainAll(active);
        var unlisted = new ArrayList<String>();
        for (var cluster : active) {
            read(cluster);
            unlisted.addAll(found.getOrDefault(cluster, List.of()));
        }
        return unlisted.isEmpty() && found.size() < active.size()
                ? Optional.empty()
                : Optional.of(RunProblems.unlistedIndices(unlisted));
    }

    private void read(ClusterId cluster) {
        try {
            var unlisted = IndexCoverage.read(config, cluster).readUnlistedWithDocuments();
            found.put(cluster, unlisted.stream().map(index -> cluster + "/" + index.name()).toList());
        } catch (IndexListing.UnreadableException failed) {
            LOG.atDebug().addKeyValue("error", failed.getMessage()).log("failed to look for unlisted indices");
        }
    }
}
