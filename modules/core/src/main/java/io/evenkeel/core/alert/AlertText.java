package io.evenkeel.core.alert;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an operator reads in an alert: title, lines and command, as in {@link Alert}. */
record AlertText(String title, List<String> lines, @Nullable String command) {

    private static final int MAX_LINES = 12;

    /** A title that does not fit is cut, and then stands in the first line as a whole. */
    AlertText {
        String fitting = Alert.fittingTitle(title);
        lines = Stream.concat(fitting.equals(title) ? Stream.of() : Stream.of(title), lines.stream())
                .filter(line -> !line.isEmpty())
                .limit(MAX_LINES)
                .toList();
        title = fitting;
    }

    /** @param next empty if there is nothing to do */
    static AlertText of(String title, List<String> lines, List<? extends Remedy> next) {
        return new AlertText(title, lines, next.isEmpty() ? null : CommandLine.of(next));
    }

    static AlertText of(String title, Remedy next, String... lines) {
        return of(title, List.of(lines), List.of(next));
    }

    /** There is nothing to do. */
    static AlertText of(String title, String... lines) {
        return of(title, List.of(lines), List.of());
    }

    static AlertText of(Alert alert) {
        return new AlertText(alert.title(), alert.lines(), alert.command());
    }
}
