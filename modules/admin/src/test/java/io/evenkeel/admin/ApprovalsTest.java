package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ApprovalsTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final String INCIDENT = new IncidentId("primary/d1", T0).toString();

    private final InstantSource clock = InstantSource.fixed(T0);
    private final InMemoryLog log = new InMemoryLog(clock);
    private final OperatorActions operator =
            new OperatorActions(log.view("primary"), new History(new Topics(), log, clock), log, clock);

    private void assertRefused(Verdict verdict, List<GateAnswer> gates, String reason) {
        log.publish(new Topics().decisions(), new ActionVerdict(INCIDENT, "primary/d1", Action.REPLACE_INSTANCE,
                verdict, "the node is UP", gates, T0, 1, "r1"));

        assertThatThrownBy(() -> operator.approve(INCIDENT, null, Duration.ofMinutes(1),
                new Attribution(Author.verified("ann"), "looked")))
                .hasMessage("nothing waits for approval of primary/d1: " + reason);
        assertThat(log.operatorCommands()).isEmpty();
    }

    @Test
    void aNodeThatIsUpCannotBeApproved() {
        assertRefused(Verdict.CLOSED, List.of(), "the node is UP");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"ATTEMPTS", "ARMED"})
    void aGateThatRefusesIsNamed(GateName gate) {
        assertRefused(Verdict.REFUSE, List.of(GateAnswer.no(gate, "never")), gate + ": never");
    }
}
