package io.evenkeel.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.testing.SampleReadings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FallbackExpiryTest {

    private static final Instant NOW = Instant.parse("2026-12-26T10:00:00Z");
    private static final ServiceId SEARCH = new ServiceId("search");
    private static final ClusterId STANDBY = new ClusterId("standby");
    private static final DirectIndex ORDERS = DirectIndex.replicated("orders", Duration.ofMinutes(2));
    private static final DirectIndex LOGS = new DirectIndex("logs", "at", Duration.ofMinutes(5));

    private static Service service(DirectIndex... entries) {
        return new Service(SEARCH, new ClusterId("primary"), STANDBY, DirectIndices.of(entries));
    }

    private static ReplicationReading behind(int seconds, Flaw... flaws) {
        return new ReplicationReading(SEARCH, STANDBY, List.of(), 0,
                SampleReadings.behind(Duration.ofSeconds(seconds), NOW, flaws), NOW);
    }

    @Test
    void aConfirmationLastsAMinuteLongerThanTheShortestMaxLag() {
        assertThat(FallbackExpiry.lifetime(service(LOGS, ORDERS))).hasMinutes(3);
    }

    @Test
    void onlyAReportOfCurrentAndCompleteCopiesConfirmsTheAlias() {
        assertThat(FallbackExpiry.isConfirmedBy(behind(120), service(ORDERS))).isTrue();
        assertThat(List.of(behind(121), behind(0, new Flaw(Cause.DELETED, "orders")),
                ReplicationReading.failed(SEARCH, STANDBY, "timed out", NOW)))
                .noneMatch(reading -> FallbackExpiry.isConfirmedBy(reading, service(ORDERS)));
    }

    @Test
    void aReportConfirmsNoIndexThatItDoesNotCover() {
        assertThat(FallbackExpiry.isConfirmedBy(behind(0), service(ORDERS, LOGS))).isFalse();
    }
}
