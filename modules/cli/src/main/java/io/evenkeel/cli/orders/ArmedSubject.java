package io.evenkeel.cli.orders;

import io.evenkeel.core.cluster.Subject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** What is armed or disarmed: a cluster, a service or everything, with all actions or one. */
final class ArmedSubject {

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "cluster id, service name, or * for everything")
    private Subject subject;
    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "replace or failover; default: both")
    private @Nullable String action;

    Subject subject() {
        return subject;
    }

    @Nullable
    String action() {
        return action;
    }
}
