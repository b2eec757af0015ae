package io.evenkeel.core.decision.state;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A clock problem: the rules have seen a time that Kafka has not reached yet, so they cannot measure any wait.
 *
 * @param cause what happened, as a sentence without a final period
 * @param rulesTime the newest time that the rules have seen
 * @param kafkaTime the newest append time of {@code decision-inputs}
 */
public record ClockFault(String cause, Instant rulesTime, Instant kafkaTime) {

    /** Returns three lines that say what happened, when it ends, and what an operator can do. */
    public List<String> lines() {
        String ahead = words(Duration.between(kafkaTime, rulesTime));
        return List.of(cause + ", so Evenkeel's time is " + ahead + " ahead of Kafka's",
                "This ends when Kafka's clock reaches " + rulesTime.truncatedTo(ChronoUnit.SECONDS) + ", in " + ahead,
                "Check the time on each host that stores the topics. If you cannot wait, follow the runbook of ClockJumped");
    }

    private static String words(Duration time) {
        if (time.toDays() >= 2) {
            return time.toDays() + " days";
        }
        if (time.toHours() >= 2) {
            return time.toHours() + " h";
        }
        return time.toMinutes() >= 5 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }
}
