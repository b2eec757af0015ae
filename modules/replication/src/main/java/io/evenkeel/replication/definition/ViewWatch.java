package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps checking that the user of the source sees the whole index of one copy, because a role can change without any
 * sign in the index. The target remembers a copy that has followed a partial view. Thread-safe.
 */
public final class ViewWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ViewWatch.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final Clusters clusters;
    private volatile Deadline due = Deadline.after(Duration.ZERO);
    private volatile List<Caveat> caveats = List.of();

    public ViewWatch(Clusters clusters) {
        this.clusters = clusters;
    }

    public boolean isDue() {
        return due.hasPassed();
    }

    /** Returns the result of the last successful check. */
    public List<Caveat> caveats() {
        return caveats;
    }

    /** A check that fails does not delay the copy, whose own requests report a cluster that is unavailable. */
    public void checkIfDue(IndexMetadata source, IndexMetadata copy) {
        if (!isDue()) {
            return;
        }
        try {
            caveats = new RefusalCheck(clusters).findViewCaveat(source, copy).stream().toList();
            if (!caveats.isEmpty()) {
                clusters.store().markPartial(copy, clusters.clock().instant());
            }
            due = Deadline.after(INTERVAL);
        } catch (ClusterException failed) {
            LOG.atDebug().setCause(failed).addKeyValue("index", source.name()).log("failed to check the user's view");
            due = Deadline.after(RETRY_AFTER);
        }
    }
}
