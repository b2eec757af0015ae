package io.evenkeel.core.facts;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a cluster again right before a call to AWS: the pre-flight check. Blocks until the timeout at the latest, and
 * leaves out what it could not read by then. Never throws for what a cluster, the network or AWS does. Thread-safe.
 */
public interface PreflightProbe {

    /**
     * Probes a node that is about to be replaced, and reads the facts of its cluster and Auto Scaling groups.
     *
     * @param timeout for all of it together
     * @throws InterruptedException when the process stops
     */
    NodePreflight node(Command.ReplaceInstance command, Duration timeout) throws InterruptedException;

    /**
     * Probes a cluster that traffic is about to leave, or to move to.
     *
     * @param timeout for all of it together
     * @throws InterruptedException when the process stops
     */
    SearchPreflight search(ClusterId cluster, Duration timeout) throws InterruptedException;

    /**
     * Searches through the name of a service, as its clients do.
     *
     * @param addresses what the resolver of the clients returns for the name
     * @return why this cluster did not serve the search; empty if it did
     */
    Optional<String> searchByName(ClusterId cluster, String name, Set<String> addresses, Duration timeout);
}
