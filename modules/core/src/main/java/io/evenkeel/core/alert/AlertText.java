package io.evenkeel.core.alert;

import java.util.List;
import java.util.stream.Stream;

/** What an operator reads in an alert: title, lines and command, as in {@link Alert}. */
record AlertText(String title, List<String> lines, String command) {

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

    static AlertText of(String title, String command, String... lines) {
        return new AlertText(title, List.of(lines), command);
    }
}
