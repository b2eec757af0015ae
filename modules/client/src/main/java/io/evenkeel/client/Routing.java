package io.evenkeel.client;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which cluster is active, and which addresses it has. It has no I/O and no clock. Not thread-safe. */
sealed interface Routing permits ClusterRouting, NameRouting {
    /** Takes an answer from DNS, which is not empty. */
    void onAddresses(String host, Set<InetAddress> addresses, Instant now);

    /**
     * Applies what is known now, and returns whether that is a switch. The first choice of a cluster is none.
     *
     * @param hasOnlyFailed whether the active cluster has failed and has not answered since the last switch. That
     *     switch probably followed a stale answer, so the way back is open
     */
    boolean update(boolean hasOnlyFailed, Instant now);

    /** Null until a cluster is known to be active. */
    @Nullable
    String active();

    Set<InetAddress> addressesOf(String cluster);

    /** Why DNS does not show the active cluster. Null if it does, or has not answered. */
    @Nullable
    String problem();
}
