package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an index of the source can be copied exactly. Replication, the rewind, a dry run and
 * {@code evenkeel doctor} all ask this class, so that they agree. Read-only.
 */
public record RefusalCheck(Clusters clusters) {

    /** Returns why no new copy of this index may be created, or empty if one may. */
    public Optional<Refusal> findForNewCopy(IndexMetadata source) throws ClusterException {
        return list(clusters.source().state().readDefinition(source)).stream().findFirst();
    }

    /**
     * Checks that a new copy of this index may be created.
     *
     * @throws ClusterException also if the index is refused
     */
    void requireNewCopy(IndexMetadata source) throws ClusterException {
        var refusal = findForNewCopy(source);
        if (refusal.isPresent()) {
            throw refusal.get().failure().exception();
        }
    }

    /**
     * Checks that an existing copy may continue, and returns the caveats under which it does.
     *
     * @param original the definition of the source index
     * @throws ClusterException also if a refusal applies even to an existing copy
     */
    public List<Caveat> checkExistingCopy(Definition original) throws ClusterException {
        var caveats = new ArrayList<Caveat>();
        for (var refusal : list(original)) {
            if (!refusal.sparesCopy()) {
                throw refusal.failure().exception();
            }
            caveats.add(refusal.caveat());
        }
        return caveats;
    }

    /** Returns all reasons to refuse an index. A new reason belongs here, usually as {@link Refusal#ofNewCopy}. */
    private List<Refusal> list(Definition original) {
        return original.findRefusal().stream().toList();
    }
}
