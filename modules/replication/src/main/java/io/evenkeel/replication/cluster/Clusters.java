package io.evenkeel.replication.cluster;

import java.time.InstantSource;

/** What all indices of one replication share. */
public record Clusters(Cluster source, Cluster target, StateStore store, Limits limits, InstantSource clock) {

    /** @param parallel see {@link Limits} */
    public Clusters(Cluster source, Cluster target, int parallel, InstantSource clock) {
        this(source, target, new StateStore(target.client()), new Limits(parallel), clock);
    }
}
