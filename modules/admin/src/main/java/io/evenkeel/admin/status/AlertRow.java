package io.evenkeel.admin.status;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.notification.Silences;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A firing alert.
 *
 * @param cluster null if the alert is not about a single cluster
 * @param acknowledgedBy null if no operator has acknowledged it
 * @param suppressed why the alert is not sent; null if it is sent
 * @param command the command that the operator should run next
 * @param runbook see {@link Alert#runbook}
 * @param silence the subject of a silence for only this alert; null if it cannot be silenced
 */
public record AlertRow(String incident, Alert.Severity severity, String title, @Nullable String cluster, Instant since,
        @Nullable String acknowledgedBy, @Nullable String suppressed, String command, String runbook,
        @Nullable String silence) {
    static AlertRow of(FiringAlert firing, Map<String, String> acknowledgements) {
        var alert = firing.alert();

        return new AlertRow(alert.key(), alert.severity(), alert.title(), alert.labels().get(Labels.CLUSTER),
                alert.since(), acknowledgements.get(alert.key()), firing.suppressed(), alert.nextCommand(),
                alert.runbook(), Silences.findExact(alert).map(Subject::toString).orElse(null));
    }

    /** An acknowledged incident still needs attention, because an operator is working on it. */
    boolean needsAttention() {
        return suppressed == null && severity != Alert.Severity.INFO;
    }
}
