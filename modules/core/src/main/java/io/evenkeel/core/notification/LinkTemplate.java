package io.evenkeel.core.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.alert.Labels;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A link that every notification gets, such as to a runbook or a dashboard.
 *
 * @param url may contain {@link #NAMES} in braces, which are replaced by values of the notification
 */
public record LinkTemplate(String text, String url) {

    public static final String INCIDENT = "incident";
    public static final List<String> NAMES = Stream.concat(Stream.of(INCIDENT), Labels.ALL.stream()).toList();

    private static final String UNRESERVED = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";
    private static final Pattern PLACE = Pattern.compile("\\{([^{}]*)}");

    /** The names in braces. */
    public List<String> names() {
        return PLACE.matcher(url).results().map(found -> found.group(1)).toList();
    }

    /** The URL with a letter in place of each name, so that it can be checked. */
    public String example() {
        return PLACE.matcher(url).replaceAll("x");
    }

    /** Empty if a name has no value. */
    Optional<Link> of(Map<String, String> values) {
        if (names().stream().anyMatch(name -> values.getOrDefault(name, "").isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new Link(text,
                PLACE.matcher(url).replaceAll(found -> encoded(values.getOrDefault(found.group(1), "")))));
    }

    /** Percent-encoding as in RFC 3986. The result has no character with a meaning in a regex replacement. */
    private static String encoded(String value) {
        var text = new StringBuilder();
        for (byte each : value.getBytes(UTF_8)) {
            if (UNRESERVED.indexOf(each) >= 0) {
                text.append((char) each);
            } else {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return text.toString();
    }
}
