package io.evenkeel.cli.alerts;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An invented alert, with the labels that an operator typed. */
final class SampleAlert {

    private SampleAlert() {}

    /**
     * Creates an alert that fires.
     *
     * @param texts LABEL=VALUE each
     * @throws IllegalArgumentException that names the text and what is wrong with it
     */
    static Alert of(List<String> texts, Instant at) {
        var labels = new TreeMap<String, String>();
        for (var text : texts) {
            int equals = text.indexOf('=');
            String label = equals < 0 ? "" : text.substring(0, equals);
            if (!Labels.ALL.contains(label)) {
                throw new IllegalArgumentException("must be LABEL=VALUE with one of the labels "
                        + String.join(", ", Labels.ALL) + ", was '" + text + "'");
            }
            labels.put(label, text.substring(equals + 1));
        }
        checkName(labels.get(Labels.NAME));
        var severity = severity(labels.getOrDefault(Labels.SEVERITY, Alert.Severity.PAGE.label()));
        labels.remove(Labels.SEVERITY);
        return new Alert("route-test", 1, Alert.Status.FIRING, severity, "route-test", labels, "route-test", List.of(),
                "", at, at);
    }

    private static void checkName(@Nullable String name) {
        if (name != null && !AlertName.labels().contains(name)) {
            throw new IllegalArgumentException(
                    "name must be one of " + String.join(", ", AlertName.labels()) + ", was '" + name + "'");
        }
    }

    private static Alert.Severity severity(String text) {
        return Stream.of(Alert.Severity.values())
                .filter(each -> each.label().equals(text.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("severity must be page, warn or info, was '" + text + "'"));
    }
}
