package io.evenkeel.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SharedReadsTest {

    private final SharedReads<Integer> reads = new SharedReads<>();
    private final AtomicInteger sent = new AtomicInteger();

    @Test
    void threadsThatArriveDuringARequestShareTheNextOneAndNeverGetItsResult() throws Exception {
        var released = new CompletableFuture<Void>();
        var first = new FutureTask<>(() -> reads.read("shop", () -> {
            int number = sent.incrementAndGet();
            released.join();
            return number;
        }));
        Thread.ofPlatform().start(first);
        await().pollInterval(Duration.ofMillis(1)).until(() -> sent.get() == 1);
        var later = Stream.generate(() -> new FutureTask<>(() -> reads.read("shop", sent::incrementAndGet)))
                .limit(5)
                .toList();
        var threads = later.stream().map(Thread.ofPlatform()::start).toList();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
        assertThat(reads.read("other", () -> 0)).as("another key does not wait").isZero();
        released.complete(null);

        assertThat(first.get()).isEqualTo(1);
        for (var each : later) {
            assertThat(each.get()).isEqualTo(2);
        }
    }

    @Test
    void neitherAResultNorAFailureIsKeptForALaterCall() throws ClusterException {
        assertThatThrownBy(() -> reads.read("shop", () -> {
            throw ClusterException.Kind.UNAVAILABLE.exception("down");
        })).hasMessage("down");
        assertThat(reads.read("shop", sent::incrementAndGet)).isEqualTo(1);
        assertThat(reads.read("shop", sent::incrementAndGet)).isEqualTo(2);
    }
}
