package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Subjects;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the subject of a silence, because a misspelled name would silence nothing. */
public final class Silences {

    public static final String DEFAULT_DURATION = "2h";

    /**
     * The maximum total size of one author's silence patterns, in RE2 instructions, which bounds the cost of matching
     * alerts. It allows over 100 silences with a few conditions each.
     */
    private static final int MAX_COST = 5_000;

    private Silences() {}

    /**
     * Returns the conditions that silence this alert and no other, also when it fires again. Empty if no silence covers
     * it.
     */
    public static Optional<Subject> findExact(Alert alert) {
        if (!Suppression.canSilence(alert)) {
            return Optional.empty();
        }
        return Optional.of(new Subject.Matching(
                Labels.NAME + "=" + alert.label(Labels.NAME) + "," + Labels.SUBJECT + "=" + alert.subject()));
    }

    /**
     * Accepts a cluster (including its nodes), a node, everything, or conditions on labels. A service is not accepted,
     * because alerts name their service in a label and not in their subject.
     *
     * @return the subject, with a node resolved to the name that alerts use
     * @throws IllegalArgumentException if the subject is invalid, with a message that lists what is accepted
     */
    public static Subject check(Subject subject, Collection<ClusterId> clusters, Subjects.Nodes nodes) {
        if (subject instanceof Subject.Matching(var text)) {
            conditions(text).forEach(matcher -> checkValue(matcher, clusters));
            return subject;
        }
        return new Subjects(clusters, List.of(), nodes).checkWithNodes(subject);
    }

    /**
     * Returns whether the patterns of these silences are small enough that one author may have them all. Each is
     * matched repeatedly against every alert.
     */
    public static boolean areAffordable(Stream<Subject> subjects) {
        return subjects.mapToInt(Silences::cost).sum() <= MAX_COST;
    }

    private static int cost(Subject subject) {
        try {
            return subject instanceof Subject.Matching(var text) ? Matcher.cost(Matcher.list(text)) : 1;
        } catch (IllegalArgumentException _) {
            // Another program has published an invalid silence, which matches nothing.
            return 1;
        }
    }

    /**
     * Validates the value of a condition. A misspelled value would match no alert, or every alert with {@code !=}.
     *
     * @param clusters the known clusters; empty to accept any cluster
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
     * Parses comma-separated conditions, and checks that each refers to a label that alerts have.
     *
     * @throws IllegalArgumentException if a condition is invalid, with a message that names it
     */
    public static List<Matcher> conditions(String text) {
        var matchers = Matcher.list(text);
        for (var matcher : matchers) {
            if (!Labels.ALL.contains(matcher.label()) && !matcher.label().equals(Labels.SUBJECT)) {
                throw new IllegalArgumentException("'" + matcher + "': no alert has a label " + matcher.label()
                        + "; there are: " + String.join(", ", Labels.ALL));
            }
        }
        return matchers;
    }
}
