package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is currently wrong with a subject: the content that its alert should have.
 *
 * @param incident the key to use if the subject has no open alert yet
 */
record Problem(String subject, String incident, Severity severity, SortedMap<String, String> labels, AlertText text,
        Instant since) {

    static Problem of(Alert alert) {
        return new Problem(alert.subject(), alert.key(), alert.severity(), alert.labels(), AlertText.of(alert),
                alert.since());
    }

    Problem withLabel(String label, String value) {
        var more = new TreeMap<>(labels);
        more.put(label, value);
        return new Problem(subject, incident, severity, more, text, since);
    }
}
