package io.evenkeel.core.alert;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fits the titles of alerts and notifications into one short line, without losing what they say. */
public final class Titles {

    /** The maximum length of a title, which is the limit of SNS for a subject. */
    public static final int MAX = 100;
    /** A name is not shortened to fewer characters than this. The words of Evenkeel's own sentences are shorter. */
    private static final int MIN_NAME = 16;
    /** Several names that are longer than this together are replaced with their number. */
    private static final int MAX_LIST = 24;
    private static final String GAP = "...";

    private Titles() {}

    /** Returns the text as one line of at most {@value #MAX} characters. */
    public static String fit(String text) {
        return fit(text, MAX);
    }

    /**
     * Returns the text as one line of at most {@code max} characters. It shortens long names before it cuts off the
     * end, because the end says what Evenkeel does.
     */
    public static String fit(String text, int max) {
        String line = text.replace('\n', ' ').replace('\r', ' ');
        String fitted = line;
        for (int longest = max; fitted.length() > max && longest >= MIN_NAME; longest--) {
            fitted = withShortNames(line, longest);
        }
        return fitted.length() <= max ? fitted : fitted.substring(0, max - GAP.length()) + GAP;
    }

    private static String withShortNames(String line, int longest) {
        return Stream.of(line.split(" ", -1)).map(word -> shortened(word, longest)).collect(Collectors.joining(" "));
    }

    /** Keeps both ends, because names often differ only in a prefix or a suffix. */
    private static String shortened(String word, int length) {
        if (word.length() <= length) {
            return word;
        }
        int tail = (length - GAP.length()) / 2;
        return word.substring(0, length - GAP.length() - tail) + GAP + word.substring(word.length() - tail);
    }

    /** Returns the names, such as {@code ads, shop}, or their number if they are too long: {@code 10 services}. */
    static String services(List<ServiceUse> uses) {
        var names = uses.stream().map(use -> use.service().value()).toList();
        return isTooLong(names) ? names.size() + " services" : String.join(", ", names);
    }

    /** Returns whether a title should give the number of these names instead of listing them. */
    static boolean isTooLong(List<String> names) {
        return names.size() > 1 && String.join(", ", names).length() > MAX_LIST;
    }
}
