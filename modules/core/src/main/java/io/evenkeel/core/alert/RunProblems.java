package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.text.CommandLine;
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
                List.of("To grant them: " + grants), CommandLine.evenkeel("doctor"));
    }

    /**
     * @param publish the command that puts the file in force. It is not the next command, because the file may be wrong
     */
    public static ProblemReported policyDiffers(String source, String host, String difference, String publish) {
        return ProblemReported.firing(AlertName.POLICY_DIFFERS, source, Severity.WARN,
                "the configuration file on " + host + " differs from the policy in force",
                List.of(difference + ". To use the file everywhere: " + publish), CommandLine.evenkeel("doctor"));
    }
}
