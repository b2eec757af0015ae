package io.evenkeel.replication.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A {@link Replicator} in the process of the test, with short waits. It logs in as the superuser. */
public final class LiveReplication implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(12);

    private final ClusterClient source;
    private final ClusterClient target;
    private final Replicator replicator;

    /** Starts to replicate between the current URLs of the shop. */
    public LiveReplication(Shop shop, String pattern) {
        this(shop, pattern, false);
    }

    public LiveReplication(Shop shop, String pattern, boolean allowsClose) {
        source = ReplicatorMain.connect(shop.source, NodeCredentials.HEADER, "the source");
        target = ReplicatorMain.connect(shop.target, NodeCredentials.HEADER, "the target");
        replicator = new Replicator(new ReplicatedCluster(source), new ReplicatedCluster(target),
                new Replicator.Settings(new Selection(List.of(shop.expand(pattern)), Set.of()), List.of(),
                        ReplicatorMain.PACE, Map.of(), Map.of(), new Permit.ByHand(allowsClose)),
                InstantSource.system(), System.out::println);
        try {
            replicator.start();
        } catch (ClusterException failed) {
            close();
            throw new AssertionError("the first poll has failed: " + failed.getMessage(), failed);
        }
    }

    /** Runs until the status is settled, and returns it. */
    public static ReplicationStatus settle(Shop shop, String pattern) {
        try (var live = new LiveReplication(shop, pattern)) {
            return live.awaitStatus(ReplicationStatus::isSettled);
        }
    }

    public ReplicationStatus status() {
        return replicator.status();
    }

    public ReplicationStatus awaitStatus(Predicate<ReplicationStatus> condition) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(status()).matches(condition));
        return status();
    }

    @Override
    public void close() {
        replicator.close();
        source.close();
        target.close();
    }
}
