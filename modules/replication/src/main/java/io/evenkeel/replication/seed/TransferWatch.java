package io.evenkeel.replication.seed;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.snapshot.ByteRate;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import io.evenkeel.elasticsearch.snapshot.Transfer;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Seed;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the progress of a seed, and notices when a transfer runs as fast as a limit of the engine allows. One
 * thread records, and any thread may read.
 */
final class TransferWatch {

    private static final Logger LOG = LoggerFactory.getLogger(TransferWatch.class);

    /** A shorter transfer has no reliable rate, and a limit costs it little. */
    private static final Duration MEASURE_AFTER = Duration.ofSeconds(8);
    /** The measured rate is lower than the true one, because the engines count an uploaded file only at its end. */
    private static final double LOWEST_SHARE = 0.7;
    private static final double HIGHEST_SHARE = 1.3;

    /** @param setting the name of the limit, and where it is set */
    private record Limit(String setting, String value) {}

    private final Clusters clusters;
    private final String index;
    private volatile @Nullable SeedProgress progress;
    private volatile @Nullable String advice;
    private long startNanos;
    private long startBytes;
    private int nodes;
    private @Nullable List<Limit> limits;

    TransferWatch(Clusters clusters, String index) {
        this.index = index;
        this.clusters = clusters;
    }

    @Nullable
    SeedProgress progress() {
        return progress;
    }

    /** Returns which limit holds the current transfer back, or null if none is known to. */
    @Nullable
    String advice() {
        return advice;
    }

    /** Reads the progress. The seed does not depend on it, so a failure only leaves the last progress in place. */
    void read(Seed seed, boolean isRestoring) {
        var cluster = isRestoring ? clusters.target() : clusters.source();
        var repository = new SnapshotRepository(cluster.client(), seed.repository());
        try {
            record(seed, isRestoring,
                    isRestoring ? repository.readDownload(index) : repository.readUpload(seed.snapshot()));
        } catch (ClusterException failed) {
            LOG.atDebug()
                    .addKeyValue("index", index)
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to read the progress of a seed");
        }
    }

    private void record(Seed seed, boolean isRestoring, Transfer transfer) throws ClusterException {
        var last = progress;
        if (last == null || last.isRestoring() != isRestoring || !last.snapshot().equals(seed.snapshot())) {
            startNanos = System.nanoTime();
            startBytes = transfer.doneBytes();
            nodes = 1;
            limits = null;
            advice = null;
        }
        nodes = Math.max(nodes, transfer.nodes());
        progress = new SeedProgress(seed.repository(), seed.snapshot(), isRestoring, transfer.doneBytes(),
                transfer.totalBytes(),
                requireNonNull(seed.noted()).stream().mapToLong(shard -> shard.checkpoint() + 1).sum());
        var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        if (advice == null && elapsed.compareTo(MEASURE_AFTER) >= 0) {
            if (limits == null) {
                limits = readLimits(seed.repository(), isRestoring);
            }
            advise(limits, isRestoring, 1_000 * (transfer.doneBytes() - startBytes) / elapsed.toMillis() / nodes);
        }
    }

    private List<Limit> readLimits(String repository, boolean isRestoring) throws ClusterException {
        var cluster = isRestoring ? clusters.target() : clusters.source();
        var settings = new SnapshotRepository(cluster.client(), repository).readRegistration()
                .map(SnapshotRepository.Registration::settings)
                .orElse(MissingNode.getInstance());
        String place = " in " + cluster.client().name();
        String name = isRestoring ? "max_restore_bytes_per_sec" : "max_snapshot_bytes_per_sec";
        var own = new Limit(name + " of repository " + repository + place,
                settings.path(name).asText(isRestoring ? "0" : ByteRate.DEFAULT_LIMIT + "b"));
        return isRestoring
                ? List.of(own, new Limit("indices.recovery.max_bytes_per_sec" + place, cluster.readRecoveryLimit()))
                : List.of(own);
    }

    private void advise(List<Limit> candidates, boolean isRestoring, long bytesPerSecond) {
        for (var limit : candidates) {
            long allowed = ByteRate.parse(limit.value()).orElse(0);
            if (allowed > 0 && bytesPerSecond >= LOWEST_SHARE * allowed && bytesPerSecond <= HIGHEST_SHARE * allowed) {
                advice = "the " + (isRestoring ? "restore" : "upload") + " runs at about the limit of "
                        + Counts.bytes(allowed) + "/s per node, which " + limit.setting()
                        + " sets. A higher limit would speed it up";
            }
        }
    }
}
