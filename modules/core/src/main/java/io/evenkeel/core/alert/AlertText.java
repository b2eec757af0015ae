package io.evenkeel.core.alert;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an operator reads in an alert: title, lines and command, as in {@link Alert}. */
record AlertText(String title, List<String> lines, @Nullable String command) {

    private static final int MAX_LINES = 12;

    /** Shortens a title that is too long, and repeats the full title as the first line. */
    AlertText {
        String fitting = Titles.fit(title);
        lines = Stream.concat(fitting.equals(title) ? Stream.of() : Stream.of(title), lines.stream())
                .filter(line -> !line.isEmpty())
                .limit(MAX_LINES)
                .toList();
        title = fitting;
    }

    /** @param next the commands to suggest; empty if the operator has nothing to do */
    static AlertText of(String title, List<String> lines, List<? extends Remedy> next) {
        return new AlertText(title, lines, next.isEmpty() ? null : CommandLine.of(next));
    }

    static AlertText of(String title, Remedy next, String... lines) {
        return of(title, List.of(lines), List.of(next));
    }

    /** Creates a text that suggests no command. */
    static AlertText of(String title, String... lines) {
        return of(title, List.of(lines), List.of());
    }

    static AlertText of(Alert alert) {
        return new AlertText(alert.title(), alert.lines(), alert.command());
    }

    AlertText plus(String line) {
        return new AlertText(title, Stream.concat(lines.stream(), Stream.of(line)).toList(), command);
    }
}
