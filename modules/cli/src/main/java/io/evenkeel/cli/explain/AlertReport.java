package io.evenkeel.cli.explain;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;

/** An alert as text, with the command that it suggests. */
record AlertReport(PrintWriter out, Instant now) {

    void print(Alert alert) {
        print(alert, alert.command());
    }

    void print(Alert alert, String command) {
        out.println(alert.title());
        out.println("  " + (alert.fires() ? "fires, " + alert.severity().label() : "resolved") + ", began "
                + ReportTimes.relative(alert.since(), now));
        alert.lines().forEach(line -> out.println("  " + line));
        if (!command.isEmpty()) {
            out.println("  now: " + command);
        }
        out.println();
    }
}
