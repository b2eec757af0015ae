package io.evenkeel.probe.reliability;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the agent itself is cut off from the network.
 *
 * <p>
 * The failures of a cluster are unreliable if everything that the agent probes fails, and at least {@value #AT_LEAST}
 * of the failing targets are unrelated to that cluster (they are in other clusters, or are references). A single
 * response from any target ends this state. Times are in nanoseconds on a monotonic clock. Thread-safe.
 */
public final class IsolationDetector {

    /**
     * Minimum number of targets outside a cluster that must also fail before the agent distrusts that cluster's
     * failures. One is not enough, because it may really be dead.
     */
    public static final int AT_LEAST = 2;

    /** A target without a result for this many intervals is assumed to have been removed. */
    private static final int INTERVALS = 3;

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Newest(@Nullable String cluster, boolean failing, long validUntil) {}

    private record Count(int targets, int failing) {
        Count plus(Newest newest, int sign) {
            return new Count(targets + sign, failing + (newest.failing() ? sign : 0));
        }
    }

    private static final Count NONE = new Count(0, 0);

    private final Map<String, Newest> targets = new HashMap<>();
    private final Map<String, Count> clusters = new HashMap<>();
    private Count all = NONE;
    private long sweptAt;

    public IsolationDetector(long now) {
        this.sweptAt = now;
    }

    /**
     * Records the result of a probe.
     *
     * @param cluster the ID of the target's cluster, or null for a reference
     * @param failing true if the target did not respond
     * @param interval the time until the target's next probe
     */
    public synchronized void record(String target, @Nullable String cluster, boolean failing, Duration interval,
            long now) {
        var newest = new Newest(cluster, failing, now + INTERVALS * interval.toNanos());
        var before = targets.put(target, newest);
        if (before != null) {
            count(before, -1);
        }
        count(newest, 1);
        sweep(now);
    }

    /**
     * Marks all nodes of a cluster as failing, because no node responded to a cluster probe. That probe is newer than
     * the probes of the individual nodes.
     */
    public synchronized void recordSilence(String cluster) {
        var count = clusters.getOrDefault(cluster, NONE);
        if (count.failing() < count.targets()) {
            targets.replaceAll((_, newest) -> cluster.equals(newest.cluster())
                    ? new Newest(cluster, true, newest.validUntil())
                    : newest);
            clusters.put(cluster, new Count(count.targets(), count.targets()));
            all = new Count(all.targets(), all.failing() + count.targets() - count.failing());
        }
    }

    /** Returns why failures of this cluster's targets are currently unreliable, or null if they are reliable. */
    public synchronized @Nullable String reason(String cluster) {
        int unrelated = all.targets() - clusters.getOrDefault(cluster, NONE).targets();
        return all.failing() == all.targets() && unrelated >= AT_LEAST
                ? unrelated + " of " + unrelated + " targets of other clusters fail"
                : null;
    }

    private void count(Newest newest, int sign) {
        String cluster = newest.cluster();
        if (cluster != null) {
            clusters.put(cluster, clusters.getOrDefault(cluster, NONE).plus(newest, sign));
        }
        all = all.plus(newest, sign);
    }

    /** Forgets removed targets. */
    private void sweep(long now) {
        if (now - sweptAt < SWEEP_NANOS) {
            return;
        }
        sweptAt = now;
        targets.values().removeIf(newest -> {
            boolean old = now - newest.validUntil() > 0;
            if (old) {
                count(newest, -1);
            }
            return old;
        });
    }
}
