package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.Subjects;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Checks what a silence names, because a misspelt name would silence nothing. */
public final class Silences {

    public static final String DEFAULT_DURATION = "2h";

    /** Instructions of patterns. It allows over 100 silences with a few conditions each. */
    private static final int MAX_COST = 5_000;

    private Silences() {}

    /**
     * Accepts a cluster with everything in it, a node, everything, or conditions on labels. No alert has a service as
     * its subject: they have a label for it.
     *
     * @return the name of the node in alerts, otherwise the same subject
     * @throws IllegalArgumentException that lists what is accepted
     */
    public static Subject check(Subject subject, Collection<ClusterId> clusters, Subjects.Nodes nodes) {
        if (subject instanceof Subject.Matching(var text)) {
            conditions(text).forEach(matcher -> checkValue(matcher, clusters));
            return subject;
        }
        return new Subjects(clusters, List.of(), nodes).checkWithNodes(subject);
    }

    /** Whether one author may have all these silences. Each is matched against each alert, again and again. */
    public static boolean areAffordable(Stream<Subject> subjects) {
        return subjects.mapToInt(Silences::cost).sum() <= MAX_COST;
    }

    private static int cost(Subject subject) {
        try {
            return subject instanceof Subject.Matching(var text) ? Matcher.cost(Matcher.list(text)) : 1;
        } catch (IllegalArgumentException _) {
            // Another program has written it, and it silences nothing.
            return 1;
        }
    }

    /**
     * A misspelt value would match no alert, and with {@code !=} every alert.
     *
     * @param clusters empty to accept any cluster
     * @throws IllegalArgumentException if no alert can have the value
     */
    public static void checkValue(Matcher matcher, Collection<ClusterId> clusters) {
        List<String> known = switch (matcher.label()) {
            case Labels.CLUSTER -> clusters.stream().map(ClusterId::value).toList();
            case Labels.NAME -> AlertName.labels();
            case Labels.SEVERITY -> Stream.of(Severity.values()).map(Severity::label).toList();
            default -> List.of();
        };
        if (!matcher.operator().isRegex() && !known.isEmpty() && !known.contains(matcher.value())) {
            throw new IllegalArgumentException(
                    "'" + matcher + "': " + matcher.label() + " must be one of " + String.join(", ", known));
        }
    }

    /**
     * Reads conditions separated by commas, each about a label that alerts have.
     *
     * @throws IllegalArgumentException that names the wrong condition
     */
    public static List<Matcher> conditions(String text) {
        var matchers = Matcher.list(text);
        for (var matcher : matchers) {
            if (!Labels.ALL.contains(matcher.label())) {
                throw new IllegalArgumentException("'" + matcher + "': no alert has a label " + matcher.label()
                        + "; there are: " + String.join(", ", Labels.ALL));
            }
        }
        return matchers;
    }
}
