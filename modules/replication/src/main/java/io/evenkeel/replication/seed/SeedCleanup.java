package io.evenkeel.replication.seed;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Seeds;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Deletes the snapshots of the seeds that have ended, and ends those that a move of traffic has left behind. */
public record SeedCleanup(Clusters clusters, Selection selection, Consumer<String> events) {

    /** Returns whether this replication is responsible for a seed. Without a registry entry, any one is. */
    public boolean owns(String name, Registry registry) {
        var link = registry.links().get(name);
        return Selection.isIndexName(name) && (link == null || selection.claims(name, link));
    }

    /** Returns a warning for each seed from this source that neither this replication nor a service continues. */
    public List<String> describeUnselected(Seeds seeds, IndexRules rules) throws ClusterException {
        var warnings = new ArrayList<String>();
        for (var each : seeds.running().entrySet()) {
            String name = each.getKey();
            var seed = each.getValue();
            var link = rules.registry().links().get(name);
            if (link != null && !owns(name, rules.registry())
                    && seed.sourceCluster().equals(rules.source().clusterUuid())
                    && !clusters.store().readOwners().claims(name, link)) {
                warnings.add(name + " is not selected, but has an unfinished seed from the snapshot " + seed.snapshot()
                        + " in repository " + seed.repository() + ". Unless another replication selects it, replicate"
                        + " it once more, so that the snapshot is deleted");
            }
        }
        return warnings;
    }

    /** Deletes the snapshots that the source has taken, and returns a warning for each one that remains. */
    public List<String> deleteSnapshots(Seeds seeds) {
        var warnings = new ArrayList<String>();
        for (var leftover : seeds.leftovers()) {
            try {
                delete(leftover);
            } catch (ClusterException failed) {
                warnings.add(leftover.describe() + (failed.kind() == ClusterException.Kind.REFUSED
                        ? ": " + failed.getMessage()
                        : ". Replication keeps trying to delete it"));
            }
        }
        return warnings;
    }

    private void delete(Seeds.Leftover leftover) throws ClusterException {
        var source = clusters.source();
        if (source.state().readCatalog(leftover.index()).clusterUuid().equals(leftover.cluster())) {
            var repository = new SnapshotRepository(source.client(), leftover.repository());
            // Look first, so that a user who may not delete snapshots still notices that an operator has.
            if (!SnapshotRepository.isMissing(repository.describe(leftover.snapshot()))) {
                repository.delete(leftover.snapshot());
                events.accept(leftover.index() + ": deleted the snapshot " + leftover.snapshot());
            }
            clusters.store().updateSeeds(seeds -> seeds.forget(leftover));
        }
    }

    /**
     * Ends the seeds in a target that has received the traffic. It finishes a restore that has begun, because that
     * index would otherwise reject writes for good.
     */
    public void endAll() throws ClusterException, InterruptedException {
        for (String name : clusters.store().readSeeds().running().keySet()) {
            if (owns(name, clusters.store().readRegistry())) {
                var seeder = new Seeder(clusters, name, events);
                while (seeder.step(false)) {
                    clusters.limits().requireRunning();
                }
            }
        }
    }
}
