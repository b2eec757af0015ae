package io.evenkeel.probe;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.NodePreflight;
import io.evenkeel.core.facts.PreflightProbe;
import io.evenkeel.core.facts.SearchPreflight;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.TargetBook;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the current state of a configured cluster, for the pre-flight check before an action. Sends the same requests
 * as an agent, once. Opens connections only when it is used. For many threads.
 */
public final class ElasticsearchPreflight implements PreflightProbe, AutoCloseable {

    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("preflight-", 0).factory());
    private final Map<String, ClusterPreflight> clusters = new HashMap<>();
    private final TargetBook book = new TargetBook();
    private volatile @Nullable TopicReader targets;

    /**
     * @param groups where to read the Auto Scaling group of a node
     * @throws IllegalArgumentException when a CA file can't be used
     */
    public ElasticsearchPreflight(List<ClusterSettings> clusters, AutoScalingGroups groups) {
        clusters.forEach(settings -> this.clusters.put(settings.cluster().value(),
                new ClusterPreflight(settings, groups, book, threads)));
    }

    /** Starts to follow {@code targets}, which has the addresses of nodes. */
    public void followTargets(KafkaSettings kafka, Topics topics, EventSerdes serdes, String clientId) {
        targets = TopicReader.fromBeginning(kafka, clientId, serdes.deserializer())
                .follow(topics.targets(), entry -> targetChanged(entry.key(), entry.value(), entry.appendedAt()))
                .start();
    }

    /** Waits until {@link #followTargets} has read the present targets. Returns false after the timeout. */
    public boolean awaitTargets(Duration timeout) throws InterruptedException {
        return targets != null && targets.awaitCaughtUp(timeout);
    }

    /**
     * Takes a record of {@code targets}. Without any, the configured URLs of a cluster are used.
     *
     * @param value a {@link io.evenkeel.core.cluster.NodeTarget} or
     *     {@link io.evenkeel.core.health.HealthInput.ClusterExpected}; null for a tombstone
     */
    public void targetChanged(String key, @Nullable Target value, Instant appendedAt) {
        if (clusters.containsKey(TargetBook.clusterOf(key))) {
            var _ = book.changed(key, value, appendedAt);
        }
    }

    @Override
    public NodePreflight node(ReplaceInstance command, Duration timeout) throws InterruptedException {
        var node = command.node();
        var cluster = clusters.get(node.cluster().value());
        return cluster == null
                ? new NodePreflight(ClusterFacts.none(node.cluster()), Optional.empty(), notConfigured(node.cluster()))
                : cluster.node(node, command.autoScalingGroup(), timeout);
    }

    @Override
    public SearchPreflight search(ClusterId id, Duration timeout) throws InterruptedException {
        var cluster = clusters.get(id.value());
        return cluster == null ? new SearchPreflight(Optional.empty(), notConfigured(id)) : cluster.search(timeout);
    }

    @Override
    public Optional<String> searchByName(ClusterId id, String name, Set<String> addresses, Duration timeout) {
        var cluster = clusters.get(id.value());
        return cluster == null ? Optional.of(notConfigured(id)) : cluster.searchByName(name, addresses, timeout);
    }

    private static String notConfigured(ClusterId cluster) {
        return "cluster " + cluster + " is not in the configuration of this process";
    }

    @Override
    public void close() {
        if (targets != null) {
            targets.close();
        }
        threads.shutdownNow();
        clusters.values().forEach(ClusterPreflight::close);
    }
}
