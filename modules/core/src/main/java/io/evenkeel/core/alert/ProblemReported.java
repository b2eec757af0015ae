package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Alert.Status;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A process's report that a problem only it can see has started or ended. The ALERT application keeps one alert per
 * name and source. Reports are idempotent: repeating one has no effect, and neither does resolving a problem that has
 * no alert.
 *
 * @param source what has the problem, such as a host. It must be stable across restarts, so that a new process can
 *     resolve the alert of the old one
 * @param labels the labels for routes and silences, such as {@link Labels#CLUSTER}
 * @param title what is broken, or why the problem is resolved
 * @param command the command that the operator should run next, or null if there is none
 */
public record ProblemReported(AlertName name, String source, Status status, Severity severity,
        Map<String, String> labels, String title, List<String> lines, @Nullable String command) {

    public ProblemReported {
        labels = Map.copyOf(labels);
        lines = List.copyOf(lines);
    }

    /** @param next the command to suggest, or null if no command helps */
    public static ProblemReported firing(AlertName name, String source, Severity severity, String title,
            List<String> lines, @Nullable Remedy next) {
        return new ProblemReported(name, source, Status.FIRING, severity, Map.of(), title, lines,
                next == null ? null : CommandLine.of(next));
    }

    public static ProblemReported resolved(AlertName name, String source, String reason) {
        return new ProblemReported(name, source, Status.RESOLVED, Severity.INFO, Map.of(), reason, List.of(), null);
    }

    public ProblemReported withLabel(String label, String value) {
        var more = new HashMap<>(labels);
        more.put(label, value);
        return new ProblemReported(name, source, status, severity, more, title, lines, command);
    }

    /** Returns the record key for the {@code problems} topic. */
    public String key() {
        return name.label() + "/" + source;
    }
}
