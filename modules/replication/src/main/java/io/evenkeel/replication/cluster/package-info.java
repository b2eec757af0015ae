/** Reads the state, the shards and the documents of one cluster, and stores the state of replication. */
@NullMarked
package io.evenkeel.replication.cluster;

import org.jspecify.annotations.NullMarked;
