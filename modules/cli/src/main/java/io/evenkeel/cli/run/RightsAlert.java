package io.evenkeel.cli.run;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Decision.Action;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.IncidentId;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Alerts while this process lacks rights on Kafka, if it may still write that. */
final class RightsAlert implements Consumer<String> {

    private final EventPublisher publisher;
    private final Topics topics;
    private final String host;
    private final Supplier<List<Alert>> alerts;
    private boolean raised;

    /** @param alerts reads all that Kafka has: a process that was killed may have left one open */
    RightsAlert(EventPublisher publisher, Topics topics, String host, Supplier<List<Alert>> alerts) {
        this.publisher = publisher;
        this.topics = topics;
        this.host = host;
        this.alerts = alerts;
    }

    /** @param missing commands that grant the missing rights; empty if there are none */
    @Override
    public void accept(String missing) {
        // The same after a restart, so that a new process resolves the alert of the old one.
        String subject = "*/rights/" + host;
        if (missing.isEmpty() && !raised
                && alerts.get().stream().noneMatch(alert -> alert.fires() && alert.subject().equals(subject))) {
            return;
        }
        raised = !missing.isEmpty();
        var now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var _ = publisher.send(topics.decisions(),
                new Decision(new IncidentId("rights/" + host, now).toString(), subject, Action.FREEZE,
                        missing.isEmpty() ? Verdict.CLOSED : Verdict.REFUSE,
                        missing.isEmpty() ? "Kafka grants all rights" : "To grant them: " + missing, List.of(), "", now,
                        now, 0, ""));
    }
}
