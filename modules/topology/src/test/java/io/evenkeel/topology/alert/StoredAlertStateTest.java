package io.evenkeel.topology.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.KnownDecision;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.topology.state.StateJson;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredAlertStateTest {

    @Test
    void aDecisionIsReadAsItWasWritten() {
        var known =
                new KnownDecision(
                        "primary@1", Verdict.WAIT, List
                                .of(new GateAnswer(GateName.HOLD, GateAnswer.Answer.WAIT, "ann holds search",
                                        Instant.EPOCH.plusSeconds(60))
                                        .endedBy(List.of(
                                                new Remedy.Release(OperatorOverride.Kind.HOLD,
                                                        new Subject.Named("search"), null),
                                                new Remedy.Arm(Subject.everything(), null)))),
                        "the last attempt failed", "by ann: it is dead", Instant.EPOCH);
        assertThat(StateJson.read(KnownDecision.class, StateJson.write(known))).isEqualTo(known);
    }
}
