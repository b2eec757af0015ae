package io.evenkeel.replication.cluster;

import java.time.InstantSource;

/** What all indices of one replication share. */
public record Clusters(Cluster source, Cluster target, StateStore store, Limits limits, InstantSource clock) {}
