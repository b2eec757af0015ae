package io.evenkeel.client;

/** The active cluster has changed since {@link FailoverClient#pinned} returned this client. */
public final class ClusterSwitchedException extends NotSentException {
    ClusterSwitchedException() {
        super("the active cluster has changed since this client was pinned. Start the job again with a new pinned "
                + "client", null);
    }
}
