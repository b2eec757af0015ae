package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationProgress.Status;
import io.evenkeel.core.decision.event.OperationStep;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockedPeriodTest {

    private static final Decision BLOCKED = report(OperationStep.BLOCKING_WRITES, Status.IN_PROGRESS, 0);
    private static final Decision MOVED = report(OperationStep.AWAITING_CLIENTS, Status.DONE, 20);

    private static Decision report(OperationStep step, Status status, int second) {
        return new OperationProgress("incident", "search", Action.FAIL_OVER, "request", step, status, "",
                Instant.parse("2026-11-22T10:00:00.500Z").plusSeconds(second), "r1");
    }

    private static String describe(Decision... decisions) {
        return BlockedPeriod.of(List.of(decisions)).map(BlockedPeriod::describe).orElse("");
    }

    @Test
    void thePeriodStaysOpenUntilTheBlockIsRemoved() {
        assertThat(describe(BLOCKED, MOVED)).contains("from 2026-11-22T10:00:00Z until each application has left",
                "no earlier than 2026-11-22T10:00:21Z", "reindex");
        assertThat(describe(BLOCKED, MOVED, report(OperationStep.UNBLOCKING, Status.DONE, 50)))
                .contains("to 2026-11-22T10:00:51Z. Unless");
    }

    @Test
    void thereIsNoPeriodWithoutABlock() {
        assertThat(describe(MOVED)).isEmpty();
        assertThat(describe(BLOCKED, report(OperationStep.BLOCKING_WRITES, Status.GIVEN_UP, 1))).isEmpty();
    }
}
