package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that crashes or stalls at any request of a seed does no harm. */
@Tag("long")
@Tag("seeding")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class SeedCrashFaultIT extends SeedFixture {

    @AutoClose
    private final FaultyProxy source = new FaultyProxy(shop.source);
    @AutoClose
    private final FaultyProxy target = new FaultyProxy(shop.target);

    SeedCrashFaultIT() throws IOException {}

    private SeedSteps connectThroughProxies() {
        shop.source = source.url();
        shop.target = target.url();
        var steps = new SeedSteps(shop, replication);
        shop.source = shop.url(PRIMARY);
        shop.target = shop.url(STANDBY);
        return steps;
    }

    private static boolean isChange(String method, String path) {
        return !method.equals("GET") && !path.contains("/_search");
    }

    /** Each process gets one change further, and dies once before that change and once after it. */
    @Test
    void theNextProcessContinuesAfterACrashBeforeAndAfterEachChange() throws Exception {
        begin().close();
        var isDead = new AtomicBoolean();
        var crashes = new AtomicInteger();
        var applied = ConcurrentHashMap.<String>newKeySet();
        for (var proxy : List.of(source, target)) {
            proxy.fault = (_, _) -> isDead.get() ? FaultyProxy.DROP : 0;
            proxy.api = (method, path, body) -> {
                if (!isChange(method, path) || applied.contains(method + path)) {
                    return Optional.empty();
                }
                if (crashes.incrementAndGet() % 2 == 0) {
                    Indices.send(proxy.cluster, method, path, body);
                    applied.add(method + path);
                }
                isDead.set(true);
                return Optional.of(new FaultyProxy.Answer(503, "{}"));
            };
        }
        do {
            isDead.set(false);
            ledger.change(PRIMARY);
            try (var steps = connectThroughProxies()) {
                steps.finish();
            } catch (ClusterException failed) {
                assertThat(isDead).as("%s", failed).isTrue();
            }
        } while (isDead.get());

        assertThat(crashes).hasValueGreaterThanOrEqualTo(2 * 13);
        assertEndsEqual();
        assertThat(isRestored()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12})
    void aProcessThatResumesAfterTheCleanupChangesNothing(int change) throws Exception {
        begin().close();
        var changes = new AtomicInteger();
        var resumed = new CompletableFuture<Void>();
        for (var proxy : List.of(source, target)) {
            proxy.api = (method, path, _) -> {
                if (isChange(method, path) && changes.incrementAndGet() == change) {
                    resumed.join();
                }
                return Optional.empty();
            };
        }
        try (var steps = connectThroughProxies(); var thread = Executors.newSingleThreadExecutor()) {
            var stalled = thread.submit(() -> {
                steps.finish();
                return true;
            });
            try {
                await().atMost(Shop.LIMIT).until(() -> changes.get() == change);
                ledger.change(PRIMARY);
                assertEndsEqual();
            } finally {
                resumed.complete(null);
            }
            stalled.get();
        }
        assertEndsEqual();
    }

    @Test
    void threeProcessesSeedSeveralIndicesTogether() throws IOException {
        var others = IntStream.range(0, 6).mapToObj(number -> "@-" + number).toList();
        others.forEach(index -> shop.write(index, IntStream.range(0, 50), 1));
        var processes = Stream.generate(replication::start).limit(3).toList();
        others.forEach(shop::awaitEqual);
        replication.awaitStatus(ReplicationStatus::isSettled);
        processes.forEach(ChildProcess::kill9);

        assertEndsEqual();
        assertThat(isRestored()).as(shop.log()).isTrue();
        assertThat(shop.retired()).isEmpty();
    }
}
