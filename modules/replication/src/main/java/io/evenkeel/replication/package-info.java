/** Keeps a copy of indices current in another cluster, with the public API. Start at {@link Replicator}. */
@NullMarked
package io.evenkeel.replication;

import org.jspecify.annotations.NullMarked;
