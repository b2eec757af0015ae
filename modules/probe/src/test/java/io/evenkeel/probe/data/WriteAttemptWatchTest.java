package io.evenkeel.probe.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriteAttemptWatchTest {

    private final FakeElasticsearch node = new FakeElasticsearch();
    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 0);
    private final WriteAttemptWatch watch =
            new WriteAttemptWatch(DirectIndices.of(DirectIndex.replicated("shop", Duration.ofSeconds(8))), http);

    @AfterEach
    void close() {
        http.close();
        node.close();
    }

    @Test
    void aWriteThatIsRejectedBeforeTheFirstCheckOfABlockCounts() {
        node.rejectedWrites(0);
        assertThat(watch.read(node.url(), false).hasRejections()).isFalse();

        node.rejectedWrites(1);

        assertThat(watch.read(node.url(), true).hasRejections()).isTrue();
    }

    @Test
    void aCountThatIsShorterThanTheQuietPeriodProvesNothing() {
        node.rejectedWrites(7);
        assertThat(watch.read(node.url(), false).hasRejections()).isFalse();

        var seen = watch.read(node.url(), true);

        assertThat(seen.hasRejections()).isFalse();
        assertThat(seen.problem()).isNotNull();
    }
}
