package io.evenkeel.core.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.DurationLimits;
import io.evenkeel.core.testing.SampleAlerts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilencesTest {

    private static final List<ClusterId> CLUSTERS = List.of(new ClusterId("primary"), new ClusterId("standby"));
    private static final List<NodeTarget> NODES = List.of(new NodeTarget(new NodeId(CLUSTERS.getFirst(), "data-1"),
            "i-1", "http://10.0.0.1:9200", "z1", List.of("data"), null, List.of(), NodeTarget.Phase.EXPECTED));

    @ParameterizedTest
    @ValueSource(strings = {"primary", "primary/data-1", "*", "cluster=primary", "name=NodeDown,cluster=~prod-.*",
            "severity!=page", "node=~d{1,2},cluster=primary"})
    void clustersNodesAndLabelsCanBeSilenced(String subject) {
        assertThatCode(() -> Silences.check(Subject.parse(subject), CLUSTERS, () -> NODES)).doesNotThrowAnyException();
    }

    @Test
    void theSilenceOfEachKindOfAlertSuppressesOnlyThatAlert() {
        var alerts =
                Stream.concat(Stream.of(AlertName.values()).map(SampleAlerts::of), SampleAlerts.otherCauses().stream())
                        .toList();
        for (var alert : alerts) {
            var exact = Silences.findExact(alert);
            assertThat(exact.isEmpty()).isEqualTo(alert.label(Labels.NAME).equals(AlertName.CLOCK_JUMPED.label()));
            exact.ifPresent(subject -> {
                var typed = Silences.check(Subject.parse(subject.toString()), CLUSTERS, () -> NODES);
                var conditions = Silences.conditions(typed.toString());
                assertThat(alerts)
                        .filteredOn(each -> conditions.stream().allMatch(condition -> condition.matches(each)))
                        .contains(alert)
                        .allMatch(each -> each.subject().equals(alert.subject())
                                && each.label(Labels.NAME).equals(alert.label(Labels.NAME)));
            });
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"primry | There are: primary, standby, *", "primary2 | there is no cluster",
            "search | there is no cluster", "primary/data-2 | There are: data-1",
            "primary/vantage/va | there is no node", "color=red | no alert has a label color",
            "cluster=~( | is not a valid regular expression", "cluster=~(?!a).* | is not a valid regular expression",
            "node=~(a{50}){3} | multiply to more than 100", "node=~\\x{1c80} | only ASCII",
            "cluster!=primry | must be one of primary, standby", "name=NodeDwn | must be one of NodeDown",
            "severity!=paeg | must be one of page", "cluster=a,b | 'b' must be LABEL=VALUE"})
    void aMisspeltNameIsRejectedWithTheKnownNames(String subject, String said) {
        assertThatThrownBy(() -> Silences.check(Subject.parse(subject), CLUSTERS, () -> NODES))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(said);
    }

    @Test
    void theDefaultDurationIsValid() {
        assertThat(DurationLimits.of(Silences.DEFAULT_DURATION)).isEqualTo(Duration.ofHours(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "999ms", "31d", "721h", "soon", ""})
    void durationsFromOneSecondTo30Days(String text) {
        assertThatThrownBy(() -> DurationLimits.of(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("must be a duration from 1s to 30d with one unit, such as 90m, was '" + text + "'");
    }

    @Test
    void theConditionsOfOneSilenceShareTheLimitOfOnePattern() {
        String large = "name!~(.*.*.*.*.*.*.*.*){99}!";

        assertThat(Silences.conditions(large)).hasSize(1);
        assertThatThrownBy(() -> Silences.conditions(large + "," + large)).hasMessageContaining("too large together");
    }
}
