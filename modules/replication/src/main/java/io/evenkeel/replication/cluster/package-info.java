/**
 * Reads the cluster state, the shards and the documents of a cluster, and stores the state of replication. Start at
 * {@link ReplicatedCluster}, {@link PrimaryShard} and {@link StateStore}.
 */
@NullMarked
package io.evenkeel.replication.cluster;

import org.jspecify.annotations.NullMarked;
