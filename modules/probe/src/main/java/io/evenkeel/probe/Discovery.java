package io.evenkeel.probe;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.TargetBook;
import io.evenkeel.probe.discovery.TargetDiscovery;
import io.evenkeel.probe.discovery.TargetWriter;
import io.evenkeel.probe.http.ProbeHttp;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps {@code targets} up to date for all configured clusters. It is a part of {@code run} and not of the agent,
 * because a target decides which instance a replacement ends.
 */
public final class Discovery implements AutoCloseable {

    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    /** Longer than an election or a rolling restart of the seeds. */
    private static final Duration ALERT_AFTER = Duration.ofMinutes(10);

    private final TargetWriter writer;
    private final Consumer<ProblemReported> problems;
    private final InstantSource clock;
    private final List<OfCluster> clusters;

    /**
     * Starts with {@link #start}.
     *
     * @param book follows the topic that the writer publishes on
     * @param problems gets the state of each cluster's discovery after each round
     * @throws IllegalArgumentException when a CA file can't be used
     */
    public Discovery(List<ClusterSettings> clusters, Duration interval, AutoScalingGroups groups, TargetBook book,
            TargetWriter writer, Consumer<ProblemReported> problems, InstantSource clock) {
        this.writer = writer;
        this.problems = problems;
        this.clock = clock;
        this.clusters = clusters.stream().map(cluster -> new OfCluster(cluster, interval, groups, book)).toList();
    }

    public void start() {
        clusters.forEach(cluster -> cluster.task.start());
    }

    @Override
    public void close() {
        clusters.forEach(OfCluster::close);
    }

    private final class OfCluster {

        private final ClusterId id;
        private final ProbeHttp http;
        private final TargetDiscovery targets;
        private final ClusterTask task;
        private Instant listedAt = clock.instant();
        private volatile boolean alerts;

        OfCluster(ClusterSettings cluster, Duration interval, AutoScalingGroups groups, TargetBook book) {
            id = cluster.cluster();
            http = new ProbeHttp(cluster.credentials(), 1);
            targets =
                    new TargetDiscovery(
                            new TargetDiscovery.Subject(id, cluster.clusterName(), cluster.vantages(),
                                    cluster.discovery(), cluster.pace().timeout()),
                            http, groups.in(cluster.discovery().aws()), book, writer, clock);
            task = new ClusterTask("discovery", () -> true, () -> {
                round();
                return interval;
            });
        }

        private void round() throws InterruptedException {
            // A comparison with an old state of the topic would find differences that are none.
            if (!writer.awaitCaughtUp(CATCH_UP)) {
                return;
            }
            if (targets.round()) {
                listedAt = clock.instant();
                report(false);
            } else if (clock.instant().isAfter(listedAt.plus(ALERT_AFTER))) {
                // The agents may reach the cluster although this process does not, so no other alert would fire.
                report(true);
            }
        }

        private void report(boolean fails) {
            alerts = fails;
            problems.accept(RunProblems.discovery(id, fails ? ALERT_AFTER : null));
        }

        /** Resolves the alert, because the next process may not have this cluster. */
        void close() {
            task.close();
            http.close();
            if (alerts) {
                report(false);
            }
        }
    }
}
