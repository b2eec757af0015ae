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
 * A process reports a problem that only it can see, or the end of that problem. ALERT keeps one alert for each name and
 * source. A repeated report changes nothing, and neither does the end of a problem that has no alert.
 *
 * @param source what has the problem, such as a host. It must be the same after a restart, so that the new process can
 *     resolve the alert of the old one
 * @param labels for routes and silences, such as {@link Labels#CLUSTER}
 * @param title what is broken; or, if it is resolved, why
 * @param command to type next; null if there is none
 */
public record ProblemReported(AlertName name, String source, Status status, Severity severity,
        Map<String, String> labels, String title, List<String> lines, @Nullable String command) {

    public ProblemReported {
        labels = Map.copyOf(labels);
        lines = List.copyOf(lines);
    }

    /** @param next null if no command helps */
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

    /** Key of the {@code problems} topic. */
    public String key() {
        return name.label() + "/" + source;
    }
}
