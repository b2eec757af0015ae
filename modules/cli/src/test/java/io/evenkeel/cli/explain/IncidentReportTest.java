package io.evenkeel.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.GateAnswer.Answer;
import io.evenkeel.core.decision.event.Verdict;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncidentReportTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    private static Decision decision(Verdict verdict, String reason, List<GateAnswer> gates, Instant next) {
        return new ActionVerdict("primary/d1@1", "primary/d1", Action.REPLACE_INSTANCE, verdict, reason, gates, null,
                T0, next, 7L, "r1", List.of(new ActionVerdict.FactAge("COPIES", Duration.ofSeconds(4))));
    }

    @Test
    void theReportShowsTheGatesFactsAndHistoryOfTheNewestDecision() {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        new IncidentReport(out, T0.plusSeconds(5))
                .print(List
                        .of(decision(Verdict.REFUSE, "zone: zone impaired", List.of(), null),
                                decision(
                                        Verdict.WAIT, "replace-after: 1 s of 60 s", List
                                                .of(new GateAnswer(GateName.HOLD, Answer.YES, "none"),
                                                        new GateAnswer(GateName.REPLACE_AFTER, Answer.WAIT,
                                                                "1 s of 60 s", T0.plusSeconds(59))),
                                        T0.plusSeconds(59))),
                        List.of());
        assertThat(text.toString().lines().map(line -> line.strip().replaceAll(" {2,}", " | "))).containsExactly(
                "primary/d1: replace WAIT since 2026-11-22T10:00:00Z, 5.0 s ago",
                "because | replace-after: 1 s of 60 s", "next check | 2026-11-22T10:00:59Z, in 54 s", "request | none",
                "facts | copies 4.0 s", "policy | r1", "", "GATE | RESULT | MAY CHANGE | BECAUSE",
                "hold | passes | none", "replace-after | waits | in 54 s | 1 s of 60 s", "",
                "AT | SUBJECT | ACTION | VERDICT | REASON",
                "2026-11-22T10:00:00Z | primary/d1 | replace | REFUSE | zone: zone impaired",
                "2026-11-22T10:00:00Z | primary/d1 | replace | WAIT | replace-after: 1 s of 60 s");
    }
}
