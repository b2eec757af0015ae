package io.evenkeel.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LargeRequestsTest {

    private final LargeRequests requests = new LargeRequests();

    @Test
    void aLargeRequestWaitsForAnotherOneButAnOrdinaryOneDoesNot() throws Exception {
        var second = new FutureTask<>(() -> requests.send(20 << 20, () -> "second"));

        String ordinary = requests.send(20 << 20, () -> {
            var thread = Thread.ofPlatform().start(second);
            await().pollInterval(Duration.ofMillis(1)).until(() -> thread.getState() == Thread.State.WAITING);
            return requests.send(2 << 20, () -> "ordinary");
        });

        assertThat(ordinary).isEqualTo("ordinary");
        assertThat(second.get()).isEqualTo("second");
    }

    @Test
    void aRequestOfAnySizeGetsItsTurnAfterOneHasFailed() throws ClusterException {
        assertThatThrownBy(() -> requests.send(100 << 20, () -> {
            throw ClusterException.Kind.UNAVAILABLE.exception("down");
        })).hasMessage("down");

        assertThat(requests.<String>send(100 << 20, () -> "sent")).isEqualTo("sent");
    }
}
