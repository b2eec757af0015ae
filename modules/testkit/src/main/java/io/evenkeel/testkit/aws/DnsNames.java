package io.evenkeel.testkit.aws;

import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names as Route 53 keeps them: absolute, lower case. */
final class DnsNames {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");
    private static final Pattern SPECIAL = Pattern.compile("[^a-z0-9_.\\-]");
    private static final int OCTAL = 8;

    private DnsNames() {}

    static String absolute(String name) {
        var lower = ESCAPE.matcher(name)
                .replaceAll(
                        code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), OCTAL))))
                .toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower : lower + ".";
    }

    /** As Route 53's lists show a name: {@code *.lab.} as {@code \052.lab.}. */
    static String escaped(String name) {
        return SPECIAL.matcher(name)
                .replaceAll(special -> Matcher.quoteReplacement("\\%03o".formatted((int) special.group().charAt(0))));
    }

    static boolean within(String name, String zone) {
        return name.equals(zone) || name.endsWith("." + zone);
    }

    /** {@code a.b.c.} as {@code c.b.a.}, the order of Route 53's lists. */
    static String reversed(String name) {
        var labels = Arrays.asList(name.split("\\.", -1));
        Collections.reverse(labels);
        return String.join(".", labels);
    }
}
