package io.evenkeel.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.notification.Suppression;
import io.evenkeel.core.testing.SampleAlerts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AlertNameTest {

    private static final List<Alert> ALL =
            Stream.concat(Stream.of(AlertName.values()).map(SampleAlerts::of), SampleAlerts.otherCauses().stream())
                    .toList();

    @Test
    void eachStallIsBlindnessButASingleFailedChannelIsNot() {
        assertThat(ALL).filteredOn(AlertName::isBlindness)
                .extracting(Alert::subject)
                .containsExactlyInAnyOrder("*/health", "*/PipelineStalled/decision", "*/blind", "*/actions", "*/pagers",
                        "*/clock");
    }

    @Test
    void noPageIsHiddenByAWarningOfTheSameNameOrByAFailedCluster() {
        var suppression = new Suppression(ALL, List.of(), SampleAlerts.T0);

        assertThat(ALL)
                .filteredOn(alert -> alert.label(Labels.NAME).matches("ChannelFailed|WritesLagging|PipelineStalled"))
                .filteredOn(alert -> alert.severity() == Alert.Severity.PAGE)
                .hasSize(5)
                .allMatch(alert -> suppression.reason(alert).isEmpty());
        assertThat(suppression.reason(SampleAlerts.of(AlertName.CHANNEL_FAILED))).isPresent();
    }

    @Test
    void onlyAHoldFileAndAStallOfActionsStopActions() {
        assertThat(ALL).filteredOn(AlertName::stopsActions)
                .extracting(Alert::subject)
                .containsExactlyInAnyOrder("*/HoldFile/host-1", "*/actions");
    }
}
