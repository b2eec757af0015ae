package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Publishes results of nodes that alternate between failing and healthy, so that each result causes a transition. Each
 * partition has two clusters with one node, and gets a result every {@link #EVERY}.
 */
final class FlippingNodes implements AutoCloseable {

    /** Time between two results of a partition. */
    static final Duration EVERY = Duration.ofSeconds(2);

    private static final int CLUSTERS_PER_PARTITION = 2;

    private final List<NodeReports> nodes;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong turn = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();

    FlippingNodes(List<NodeReports> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Ids of clusters, in the order of their partitions, repeatedly. */
    static List<String> clusters() {
        var found = new ArrayList<String>();
        for (int i = 0; found.size() < CLUSTERS_PER_PARTITION * Topics.SPREAD; i++) {
            if (Partitioning.of("cluster-" + i, Topics.SPREAD) == found.size() % Topics.SPREAD) {
                found.add("cluster-" + i);
            }
        }
        return found;
    }

    void start() throws Exception {
        for (var node : nodes) {
            node.expect();
        }
        long pause = EVERY.toNanos() / Topics.SPREAD;
        var _ = clock.scheduleAtFixedRate(this::next, 0, pause, TimeUnit.NANOSECONDS);
    }

    /** Goes through all partitions, then through their second nodes, and then inverts the results. */
    private void next() {
        long number = turn.getAndIncrement();
        boolean healthy = number / nodes.size() % 2 == 0;
        nodes.get((int) (number % nodes.size())).report(healthy);
        sent.incrementAndGet();
    }

    /** Number of results so far, which is the number of expected transitions. */
    long sent() {
        return sent.get();
    }

    /** Returns after the last result. */
    void stop() {
        clock.shutdown();
        try {
            assertThat(clock.awaitTermination(5, TimeUnit.SECONDS)).as("the last result was sent").isTrue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
