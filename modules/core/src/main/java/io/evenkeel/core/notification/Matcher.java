package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * One condition on a label, as Alertmanager writes it: {@code severity=page}, {@code cluster!=lab},
 * {@code cluster=~prod-.*}, {@code zone!~eu-.*}. A missing label has the empty value. A regular expression must match
 * the whole value.
 */
public record Matcher(String label, Operator operator, String value, Pattern pattern) {

    private static final Pattern SYNTAX = Pattern.compile("\\s*([A-Za-z_]\\w*)\\s*(!=|=~|!~|=)\\s*(.*?)\\s*");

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
     * Reads one condition. The value may be in double quotes.
     *
     * @throws IllegalArgumentException that says what is wrong
     */
    public static Matcher parse(String text) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("must be LABEL=VALUE, LABEL!=VALUE, LABEL=~REGEX or LABEL!~REGEX");
        }
        var operator = Operator.of(parts.group(2));
        String value = parts.group(3).replaceAll("^\"(.*)\"$", "$1");
        try {
            return new Matcher(parts.group(1), operator, value,
                    Pattern.compile(operator.isRegex() ? value : Pattern.quote(value)));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("is not a valid regular expression: " + e.getDescription(), e);
        }
    }

    /**
     * Reads conditions separated by commas.
     *
     * @throws IllegalArgumentException that names the wrong condition
     */
    public static List<Matcher> list(String text) {
        // The comma in a{1,2} belongs to a regular expression.
        return Arrays.stream(text.split(",(?!\\d*})", -1)).map(part -> {
            try {
                return parse(part);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("'" + part.strip() + "' " + e.getMessage(), e);
            }
        }).toList();
    }

    public boolean matches(Alert alert) {
        return matches(alert::label);
    }

    /** @param labels the value of each label; empty for one that is not set, as in Prometheus */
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
