package io.evenkeel.replication.definition;

import io.evenkeel.core.text.Counts;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.snapshot.ByteRate;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.RepositoryCheck;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How a new copy gets the documents that its source already has. */
public sealed interface SyncMethod {

    /** An index of this size needs several minutes by documents. */
    long LONG_SYNC_BYTES = 1L << 30;

    /** The copy is seeded from a snapshot in this repository. */
    record Snapshot(String repository) implements SyncMethod {}

    /** @param advice what an operator can do to get a snapshot instead; null if that would not be worth it */
    record Documents(@Nullable String advice) implements SyncMethod {}

    /**
     * Chooses the method for an index that the {@link RefusalCheck} has accepted. Read-only.
     *
     * @param definition that of the source, or of its copy
     * @param seedAbove see {@link Pace}
     * @param failure why this process has given up a seed of the index; null unless it has
     * @throws ClusterException also if only a snapshot would do, and the repository cannot serve
     */
    static SyncMethod choose(Clusters clusters, IndexMetadata source, Definition definition, long seedAbove,
            @Nullable String failure) throws ClusterException {
        if (source.isBacking()) {
            // Only a rollover can add an index to a data stream.
            return new Documents(null);
        }
        long bytes = clusters.source().readBytes(source);
        String repository = clusters.source().ownSettings().snapshotRepository();
        if (repository == null) {
            return new Documents(bytes < LONG_SYNC_BYTES ? null : describeSaving(bytes));
        }
        var routing = new RefusalCheck(clusters).findForRouting(source, definition);
        if (routing.isEmpty() && bytes <= seedAbove) {
            return new Documents(null);
        }
        var check = new RepositoryCheck(clusters, repository);
        String obstacle = failure == null ? check.findObstacle().orElse(null) : failure;
        if (obstacle == null) {
            return new Snapshot(repository);
        }
        if (routing.isPresent()) {
            throw RefusalCheck.withoutRepository(routing.get(), check.describe(obstacle)).failure().exception();
        }
        return new Documents("it is copied by documents, because " + check.describe(obstacle));
    }

    private static String describeSaving(long bytes) {
        return "its " + Counts.bytes(bytes) + " are copied by documents, so the target indexes all of them again."
                + " A snapshot and a restore would index nothing, and take about "
                + ReportTimes.length(Duration.ofSeconds(2 * bytes / ByteRate.DEFAULT_LIMIT))
                + " on one node at the engines' default limits. For that, set snapshotRepository or"
                + " --snapshot-repository before an initial sync begins";
    }
}
