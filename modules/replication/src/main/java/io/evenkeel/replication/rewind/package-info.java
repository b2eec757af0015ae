/**
 * Turns a cluster that has accepted writes back into a copy, and recovers the writes that this undoes. Start at
 * {@link Rewind} and {@link WriteRecovery}.
 *
 * <p>
 * In this package, "source" and "target" refer to the new direction: the source is the active cluster, and the target
 * is the cluster that is being rewound.
 */
@NullMarked
package io.evenkeel.replication.rewind;

import org.jspecify.annotations.NullMarked;
