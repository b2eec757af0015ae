package io.evenkeel.channels.content;

import io.evenkeel.core.notification.Notification;
import java.util.List;
import java.util.stream.Stream;

/** The labels of a notification and its alerts, for the filters of receivers. */
public final class LabelSummary {

    private LabelSummary() {}

    /** All different values of a label. */
    public static List<String> of(Notification notification, String label) {
        return Stream
                .concat(Stream.of(notification.labels().getOrDefault(label, "")),
                        notification.alerts().stream().map(alert -> alert.label(label)))
                .map(TextLimits::oneLine)
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    /** All different values of a label, separated by commas. */
    public static String text(Notification notification, String label) {
        return String.join(", ", of(notification, label));
    }
}
