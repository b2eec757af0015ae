package io.evenkeel.cli.explain;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * An alert as text, with the next command to type.
 *
 * @param asked what the operator has just run, so that the next command is not the same one
 */
record AlertReport(PrintWriter out, Remedy asked, Instant now) {

    void print(Alert alert) {
        out.println(alert.title());
        out.println("  " + (alert.fires() ? "fires, " + alert.severity().label() : "resolved") + ", began "
                + ReportTimes.relative(alert.since(), now));
        alert.lines().forEach(line -> out.println("  " + line));
        Stream.of(alert.nextCommand(), CommandLine.of(alert.explanation()))
                .filter(command -> !command.equals(CommandLine.of(asked)))
                .findFirst()
                .ifPresent(command -> out.println("  now: " + command));
        out.println();
    }
}
