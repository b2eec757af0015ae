package io.evenkeel.writer.restore;

import io.evenkeel.core.cluster.ClusterId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an operator wants to restore.
 *
 * @param indices empty for all queued indices of the cluster, and the other indices of the newest snapshot
 * @param repository null to replay the topic into the indices as they are
 * @param snapshot null to choose the best one for each index
 * @param takenBy the cluster that took the snapshots; null if it may be either
 * @param acceptsLoss whether to restore although some writes would be missing
 */
public record RestoreRequest(ClusterId cluster, List<String> indices, @Nullable String repository,
        @Nullable String snapshot, @Nullable ClusterId takenBy, boolean acceptsLoss) {}
