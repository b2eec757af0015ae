package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.RepositoryCheck;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.EffectiveSettings;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Refusal;
import io.evenkeel.replication.rules.RefusalRules;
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
        var original = clusters.source().state().readDefinition(source);
        var refusals = RefusalRules.list(original);
        if (!refusals.isEmpty()) {
            return Optional.of(refusals.getFirst());
        }
        var partial = new ViewCheck(clusters).findRefusal(source);
        if (partial.isPresent()) {
            return partial;
        }
        if (lacksSeqNos(source)) {
            return Optional.of(RefusalRules.NO_SEQ_NOS);
        }
        var routing = findForRouting(source, original);
        String repository = clusters.source().ownSettings().snapshotRepository();
        if (routing.isEmpty() || repository == null) {
            return routing;
        }
        var check = new RepositoryCheck(clusters, repository);
        return check.findObstacle().map(obstacle -> withoutRepository(routing.get(), check.describe(obstacle)));
    }

    /** Returns why only a snapshot can seed a copy of this index, or empty if documents can be copied too. */
    Optional<Refusal> findForRouting(IndexMetadata source, Definition original) throws ClusterException {
        return source.shards() == 1
                ? Optional.empty()
                : RefusalRules.findForRouting(source, original.createdBy(), clusters.target().readNewIndexVersion());
    }

    static Refusal withoutRepository(Refusal routing, String obstacle) {
        return Refusal.ofNewCopy(routing.cause(), "A restored copy would keep the routing, but " + obstacle);
    }

    /** Reads the statistics twice, so that the first write of a shard is not mistaken for a lack. */
    private boolean lacksSeqNos(IndexMetadata source) throws ClusterException {
        for (var shard : clusters.source().readActive(source).entrySet()) {
            if (shard.getValue().lacksSeqNos() && clusters.source().readStats(source, shard.getKey()).lacksSeqNos()) {
                return true;
            }
        }
        return false;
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
     * Predicts whether an existing copy continues, and returns all its caveats.
     *
     * @throws ClusterException also if a refusal applies even to an existing copy
     */
    public List<Caveat> predictExistingCopy(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var original = clusters.source().state().readDefinition(source);
        var caveats = new ArrayList<>(checkExistingCopy(original));
        if (lacksSeqNos(source)) {
            throw RefusalRules.NO_SEQ_NOS.failure().exception();
        }
        caveats.addAll(EffectiveSettings.findCaveats(original, clusters.target().state().readDefinition(copy)));
        caveats.addAll(ViewCheck.requireContinues(new ViewCheck(clusters).check(source, copy)));
        return caveats;
    }

    /**
     * Checks that an existing copy may continue, and returns a caveat for each refusal that spares it.
     *
     * @param original the definition of the source index
     * @throws ClusterException also if a refusal applies even to an existing copy
     */
    public List<Caveat> checkExistingCopy(Definition original) throws ClusterException {
        var caveats = new ArrayList<Caveat>();
        for (var refusal : RefusalRules.list(original)) {
            if (!refusal.sparesCopy()) {
                throw refusal.failure().exception();
            }
            caveats.add(refusal.caveat());
        }
        return caveats;
    }
}
