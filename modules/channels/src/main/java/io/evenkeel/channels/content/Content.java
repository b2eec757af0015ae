package io.evenkeel.channels.content;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.notification.Link;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The human-readable content of a notification, in the order in which an operator needs it. Each channel renders it in
 * its own format. Every text is a single line, and nothing is escaped.
 *
 * @param headline what is broken, and for which service; at most {@value #MAX_HEADLINE} characters
 * @param summary what Evenkeel is doing about the most urgent alert, or why it does nothing; null if there is no alert
 * @param runOn the sentence that names the host for the commands; null if the host is unknown or there is no command
 * @param commands the commands to run next; empty if there is nothing to do
 * @param facts when the incident began, its labels, and who has acknowledged it
 * @param items the alerts, firing before resolved
 * @param more a note on how many alerts are omitted, or null if none is
 * @param footer identifies the notification
 */
public record Content(String headline, @Nullable String summary, @Nullable String runOn, List<String> commands,
        List<Fact> facts, List<Item> items, @Nullable String more, List<Link> links, String footer) {

    /**
     * The maximum length of a headline. It leaves room for the severity and the service next to the title, which has at
     * most 100 characters.
     */
    public static final int MAX_HEADLINE = 150;

    /**
     * The maximum number of lines shown per alert. Alerts normally have about a dozen, and more than this would make a
     * message slow to build.
     */
    private static final int MAX_LINES = 64;
    private static final int MAX_LINE = 2000;

    public record Fact(String name, String value) {}

    /** @param lines newest first */
    public record Item(String title, String when, List<String> lines) {
        public Item {
            lines = List.copyOf(lines);
        }
    }

    public Content {
        commands = List.copyOf(commands);
        facts = List.copyOf(facts);
        items = List.copyOf(items);
        links = List.copyOf(links);
    }

    public static Content of(Notification notification) {
        var commands = SuggestedCommands.next(notification);
        var host = notification.host();
        String runOn =
                host == null || commands.isEmpty() ? null : "On the host " + TextLimits.oneLine(host.name()) + ":";
        return new Content(headline(notification), summary(notification), runOn, commands, facts(notification),
                items(notification), more(notification), notification.links(),
                "notification " + TextLimits.oneLine(notification.id()) + ", " + TimeText.utc(notification.at()));
    }

    private static String headline(Notification notification) {
        String severity = notification.severity().label();
        String why = switch (notification.kind()) {
            case FIRING -> severity;
            case UPDATED -> severity + ", update";
            case REMINDER -> severity + ", still open";
            case ACKNOWLEDGED -> severity + ", acknowledged";
            case RESOLVED -> "resolved";
            case TEST -> "test, nothing is wrong";
            case EVENT -> notification.resolved() > 0 ? "event, resolved" : "event, " + severity;
            case HEARTBEAT -> "heartbeat, nothing is wrong";
        };
        String service = notification.kind().isIncident() ? LabelSummary.text(notification, Labels.SERVICE) : "";
        // A title that names a service may be true only for that one, so no others are added to it.
        boolean isNamed = Stream.of(service.split(",")).map(String::strip).anyMatch(notification.title()::contains);
        return TextLimits.cut("[" + why + "] " + TextLimits.oneLine(notification.title())
                + (isNamed ? "" : " (service " + service + ")"), MAX_HEADLINE);
    }

    private static @Nullable String summary(Notification notification) {
        return notification.alerts()
                .stream()
                .limit(1)
                .flatMap(alert -> lines(alert.lines()).stream())
                .findFirst()
                .orElse(null);
    }

    private static List<Fact> facts(Notification notification) {
        var facts = new ArrayList<Fact>();
        boolean incident = notification.kind().isIncident();
        if (incident) {
            facts.add(new Fact("since",
                    TimeText.utc(notification.since()) + ", "
                            + (notification.kind() == Kind.RESOLVED ? "lasted " : "for ")
                            + TimeText.between(notification.since(), notification.at())));
        }
        notification.labels()
                .forEach((name, value) -> facts.add(new Fact(TextLimits.oneLine(name), TextLimits.oneLine(value))));
        if (notification.acknowledgedBy() != null) {
            facts.add(new Fact("acknowledged by", TextLimits.oneLine(notification.acknowledgedBy())));
        }
        if (incident) {
            facts.add(new Fact("incident", TextLimits.oneLine(notification.incident())));
        }
        return facts;
    }

    /** Returns one item per alert. The first line of the first alert is omitted, because it is already the summary. */
    private static List<Item> items(Notification notification) {
        var items = new ArrayList<Item>();
        for (var alert : notification.alerts()) {
            var lines = alert.lines();
            items.add(item(alert, items.isEmpty() && !lines.isEmpty() ? lines.subList(1, lines.size()) : lines,
                    notification.at()));
        }
        return items;
    }

    private static Item item(Alert alert, List<String> lines, Instant now) {
        return new Item(TextLimits.oneLine(alert.title()),
                alert.status().name().toLowerCase(Locale.ROOT) + ", " + alert.severity().label() + ", since "
                        + TimeText.utc(alert.since()) + ", "
                        + TimeText.between(alert.since(), alert.fires() ? now : alert.at()),
                lines(lines));
    }

    private static List<String> lines(List<String> all) {
        var lines = new ArrayList<String>();
        all.stream().limit(MAX_LINES).forEach(line -> lines.add(TextLimits.oneLine(TextLimits.cut(line, MAX_LINE))));
        if (all.size() > MAX_LINES) {
            lines.add("and " + (all.size() - MAX_LINES) + " more lines");
        }
        return lines;
    }

    private static @Nullable String more(Notification notification) {
        int firing = notification.firing() - shown(notification, Alert.Status.FIRING);
        int resolved = notification.resolved() - shown(notification, Alert.Status.RESOLVED);
        var parts = new ArrayList<String>();
        if (firing > 0) {
            parts.add("and " + firing + " more firing");
        }
        if (resolved > 0) {
            parts.add("and " + resolved + " more resolved");
        }
        return parts.isEmpty() ? null : String.join(", ", parts);
    }

    private static int shown(Notification notification, Alert.Status status) {
        return (int) notification.alerts().stream().filter(alert -> alert.status() == status).count();
    }
}
