package io.evenkeel.probe;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.probe.discovery.TargetDiscovery;
import io.evenkeel.probe.discovery.TargetWriter;
import io.evenkeel.probe.http.ProbeHttp;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the {@code targets} topic up to date for all configured clusters.
 *
 * <p>
 * Each cluster has its own thread, which runs {@link TargetDiscovery} once per interval. If the nodes of a cluster
 * cannot be listed for 10 minutes, a problem is reported. Discovery is part of {@code run}, not of the agent, because a
 * target determines which instance a replacement terminates.
 */
public final class Discovery implements AutoCloseable {

    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    /**
     * How long listing a cluster's nodes must keep failing before a problem is reported. This is longer than a master
     * election or a rolling restart of the seed nodes.
     */
    private static final Duration ALERT_AFTER = Duration.ofMinutes(10);

    private final TargetWriter writer;
    private final Consumer<ProblemReported> problems;
    private final InstantSource clock;
    private final List<OfCluster> clusters;

    /**
     * Creates the discovery. It does not run until {@link #start} is called.
     *
     * @param book must follow the topic that the writer publishes to
     * @param problems receives the state of each cluster's discovery after each round
     * @throws IllegalArgumentException if a CA file cannot be used
     */
    public Discovery(List<ClusterSettings> clusters, Duration interval, AutoScalingGroups groups, TargetCache book,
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

        OfCluster(ClusterSettings cluster, Duration interval, AutoScalingGroups groups, TargetCache book) {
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
            // Skip this round if the local copy of the targets topic is behind, because comparing the cluster with it
            // would find false differences.
            if (!writer.awaitCaughtUp(CATCH_UP)) {
                return;
            }
            if (targets.round()) {
                listedAt = clock.instant();
                report(false);
            } else if (clock.instant().isAfter(listedAt.plus(ALERT_AFTER))) {
                // Raise an alert of its own. The agents may still reach the cluster while this process cannot, so no
                // other alert would fire.
                report(true);
            }
        }

        private void report(boolean fails) {
            alerts = fails;
            problems.accept(RunProblems.discovery(id, fails ? ALERT_AFTER : null));
        }

        /** Stops discovery and resolves its alert, because the next process may not have this cluster configured. */
        void close() {
            task.close();
            http.close();
            if (alerts) {
                report(false);
            }
        }
    }
}
