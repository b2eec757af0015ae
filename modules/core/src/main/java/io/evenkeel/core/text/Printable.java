package io.evenkeel.core.text;

import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Keeps a text from outside from starting a line, controlling a terminal, or reversing the text around it. */
public final class Printable {

    private static final int LONGEST_REASON = 1_000;

    private Printable() {}

    /** As {@link #line}, but cut. Decisions and alerts quote the reason of an order, and must fit into a record. */
    public static String reason(String text) {
        return line(text.substring(0, Math.min(text.length(), LONGEST_REASON)));
    }

    /** For people: each such character becomes a space. */
    public static String line(String text) {
        return replace(text, _ -> " ");
    }

    /** For logs: each such character is escaped as in JSON. */
    public static String escaped(String text) {
        return replace(text, Printable::escape);
    }

    /** As {@link #escaped}, but the text keeps its lines and tabs. */
    public static String escapedLines(String text) {
        return replace(text, each -> each == '\n' || each == '\t' ? Character.toString(each) : escape(each));
    }

    private static String escape(int character) {
        return character == '\n' ? "\\n" : "\\u%04x".formatted(character);
    }

    private static String replace(String text, IntFunction<String> replacement) {
        if (text.chars().noneMatch(Printable::isControl)) {
            return text;
        }
        return text.chars()
                .mapToObj(each -> isControl(each) ? replacement.apply(each) : String.valueOf((char) each))
                .collect(Collectors.joining());
    }

    private static boolean isControl(int character) {
        int type = Character.getType(character);
        return type == Character.CONTROL || type == Character.FORMAT || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
