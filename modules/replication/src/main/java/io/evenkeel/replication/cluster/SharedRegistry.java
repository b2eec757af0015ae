package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Registry;
import org.jspecify.annotations.Nullable;

/**
 * What the services of one process share about the {@link Registry} of a cluster. All services have their entries in
 * that one document, so separate reads and writes would cost the square of their number. Thread-safe.
 */
public final class SharedRegistry {

    private final GroupCommit group = new GroupCommit();
    private final SharedReads<Registry> reads = new SharedReads<>();
    private volatile StateStore.@Nullable Stored<Registry> known;

    /** A request for the registry, which transfers it only if it is no longer the known one. */
    @FunctionalInterface
    interface Request {

        /** Returns null if the cluster has no registry. */
        StateStore.@Nullable Stored<Registry> send(StateStore.@Nullable Stored<Registry> known) throws ClusterException;
    }

    Registry read(Request request) throws ClusterException {
        return reads.read(Registry.INDEX, () -> send(request));
    }

    /** Sends one update at a time, because concurrent ones would only conflict. */
    synchronized Registry update(Request request) throws ClusterException {
        return send(request);
    }

    GroupCommit group() {
        return group;
    }

    private Registry send(Request request) throws ClusterException {
        var stored = request.send(known);
        known = stored;
        return stored == null ? Registry.EMPTY : stored.value();
    }
}
