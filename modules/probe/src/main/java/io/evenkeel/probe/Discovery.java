package io.evenkeel.probe;

import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.TargetBook;
import io.evenkeel.probe.discovery.TargetDiscovery;
import io.evenkeel.probe.discovery.TargetWriter;
import io.evenkeel.probe.http.ProbeHttp;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps {@code targets} up to date for all configured clusters. It is a part of {@code run} and not of the agent,
 * because a target decides which instance a replacement ends.
 */
public final class Discovery implements AutoCloseable {

    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    private final List<ProbeHttp> clients = new ArrayList<>();
    private final List<ClusterTask> tasks = new ArrayList<>();

    /**
     * Starts with {@link #start}.
     *
     * @param book follows the topic that the writer publishes on
     * @throws IllegalArgumentException when a CA file can't be used
     */
    public Discovery(List<ClusterSettings> clusters, Duration interval, AutoScalingGroups groups, TargetBook book,
            TargetWriter writer) {
        for (var cluster : clusters) {
            var http = new ProbeHttp(cluster.credentials(), 1);
            clients.add(http);
            var targets = new TargetDiscovery(
                    new TargetDiscovery.Subject(cluster.cluster(), cluster.clusterName(), cluster.vantages(),
                            cluster.discovery(), cluster.pace().timeout()),
                    http, groups.in(cluster.discovery().aws()), book, writer, InstantSource.system());
            tasks.add(new ClusterTask("discovery", () -> true, () -> {
                // A comparison with an old state of the topic would find differences that are none.
                if (writer.awaitCaughtUp(CATCH_UP)) {
                    targets.round();
                }
                return interval;
            }));
        }
    }

    public void start() {
        tasks.forEach(ClusterTask::start);
    }

    @Override
    public void close() {
        tasks.forEach(ClusterTask::close);
        clients.forEach(ProbeHttp::close);
    }
}
