package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;

/** The problems that a {@code run} process reports about itself. */
public final class RunProblems {

    private RunProblems() {}

    /** @param grants commands that grant the missing rights on Kafka; empty if none is missing */
    public static ProblemReported rights(String host, String grants) {
        if (grants.isEmpty()) {
            return ProblemReported.resolved(AlertName.RIGHTS_MISSING, host, "Kafka grants all rights");
        }
        return ProblemReported.firing(AlertName.RIGHTS_MISSING, host, Severity.PAGE,
                "Evenkeel on " + host + " lacks rights on Kafka, so it may fail to act or to alert",
                List.of("To grant them: " + grants), new Remedy.Diagnose());
    }

    /**
     * @param publish puts the file in force. It is not the next command, because the file may be wrong
     */
    public static ProblemReported policyDiffers(String source, String host, String difference, Remedy publish) {
        return ProblemReported.firing(AlertName.POLICY_DIFFERS, source, Severity.WARN,
                "the configuration file on " + host + " differs from the policy in force",
                List.of(difference + ". To use the file everywhere: " + CommandLine.of(publish)),
                new Remedy.Diagnose());
    }

    public static ProblemReported brakeFile(String host, String file, boolean exists) {
        if (!exists) {
            return ProblemReported.resolved(AlertName.BRAKE_FILE, host,
                    "The file is deleted, or its process has stopped");
        }
        return ProblemReported.firing(AlertName.BRAKE_FILE, host, Severity.PAGE,
                "the file " + file + " on " + host + " stops all actions",
                List.of("To let Evenkeel act again, delete it on that host"), null);
    }

    /** @param topics each with what is wrong; empty if nothing is */
    public static ProblemReported wrongTopics(List<String> topics) {
        if (topics.isEmpty()) {
            return ProblemReported.resolved(AlertName.TOPIC_WRONG, "kafka", "All topics have the right cleanup.policy");
        }
        return ProblemReported.firing(AlertName.TOPIC_WRONG, "kafka", Severity.PAGE,
                "Kafka will delete records that Evenkeel needs: topics have the wrong cleanup.policy",
                List.of("Correct it with kafka-configs.sh: " + String.join(", ", topics)), new Remedy.ListTopics());
    }

    /** @param partitions that a transaction has blocked for a while; empty if there are none */
    public static ProblemReported openTransactions(List<String> partitions) {
        if (partitions.isEmpty()) {
            return ProblemReported.resolved(AlertName.HEALTH_STALLED, "transactions", "The transaction has ended");
        }
        return ProblemReported.firing(AlertName.HEALTH_STALLED, "transactions", Severity.PAGE,
                "Evenkeel cannot read its input: a publisher keeps a transaction open",
                List.of("Stop that publisher. kafka-transactions.sh describe-producers finds it",
                        "Blocked: " + String.join(", ", partitions)),
                new Remedy.Diagnose());
    }

    /** @param evidence why Evenkeel thinks so */
    public static ProblemReported ordersLost(String evidence) {
        return ProblemReported.firing(AlertName.ORDERS_LOST, "orders", Severity.PAGE,
                "Evenkeel is in dry run until you arm it, because orders may have been lost",
                List.of("First set the holds and disarms again that you still need", "Reason: " + evidence),
                new Remedy.Arm(Subject.everything(), null));
    }
}
