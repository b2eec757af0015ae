package io.evenkeel.topology.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.topology.DrivenProcessor;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;

/** ALERT with a rule that throws whenever the cluster "bad" is mentioned. */
class AlertRuleErrorTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final AlertProcessor.Rules BROKEN = (state, input, now) -> {
        if (input instanceof AlertInput.Shared(DecisionInput.ClusterChanged(var transition))
                && transition.cluster().value().equals("bad")) {
            throw new IllegalStateException("boom");
        }
        return AlertRules.apply(state, new AlertPolicy(List.of(), Set.of()), input, now);
    };

    private static final AlertProcessor.Supplier PROCESSORS = new AlertProcessor.Supplier(BROKEN);

    private final DrivenProcessor processor =
            new DrivenProcessor(Stores.inMemoryKeyValueStore("alert-state"), "decision-inputs", PROCESSORS);
    private long version;

    private void failed(String cluster) {
        moved(cluster, ClusterState.FAILED);
    }

    private void moved(String cluster, ClusterState to) {
        var transition = new ClusterTransition(new ClusterId(cluster), ClusterState.HEALTHY, to, T0, ++version,
                version - 1, T0, "because", Voters.of(3, 0), List.of(), List.of(), "r1");
        processor.process(transition, 0);
    }

    @Test
    void theRecordIsADeadLetterAndTheOthersGoOn() {
        failed("good");
        failed("bad");
        failed("also-good");
        assertThat(alerts()).containsExactly("good", "also-good");
        assertThat(processor.deadLetters()).singleElement()
                .isInstanceOfSatisfying(ClusterTransition.class,
                        transition -> assertThat(transition.cluster().value()).isEqualTo("bad"));
    }

    @Test
    void whatWasOpenStaysOpenForWhoTakesOver() {
        failed("good");
        failed("bad");
        processor.takeOver(PROCESSORS);
        processor.forgetForwarded();
        moved("good", ClusterState.DEGRADED);
        assertThat(processor.forwarded(Alert.class)).singleElement()
                .satisfies(alert -> assertThat(alert.sequence()).isEqualTo(2));
    }

    private List<String> alerts() {
        return processor.forwarded(Alert.class).stream().map(Alert::subject).toList();
    }
}
