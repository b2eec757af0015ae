package io.evenkeel.core.notification;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.evenkeel.core.alert.Alert;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A condition on one label, in Alertmanager's syntax: {@code severity=page}, {@code cluster!=lab},
 * {@code cluster=~prod-.*} or {@code zone!~eu-.*}. A missing label is treated as empty. A regular expression must match
 * the whole value. As in Alertmanager, it uses RE2, so matching takes linear time.
 */
public record Matcher(String label, Operator operator, String value, Pattern pattern) {

    /** The maximum length of a condition, or of a list of conditions, in characters. */
    private static final int LONGEST = 1_000;
    /**
     * The maximum number of RE2 instructions in a pattern or a list of patterns, which bounds the cost per matched
     * character.
     */
    private static final int LARGEST_PROGRAM = 2_000;

    private static final Pattern SYNTAX = Pattern.compile("\\s*([A-Za-z_]\\w*)\\s*(!=|=~|!~|=)\\s*(.*?)\\s*");
    private static final Pattern COUNT = Pattern.compile("(\\d{1,4}),?}");
    private static final int MOST_REPETITIONS = 100;

    public enum Operator {
        EQUAL("="), NOT_EQUAL("!="), LIKE("=~"), NOT_LIKE("!~");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        boolean isRegex() {
            return this == LIKE || this == NOT_LIKE;
        }

        private static Operator of(String sign) {
            for (var operator : values()) {
                if (operator.sign.equals(sign)) {
                    return operator;
                }
            }
            throw new IllegalArgumentException("no operator: " + sign);
        }
    }

    /**
     * Parses one condition. The value may be enclosed in double quotes.
     *
     * @throws IllegalArgumentException if the condition is invalid, with a message that says why
     */
    public static Matcher parse(String text) {
        var parts = SYNTAX.matcher(bounded(text));
        if (!parts.matches()) {
            throw new IllegalArgumentException("must be LABEL=VALUE, LABEL!=VALUE, LABEL=~REGEX or LABEL!~REGEX");
        }
        var operator = Operator.of(parts.group(2));
        String value = parts.group(3).replaceAll("^\"(.*)\"$", "$1");
        return new Matcher(parts.group(1), operator, value,
                operator.isRegex() ? compiled(value) : Pattern.compile(Pattern.quote(value)));
    }

    private static String bounded(String text) {
        if (text.length() > LONGEST) {
            throw new IllegalArgumentException(
                    "has " + text.length() + " characters, at most " + LONGEST + " are allowed");
        }
        return text;
    }

    private static Pattern compiled(String regex) {
        // With (?i), RE2J 1.8 loops forever on some letters, such as U+1C80.
        if (regex.contains("\\x") || regex.chars().anyMatch(letter -> letter > '~')) {
            throw new IllegalArgumentException("must have only ASCII characters, and no \\x");
        }
        // RE2J expands each repetition, so nested counts would fill the heap before the size could be checked.
        long repetitions = 1;
        for (var count = COUNT.matcher(regex); count.find();) {
            repetitions *= Math.max(1, Integer.parseInt(count.group(1)));
            if (repetitions > MOST_REPETITIONS) {
                throw new IllegalArgumentException("repeats too often: its {n} counts multiply to more than "
                        + MOST_REPETITIONS + ". Use + or * instead");
            }
        }
        try {
            var pattern = Pattern.compile(regex);
            if (pattern.programSize() > LARGEST_PROGRAM) {
                throw new IllegalArgumentException("is too large. Use + or * instead of {n} counts");
            }
            return pattern;
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("is not a valid regular expression: " + e.getDescription(), e);
        }
    }

    /**
     * Parses comma-separated conditions.
     *
     * @throws IllegalArgumentException if a condition is invalid, with a message that names it
     */
    public static List<Matcher> list(String text) {
        var matchers = new ArrayList<Matcher>();
        // The comma in a{1,2} belongs to a regular expression.
        for (String part : bounded(text).split(",(?!\\d*})", -1)) {
            try {
                matchers.add(parse(part));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("'" + part.strip() + "' " + e.getMessage(), e);
            }
            if (cost(matchers) > LARGEST_PROGRAM) {
                throw new IllegalArgumentException(
                        "the conditions are too large together. Use + or * instead of {n} counts");
            }
        }
        return List.copyOf(matchers);
    }

    static int cost(List<Matcher> matchers) {
        return matchers.stream().mapToInt(matcher -> matcher.pattern().programSize()).sum();
    }

    public boolean matches(Alert alert) {
        return matches(alert::label);
    }

    /**
     * Returns whether the given labels satisfy this condition. The pattern must match the whole label value.
     *
     * @param labels returns the value of a label, or an empty string if it is not set, as in Prometheus
     */
    boolean matches(UnaryOperator<String> labels) {
        boolean same = pattern.matcher(labels.apply(label)).matches();
        return switch (operator) {
            case EQUAL, LIKE -> same;
            case NOT_EQUAL, NOT_LIKE -> !same;
        };
    }

    @Override
    public String toString() {
        return label + operator.sign + value;
    }
}
