package io.evenkeel.server.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.server.standalone.DirectionCheck.Finding;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DirectionCheckTest {
    private static final Optional<ClusterId> PRIMARY = Optional.of(new ClusterId("primary"));

    @Test
    void route53IsBlamedOnlyIfItWasAskedAndDidNotTell() {
        assertThat(DirectionCheck.compare("primary", Optional.empty())).isInstanceOf(Finding.Pending.class);
        assertThat(DirectionCheck.compare("primary", PRIMARY)).isInstanceOf(Finding.Confirmed.class);
        assertThat(DirectionCheck.compare(null, Optional.empty())).asString().contains("cannot read from Route 53");
        assertThat(DirectionCheck.compare("standby", PRIMARY)).asString().contains("Route 53 leads to standby");
    }

    @Test
    void onlyTheUnconfirmedTimeCountsTowardThePage() {
        var timer = new DirectionCheck.UnconfirmedTimer();

        assertThat(timer.isDue(false, Duration.ofSeconds(0))).isFalse();
        assertThat(timer.isDue(true, Duration.ofSeconds(100))).isFalse();
        assertThat(timer.isDue(false, Duration.ofSeconds(130))).isFalse();
        assertThat(timer.isDue(true, Duration.ofSeconds(150))).isFalse();
        assertThat(timer.isDue(true, Duration.ofSeconds(195))).isTrue();
    }
}
