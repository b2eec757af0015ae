package io.evenkeel.core.testing;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Readings of the replication of the index {@code orders} of the service {@code search}. */
public final class SampleReadings {
    private static final ServiceId SERVICE = new ServiceId("search");

    private SampleReadings() {}

    /** The writer has just checked the cluster, which is this far behind with writes and deletes. */
    public static ReplicatedData behind(Duration lag, Instant now, ReplicatedData.Flaw... flaws) {
        return new ReplicatedData(now, List.of(ReplicatedData.Lag.completeAsOf("orders", now.minus(lag))),
                List.of(flaws), null);
    }

    public static ReplicatedData.Lag lag(Instant writesAsOf, Instant deletesAsOf, ReplicatedData.Activity activity) {
        return new ReplicatedData.Lag("orders", "orders", true, writesAsOf, deletesAsOf, 0, activity);
    }

    /** @param problem null if replication works */
    public static ReplicationReading of(ClusterId cluster, ReplicationReading.State state, @Nullable String problem,
            @Nullable ReplicatedData data, Instant now) {
        var problems = Stream.ofNullable(problem).map(reason -> new ReplicationReading.Problem(state, null, reason));
        return new ReplicationReading(SERVICE, cluster, problems.toList(), 0, data, now);
    }
}
