package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import java.util.Optional;

/** Finds out whether the snapshot repository of the source can seed copies in the target. Read-only. */
public record RepositoryCheck(Clusters clusters, String repository) {

    /** Returns why the repository cannot serve. Only a restore shows whether both clusters read the same files. */
    public Optional<String> findObstacle() throws ClusterException {
        var ofSource = clusters.source().readNewIndexVersion();
        var ofTarget = clusters.target().readNewIndexVersion();
        if (ofSource.isOpenSearch() != ofTarget.isOpenSearch()) {
            return Optional.of("Elasticsearch and OpenSearch cannot restore each other's snapshots");
        }
        if (ofTarget.id() < ofSource.id()) {
            return Optional.of(clusters.target().client().name() + " is older than " + clusters.source().client().name()
                    + ", and cannot restore its snapshots");
        }
        try {
            var inSource = findInSource(clusters.source().client());
            return inSource.isPresent() ? inSource : findInTarget(clusters.target().client());
        } catch (ClusterException failed) {
            if (failed.kind() != ClusterException.Kind.REFUSED) {
                throw failed;
            }
            return Optional.of(failed.getMessage());
        }
    }

    private Optional<String> findInSource(ClusterClient cluster) throws ClusterException {
        var registration = new SnapshotRepository(cluster, repository).readRegistration().orElse(null);
        if (registration == null) {
            return Optional.of(cluster.name() + " has not registered it. GET /_snapshot lists its repositories");
        }
        if (registration.isReadOnly()) {
            return Optional.of("it is read-only in " + cluster.name() + ", which must write the snapshots");
        }
        if (registration.type().equals("source")) {
            return Optional.of("it has the type source, so its snapshots lack the indexed fields");
        }
        return Optional.empty();
    }

    private Optional<String> findInTarget(ClusterClient cluster) throws ClusterException {
        var registration = new SnapshotRepository(cluster, repository).readRegistration().orElse(null);
        if (registration == null) {
            return Optional.of(cluster.name() + " has not registered it. Register it there with readonly: true");
        }
        if (!registration.isReadOnly()) {
            return Optional.of(cluster.name()
                    + " can write to it too, which would corrupt it. Register it there with readonly: true");
        }
        return Optional.empty();
    }

    /** Returns a sentence that names the repository and the obstacle. */
    public String describe(String obstacle) {
        return "the snapshot repository " + repository + " cannot serve: " + obstacle;
    }
}
