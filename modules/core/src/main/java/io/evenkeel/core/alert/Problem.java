package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import java.time.Instant;
import java.util.SortedMap;

/**
 * What is wrong with a subject now, so what its alert says.
 *
 * @param incident key of the alert if it has none yet
 */
record Problem(String subject, String incident, Severity severity, SortedMap<String, String> labels, AlertText text,
        Instant since) {

    static Problem of(Alert alert) {
        return new Problem(alert.subject(), alert.key(), alert.severity(), alert.labels(), AlertText.of(alert),
                alert.since());
    }
}
