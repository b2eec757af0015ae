package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Status;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * An alert that is not resolved yet.
 *
 * @param alert the version that was published last
 */
public record OpenAlert(Alert alert) {

    static OpenAlert opened(Problem problem, Instant now) {
        return new OpenAlert(alert(problem, problem.incident(), 1, problem.since(), now));
    }

    /** Returns the next version, which keeps the key and the time of the first symptom. */
    OpenAlert changed(Problem problem, Instant now) {
        return new OpenAlert(alert(problem, alert.key(), alert.sequence() + 1, alert.since(), now));
    }

    private static Alert alert(Problem problem, String key, int sequence, Instant since, Instant now) {
        return new Alert(key, sequence, Status.FIRING, problem.severity(), problem.subject(), problem.labels(),
                problem.text().title(), problem.text().lines(), problem.text().command(), since, now);
    }

    boolean says(Problem problem) {
        return alert.severity() == problem.severity() && alert.labels().equals(problem.labels())
                && alert.title().equals(problem.text().title()) && alert.lines().equals(problem.text().lines())
                && Objects.equals(alert.command(), problem.text().command());
    }

    /** Returns the RESOLVED version. It has no instructions, because there is nothing left to do. */
    public Alert resolved(String line, Instant now) {
        return resolved(alert.title(), line, now);
    }

    Alert resolved(String title, String line, Instant now) {
        return new Alert(alert.key(), alert.sequence() + 1, Status.RESOLVED, alert.severity(), alert.subject(),
                alert.labels(), title, List.of(line), null, alert.since(), now);
    }
}
